//! Gives the workstation, the service proxies and the nodes that stay the join address of the target, before a control plane leaves; also
//! when the target has a new virtual IP, or names another address.
//!
//! Only a worker itself records the control plane through which it joined. So every worker is repointed when any control plane leaves,
//! unless the spec declares that the workers use the virtual IP or a load balancer.

use std::collections::BTreeSet;

use crate::ir::{Action, ConfigAction, HostAction, NodeAction, Phase};
use crate::model::{JoinAddress, MachineName, WorkerAccess};
use crate::plan::change::{Change, Entry};
use crate::plan::clients::responds;
use crate::plan::draft::{Draft, StepGroup};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let (migration, join) = (change.migration, &change.migration.target.join_address.value);
    // Until the address responds, each control plane that leaves repoints its own clients.
    if !address_changes(change) || !responds(draft, join) {
        return;
    }
    let group = StepGroup { phase: Phase::RepointClients, name: "", because: &migration.target.join_address.place };
    group.then(draft, "workstation", Action::Host(HostAction::RepointWorkstation { join: join.clone() }));
    if migration.architecture().publishes_control_plane() {
        group.then(draft, "service-proxies", Action::Config(ConfigAction::RepointKubeProxy { join: join.clone() }));
    }
    // A worker that becomes a control plane later may outlive its server too.
    let is_still_a_worker = |name: &MachineName| migration.rejoins_in_another_role(name) && !draft.machines().has_joined(name);
    let promoted_later: Vec<_> = change.promoted().filter(|entry| is_still_a_worker(&entry.value)).collect();
    for entry in change.workers.staying.iter().copied().chain(promoted_later).chain(dependent_control_planes(change)) {
        repoint_node(draft, &group, entry, join);
    }
}

/// Repoints the clients that have got the address of another control plane in the course of the plan.
pub fn finalize(change: &Change<'_>, draft: &mut Draft) {
    if !change.updates_endpoint_per_machine() {
        return;
    }
    let (migration, join) = (change.migration, &change.migration.target.join_address);
    let group = StepGroup { phase: Phase::SettleControlPlane, name: "", because: &join.place };
    if draft.clients().workstation != join.value {
        group.then(draft, "workstation", Action::Host(HostAction::RepointWorkstation { join: join.value.clone() }));
    }
    if migration.architecture().worker_access() != WorkerAccess::JoinAddress {
        return;
    }
    let is_unlisted = |name| migration.predecessor(name).is_some() || migration.rejoins_in_another_role(name);
    let others = migration.target.workers.iter().filter(|entry| is_unlisted(&entry.value));
    let workers = change.workers.staying.iter().chain(&change.workers.joining).copied().chain(others);
    let is_stale = |name: &MachineName| migration.target.is_node(name) && draft.clients().workers.must_settle(name);
    for entry in workers.filter(|entry| is_stale(&entry.value)).collect::<Vec<_>>() {
        repoint_node(draft, &group, entry, &join.value);
    }
}

fn repoint_node(draft: &mut Draft, group: &StepGroup<'_>, entry: Entry<'_>, join: &JoinAddress) {
    group.then(draft, entry.value.as_str(), Action::Node(NodeAction::RepointWorker { machine: entry.value.clone(), join: join.clone() }));
}

fn address_changes(change: &Change<'_>) -> bool {
    let migration = change.migration;
    let (source, target) = (&migration.source.join_address.value, &migration.target.join_address.value);
    let is_new = change.virtual_ip_is_new() && *target == JoinAddress::VirtualIp;
    let rebuilds_a_server = change.has_separate_members() && !change.control_plane.rebuilt.is_empty();
    let must_follow_target = (migration.unsettled || rebuilds_a_server) && source != target;
    let is_needed = change.an_api_address_ends() || is_new || migration.names_another_join_address() || must_follow_target;
    let is_kept = source == target && *source == JoinAddress::LoadBalancer || *source == JoinAddress::VirtualIp;
    let has_another_rule = migration.architecture().endpoint_moves() || *source == JoinAddress::FormerEndpoint;
    is_needed && !is_kept && !has_another_rule
}

/// The control planes whose kubelets connect to another control plane and outlive it: as nodes of the target, or until they are drained.
fn dependent_control_planes<'m>(change: &Change<'m>) -> Vec<Entry<'m>> {
    let (source, target) = (&change.migration.source, &change.migration.target);
    let (true, JoinAddress::Machine(server)) = (change.migration.architecture().control_planes_use_endpoint(), &source.join_address.value)
    else {
        return Vec::new();
    };
    let removed_later: BTreeSet<_> = change.removed_control_planes().map(|entry| &entry.value).skip_while(|name| *name != server).collect();
    let outlives = |name: &MachineName| name != server && (target.is_node(name) || removed_later.contains(name));
    source.control_plane.iter().filter(|entry| outlives(&entry.value)).collect()
}
