//! An address in front of the API servers that the plan does not manage: nobody is removed from the cluster while clients are routed there.

use crate::kubeadm::compiled::{Compiled, of};

const REPLACE: &str = include_str!("../../../examples/kubean-replace-nodes/migration.yaml");
const IN_PLACE: &str = include_str!("../../../examples/kubean-os-in-place/migration.yaml");

fn with(lines: &str) -> Compiled {
    let place = "        managementKubeconfig:";
    assert_eq!(REPLACE.matches(place).count(), 1);
    of(&REPLACE.replacen(place, &format!("{lines}{place}"), 1))
}

#[test]
fn a_control_plane_leaves_when_the_load_balancer_routes_to_others() {
    let plan = with("        loadBalancer: {address: 10.8.0.100}\n");
    assert!(plan.calls("20-back-up/control-plane", "preconditions").contains("workstation: api_assert_ready https://10.8.0.100:6443\n"));
    let withdraws = "75-swap-control-plane/master-1.withdraw/load-balancer";
    let servers = "master-3,master-4,master-5 10.8.0.13 10.8.0.14 10.8.0.15";
    assert!(plan.calls(withdraws, "run").contains(&format!("external_balancer_await confirmed 10.8.0.100 6443 {servers}\n")));
    assert_eq!(plan.place(withdraws) + 1, plan.place("75-swap-control-plane/master-1"));
}

/// Otherwise the load balancer would route to fewer servers for good. The example accepts its risks without knowing of these steps.
#[test]
fn a_control_plane_that_comes_back_is_routed_to_again() {
    let place = "        managementKubeconfig:";
    let plan = of(&IN_PLACE.replacen(place, &format!("        loadBalancer: {{address: 10.6.1.100}}\n{place}"), 1));
    let counts: Vec<usize> = waits(&plan).map(|step| step["after"]["loadBalancerUpstreams"].as_array().unwrap().len()).collect();
    assert_eq!(counts, [2, 3, 2, 3, 2, 3]);
}

fn waits(plan: &Compiled) -> impl Iterator<Item = &serde_json::Value> {
    plan.steps().filter(|step| step["action"].as_str().unwrap().starts_with("load-balancer.await"))
}

#[test]
fn the_address_of_kube_vip_needs_nobody() {
    let variables = "        variables:\n";
    let text = REPLACE.replacen(
        variables,
        &format!("        loadBalancer: {{address: 10.8.0.100}}\n{variables}          kube_vip_enabled: true\n"),
        1,
    );
    assert_eq!(waits(&of(&text)).count(), 0);
}

/// A spec that accepts its risks step by step names none of the steps that wait.
#[test]
fn what_is_accepted_while_a_control_plane_is_away_is_accepted_until_clients_reach_it_again() {
    let spec = |accepted: &str| {
        let lists = "controlPlane: [a, b], etcd: [e, f, g], workers: [w]";
        format!(
            "{{apiVersion: replank/v1alpha1, kind: Migration, metadata: {{name: two}}, spec: {{\
             cluster: {{name: two, distribution: {{kubean: {{version: v0.34.0, image: 'ghcr.io/kubean-io/spray-job:v0.34.0', kubernetes: v1.33.8, \
             etcdDeployment: host, managementKubeconfig: /root/management.yaml, loadBalancer: {{address: 10.1.0.100}}}}}}}}, \
             machines: {{a: {{address: 10.1.0.1}}, b: {{address: 10.1.0.2, os: {{source: rocky-9, target: ubuntu-22.04}}}}, \
             e: {{address: 10.1.0.3}}, f: {{address: 10.1.0.5}}, g: {{address: 10.1.0.6}}, w: {{address: 10.1.0.4}}}}, \
             source: {{os: rocky-9, {lists}}}, target: {{os: rocky-9, {lists}}}, accept: [{accepted}]}}}}"
        )
    };
    let at = |step: &str| format!("{{risk: api-no-redundancy, at: 68-rebuild-control-plane/b/{step}, reason: there are two}}");
    assert_eq!(waits(&of(&spec(&[at("remove"), at("reinstall")].join(", ")))).count(), 2);
    assert_eq!(crate::kubeadm::workers::codes(&spec(&at("remove"))), "V103");
}
