//! A failed endpoint, a new endpoint beside a failed machine, a node that has dropped out, and the leftovers of kubeadm.

use serde_json::json;

use super::{BALANCER, Spec, assert_can_be_continued, ids};
use crate::kubeadm::compiled::in_order;

fn failed(spec: Spec, letter: char) -> Spec {
    spec.with(&format!("machines/m-{letter}/state"), json!("failed"))
}

fn dead_endpoint() -> Spec {
    failed(Spec::kubeadm(Some("10.40.0.11:6443"), "abc/w", "bcd/w"), 'a')
}

fn dropped_out(spec: Spec, letter: char) -> Spec {
    failed(spec, letter).with(&format!("machines/m-{letter}/leftovers"), json!("remove"))
}

#[test]
fn a_failed_endpoint_moves_after_its_node_is_deleted_and_before_a_join() {
    let plan = dead_endpoint().plan();
    let moved = "25-recover-failed/cluster.endpoint";
    in_order(
        &ids(&plan).join(" "),
        &["25-recover-failed/m-a ", &format!("{moved}/cluster"), &format!("{moved}/m-w"), "40-add-control-plane/m-d"],
    );
    assert!(plan.calls("10-prepare/workstation", "preconditions").contains("workstation_assert_nodes m-a NotReady"));
    assert!(plan.calls(&format!("{moved}/cluster"), "run").contains("kubeadm_upload_configuration https://10.40.0.12:6443"));
    assert!(dead_endpoint().codes_without(moved).contains(&"V107"));
    assert_can_be_continued(&dead_endpoint().text());
}

#[test]
fn a_new_endpoint_gets_its_first_upstreams_after_the_failed_machine_is_removed() {
    let spec = dead_endpoint().with("cluster/distribution/kubeadm/target/controlPlaneEndpoint", json!(BALANCER));
    let plan = spec.plan();
    in_order(
        &ids(&plan).join(" "),
        &["25-recover-failed/m-a ", "m-c.certificate", "cluster.enter/load-balancer", "endpoint/service-proxies"],
    );
    assert!(!ids(&plan).contains(&"25-recover-failed/m-a.withdraw/load-balancer"));
    assert_can_be_continued(&spec.text());
}

#[test]
fn a_node_that_has_dropped_out_is_stopped_at_its_new_address_and_removed_by_its_old_one() {
    for spec in [Spec::kubeadm(BALANCER, "abc/w", "abc/w"), Spec::k3s("embedded", "abc/w", "abc/w")] {
        let spec = dropped_out(spec.moving("c"), 'c');
        let plan = spec.plan();
        in_order(&ids(&plan).join(" "), &["m-c.fence", "25-recover-failed/m-c ", "m-c/address", "m-c/clean-up", "m-c/prepare", "m-c/add"]);
        let has_moved = |step: &str| plan.part(&format!("25-recover-failed/{step}"), "run").contains("10.41.0.13");
        assert_eq!(["m-c.fence", "m-c", "m-c/clean-up"].map(has_moved), [true, false, true]);
        assert!(!plan.all_calls().contains("fence_wait_for_confirmation") && !plan.all_calls().contains("fence_assert_off"));
        assert_can_be_continued(&spec.text());
    }
}

#[test]
fn a_control_plane_that_has_dropped_out_is_no_change_of_workers_only() {
    let plan = dropped_out(Spec::kubeadm(BALANCER, "abc/w", "abc/w"), 'c').plan();
    in_order(&ids(&plan).join(" "), &["m-c.fence", "25-recover-failed/m-c ", "m-c/clean-up", "m-c/add"]);
}

#[test]
fn a_failed_machine_that_was_reinstalled_is_not_removed_again() {
    let spec = failed(Spec::k3s("embedded", "abc/w", "abc/w"), 'c').with("machines/m-c/os", json!("debian-13"));
    assert_can_be_continued(&spec.text());
}

#[test]
fn a_failed_machine_stays_only_with_leftovers_or_an_os() {
    assert_eq!(failed(Spec::k3s("embedded", "abc/w", "abc/w"), 'w').codes(), "M111");
    assert_eq!(dropped_out(Spec::k3s("embedded", "abc/w", "abc/w"), 'w').codes(), "");
}

#[test]
fn the_leftovers_of_kubeadm_are_removed_before_the_checks_that_they_would_fail() {
    let spec = Spec::kubeadm(BALANCER, "abc/w", "bcd/x");
    let plan = spec.with("machines/m-d/leftovers", json!("remove")).with("machines/m-x/leftovers", json!("remove")).plan();
    in_order(&plan.calls("10-prepare/m-d", "run"), &["kubeadm_remove_leftovers", "stacked_delete_data", "control_plane_assert_possible"]);
    let before = plan.calls("10-prepare/m-d", "preconditions");
    assert!(before.contains("stacked_assert_not_member m-d") && !before.contains("kubeadm_assert_can_be_node"), "{before}");
    assert!(!plan.calls("10-prepare/m-x", "run").contains("stacked_delete_data"));
    assert_eq!(plan.step("10-prepare/m-x")["destructive"], true);
}
