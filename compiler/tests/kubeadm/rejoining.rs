//! A machine leaves and joins again in one plan: in another role, or with a new installation of the same operating system.

use super::clusters::{Cluster, FRONTS, Front, cluster};
use super::compiled::{Compiled, of};
use super::workers::codes;

/// The ids of the steps that act on the node of a machine, without those of load balancers.
fn steps_of(plan: &Compiled, machine: &str) -> Vec<String> {
    let ids = plan.steps().map(|step| step["id"].as_str().unwrap().to_owned());
    ids.filter(|id| id.split('/').nth(1) == Some(machine)).collect()
}

fn exchange(front: Front) -> Cluster {
    cluster(front, "abc", "bcd").workers("dw", "aw")
}

#[test]
fn role_changes_need_no_accepted_risk_behind_any_endpoint() {
    for front in FRONTS {
        let grown = cluster(front, "a", "abc").workers("bcw", "w");
        let changed = [exchange(front).first_failed(), exchange(front).first_reinstalled(), grown.clone().new_endpoint()];
        for cluster in [exchange(front), grown].into_iter().chain(changed) {
            let source = replank::source::SourceFile::new("migration.yaml", cluster.text());
            assert!(replank::pipeline::judge(&source).is_ok(), "{}: {cluster:?}", codes(&cluster.text()));
        }
    }
}

#[test]
fn a_worker_is_checked_in_advance_and_joins_before_a_control_plane_leaves() {
    let plan = of(&exchange(Front::Haproxy).text());
    let promotion = ["remove", "clean-up", "prepare", "add"].map(|step| format!("40-add-control-plane/m-d/{step}"));
    assert_eq!(steps_of(&plan, "m-d"), [&["10-prepare/m-d".to_owned()], &promotion[..]].concat());
    assert_eq!(steps_of(&plan, "m-a"), ["remove", "clean-up", "prepare", "add"].map(|step| format!("75-swap-control-plane/m-a/{step}")));
    let checks = plan.calls("10-prepare/m-d", "preconditions");
    assert!(["kubelet_assert_like", "stacked_assert_possible"].iter().all(|check| checks.contains(check)), "{checks}");
    assert!(plan.calls("75-swap-control-plane/m-a/remove", "preconditions").contains("kubeadm_assert_unused m-a m-a"));
    let changes = plan.file("steps/10-prepare/workstation/node-changes");
    assert!(["closes|m-d\n", "opens|m-a\n", "rejoins|m-a|", "rejoins|m-d|"].iter().all(|line| changes.contains(line)), "{changes}");
}

#[test]
fn the_only_worker_is_drained_after_its_successor_has_joined() {
    let plan = of(&cluster(Front::Haproxy, "abc", "bcd").workers("d", "w").text());
    assert!(plan.place("60-add-workers/m-w") < plan.place("75-swap-control-plane/m-d/remove"));
    assert!(plan.place("75-swap-control-plane/m-d/add") < plan.place("75-swap-control-plane/m-a"));
}

#[test]
fn a_reinstallation_replaces_the_clean_up_and_happens_once() {
    let plan = of(&exchange(Front::Haproxy).first_reinstalled().text());
    assert_eq!(steps_of(&plan, "m-a"), ["remove", "reinstall", "prepare", "add"].map(|step| format!("75-swap-control-plane/m-a/{step}")));
}

#[test]
fn the_old_installation_is_marked_only_if_os_release_would_not_differ() {
    let five = cluster(Front::Haproxy, "abcde", "abcde");
    let marks = |text: &str| of(text).calls("68-rebuild-control-plane/m-a/remove", "run").contains("os_mark_installation");
    let other = five.clone().first_reinstalled().text();
    assert!(marks(&five.first_reinstalled_with_the_same_system().text()));
    assert!(marks(&other.replace("debian-11", "centos-7.6").replace("debian-12", "centos-7.9")));
    assert!(!marks(&other));
}

#[test]
fn two_equal_systems_reinstall_nothing() {
    let text = cluster(Front::Haproxy, "abcde", "abcde").first_reinstalled().text().replace("debian-11", "debian-12");
    let judged = replank::pipeline::judge(&replank::source::SourceFile::new("migration.yaml", text)).unwrap();
    assert!(judged.plan.steps.is_empty());
}

#[test]
fn an_external_etcd_allows_a_reinstallation() {
    let text = cluster(Front::Haproxy, "abc", "abc").external("ghi", "ghi").first_reinstalled_with_the_same_system().text();
    assert_eq!(codes(&text), "");
}
