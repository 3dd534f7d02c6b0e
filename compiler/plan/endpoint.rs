//! Updates the load balancers and the virtual IP for each control plane: it gets clients after its join, and loses them before it leaves.
//!
//! A virtual IP that moves to another network has two addresses for a while: each candidate has that of its own network.

use super::change::{Change, Entry};
use super::draft::{Draft, StepGroup};
use super::{clients, keepalived};
use crate::ir::{Action, EndpointAction, NodeAction, Phase, Step};
use crate::model::{JoinAddress, MachineName};

/// The group of the steps that change priorities.
pub const PRIORITIES: &str = "virtual-ip";

pub fn after_join(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    if change.updates_endpoint_per_machine() && change.migration.becomes_control_plane(&entry.value) {
        update(change, draft, &StepGroup { phase, name: &format!("{}.enter", entry.value), because: &entry.place }, &[]);
    }
}

pub fn before_removal(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    let (migration, machine) = (change.migration, &entry.value);
    if !migration.source.is_control_plane(machine) && !migration.becomes_control_plane(machine) {
        return;
    }
    let group = StepGroup { phase, name: &format!("{machine}.withdraw"), because: &entry.place };
    if !migration.is_failed(machine) {
        update(change, draft, &group, std::slice::from_ref(machine));
    } else if migration.architecture().former_endpoint().is_none() || !migration.source.virtual_ip.is_empty() {
        // A new endpoint gets its first upstreams after the failed machines are removed.
        update_upstreams(change, draft, &group, &[]);
    }
}

/// Sends clients to all running API servers except `leaving`, and starts the load balancers and candidates of the target that can run.
pub fn update(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, leaving: &[MachineName]) {
    let (migration, upstreams) = (change.migration, update_upstreams(change, draft, group, leaving));
    if !migration.endpoint_follows_each_server() {
        return;
    }
    let is_ready = |name: &&MachineName| upstreams.contains(name) || !upstreams.is_empty() && !migration.target.is_control_plane(name);
    let stand_ins = || migration.target.temporary_candidates.iter().map(|entry| &entry.value).filter(|name| upstreams.contains(name));
    for machine in stand_ins().chain(migration.balancers(&migration.target).iter().map(|entry| &entry.value).filter(is_ready)) {
        if migration.becomes_balancer(machine) && !draft.load_balancers().runs_on(machine) {
            let action = Action::Endpoint(EndpointAction::StartLoadBalancer { machine: machine.clone(), upstreams: upstreams.clone() });
            group.then(draft, &format!("{machine}.load-balancer"), action);
        }
    }
    for machine in migration.target.virtual_ip.iter().map(|entry| &entry.value).filter(is_ready).chain(stand_ins()) {
        let can_start = !is_in_former_network(change, draft, machine) && has_certificate(change, draft, machine);
        if can_start && !draft.standing().virtual_ip.contains(machine) {
            keepalived::assign_priorities(change, draft, group.phase, PRIORITIES);
            group.then(draft, &format!("{machine}.virtual-ip"), keepalived::start(change, machine));
        }
    }
    let candidates = leaving.iter().filter(|name| draft.standing().virtual_ip.contains(name)).cloned().collect();
    stop_candidates(change, draft, group, candidates);
}

/// Gives each load balancer that keeps running all running API servers except `leaving`, and returns that list.
fn update_upstreams(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, leaving: &[MachineName]) -> Vec<MachineName> {
    let is_usable = |name: &&MachineName| change.migration.cluster.balancer.is_none() || has_certificate(change, draft, name);
    let upstreams: Vec<MachineName> =
        draft.standing().api.iter().filter(|name| !leaving.contains(name)).filter(is_usable).cloned().collect();
    let stale = draft.load_balancers().managed.iter().filter(|(name, list)| !leaving.contains(name) && **list != upstreams);
    for machine in stale.map(|(name, _)| name.clone()).collect::<Vec<_>>() {
        let step = format!("{machine}.load-balancer");
        group.then(draft, &step, Action::Endpoint(EndpointAction::ReconfigureLoadBalancer { machine, upstreams: upstreams.clone() }));
    }
    if change.migration.architecture().load_balancer_is_awaited() && draft.load_balancers().external != upstreams {
        group.then(draft, "load-balancer", Action::Endpoint(EndpointAction::AwaitLoadBalancer { upstreams: upstreams.clone() }));
    }
    upstreams
}

/// Stops keepalived on these machines, which hands the virtual IP over.
pub fn stop_candidates(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, leaving: Vec<MachineName>) {
    let (former, current): (Vec<_>, Vec<_>) = leaving.into_iter().partition(|name| is_in_former_network(change, draft, name));
    if !former.is_empty() {
        repoint_to_new_network(change, draft, group, &former);
    }
    for (step, leaving) in [("hand-over", current), ("old-virtual-ip", former)].into_iter().filter(|(_, leaving)| !leaving.is_empty()) {
        keepalived::assign_priorities(change, draft, group.phase, PRIORITIES);
        group.then(draft, step, Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }));
    }
}

/// Whether the API server of a candidate has a certificate for the virtual IP. For a new one it needs a restart or a join.
fn has_certificate(change: &Change<'_>, draft: &Draft, machine: &MachineName) -> bool {
    let restarts =
        |step: &Step| matches!(&step.action, Action::Node(NodeAction::RepointControlPlane { machine: name, .. }) if name == machine);
    let needs_one = change.virtual_ip_is_new() && change.migration.source.is_control_plane(machine);
    !needs_one || draft.machines().has_joined(machine) || draft.steps().iter().any(restarts)
}

fn is_in_former_network(change: &Change<'_>, draft: &Draft, machine: &MachineName) -> bool {
    change.migration.has_former_virtual_ip(machine, draft.machines().has_joined(machine))
}

/// Clients change to the new address when it has two candidates, or else before the former address loses its last, which are `leaving`.
fn repoint_to_new_network(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, leaving: &[MachineName]) {
    let staying = draft.standing().virtual_ip.iter().filter(|name| !leaving.contains(name));
    let (former, new): (Vec<_>, Vec<_>) = staying.partition(|name| is_in_former_network(change, draft, name));
    if draft.clients().workstation == JoinAddress::FormerEndpoint && (new.len() >= 2 || former.is_empty()) {
        let group = StepGroup { name: &format!("{}/endpoint", group.name), ..*group };
        clients::issue_certificates(draft, &group);
        clients::repoint_to_target(change, draft, &group);
    }
}
