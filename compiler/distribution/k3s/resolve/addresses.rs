//! Addresses that k3s's nodes are given one by one, and networks of two families, which need them.
//!
//! Does not know other keys.

use std::collections::BTreeSet;
use std::net::IpAddr;

use super::K3S;
use super::keys::NETWORKS;
use crate::diag::{Code, Diagnostic};
use crate::model::resolve::context::{Context, Machines};
use crate::model::{Machine, MachineState};
use crate::spec::v1alpha1 as spec;

/// More machines than these have one cause.
const MOST_SHOWN: usize = 9;

/// Whether a setting of the machine has the address that the machine gives up.
pub(super) fn names_old_address(machine: &Machine, value: &serde_json::Value) -> bool {
    machine.new_address.is_some() && addresses(value).contains(&Some(machine.address))
}

pub(super) fn refuse_old_address(context: &mut Context<'_>, machine: &Machine, key: &str, pointer: &str) {
    let label = format!("expected {}, the new address of `{}`, found its old one", machine.target_address(), machine.name);
    let diagnostic = Diagnostic::at(Code::M219, &context.place(pointer), label).why("the machine gets this setting when it joins again.");
    context.find(diagnostic.help(format!("write the new address in `{key}`")));
}

/// A machine's `node-ip` begins with the address that everybody else knows it by; and a server behind a virtual IP listens there as well.
pub(super) fn check(context: &mut Context<'_>, machine: &Machine, key: &str, value: &serde_json::Value, pointer: &str) {
    let place = context.place(pointer);
    let addresses = addresses(value);
    let first = addresses.first().copied().flatten();
    if key == "node-ip" {
        let families: BTreeSet<bool> = addresses.iter().flatten().map(IpAddr::is_ipv4).collect();
        let is_plain = addresses.iter().all(Option::is_some) && families.len() == addresses.len();
        if first != Some(machine.target_address()) || !is_plain {
            let label =
                format!("expected {}, followed by at most one address of the other IP family, found {value}", machine.target_address());
            let diagnostic = Diagnostic::at(Code::M219, &place, label)
                .why("etcd and the API server use the first address of a node, and the plan expects them at the machine's `address`.");
            context.find(diagnostic.help("write the machine's `address` first"));
        }
    } else if first.is_none_or(|address| !address.is_unspecified()) && context.document.has("/spec/cluster/virtualIp") {
        let diagnostic = Diagnostic::at(
            Code::M219,
            &place,
            format!(
                "expected `0.0.0.0` or `::` in a cluster with a virtual IP, found \
                                                                     {value}"
            ),
        )
        .why("a server that listens on one address does not respond on the virtual IP.");
        context.find(diagnostic.help("remove `bind-address`"));
    }
}

/// Networks of two families need two addresses on every node: k3s ends at once on one that has not (k3s, `pkg/agent/run.go`).
pub(super) fn check_networks(context: &mut Context<'_>, written: &spec::K3s, machines: &Machines, nodes: &BTreeSet<&str>) {
    for (key, value) in written.server_config.iter().filter(|(key, _)| NETWORKS.contains(&key.as_str())) {
        let networks: Vec<String> = texts(value);
        let is_other = |first: &&String| networks.iter().any(|network| network.contains(':') != first.contains(':'));
        let Some(first) = networks.first().filter(is_other) else { continue };
        let place = context.place(&format!("{K3S}/serverConfig/{key}"));
        let lacking = lacking(written, machines, nodes);
        if let Some(machine) = lacking.first() {
            let label = format!(
                "expected an IPv4 and an IPv6 address for every node, because the cluster's networks are dual-stack; \
                                 `{}` has one",
                machine.name
            );
            let diagnostic = Diagnostic::at(Code::M220, &place, label)
                .why("with dual-stack networks k3s exits at once on a node that has only one address (k3s, `pkg/agent/run.go`).");
            let own = |machine: &&Machine| format!("\n  {}: {{node-ip: [\"{}\", ...]}}", machine.name, machine.address);
            let lines = format!("machineConfig:{}", lacking.iter().map(own).collect::<String>());
            context.find(diagnostic.help_copy("add the second address of each node, as it is configured today", lines));
        } else if machines.values().any(|machine| machine.address.is_ipv4() == first.contains(':')) {
            let label = format!("expected the first network in the IP family of the machines' addresses, found `{first}`");
            let diagnostic = Diagnostic::at(Code::M220, &place, label).why(
                "the API server and etcd use the node's address in the first IP family, and the plan expects them at the machine's \
                      `address`.",
            );
            context.find(diagnostic.help("set `address` of the machines to their addresses in that IP family"));
        }
    }
}

/// Nodes that are not given two addresses: the first of them.
fn lacking<'m>(written: &spec::K3s, machines: &'m Machines, nodes: &BTreeSet<&str>) -> Vec<&'m Machine> {
    let has_both = |machine: &Machine| {
        let own = written.machine_config.get(&spec::word::MachineName(machine.name.as_str().to_owned()));
        own.and_then(|keys| keys.get("node-ip")).is_some_and(|value| addresses(value).len() == 2)
    };
    let is_asked = |machine: &&Machine| nodes.contains(machine.name.as_str()) && machine.state != MachineState::Failed;
    machines.values().filter(is_asked).filter(|machine| !has_both(machine)).take(MOST_SHOWN).collect()
}

/// One or several values, in a list or with commas.
fn texts(value: &serde_json::Value) -> Vec<String> {
    let items = value.as_array().map_or_else(|| std::slice::from_ref(value), Vec::as_slice);
    let words = items.iter().filter_map(serde_json::Value::as_str).flat_map(|text| text.split(','));
    words.map(|word| word.trim().to_owned()).collect()
}

fn addresses(value: &serde_json::Value) -> Vec<Option<IpAddr>> {
    texts(value).iter().map(|text| text.parse().ok()).collect()
}
