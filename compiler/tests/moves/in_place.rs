//! The only control plane gets another address without a spare machine.

use std::fs;

use replank::continuation::Interrupted;
use replank::pipeline::judge;
use replank::source::SourceFile;
use serde_json::json;

use super::{Spec, assert_can_be_continued, ids};
use crate::continuation::Example;
use crate::library::Shell;

const STEP: &str = "22-change-endpoint/m-a/address";

fn clusters() -> [Spec; 4] {
    let kubeadm = |endpoint| Spec::kubeadm(endpoint, "a/vw", "a/vw");
    let imported = Spec::k3s("embedded", "a/vw", "a/vw").with("source/joinAddress", json!("m-a"));
    [kubeadm(None), kubeadm(Some("10.40.0.11:6443")), imported, Spec::k3s("sqlite", "a/vw", "a/vw")]
}

fn changed(spec: Spec, letters: &str) -> Spec {
    letters.chars().fold(spec, |spec, letter| spec.with(&format!("machines/m-{letter}/address/changed"), json!(true)))
}

#[test]
fn the_outage_is_a_risk_and_one_step_with_a_rollback_moves_all_machines() {
    for spec in clusters().map(|spec| spec.moving("av")) {
        assert_eq!(spec.codes(), "V102");
        let spec = spec.accepting();
        let plan = spec.plan();
        assert_eq!(ids(&plan), ["10-prepare/workstation", STEP]);
        assert!(plan.calls(STEP, "rollback").contains("readdress_server old m-a"));
        let moved = plan.file(&format!("steps/{STEP}/new-machines"));
        assert!(["m-a 10.41.0.11 ", "m-v 10.41.0.32 ", "m-w 10.40.0.33 "].iter().all(|row| moved.contains(row)), "{moved}");
        assert!(plan.file("REVIEW.md").contains("10.40.0.11:6443 → 10.41.0.11:6443"));
        assert_can_be_continued(&spec.text());
    }
}

#[test]
fn after_the_change_the_first_step_uses_the_new_addresses_and_no_api() {
    for spec in clusters().map(|spec| changed(spec.moving("av"), "av")) {
        let plan = spec.plan();
        assert!(plan.file("steps/10-prepare/workstation/machines").contains("m-a 10.41.0.11 "));
        assert!(!plan.file("steps/checks").contains(" api\n") && plan.file("steps/checks").contains("m-a 10-prepare/workstation"));
        assert!(!plan.calls(STEP, "run").contains("readdress_wait") && !plan.file("REVIEW.md").contains("wait for a person"));
    }
}

#[test]
fn changed_needs_a_plan_that_does_nothing_else() {
    let spec = |source, target| Spec::k3s("embedded", source, target);
    assert_eq!(changed(spec("a/vw", "a/vw").moving("av"), "a").codes(), "M128");
    assert_eq!(changed(spec("a/vw", "a/vw").moving("v"), "v").codes(), "M128");
    assert_eq!(changed(spec("abc/v", "abc/v").moving("a"), "a").codes(), "M128");
    assert!(changed(spec("a/v", "a/w").moving("a"), "a").codes().contains("M128"));
}

#[test]
fn a_repair_gets_no_advice_about_the_api_or_about_joins() {
    let repair = |target| {
        let spec = changed(Spec::kubeadm(None, "a/v", target).moving("a"), "a");
        spec.with("cluster/distribution/kubeadm", json!({"version": "v1.34.3"}))
    };
    let codes = repair("a/w").codes();
    assert!(codes.contains("M128") && !codes.contains("M713"), "{codes}");
    let judged = judge(&SourceFile::new("migration.yaml", repair("a/v").text())).unwrap();
    assert!(!format!("{:?}", judged.warnings).contains("M715"));
}

#[test]
fn any_other_change_needs_the_spare() {
    assert_eq!(Spec::k3s("embedded", "a/v", "a/w").moving("a").codes(), "M126");
    let addresses = json!({"source": "fd00::11", "target": "fd00::12"});
    assert_eq!(Spec::k3s("embedded", "a/", "a/").with("machines/m-a/address", addresses).codes(), "M126");
}

