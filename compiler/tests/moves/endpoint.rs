//! The endpoint of a kubeadm cluster is the address of a control plane that leaves.

use serde_json::json;

use super::{Spec, ids};
use crate::cli::replank_in;

fn replaced() -> Spec {
    Spec::kubeadm(None, "a/w", "b/wx")
}

fn readdressed() -> Spec {
    Spec::kubeadm(Some("10.40.0.11:6443"), "a/w", "a/w").moving("a").with_spare()
}

#[test]
fn the_only_control_plane_moves_without_an_accepted_risk() {
    for (spec, ends) in [(replaced(), "10.40.0.11:6443 → 10.40.0.12:6443"), (readdressed(), "10.40.0.11:6443 → 10.41.0.11:6443")] {
        assert!(spec.plan().file("REVIEW.md").contains(ends), "{ends}");
    }
}

#[test]
fn a_cluster_without_an_endpoint_gets_the_address_that_it_uses() {
    let plan = replaced().plan();
    assert_eq!(plan.documents("steps/22-change-endpoint/cluster/kubeadm.yaml")[0]["controlPlaneEndpoint"], "10.40.0.11:6443");
    assert_eq!(plan.documents("steps/75-swap-control-plane/m-a.aside/cluster/kubeadm.yaml")[0]["controlPlaneEndpoint"], "10.40.0.12:6443");
    assert!(!ids(&readdressed().plan()).contains(&"22-change-endpoint/cluster"));
}

#[test]
fn each_machine_joins_at_the_endpoint_of_its_step() {
    let (replaced, readdressed) = (replaced().plan(), readdressed().plan());
    for (plan, step, endpoint) in [
        (&replaced, "40-add-control-plane/m-b", "10.40.0.11"),
        (&replaced, "60-add-workers/m-x", "10.40.0.11"),
        (&readdressed, "68-rebuild-control-plane/m-a/add", "10.40.0.30"),
    ] {
        assert!(plan.part(step, "run").contains(&format!("PLAN_KUBEADM_ENDPOINT=https://{endpoint}:6443")), "{step}");
    }
    assert!(
        readdressed
            .file("steps/68-rebuild-control-plane/m-a/add/step.sh")
            .contains("setting PLAN_KUBEADM_ENDPOINT https://10.40.0.30:6443")
    );
}

#[test]
fn the_last_certificate_drops_every_former_endpoint() {
    let calls = readdressed().plan().calls("85-settle-control-plane/m-a.certificate", "run");
    assert!(calls.contains("control_plane_issue_certificate 10.40.0.11 10.40.0.30\n"), "{calls}");
}

#[test]
fn the_verifier_misses_every_step_of_a_move() {
    for spec in [replaced(), readdressed()] {
        let plan = spec.plan();
        let moves = ids(&plan).into_iter().filter(|id| id.contains(".aside/") || id.ends_with(".certificate") || id.starts_with("22-"));
        let moves: Vec<&str> = moves.filter(|id| !id.ends_with("m-a.aside/m-a")).collect();
        assert!(moves.len() >= 8);
        for id in moves {
            assert_ne!(spec.codes_after(|steps| steps.retain(|step| step.id.as_str() != id)), [""; 0], "{id}");
        }
    }
}

#[test]
fn continue_reports_an_endpoint_that_does_not_return() {
    let cluster = |endpoint| Spec::kubeadm(Some(endpoint), "abc/w", "abc/w");
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("spec.yaml"), cluster("10.40.0.11:6443").moving("a").accepting().text()).unwrap();
    assert_eq!(replank_in(folder.path(), &["compile", "spec.yaml", "-o", "plan"]).exit, 0);
    let advice = ["stays at m-c; the old plan would have moved it to m-a", "target: {controlPlaneEndpoint: \"10.41.0.11:6443\"}"];
    for (step, is_reported) in [
        ("20-back-up/etcd", false),
        ("68-rebuild-control-plane/m-a.aside/workstation", true),
        ("68-rebuild-control-plane/m-a/add", true),
        ("85-settle-control-plane/cluster.endpoint/workstation", false),
    ] {
        let ran = replank_in(folder.path(), &["continue", "spec.yaml", "--plan", "plan", "--after", step]);
        assert_eq!((ran.exit, advice.map(|text| ran.err.contains(text))), (0, [is_reported; 2]), "{step}: {}", ran.err);
    }
    let advised = cluster("10.40.0.13:6443")
        .with("machines/m-a/address", json!("10.41.0.11"))
        .with("cluster/distribution/kubeadm/target/controlPlaneEndpoint", json!("10.41.0.11:6443"));
    assert!(advised.plan().file("REVIEW.md").contains("10.40.0.13:6443 → 10.41.0.11:6443"));
}

#[test]
fn several_control_planes_still_need_an_endpoint_of_their_own() {
    assert_eq!(Spec::kubeadm(None, "a/w", "bcd/w").codes(), "M703");
}

#[test]
fn an_agent_joins_only_at_an_address_that_responds() {
    let position = |plan: &[&str], id: &str| plan.iter().position(|other| *other == id).unwrap_or_else(|| panic!("{id}: {plan:?}"));
    let failed = json!({"address": "10.40.0.33", "state": "failed", "os": "debian-12"});
    let replaced = Spec::k3s("embedded", "a/vw", "b/vw").with("machines/m-w", failed.clone());
    let new_virtual_ip = Spec::k3s("embedded", "abc/vw", "abc/vw")
        .with("machines/m-w", failed)
        .with("cluster/virtualIp", json!({"address": "10.40.0.100/24", "interface": "eth0", "routerId": 51}))
        .with("target/virtualIp", json!(["m-a", "m-b", "m-c"]));
    for (spec, first, join) in [
        (replaced, "40-add-control-plane/m-b", "60-add-workers/m-w/add"),
        (new_virtual_ip.clone(), "50-move-virtual-ip/m-a", "60-add-workers/m-w/add"),
        (Spec::k3s("embedded", "a/vw", "v/ax"), "40-add-control-plane/m-v/add", "60-add-workers/m-x"),
    ] {
        let plan = spec.accepting().plan();
        assert!(position(&ids(&plan), first) < position(&ids(&plan), join));
    }
    let too_early = new_virtual_ip
        .accepting()
        .codes_after(|steps| steps.sort_by_key(|step| step.id.as_str().starts_with("50-") || step.id.as_str() > "61"));
    assert!(too_early.contains(&"V405"), "{too_early:?}");
}
