//! An agent that joins, and is configured once more later in the same plan.

use crate::kubeadm::compiled::of;

const SPEC: &str = "apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: new-agent}
spec:
  cluster:
    name: small
    distribution:
      k3s: {version: v1.30.4+k3s1, datastore: embedded, token: {file: /etc/rancher/k3s/join-token}}
  machines:
    one: {address: 10.0.0.1}
    two: {address: 10.0.0.2}
    three: {address: 10.0.0.3}
    joins: {address: 10.0.0.5}
  source: {controlPlane: [one, two, three], joinAddress: one}
  target: {controlPlane: [one, two, three], workers: [joins], joinAddress: two}
";

#[test]
fn it_is_not_asked_for_its_settings_before_it_has_joined() {
    let plan = of(SPEC);
    assert!(plan.steps().any(|step| step["id"] == "85-settle-control-plane/joins"));
    let backup = plan.calls("20-back-up/control-plane", "preconditions");
    assert!(!backup.contains("k3s_assert_agent_settings"), "the source has no agent to ask: {backup}");
}
