//! Settings of single machines: who gets them, and with what a running machine is compared.

use super::node::Node;
use super::{SWAP, edited};
use crate::kubeadm::compiled::{Compiled, in_order};

const DATASTORE: &str = "        datastore: embedded\n";
const SETTINGS: &str = "        datastore: embedded
        serverConfig: {node-label: [rack=1], tls-san: [api.example.org]}
        agentConfig: {selinux: true}
        machineConfig:
          server-1: {node-external-ip: 203.0.113.1}
          server-4: {node-external-ip: 203.0.113.4, node-label: [rack=4]}
          server-5: {advertise-address: 10.31.0.15}
          agent-1: {selinux: false, flannel-iface: eth1}
";

fn plan() -> Compiled {
    edited(SWAP, &[(DATASTORE, SETTINGS)])
}

#[test]
fn a_machine_has_its_own_settings_in_place_of_those_of_its_role() {
    let plan = plan();
    let of = |machine: &str| plan.file(&format!("steps/40-add-control-plane/{machine}/config.yaml")).to_owned();
    assert!(of("server-4").contains("node-external-ip: 203.0.113.4\nnode-label:\n- rack=4\n"), "{}", of("server-4"));
    assert!(of("server-5").contains("advertise-address: 10.31.0.15\n") && of("server-5").contains("- rack=1\n"), "{}", of("server-5"));
    assert!(!of("server-5").contains("203.0.113") && of("server-4").contains("- api.example.org\n"));
}

/// Where a server publishes its API is asked of the cluster after another one has left.
#[test]
fn the_api_is_looked_for_where_each_server_publishes_it() {
    let verify = plan().calls("75-swap-control-plane/server-1", "verify");
    assert!(verify.contains("api_assert_endpoints 10.30.0.16 10.31.0.15 203.0.113.4\n"), "{verify}");
}

#[test]
fn the_settings_of_a_model_must_be_in_the_spec_but_not_its_addresses() {
    let compare = |flags: &[&str]| {
        let node = Node::new();
        node.unit("k3s-agent", flags);
        node.compare(&plan(), "agent-1", "10.30.0.21", "k3s-agent model")
    };
    assert_eq!(compare(&["--flannel-iface=eth1", "--node-external-ip=203.0.113.9"]), Ok(String::new()));
    assert!(compare(&["--flannel-iface=eth1", "--kubelet-arg=max-pods=250"]).unwrap_err().contains("max-pods=250"));
}

#[test]
fn a_running_machine_is_compared_with_its_own_settings() {
    let plan = plan();
    let compare = |unit: &str, machine: &str, flags: &[&str]| {
        let node = Node::new();
        node.unit(unit, flags);
        let address = format!("10.30.0.{}", if unit == "k3s" { "11" } else { "21" });
        node.compare(&plan, machine, &address, unit)
    };
    let server = ["--node-label=rack=1", "--tls-san=api.example.org", "--node-external-ip=203.0.113.1"];
    assert_eq!(compare("k3s", "server-1", &server), Ok(String::new()));
    assert!(compare("k3s", "server-2", &server).unwrap_err().contains("node-external-ip=203.0.113.1 (if only this machine has it"));
    assert!(compare("k3s", "server-1", &server[..2]).unwrap_err().contains("node-external-ip=203.0.113.1"));
    assert!(compare("k3s-agent", "agent-1", &["--flannel-iface=eth1"]).is_ok());
    assert!(compare("k3s-agent", "agent-1", &["--flannel-iface=eth1", "--selinux"]).unwrap_err().contains("selinux=true"));
    assert!(compare("k3s-agent", "agent-2", &["--selinux"]).is_ok());
}

#[test]
fn networks_of_two_families_go_with_two_addresses_of_every_node() {
    let nodes = ["server-1", "server-2", "server-3", "server-4", "server-5", "server-6", "agent-1", "agent-2"];
    let address = |name: &str| format!("10.30.0.{}{}", if name.starts_with("agent") { 2 } else { 1 }, &name[name.len() - 1..]);
    let own = nodes.map(|name| format!("          {name}: {{node-ip: [{}, \"2001:db8::{}\"]}}\n", address(name), &name[name.len() - 1..]));
    let networks =
        "        serverConfig: {cluster-cidr: \"10.42.0.0/16,2001:db8:42::/56\", service-cidr: \"10.43.0.0/16,2001:db8:43::/112\"}\n";
    let plan = edited(SWAP, &[(DATASTORE, &format!("{DATASTORE}{networks}        machineConfig:\n{}", own.concat()))]);
    let config = plan.file("steps/40-add-control-plane/server-4/config.yaml");
    assert!(config.contains("node-ip:\n- 10.30.0.14\n- \"2001:db8::4\"\n"), "{config}");
}

/// The password that the cluster keeps of a node shuts out another machine of its name, server or agent.
#[test]
fn a_name_that_was_used_before_is_free_for_whoever_joins() {
    let plan = plan();
    in_order(&plan.calls("40-add-control-plane/server-4", "run"), &["k3s_free_node_name server-4\n", "server-4: k3s_join_server\n"]);
    in_order(&plan.calls("60-add-workers/agent-2", "run"), &["k3s_free_node_name agent-2\n", "agent-2: k3s_start k3s-agent "]);
    let frees = plan.script("60-add-workers/agent-2", "run", "workstation", "k3s_free_node_name");
    for (nodes, is_deleted) in [("agent-1", true), ("agent-2", false)] {
        let node = Node::new();
        node.program("kubectl", &format!("case $* in *' delete '*) echo \"$*\" ;; *) echo {nodes} ;; esac"));
        assert_eq!(node.run(&frees).unwrap().contains("delete secret agent-2.node-password.k3s --ignore-not-found"), is_deleted);
    }
}

/// An older server that runs has the ports until it is removed.
#[test]
fn ports_are_looked_at_when_an_older_k3s_is_gone() {
    let plan = edited(SWAP, &[("{address: 10.30.0.14}", "{address: 10.30.0.14, leftovers: remove}")]);
    let ports = "assert_ports_free 2379 2380 6443";
    assert!(!plan.calls("10-prepare/server-4", "preconditions").contains(ports));
    assert!(plan.calls("10-prepare/server-4", "verify").contains(ports));
    assert!(plan.calls("10-prepare/server-5", "preconditions").contains(ports));
}

/// The command asks a server since April 2024: the usual one, or the one where this server joined.
#[test]
fn a_snapshot_is_asked_of_the_server_on_which_it_is_looked_for() {
    for (version, asked) in [
        ("v1.28.8+k3s1", ""),
        ("v1.30.2+k3s1", " --server=https://10.30.0.11:10443"),
        ("v1.31.4+k3s1", " --etcd-server=https://10.30.0.11:10443"),
    ] {
        let port = format!("{DATASTORE}        httpsListenPort: 10443\n");
        let run = edited(SWAP, &[("v1.31.4+k3s1", version), (DATASTORE, &port)]).calls("20-back-up/etcd", "run");
        assert!(run.starts_with(&format!("server-1: k3s_snapshot{asked}\n")), "{version}: {run}");
    }
}
