//! `unsettled`: a plan does all that it would do without it, and tells everybody who stays of the machines that are there.

use std::collections::BTreeSet;

use super::Example;
use crate::house::with_inventories;
use replank::ir::{Action, NodeAction};
use replank::{pipeline, verify};

fn actions(text: &str) -> BTreeSet<String> {
    let judged = pipeline::judge(&with_inventories("migration.yaml", text)).unwrap_or_else(|refusal| panic!("{refusal:?}\n{text}"));
    judged.plan.steps.iter().map(|step| step.action.to_string()).collect()
}

fn unsettled(text: &str) -> String {
    text.replacen("\n  source:", "\n  unsettled: true\n  source:", 1)
}

#[test]
fn a_plan_for_an_unsettled_cluster_does_more_and_never_less() {
    // Its control planes cannot be configured again: `kubeadm::workers` has the refusal.
    for example in Example::all().into_iter().filter(|example| example.name != "kubeadm-workers") {
        let text = example.spec.text();
        let missing: Vec<_> = actions(text).difference(&actions(&unsettled(text))).cloned().collect();
        assert!(missing.is_empty(), "{}: {missing:?}", example.name);
    }
}

/// The last member has joined, and nobody was told: source and target are the same, and much is left to do.
#[test]
fn where_both_ends_are_the_same_everybody_is_told_again() {
    let text = Example::named("k3s-replace-one").spec.text().replace("node-4", "node-3");
    let text = text.replacen("    node-3: {address: 192.168.40.14}\n", "", 1);
    assert_eq!(actions(&text), BTreeSet::new());
    let done = actions(&unsettled(&text));
    for node in ["node-1", "node-2", "node-3"] {
        assert!(done.contains(&format!("control-plane.repoint({node})")), "{done:?}");
        assert!(done.contains(&format!("etcd.rewrite-unit({node})")), "{done:?}");
    }
    assert!(done.contains("etcd.prove(node-1)") && done.contains("etcd.back-up(node-1)"), "{done:?}");
}

/// The verifier asks for it, whoever made the plan.
#[test]
fn a_control_plane_that_is_not_told_is_found() {
    let text = unsettled(Example::named("k3s-replace-one").spec.text());
    let judged = pipeline::judge(&with_inventories("migration.yaml", &text)).ok().unwrap();
    let mut plan = judged.plan.clone();
    plan.steps.retain(
        |step| !matches!(&step.action, Action::Node(NodeAction::RepointControlPlane { machine, .. }) if machine.as_str() == "node-2"),
    );
    let (_, findings) = verify::judge(&judged.migration, &plan);
    let told = findings.iter().any(|finding| finding.label.text.ends_with("configured again; not configured: node-2"));
    assert!(told, "{findings:?}");
}
