//! The summary of changes, for each distribution and kind of plan, in plan.json, `check`, `compile` and `diff`.

use replank::diff::show::{markdown, text};
use replank::render::Language;
use serde_json::{Value, json};

use super::{example, k3s, kubeadm, new_endpoint};
use crate::cli::replank_in;
use crate::diff::{compare, quietly};
use crate::fleet::{compiled, fleet, with_workers};

const REPLACE: &str = "source: {controlPlane: [a, b, c], workers: [w]}\n  target: {controlPlane: [a, b, d], workers: [w]}";
const WORKERS_FORGOTTEN: &str = "source: {controlPlane: [a, b, c], workers: [w]}\n  target: {controlPlane: [a, b, d]}";

fn lines(spec: &str) -> Vec<String> {
    compiled(spec).tree.document().unwrap().changes.unwrap().lines(Language::English).iter().map(ToString::to_string).collect()
}

#[track_caller]
fn assert_lines(spec: &str, expected: &[&str]) {
    let lines = lines(spec);
    assert!(expected.iter().all(|line| lines.iter().any(|found| found == line)), "{lines:#?}");
}

#[test]
#[ignore = "half a minute: ./test release"]
fn a_restart_is_distinguished_from_a_new_configuration() {
    let expected = [
        "+ d (control plane, etcd)",
        "- c (control plane, etcd; wiped)",
        "~ a (reconfigured)",
        "~ b (reconfigured)",
        "~ w (restarted: k3s)",
    ];
    assert_eq!(lines(&k3s(REPLACE)), expected);
    assert_lines(&example("k3s-replace-one"), &["~ node-1 (restarted: k3s)"]);
    assert_lines(&example("systemd-relocate-master"), &["~ l-33-39 (restarted: kubelet, kube-proxy, flannel)", "~ DNS pods (restarted)"]);
    assert_lines(&example("kubean-replace-nodes"), &["~ worker-3 (reconfigured, services may restart)"]);
}

#[test]
fn unchanged_machines_are_not_listed() {
    assert_eq!(lines(&example("kubeadm-workers")), ["+ worker-3 (worker)", "- worker-1 (worker; wiped)"]);
    assert!(lines(&k3s("source: {controlPlane: [a]}\n  target: {controlPlane: [a]}")).is_empty());
}

#[test]
fn only_a_running_node_or_etcd_member_is_wiped() {
    assert_lines(&example("kubean-replace-nodes"), &["- worker-1 (worker; wiped)", "- worker-2 (worker; failed)"]);
    assert_lines(
        &example("k3s-replace-dead-server"),
        &["- cloud-node (control plane, etcd, virtual IP; failed)", "~ application minio (1 volume recreated)"],
    );
    assert_lines(&example("systemd-relocate-master"), &["- master-old (control plane; services removed)", "- etcd-old-1 (etcd; wiped)"]);
}

#[test]
fn reinstalled_promoted_demoted_and_temporary_machines_are_listed_as_such() {
    assert_lines(&example("kubean-os-in-place"), &["~ centos-worker1 (wiped; reinstalled with ubuntu-22.04)"]);
    assert_lines(
        &example("kubeadm-relocate-masters"),
        &[
            "~ master-1 (worker → control plane, etcd, virtual IP; drained; restarted: kubelet)",
            "~ oldmaster-1 (control plane, etcd, virtual IP → worker; restarted: kubelet)",
        ],
    );
    let ends = "source: {controlPlane: [a, b, c]}\n  target: {controlPlane: [a, b, d]}\n  temporary: {controlPlane: [w]}";
    assert_lines(&kubeadm("lb.example.org:6443", "", ends), &["+/- w (temporary control plane, etcd; wiped)"]);
}

#[test]
fn plan_json_has_the_changes_as_data() {
    let plan: Value = serde_json::from_str(&compiled(&new_endpoint()).tree.files["plan.json"]).unwrap();
    let expected = json!({
        "machines": [
            {"names": ["b"], "kind": "added", "rolesBefore": [], "rolesAfter": ["controlPlane", "etcd"]},
            {"names": ["a"], "kind": "removed", "rolesBefore": ["controlPlane", "etcd"], "rolesAfter": [], "effects": ["wiped"]},
            {"names": ["w"], "kind": "changed", "rolesBefore": ["worker"], "rolesAfter": ["worker"], "restarts": ["kubelet"]},
        ],
        "endpoint": {"from": "192.0.2.11:6443", "to": "api.example.org:6443"},
        "restartedAddons": ["kubeProxy"],
    });
    assert_eq!(plan["changes"], expected);
}

#[test]
fn a_fleet_is_one_line() {
    let lines = lines(&with_workers(&fleet(40)));
    assert!(lines.len() == 11 && lines.contains(&"+ w-0, w-1, w-2 and 37 more (worker)".to_owned()), "{lines:#?}");
}

#[test]
fn check_and_compile_print_the_changes_after_the_verdict() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("migration.yaml"), k3s(WORKERS_FORGOTTEN)).unwrap();
    let checked = replank_in(folder.path(), &["check", "migration.yaml"]).out;
    let lines: Vec<&str> = checked.lines().collect();
    assert!(lines[0].ends_with("any one machine may fail") && lines[1].starts_with("lowest etcd tolerance"), "{checked}");
    assert_eq!(lines[2..6], ["changes:", "  + d (control plane, etcd)", "  - c (control plane, etcd; wiped)", "  - w (worker; wiped)"]);
    let compiled = replank_in(folder.path(), &["compile", "migration.yaml", "-o", "plan"]).out;
    assert!(compiled.starts_with(&format!("{checked}written: plan\n")), "{compiled}");
}

#[test]
fn diff_separates_new_changes_from_those_of_both_plans() {
    let (mut before, after) = (quietly(&k3s(REPLACE)).unwrap(), quietly(&k3s(WORKERS_FORGOTTEN)).unwrap());
    // As in a plan of an older format.
    before.plan.changes = None;
    let found = compare(&before, &after);
    let expected = "changes to the cluster, only in the new plan:\n  - w (worker; wiped)\n\
        changes to the cluster, only in the old plan:\n  ~ w (restarted: k3s)\n\
        changes to the cluster, in both plans:\n  + d (control plane, etcd)\n  - c (control plane, etcd; wiped)\n  ~ a, b (reconfigured)\n";
    assert!(text::whole(&found).contains(expected), "{}", text::whole(&found));
    let comment = markdown::comment(&found, markdown::BUDGET, "replank diff a b");
    assert!(comment.contains("**Changes to the cluster, only in the new plan**\n\n```diff\n- w (worker; wiped)\n```\n"), "{comment}");
}
