//! Machines that leave and join again where etcd is external.

use replank::ir::{Action, NodeAction};
use serde_json::json;

use super::{BALANCER, Spec, assert_can_be_continued, ids};

/// Each end is its control planes, workers and members, as in `abc/vw/efg`.
fn external(mut spec: Spec, ends: [&str; 2]) -> Spec {
    for (end, letters) in ["source", "target"].into_iter().zip(ends) {
        let members = letters.rsplit('/').next().unwrap();
        spec = spec.with(&format!("{end}/etcd"), members.chars().map(|letter| format!("m-{letter}")).collect());
        spec = members
            .chars()
            .fold(spec, |spec, letter| spec.with(&format!("machines/m-{letter}/address"), json!(super::address(letter, 40))));
    }
    let file = |name: &str| format!("/etc/etcd/pki/{name}");
    let tls = json!({
        "ca": file("ca.crt"), "certificate": file("member.crt"), "key": file("member.key"),
        "clientCertificate": file("member.crt"), "clientKey": file("member.key"),
    });
    spec.with("cluster/etcd/tls", tls)
}

fn kubeadm(source: &str, target: &str) -> Spec {
    let members = source.rsplit('/').next().unwrap().chars();
    let endpoints: Vec<_> = members.map(|letter| format!("https://{}:2379", super::address(letter, 40))).collect();
    let files = json!({
        "endpoints": endpoints, "caFile": "/etc/etcd/pki/ca.crt", "certFile": "/etc/etcd/pki/member.crt", "keyFile": "/etc/etcd/pki/member.key",
    });
    let spec =
        Spec::kubeadm(BALANCER, source, target).with("cluster/distribution/kubeadm/clusterConfiguration/etcd", json!({"external": files}));
    external(spec, [source, target])
}

fn reinstalled(spec: Spec, letters: &str) -> Spec {
    let os = json!({"source": "debian-12", "target": "debian-13"});
    letters.chars().fold(spec, |spec, letter| spec.with(&format!("machines/m-{letter}/os"), os.clone()))
}

fn from_phase(spec: &Spec, phase: &str) -> Vec<String> {
    ids(&spec.plan()).into_iter().skip_while(|id| !id.starts_with(phase)).map(|id| id.split_once('/').unwrap().1.to_owned()).collect()
}

#[test]
fn a_worker_is_rebuilt_without_a_change_of_etcd_or_of_an_api_server() {
    let spec = reinstalled(kubeadm("abc/vw/efg", "abc/vw/efg"), "v");
    assert_eq!(from_phase(&spec, "62"), ["m-v/remove", "m-v/reinstall", "m-v/prepare", "m-v/add"]);
    assert_eq!(spec.codes_without("62-"), ["V501"]);
}

#[test]
fn no_api_server_connects_to_a_member_while_that_is_rebuilt() {
    let spec = reinstalled(kubeadm("ab/vw/efg", "ab/vw/efg"), "e").moving("e").accepting();
    let rebuild = ["m-e.etcd-clients/m-a", "m-e.etcd-clients/m-b", "m-e/remove", "m-e/reinstall", "m-e/prepare", "m-e/add"];
    assert_eq!(from_phase(&spec, "68"), [&rebuild[..], &["m-a", "m-b", "cluster", "m-e", "m-f", "m-g", "etcd"]].concat());
    assert!(spec.codes_without("etcd-clients/m-b").contains(&"V101"));
    assert_can_be_continued(&spec.text());
}

#[test]
fn a_control_plane_leaves_before_its_member_and_returns_after_it() {
    let spec = kubeadm("abc/vw/abc", "abc/vw/abc").moving("a").accepting();
    let own: Vec<String> = from_phase(&spec, "68").into_iter().filter_map(|id| Some(id.strip_prefix("m-a/")?.to_owned())).collect();
    assert_eq!(own, ["remove", "remove-member", "clean-up", "address", "prepare", "add-member", "add"]);
    let plan = spec.plan();
    let calls = |step: &str| plan.calls(&format!("68-rebuild-control-plane/m-a/{step}"), "run");
    assert!(calls("remove").contains("address_mark") && calls("address").contains("etcd_retire_certificate"));
    assert!(calls("add").contains("kubeadm_join") && calls("add").contains("address_unmark"), "{}", calls("add"));
}

