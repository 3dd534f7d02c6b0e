//! Where nodes join: an address in front of the servers that somebody else manages, and one that the spec does not know.

use std::net::TcpListener;

use super::node::{EXPECTED, Node};
use super::{SWAP, edited};
use crate::kubeadm::compiled::{Compiled, in_order};

const DATASTORE: &str = "        datastore: embedded\n";

fn behind_a_balancer() -> Compiled {
    let balancer = format!("{DATASTORE}        loadBalancer: {{address: lb.example.org, port: 443}}\n");
    edited(SWAP, &[(DATASTORE, &balancer), ("    joinAddress: virtualIp\n", "")])
}

#[test]
fn nodes_join_at_the_load_balancer_and_stay_there() {
    let plan = behind_a_balancer();
    let agent = plan.file("steps/60-add-workers/agent-2/config.yaml");
    assert!(agent.contains("server: https://lb.example.org:443\n"), "{agent}");
    assert!(plan.file("steps/40-add-control-plane/server-4/config.yaml").contains("- lb.example.org\n"));
    assert!(!plan.steps().any(|step| step["id"].as_str().unwrap().starts_with("65-")), "nobody is led elsewhere");
    assert!(plan.calls("20-back-up/control-plane", "preconditions").contains("api_assert_ready https://lb.example.org:443\n"));
}

/// Whoever manages it changes it; a step waits, and proves it.
#[test]
fn a_server_is_behind_the_load_balancer_from_its_join_until_just_before_it_leaves() {
    let plan = behind_a_balancer();
    let upstreams = |id: &str| plan.step(id)["after"]["loadBalancerUpstreams"].to_string();
    let (enters, withdraws) =
        ("40-add-control-plane/server-4.enter/load-balancer", "75-swap-control-plane/server-1.withdraw/load-balancer");
    assert!(!upstreams("40-add-control-plane/server-4").contains("server-4") && upstreams(enters).contains("server-4"));
    assert_eq!(upstreams(withdraws), r#"["server-4","server-5","server-6"]"#);
    assert_eq!(plan.place(withdraws) + 1, plan.place("75-swap-control-plane/server-1"));
}

#[test]
fn a_server_is_recognised_by_the_address_that_it_advertises() {
    let own = "        loadBalancer: {address: lb.example.org}\n        machineConfig: {server-4: {node-external-ip: 203.0.113.14}}\n";
    let plan = edited(SWAP, &[(DATASTORE, &format!("{DATASTORE}{own}")), ("    joinAddress: virtualIp\n", "")]);
    let asks = plan.calls("75-swap-control-plane/server-1.withdraw/load-balancer", "run");
    let servers = "server-4,server-5,server-6 203.0.113.14 10.30.0.15 10.30.0.16";
    assert_eq!(asks, format!("workstation: external_balancer_await confirmed lb.example.org 6443 {servers}\n"));
}

/// Somebody answers at an address that is no server's: the plan would lead the node away from there.
#[test]
fn a_node_that_joins_at_an_unknown_address_stops_the_plan() {
    let plan = edited(SWAP, &[("    joinAddress: virtualIp\n", "")]);
    let listener = TcpListener::bind("127.0.0.2:0").unwrap();
    let alive = format!("--server=https://{}", listener.local_addr().unwrap());
    let said = |unit: &str, server: &str| {
        let node = Node::new();
        node.unit(unit, &[server]);
        node.compare(&plan, "agent-1", "10.30.0.21", unit)
    };
    for unit in ["k3s", "k3s-agent"] {
        let refused = said(unit, &alive).unwrap_err();
        assert!(refused.contains("write it under loadBalancer"), "{refused}");
        for known in ["https://server-2:6443", "https://server-2.example.org:6443", "https://10.30.0.11:6443", "https://127.0.0.1:6443"] {
            assert!(said(unit, &format!("--server={known}")).is_ok(), "{unit} at {known}");
        }
    }
    // A server that has joined since names another newcomer, and is compared once more.
    assert!(plan.file(EXPECTED).contains(" server-4 10.30.0.14 "), "{}", plan.file(EXPECTED));
    drop(listener);
    assert!(said("k3s-agent", &alive).is_ok(), "with a dead address nothing is lost");
}

/// Where the virtual IP is said to be their address, those agents are asked that stay as they are.
#[test]
fn agents_that_are_left_alone_are_asked_where_they_join() {
    let before = edited(SWAP, &[]).calls("20-back-up/control-plane", "preconditions");
    assert!(before.contains("workstation: k3s_assert_agent_settings joins\n"), "{before}");
}

#[test]
fn another_join_address_alone_is_a_plan() {
    let target = "  target:\n    controlPlane: [server-4, server-5, server-6]\n    workers: [agent-1, agent-2]\n    virtualIp: [server-4, server-5, server-6]\n";
    let same = "  target:\n    controlPlane: [server-1, server-2, server-3]\n    workers: [agent-1]\n    joinAddress: server-2\n";
    let unused = [
        "server-4: {address: 10.30.0.14}",
        "server-5: {address: 10.30.0.15}",
        "server-6: {address: 10.30.0.16}",
        "agent-2: {address: 10.30.0.22}",
    ];
    let virtual_ip = "    virtualIp:\n      address: 10.30.0.100/24\n      interface: eth0\n      routerId: 30\n      password: {file: /etc/keepalived/vrrp-password}\n";
    let mut edits = vec![
        (target, same),
        (virtual_ip, ""),
        ("    virtualIp: [server-1, server-2, server-3]\n    joinAddress: virtualIp\n", "    joinAddress: server-1\n"),
    ];
    let lines = unused.map(|line| format!("    {line}\n"));
    edits.extend(lines.iter().map(|line| (line.as_str(), "")));
    let plan = edited(SWAP, &edits);
    let ids: Vec<&str> = plan.steps().filter_map(|step| step["id"].as_str()).collect();
    in_order(&ids.join(" "), &["20-back-up/", "65-repoint-clients/workstation", "65-repoint-clients/agent-1"]);
    assert!(plan.file("steps/65-repoint-clients/agent-1/config.yaml").contains("server: https://10.30.0.12:6443\n"));
}
