//! A virtual IP that follows its candidates to another network.

use serde_json::json;

use super::{Spec, assert_can_be_continued, ids};

const OLD: Option<&str> = Some("10.40.0.100:6443");
const NEW: &str = "10.41.0.100:6443";

fn moving(servers: &str) -> Spec {
    let end = format!("{servers}/vw");
    Spec::kubeadm(OLD, &end, &end).moving(servers).with_moving_virtual_ip(NEW)
}

fn with_name() -> Spec {
    let spec =
        Spec::kubeadm(Some("api.example.org:8443"), "abc/vw", "abc/vw").moving("abcw").with_moving_virtual_ip("api.example.org:8443");
    spec.with("cluster/loadBalancer", json!({"program": "haproxy", "port": 8443}))
}

/// New machines in the new network replace the control planes.
fn replaced() -> Spec {
    let address = |spec: Spec, (letter, host)| spec.with(&format!("machines/m-{letter}/address"), json!(format!("10.41.0.{host}")));
    "def".chars().zip(14..).fold(Spec::kubeadm(OLD, "abc/vw", "def/vw").with_moving_virtual_ip(NEW), address)
}

/// The load balancers have machines of their own, and new ones replace them.
fn own_machines() -> Spec {
    let spec = Spec::kubeadm(OLD, "abc/vw", "abc/vw").with_moving_virtual_ip(NEW);
    let spec = spec.with("cluster/loadBalancer", json!({"program": "haproxy", "port": 6443}));
    let addresses = [("k", "10.40.0.2"), ("l", "10.40.0.3"), ("m", "10.41.0.2"), ("n", "10.41.0.3")];
    let spec = addresses.iter().fold(spec, |spec, (letter, address)| spec.with(&format!("machines/m-{letter}/address"), json!(address)));
    spec.with("source/virtualIp", json!(["m-k", "m-l"])).with("target/virtualIp", json!(["m-m", "m-n"]))
}

#[test]
fn each_candidate_gets_the_address_of_its_own_network() {
    let plan = moving("abc").accepting().plan();
    let configuration = |step: &str| plan.file(&format!("steps/68-rebuild-control-plane/{step}/keepalived.conf"));
    let has = |step, texts: [&str; 2]| texts.iter().all(|text| configuration(step).contains(text));
    assert!(has("virtual-ip/m-b", ["10.40.0.100/24", "virtual_router_id 51"]));
    assert!(has("m-b.enter/m-b.virtual-ip", ["10.41.0.100/24", "virtual_router_id 52"]));
    assert!(plan.calls("68-rebuild-control-plane/m-c.withdraw/old-virtual-ip", "verify").contains("vip_assert_holder m-a,m-c m-a"));
    assert!(plan.calls("68-rebuild-control-plane/m-a.withdraw/old-virtual-ip", "verify").contains("vip_assert_released m-a"));
}

#[test]
fn machines_join_through_the_address_that_clients_use() {
    let plan = moving("abc").accepting().plan();
    let join = |machine| plan.part(&format!("68-rebuild-control-plane/{machine}/add"), "run");
    assert!(join("m-c").contains("https://10.40.0.100:6443") && !join("m-c").contains("https://10.41.0.100"));
    assert!(join("m-a").contains("https://10.41.0.100:6443") && !join("m-a").contains("10.40.0.100"));
}

#[test]
fn in_the_end_no_certificate_and_no_configuration_has_the_old_address() {
    let plan = moving("abc").accepting().plan();
    let has_old = |step: &str| plan.file(&format!("steps/{step}/kubeadm.yaml")).contains("10.40.0.100");
    assert!(has_old("68-rebuild-control-plane/m-a.withdraw/endpoint/m-a.certificate"));
    assert!(!has_old("85-settle-control-plane/virtual-ip/m-a.certificate") && !has_old("85-settle-control-plane/virtual-ip/cluster"));
}

#[test]
fn a_name_is_changed_before_a_client_is_reconnected() {
    let plan = with_name().accepting().plan();
    let waits = |id: &&str| {
        plan.calls(id, "preconditions").lines().next().is_some_and(|first| first.contains("assert_resolves api.example.org 10.41.0.100"))
    };
    let waiting: Vec<_> = ids(&plan).into_iter().filter(waits).filter_map(|id| id.rsplit('/').next()).collect();
    assert_eq!(waiting, ["cluster", "m-a", "m-b", "m-c", "m-v", "m-w", "old-virtual-ip"]);
}

#[test]
fn only_three_candidates_leave_an_address_with_one() {
    assert!(moving("abc").codes().contains("V302"));
    for spec in [moving("abcde"), replaced(), own_machines()] {
        assert!(!spec.accepting().text().contains("virtual-ip-no-candidate"));
    }
}

#[test]
fn the_verifier_misses_each_step_of_the_change() {
    let spec = moving("abcde").accepting();
    for (part, code) in [
        ("endpoint/m-v", "V102"),
        ("endpoint/m-b.certificate", "V107"),
        ("endpoint/cluster", "V107"),
        ("85-settle-control-plane/virtual-ip/m-a", "V107"),
        ("85-settle-control-plane/virtual-ip/cluster", "V107"),
    ] {
        assert!(spec.codes_without(part).contains(&code), "{part}: {:?}", spec.codes_without(part));
    }
}

#[test]
fn every_form_can_be_continued() {
    for spec in [moving("abc"), with_name(), replaced(), own_machines()] {
        assert_can_be_continued(&spec.accepting().text());
    }
}

#[test]
fn a_virtual_ip_that_cannot_move_is_refused() {
    let k3s = Spec::k3s("embedded", "abc/vw", "abc/vw").moving("abc").with_moving_virtual_ip(NEW);
    let k3s = k3s.with("cluster/distribution", Spec::k3s("embedded", "a/w", "a/w").0["spec"]["cluster"]["distribution"].clone());
    let forgotten = |spec: Spec| spec.with("cluster/distribution/kubeadm/target", json!({"certSANs": ["more.example.org"]}));
    for (spec, code) in [
        (moving("abc").with("cluster/virtualIp/target/address", json!("10.40.0.101/24")), "M413"),
        (moving("abc").with("cluster/virtualIp/target/routerId", json!(51)), "M413"),
        (moving("abc").with("cluster/virtualIp/target/address", json!("10.41.0.11/24")), "M404"),
        (moving("abc").with("machines/m-b/address", json!("10.40.0.12")), "M405"),
        (forgotten(moving("abc")), "M702"),
        (forgotten(with_name()), "M413"),
        (k3s, "M213"),
    ] {
        assert!(spec.codes().contains(code), "{code}: {}", spec.codes());
    }
}