#[test]
fn a_failed_member_returns_before_any_other_change() {
    let spec = reinstalled(kubeadm("ab/vw/efg", "ab/vx/efg"), "e").with("machines/m-e/state", json!("failed")).accepting();
    let steps = from_phase(&spec, "25");
    assert_eq!(steps[..2], ["m-e.fence", "m-e"]);
    assert_eq!(steps[4..8], ["m-e/reinstall", "m-e/prepare", "m-e/add", "m-x"]);
}

#[test]
fn the_only_member_needs_a_spare_and_its_clients_use_that_meanwhile() {
    let spec = reinstalled(kubeadm("ab/vw/e", "ab/vw/e"), "e");
    assert_eq!(spec.codes(), "M126");
    let mut spec = spec.with_spare().with("temporary", json!({"etcd": ["m-t"]}));
    let steps = crate::removals::judged(&mut spec.0).unwrap().plan.steps;
    let lists = steps.iter().filter_map(|step| match &step.action {
        Action::Node(NodeAction::RepointControlPlane { machine, datastore }) if machine.as_str() == "m-a" => Some(datastore),
        _ => None,
    });
    let lists: Vec<Vec<&str>> = lists.map(|list| list.iter().map(|name| name.as_str()).collect()).collect();
    assert_eq!(lists, [["m-t"], ["m-e"]]);
}

#[test]
fn the_first_step_looks_for_the_ca_key_on_members_that_still_have_their_disks() {
    let plan = reinstalled(kubeadm("ab/vw/efg", "ab/vw/efg"), "efg").accepting().plan();
    let calls = plan.calls("10-prepare/workstation", "preconditions");
    let signers: Vec<&str> = calls.lines().filter_map(|line| line.split_once("etcd_assert_signer ")).map(|(_, names)| names).collect();
    assert_eq!(signers, ["m-f m-e,m-g", "m-g m-e", "m-e"]);
}

#[test]
fn a_rebuild_with_other_roles_is_refused() {
    assert_eq!(reinstalled(kubeadm("abc/vw/efg", "abc/vw/afg"), "a").codes(), "M213");
    assert_eq!(kubeadm("abc/vw/efg", "vbc/aw/efg").moving("v").codes(), "M213");
}

#[test]
fn a_new_virtual_ip_starts_before_clients_use_it() {
    let spec = kubeadm("abc/vw/efg", "abc/vw/efg")
        .with("cluster/virtualIp", json!({"address": "10.40.0.100/24", "interface": "eth0", "routerId": 51}))
        .with("cluster/distribution/kubeadm/target/controlPlaneEndpoint", json!("10.40.0.100:6443"))
        .with("target/virtualIp", json!(["m-a", "m-b", "m-c"]));
    let steps = from_phase(&spec, "22");
    assert_eq!(steps[3..7], ["cluster.enter/m-a.virtual-ip", "cluster.enter/m-b.virtual-ip", "cluster.enter/m-c.virtual-ip", "cluster"]);
}

#[test]
fn a_k3s_server_that_becomes_an_agent_is_not_checked_as_one_before() {
    let spec = external(Spec::k3s("external", "ab/v", "bv/a"), ["ab/v/efg", "bv/a/efg"]);
    let calls = spec.accepting().plan().all_calls();
    assert!(calls.contains("k3s_assert_media") && !calls.contains("k3s_assert_agent_settings"), "{calls}");
    assert!(!calls.contains("assert_programs /usr/local/bin/etcdctl\n"), "a server needs etcdctl only with an embedded etcd");
}