#[test]
fn the_next_spec_has_the_new_address_in_its_settings() {
    let names = json!({"certSANs": ["10.40.0.11", "10.40.0.111"]});
    let spec =
        Spec::kubeadm(Some("10.40.0.11:6443"), "a/w", "a/w").with("cluster/distribution/kubeadm/clusterConfiguration/apiServer", names);
    let example = Example::compiled("in place", &spec.moving("a").accepting().text());
    let next = Interrupted::read(&example.spec, &example.plan, 1).ok().unwrap().after(1).ok().unwrap().spec;
    let next: serde_json::Value = serde_yaml::from_str(next.text()).unwrap();
    let configuration = &next["spec"]["cluster"]["distribution"]["kubeadm"]["clusterConfiguration"];
    assert_eq!(configuration["controlPlaneEndpoint"], "10.41.0.11:6443");
    assert_eq!(configuration["apiServer"]["certSANs"], json!(["10.41.0.11", "10.40.0.111"]));
}

#[test]
fn only_whole_addresses_are_replaced() {
    let shell = Shell::new("");
    let text = "https://10.0.0.1:6443,10.0.0.12 110.0.0.1 v10.0.0.1 10.0.0.1.example.org\n\nNO_PROXY=10.0.0.2/32,10.0.0.1. &\\1\n";
    fs::write(shell.path("file"), text).unwrap();
    let ran = shell.run("readdress_filter 10.0.0.1=10.1.0.1,10.0.0.2=10.1.0.2 < file");
    assert_eq!(ran.out, text.replace("/10.0.0.1:", "/10.1.0.1:").replace("10.0.0.2/32,10.0.0.1.", "10.1.0.2/32,10.1.0.1."));
}

#[test]
fn a_second_member_in_the_database_stops_the_plan() {
    let shell = Shell::new(
        "PLAN_ACCEPTED_FINDINGS= PLAN_READDRESS=readdress_k3s PLAN_ETCD_DATA_DIR=$HOME/etcd\nreaddress_k3s_assert_server() { :; }\nreaddress_k3s_data() { echo etcd; }\netcd_assert_snapshot_space() { :; }",
    );
    fs::create_dir_all(shell.path("etcd/member/snap")).unwrap();
    let check = |addresses: &[&str]| {
        let members: String = addresses.iter().map(|address| format!("\0{{\"id\":1,\"peerURLs\":[\"https://{address}:2380\"]}}")).collect();
        fs::write(shell.path("etcd/member/snap/db"), members).unwrap();
        shell.run("readdress_assert_server 10.0.0.1=10.1.0.1")
    };
    assert_eq!(check(&["10.0.0.1", "10.1.0.1"]).status, 0);
    let ran = check(&["10.0.0.1", "10.0.0.2"]);
    assert!(ran.status != 0 && ran.err.contains("etcd-member/10.0.0.2"), "{}", ran.err);
}

#[test]
fn the_reset_runs_the_command_of_the_unit_with_its_environment() {
    let shell = Shell::new("systemctl() { cat unit; }");
    let unit = "[Service]\nType=notify\nEnvironmentFile=-/etc/default/k3s\nExecStart=/bin/k3s server\n# drop-in\n[Service]\nExecStart=\n\
                ExecStart=/bin/k3s \\\n  server \\\n\t'--data-dir' \\\n\t'/srv/k3s' \\\n\nRestart=always\n";
    fs::write(shell.path("unit"), unit).unwrap();
    let printed = shell.run("readdress_k3s_reset_unit k3s").out;
    let expected = "[Service] Type=oneshot TimeoutStartSec=600 EnvironmentFile=-/etc/default/k3s ExecStart=/bin/k3s server '--data-dir' '/srv/k3s' \
                    --cluster-reset --server=";
    assert_eq!(printed.split_whitespace().collect::<Vec<_>>().join(" "), expected);
}
