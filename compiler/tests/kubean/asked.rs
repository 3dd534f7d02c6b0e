//! What the operator has today is compared with the plan before anything changes.

use serde_json::json;

use super::BOTH;
use super::site::Site;
use crate::kubeadm::compiled::of;

/// The answer about the operator's inventory, where `line` stands beside each machine's address.
fn listed_with(line: &str) -> (bool, String) {
    let site = Site::new();
    let plan = of(BOTH);
    for (map, file, key) in [("billing-hosts-conf", "hosts-conf", "hosts.yml"), ("billing-vars-conf", "vars-conf", "group_vars.yml")] {
        let data = &plan.documents(&format!("steps/10-prepare/inventory/{file}.yaml"))[0]["data"][key];
        let text = data.as_str().unwrap().replace("      ansible_connection: ssh\n", &format!("      ansible_connection: ssh\n{line}"));
        site.write(&format!("{map}.json"), &json!({ "live": text, "applied": "" }).to_string());
    }
    site.run(BOTH, "10-prepare/inventory", "preconditions", "kubean_assert_settings_kept")
}

#[test]
fn a_fixed_name_of_a_member_is_given_up_and_nothing_else_is() {
    let (is_well, said) = listed_with("");
    assert!(is_well, "{said}");
    let (is_well, said) = listed_with("      etcd_member_name: etcd7\n");
    assert!(is_well, "{said}");
    let (is_well, said) = listed_with("      node_labels: {rack: one}\n");
    assert!(!is_well && said.contains("< all.hosts.a.node_labels.rack = one\n"), "{said}");
}

#[test]
fn an_operator_without_a_limit_keeps_thirty_operations() {
    let site = Site::new();
    site.write("kubean-config.json", &json!({ "live": "", "applied": "" }).to_string());
    let ask = |limit: &str| {
        let text = BOTH.replace("operationsLimit: 50", &format!("operationsLimit: {limit}"));
        site.run(&text, "10-prepare/workstation", "preconditions", "kubean_assert_operations_limit")
    };
    let (is_well, said) = ask("30");
    assert!(is_well && said.contains("the limit is 30"), "{said}");
    let (is_well, said) = ask("31");
    assert!(!is_well && said.contains("to keep 31 operations, found a limit of 30"), "{said}");
}

#[test]
fn the_operator_may_list_the_failed_members_and_the_old_load_balancer() {
    let spec = |balancer: serde_json::Value| {
        crate::moves::Spec::kubean("host", "abc/v", "abc/vw").with("cluster/distribution/kubean/loadBalancer", balancer)
    };
    let before = spec(json!({"address": "10.40.0.4"}));
    let rest = spec(json!({"address": "10.40.0.5", "replaces": "10.40.0.4:6443"}))
        .with("unsettled", json!(true))
        .with("machines/m-a/state", json!("failed"))
        .with("source/etcd", json!(["m-b", "m-c"]))
        .with("target", json!({"controlPlane": ["m-b", "m-c"], "etcd": ["m-b", "m-c"], "workers": ["m-v", "m-w"]}));
    let (site, plan) = (Site::new(), before.accepting().plan());
    for (map, key) in [("hosts-conf", "hosts.yml"), ("vars-conf", "group_vars.yml")] {
        let data = &plan.documents(&format!("steps/10-prepare/inventory/{map}.yaml"))[0]["data"][key];
        site.write(&format!("shop-{map}.json"), &json!({ "live": data, "applied": "" }).to_string());
    }
    let compare = |spec: crate::moves::Spec| {
        site.run(&spec.accepting().text(), "10-prepare/inventory", "preconditions", "kubean_assert_settings_kept")
    };
    let (is_well, output) = compare(rest.clone());
    assert!(is_well, "{output}");
    let (is_well, output) = compare(rest.with("cluster/distribution/kubean/loadBalancer", json!({"address": "10.40.0.5"})));
    assert!(!is_well && output.contains("< loadbalancer_apiserver.address = 10.40.0.4") && !output.contains("m-a"), "{output}");
}
