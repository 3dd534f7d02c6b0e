//! Cases that went wrong in public: each gets a plan that avoids the mistake, or a refusal.

use serde_json::json;

use super::clusters::{Front, cluster};
use super::compiled::{in_order, of};
use super::workers::codes;

/// kubernetes/kubernetes#81071: a deleted node's member blocked the next join.
#[test]
fn no_node_is_deleted_with_its_member_left_behind() {
    let plan = of(&cluster(Front::Unmanaged, "abc", "def").text());
    for name in ["m-a", "m-b", "m-c"] {
        in_order(
            &plan.calls(&format!("75-swap-control-plane/{name}"), "run"),
            &["etcd_remove_member", "stacked_reset", "node_delete"]
                .map(|function| format!("{function} {name}"))
                .each_ref()
                .map(String::as_str),
        );
    }
}

/// kubernetes/kubeadm#3106.
#[test]
fn stacked_etcd_does_not_become_external() {
    let mut spec = cluster(Front::Unmanaged, "abc", "abc").spec();
    spec["spec"]["target"]["etcd"] = json!(["m-w"]);
    assert!(codes(&spec.to_string()).contains("M705"));
}

/// kubernetes/kubeadm#2275: the second member could not be reached, and etcd stood still.
#[test]
fn a_second_voter_is_a_risk_and_its_ports_are_tried_first() {
    let grows = cluster(Front::Unmanaged, "a", "abc");
    assert!(of(&grows.text()).calls("10-prepare/m-b", "preconditions").contains("m-a: network_assert_open m-b 2379 2380\n"));
    assert_eq!(codes(&grows.at("v1.18.8").text()), "V211");
}

/// kube-vip/kube-vip#471.
#[test]
fn the_address_of_a_running_kube_vip_is_not_changed_under_its_clients() {
    let mut spec = cluster(Front::KubeVip, "abc", "abc").spec();
    spec["spec"]["cluster"]["distribution"]["kubeadm"]["target"] = json!({"controlPlaneEndpoint": "10.40.0.99:6443"});
    assert_eq!(codes(&spec.to_string()), "M702");
}

/// kubernetes/kubeadm#338.
#[test]
fn the_only_control_plane_moves_behind_a_new_endpoint_or_takes_its_clients_along() {
    let mut spec = cluster(Front::Unmanaged, "a", "b").new_endpoint().spec();
    let plan = of(&spec.to_string());
    assert!(plan.place("22-change-endpoint/workstation") < plan.place("40-add-control-plane/m-b"));
    spec["spec"]["cluster"]["distribution"]["kubeadm"].as_object_mut().unwrap().remove("target");
    let plan = of(&spec.to_string());
    assert!(plan.place("75-swap-control-plane/m-a.aside/workstation") < plan.place("75-swap-control-plane/m-a"));
}

/// kubernetes/kubeadm#1447: the name must also be in the cluster's configuration, or the next control plane lacks it.
#[test]
fn a_name_is_added_to_every_certificate_and_to_the_configuration() {
    let same = cluster(Front::Haproxy, "abc", "abc");
    for mut spec in [same.spec(), same.external("ghi", "ghi").spec()] {
        spec["spec"]["cluster"]["distribution"]["kubeadm"]["target"] = json!({"certSANs": ["more.example.org"]});
        let plan = of(&spec.to_string());
        for step in ["m-a.certificate", "m-b.certificate", "m-c.certificate", "cluster"] {
            let given = plan.documents(&format!("steps/22-change-endpoint/{step}/kubeadm.yaml"));
            assert_eq!(given[0]["apiServer"]["certSANs"], json!(["more.example.org"]));
        }
    }
}

/// kubesphere/kubekey#560.
#[test]
fn haproxy_leads_to_the_new_control_planes_before_the_only_old_one_restarts() {
    let plan = of(&cluster(Front::Haproxy, "a", "abc").external("a", "abc").text());
    assert!(plan.place("45-repoint-control-plane/m-a.load-balancer") < plan.place("45-repoint-control-plane/m-a"));
}

/// kubernetes/kubernetes#91375 has this topology, which is that of kubeadm's guide.
#[test]
fn a_member_on_a_kubelet_of_its_own_is_replaced_without_becoming_a_node() {
    let mut spec = cluster(Front::Unmanaged, "abc", "abc").external("ghi", "hij").spec();
    spec["spec"]["cluster"]["etcd"]["runs"] = json!({"staticPod": {"image": "registry.k8s.io/etcd:3.5.9-0"}});
    spec["spec"]["accept"] = json!([{"risk": "etcd-no-tolerance", "at": "87-settle-etcd", "reason": "members restart"}]);
    let plan = of(&spec.to_string());
    assert!(plan.all_calls().contains(": etcd_add_member m-j ") && !plan.everything().contains("kubeadm join --config"));
}
