//! A control plane that holds the virtual IP only during the plan, and k3s with too few members for a restart.

use serde_json::json;

use super::{Spec, assert_can_be_continued, ids};
use crate::kubeadm::compiled::in_order;

fn with_virtual_ip(spec: Spec) -> Spec {
    spec.with("cluster/virtualIp", json!({"address": "10.40.0.100/24", "interface": "eth0", "routerId": 51}))
        .with_control_planes_as("virtualIp")
}

#[test]
fn the_spare_holds_the_virtual_ip_while_the_only_candidate_is_away() {
    for spec in [Spec::kubeadm(Some("10.40.0.100:6443"), "a/w", "a/w"), Spec::k3s("embedded", "a/w", "a/w")] {
        let spec = with_virtual_ip(spec).with("machines/m-a/os", json!({"source": "debian-12", "target": "debian-13"})).with_spare();
        let plan = spec.plan();
        let steps = ["m-t.enter/m-t.virtual-ip", "m-a.withdraw/hand-over", "m-a.enter/m-a.virtual-ip", "m-t.withdraw/hand-over"];
        in_order(&ids(&plan).join(" "), &steps);
        assert!(plan.calls("10-prepare/m-t", "preconditions").contains("keepalived"));
        assert_can_be_continued(&spec.text());
    }
}

#[test]
fn the_old_control_plane_starts_a_new_virtual_ip_for_its_successor() {
    let spec = with_virtual_ip(Spec::kubeadm(None, "a/w", "b/w")).with("source/virtualIp", json!([]));
    let spec = spec.with("cluster/distribution/kubeadm/target/controlPlaneEndpoint", json!("10.40.0.100:6443"));
    in_order(
        &ids(&spec.plan()).join(" "),
        &["22-change-endpoint/cluster.enter/m-a.virtual-ip", "40-add-control-plane/m-b", "m-a.withdraw/hand-over"],
    );
    assert_can_be_continued(&spec.text());
}

#[test]
fn k3s_is_restarted_for_a_hand_over_only_if_etcd_keeps_its_quorum() {
    let restarts = |source, target| {
        let plan = with_virtual_ip(Spec::k3s("embedded", source, target)).accepting().plan();
        plan.part("50-move-virtual-ip/hand-over", "run").contains("PLAN_API_UNIT=k3s")
    };
    assert_eq!([restarts("a/w", "b/w"), restarts("abc/w", "bcd/w")], [false, true]);
}

#[test]
fn the_restart_of_the_only_server_for_a_new_virtual_ip_can_be_accepted() {
    let spec = with_virtual_ip(Spec::k3s("embedded", "a/w", "a/w")).with("source/virtualIp", json!([]));
    assert_eq!(spec.codes(), "V211V102");
}
