//! etcd is not reduced to one voter without need, nor without a named risk.

use replank::diag::render::{Format, Style, render};
use replank::pipeline::{Refusal, judge};
use replank::source::SourceFile;
use serde_json::json;

use super::{BALANCER, Spec, ids};

fn stacked(source: &str, target: &str) -> [Spec; 2] {
    [Spec::kubeadm(BALANCER, source, target), Spec::k3s("embedded", source, target)]
}

fn without_c(spec: Spec) -> Spec {
    spec.with("machines/m-c/state", json!("failed"))
}

fn reinstalling(spec: Spec, letter: char) -> Spec {
    spec.with(&format!("machines/m-{letter}/os"), json!({"source": "debian-12", "target": "debian-13"}))
}

fn removing_first(spec: Spec) -> Spec {
    spec.with("policy", json!({"order": "removeThenAdd"}))
}

/// The letters of the voters, each time that they change.
fn voters(spec: Spec) -> String {
    let text = spec.accepting().text();
    let judged = judge(&SourceFile::new("migration.yaml", &text)).unwrap_or_else(|refusal| panic!("{refusal:?}\n{text}"));
    let letters = |row: &replank::ir::Row| row.after.etcd_voters.iter().map(|name| &name.as_str()[2..]).collect::<String>();
    let mut all: Vec<_> = judged.ledger.rows.iter().map(letters).collect();
    all.dedup();
    all.join(" ")
}

#[test]
fn a_worker_is_promoted_after_new_workers_join_and_before_a_member_is_rebuilt() {
    for spec in stacked("abc/vw", "abv/wx").map(without_c) {
        assert!(ids(&spec.clone().accepting().plan()).contains(&"75-swap-control-plane/m-v/add"));
        let spec = reinstalling(spec, 'b');
        let plan = spec.clone().accepting().plan();
        assert!(plan.place("60-add-workers/m-x") < plan.place("60-add-workers/m-v/remove"));
        assert_eq!(voters(spec), "abc ab abv av avb");
    }
    for spec in stacked("a/vw", "avw/x") {
        assert_eq!(voters(reinstalling(spec, 'a')), "a av avw vw vwa");
    }
}

#[test]
fn a_failed_member_is_replaced_before_a_running_one_leaves() {
    let external = Spec::k3s("external", "abc/v", "ade/v")
        .with("source/etcd", json!(["m-a", "m-b", "m-c"]))
        .with("target/etcd", json!(["m-a", "m-d", "m-e"]));
    for spec in stacked("abc/v", "ade/v").into_iter().chain([Spec::kubean("kubeadm", "abc/v", "ade/v"), external]) {
        assert_eq!(voters(removing_first(without_c(spec))), "abc ab abd ad ade");
    }
}

#[test]
fn two_members_get_a_third_before_one_leaves() {
    for spec in stacked("ab/v", "ade/v") {
        assert_eq!(voters(removing_first(spec)), "ab abd ad ade");
    }
    for spec in stacked("ab/v", "ad/v") {
        assert_eq!(voters(spec.with("policy", json!({"minimumEtcdTolerance": 0}))), "ab abd ad");
    }
}

#[test]
fn one_voter_is_a_named_risk_if_both_ends_have_more() {
    let spec = reinstalling(without_c(Spec::k3s("embedded", "abc/v", "ab/v")), 'b');
    let accepting = |risks: &[&str]| {
        let entries = risks.iter().map(|risk| json!({"risk": risk, "at": "68-rebuild-control-plane", "reason": "no spare machine"}));
        spec.clone().with("accept", entries.collect())
    };
    let source = SourceFile::new("migration.yaml", accepting(&["api-no-redundancy"]).text());
    let Err(Refusal::Unsafe { findings, .. }) = judge(&source) else { panic!("one voter is not refused") };
    let findings = findings.only(|finding| finding.severity() == replank::diag::Severity::Error);
    assert_eq!(findings.iter().map(|finding| finding.code.name()).collect::<Vec<_>>(), ["V214"]);
    crate::judge::show::keep("diagnostics", "V214-etcd-single-member", &render(&findings, &source, Format::Human, Style::Plain));
    let plan = accepting(&["api-no-redundancy", "etcd-single-member"]).plan();
    assert!(plan.files["REVIEW.md"].contains("the source has 3 and the target 2; found only m-a"));
    assert!(plan.files["RUNBOOK.zh.md"].contains("此时只剩 m-a"));
    for (source, target) in [("abc/v", "a/v"), ("a/v", "abc/v")] {
        assert!(!Spec::k3s("embedded", source, target).codes().contains("V214"));
    }
}
