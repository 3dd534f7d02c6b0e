//! What the plan does to the nodes, as the list from which `lib/workloads.sh` predicts the drains.

use std::collections::BTreeSet;

use serde_json::json;

use super::etcd::object;
use super::workstation;
use crate::ir::{Action, NodeAction};
use crate::lower::artifact::ArtifactKind;
use crate::lower::moment::{Moment, row};
use crate::lower::sheet::Sheet;
use crate::model::{JoinAddress, Machine, MachineName, Migration, NodeMetadata, PodsOnControlPlanes};

/// Objects that Kubernetes, k3s or the plan keep current, by namespace and name.
const UPDATED: [&str; 6] = [
    "default/kubernetes",
    "kube-public/cluster-info",
    "kube-system/coredns",
    "kube-system/k3s-etcd-snapshots",
    "kube-system/kube-proxy",
    "kube-system/kubeadm-config",
];

/// `given` returns the labels and taints that the distribution gives a node that joins. `updated` are further objects that the plan changes.
pub fn check(moment: &Moment<'_>, given: impl Fn(&MachineName) -> NodeMetadata, updated: &[String]) -> Sheet {
    let migration = moment.migration;
    let mut lines = drains(moment);
    let leaves = |machine: &&Machine| migration.source.has_role(&machine.name) && !migration.target.has_role(&machine.name);
    let freed = |machine: &Machine| if machine.successor.is_some() { String::new() } else { machine.address.to_string() };
    lines.extend(migration.machines.values().filter(leaves).map(|machine| format!("leaves|{}|{}", machine.name, freed(machine))));
    let moving = migration.machines.values().filter(|machine| machine.new_address.is_some());
    lines.extend(moving.map(|machine| format!("moves|{}|{}", machine.name, machine.address)));
    lines.extend(former_hosts(migration).into_iter().map(|host| format!("endpoint|{host}")));
    let context = json!({ "changes_nodes": !lines.is_empty(), "certified": moment.machines(&moment.step.standing.api) });
    let sheet = Sheet::new("workstation/check-cluster", object(context));
    if lines.is_empty() {
        return sheet;
    }
    let front = moment.join_host(&JoinAddress::VirtualIp).or_else(|| moment.join_host(&JoinAddress::LoadBalancer));
    lines.extend(front.map(|host| format!("front|{host}")));
    let joins = |machine: &&Machine| {
        let name = &machine.name;
        !migration.source.is_node(name) && (migration.becomes_worker(name) || migration.becomes_control_plane(name))
    };
    let joining = |machine: &Machine| format!("joins|{}|{}|{}", machine.name, row(machine), metadata(machine, &given(&machine.name)));
    lines.extend(migration.machines.values().filter(joins).map(joining));
    // With an inventory, the steps save the metadata of the node and restore it.
    let rejoins = |machine: &&Machine| migration.rejoins(&machine.name) && !migration.architecture().has_inventory();
    lines.extend(migration.machines.values().filter(rejoins).map(|machine| {
        let restored = if migration.models().get(&machine.name) == Some(&machine.name) { "label taint" } else { "" };
        format!("rejoins|{}|{}|{restored}", machine.name, metadata(machine, &given(&machine.name)))
    }));
    let claims = migration.storage.iter().flat_map(|application| application.volumes.iter().map(move |volume| (application, volume)));
    lines.extend(claims.map(|(application, volume)| format!("recreated|{}/{}", application.namespace, volume.claim)));
    lines.extend(super::local_volumes::node_changes(moment));
    lines.extend(UPDATED.into_iter().chain(updated.iter().map(String::as_str)).map(|name| format!("updated|{name}")));
    sheet.with(workstation::list("node-changes", ArtifactKind::NodeList, &lines))
}

/// A worker that becomes a control plane `closes` for ordinary pods, and a control plane that becomes a worker `opens`.
fn drains(moment: &Moment<'_>) -> Vec<String> {
    let migration = moment.migration;
    let runs = |name: &MachineName| migration.source.is_node(name) && !migration.is_failed(name);
    let mut lines = BTreeSet::new();
    for step in moment.later {
        match &step.action {
            Action::Node(NodeAction::Remove { machine, .. } | NodeAction::Leave { machine, .. }) if runs(machine) => {
                lines.insert(format!("drained|{machine}"));
                lines.extend(role_change(migration, machine));
            }
            Action::Node(NodeAction::AddControlPlane { machine, .. }) if migration.is_promoted_in_place(machine) => {
                lines.extend([format!("drained|{machine}"), format!("closes|{machine}")])
            }
            Action::Node(NodeAction::DemoteControlPlane { machine }) => drop(lines.insert(format!("opens|{machine}"))),
            _ => {}
        }
    }
    lines.into_iter().collect()
}

fn role_change(migration: &Migration, machine: &MachineName) -> Option<String> {
    let is_tainted = migration.architecture().pods_on_control_planes != PodsOnControlPlanes::Always;
    let change = if migration.target.is_control_plane(machine) { "closes" } else { "opens" };
    (is_tainted && migration.rejoins_in_another_role(machine)).then(|| format!("{change}|{machine}"))
}

/// The labels, taints and annotations of the node after its join.
fn metadata(machine: &Machine, given: &NodeMetadata) -> String {
    let is_plain = |entry: &&String| !entry.contains(['|', ',', '\n']);
    let list =
        |own: &[String], given: &[String]| own.iter().chain(given).filter(is_plain).map(|entry| format!("{entry},")).collect::<String>();
    let keys: Vec<String> = machine.node.annotations.keys().cloned().collect();
    let (labels, taints) = (list(&machine.node.labels, &given.labels), list(&machine.node.taints, &given.taints));
    format!("{labels}|{taints}|{}", list(&keys, &[]))
}

/// The names and addresses at which the API does not respond after the plan.
fn former_hosts(migration: &Migration) -> BTreeSet<String> {
    let architecture = migration.architecture();
    let address = migration.cluster.virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.former.as_ref());
    let endpoint = architecture.former_endpoint().map(|endpoint| endpoint.host.clone());
    let endpoint = endpoint.filter(|host| address.is_none() || architecture.virtual_ip_name() != Some(host));
    endpoint.into_iter().chain(address.map(|former| former.address.value.address.to_string())).collect()
}
