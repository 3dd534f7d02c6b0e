//! Repoints the clients of the API: the workstation, kubelets and service proxies.

use super::change::{Change, Entry};
use super::draft::{Draft, StepGroup};
use crate::ir::{Action, ConfigAction, HostAction, NodeAction};
use crate::model::{JoinAddress, MachineName, Migration, WorkerAccess};

/// Gives every running API server a certificate with the names of the target.
pub fn issue_certificates(draft: &mut Draft, group: &StepGroup<'_>) {
    for machine in draft.standing().api.clone() {
        group.then(draft, &format!("{machine}.certificate"), Action::Config(ConfigAction::IssueCertificate { machine }));
    }
}

/// Publishes the endpoint of the target, and repoints all clients to it.
pub fn repoint_to_target(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>) {
    group.then(draft, "cluster", Action::Config(ConfigAction::PublishEndpoint));
    let nodes = draft.machines().nodes().cloned().collect();
    repoint_all(draft, group, nodes, &change.migration.target.join_address.value);
}

/// Makes the address of a control plane the endpoint, and repoints all clients to it.
pub fn move_endpoint(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, server: &MachineName) {
    group.then(draft, "cluster", Action::Config(ConfigAction::MoveEndpoint { to: server.clone() }));
    // The control plane that had the endpoint in the source leaves next, and uses its own API server until then.
    let is_original = |name: &MachineName| change.migration.moving_endpoint() == Some(name) && !draft.machines().has_joined(name);
    let nodes = draft.machines().nodes().filter(|name| !is_original(name)).cloned().collect();
    repoint_all(draft, group, nodes, &JoinAddress::Machine(server.clone()));
}

fn repoint_all(draft: &mut Draft, group: &StepGroup<'_>, nodes: Vec<MachineName>, join: &JoinAddress) {
    for machine in nodes {
        group.then(draft, machine.clone().as_str(), Action::Node(NodeAction::RepointWorker { machine, join: join.clone() }));
    }
    group.then(draft, "service-proxies", Action::Config(ConfigAction::RepointKubeProxy { join: join.clone() }));
    group.then(draft, "workstation", Action::Host(HostAction::RepointWorkstation { join: join.clone() }));
}

/// Repoints the clients that use the address of this machine to another control plane.
pub fn repoint_away_from(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, machine: &MachineName) {
    let (Migration { source, target, .. }, architecture) = (change.migration, change.migration.architecture());
    // No client has the address of a worker, and a plan may remove thousands of them.
    if !source.is_control_plane(machine) && !target.is_control_plane(machine) && !draft.standing().api.contains(machine) {
        return;
    }
    let address = JoinAddress::Machine(machine.clone());
    let is_used_by_workstation = draft.clients().workstation == address;
    if architecture.endpoint_moves() {
        let next = next_endpoint(change, draft, machine).filter(|_| is_used_by_workstation && !change.migration.is_failed(machine));
        return next.into_iter().for_each(|server| move_endpoint(change, draft, group, &server));
    }
    let other = other_server(change, draft, machine);
    if let (true, Some(server)) = (is_used_by_workstation, draft.standing().inventory.control_plane.first().or(other.as_ref())) {
        let join = JoinAddress::Machine(server.clone());
        group.then(draft, "workstation", Action::Host(HostAction::RepointWorkstation { join }));
    }
    let Some(join) = other.filter(|_| architecture.worker_access() == WorkerAccess::JoinAddress).map(JoinAddress::Machine) else { return };
    let mut workers = running_workers(change, draft);
    workers.retain(|worker| draft.clients().workers.must_leave(&worker.value, &address));
    for worker in workers {
        group.then(
            draft,
            worker.value.as_str(),
            Action::Node(NodeAction::RepointWorker { machine: worker.value.clone(), join: join.clone() }),
        );
    }
}

/// Of the other running control planes, the first by name; one that stays is preferred.
pub fn other_server(change: &Change<'_>, draft: &Draft, besides: &MachineName) -> Option<MachineName> {
    let others = draft.standing().api.iter().filter(|name| *name != besides);
    others.min_by_key(|name| (!change.migration.target.is_control_plane(name), *name)).cloned()
}

/// Each move of the endpoint restarts every kubelet, so it goes to a control plane that leaves last or not at all.
pub fn next_endpoint(change: &Change<'_>, draft: &Draft, besides: &MachineName) -> Option<MachineName> {
    let (migration, machines) = (change.migration, draft.machines());
    let is_final =
        |name: &MachineName| migration.target.is_control_plane(name) && (!migration.is_rebuilt(name) || machines.has_joined(name));
    let is_target = |name: &MachineName| migration.target.join_address.value == JoinAddress::Machine(name.clone());
    let others = draft.standing().api.iter().filter(|name| *name != besides);
    others.max_by_key(|name| (is_final(name), is_target(name), machines.has_joined(name))).cloned()
}

/// The workers of the source that have neither failed nor left, and the new or temporary workers that have joined.
fn running_workers<'m>(change: &Change<'m>, draft: &Draft) -> Vec<Entry<'m>> {
    let (Migration { source, target, temporary, .. }, machines) = (change.migration, draft.machines());
    let is_new = |name: &MachineName| !source.is_node(name) || source.is_control_plane(name);
    let new = target.workers.iter().chain(&temporary.workers).filter(|worker| is_new(&worker.value));
    let was_running = |name: &MachineName| source.is_node(name) && !change.migration.is_failed(name);
    let is_running = |name: &MachineName| (was_running(name) || machines.has_joined(name)) && !machines.has_left(name);
    source.workers.iter().chain(new).filter(|worker| is_running(&worker.value) && !draft.standing().api.contains(&worker.value)).collect()
}

/// Whether an API server responds at the address after the steps so far.
pub fn responds(draft: &Draft, address: &JoinAddress) -> bool {
    match address {
        JoinAddress::Machine(server) => draft.standing().api.contains(server),
        JoinAddress::VirtualIp => !draft.standing().virtual_ip.is_empty(),
        JoinAddress::OwnProxy | JoinAddress::LoadBalancer | JoinAddress::FormerEndpoint => true,
    }
}

/// Whether a worker that joins now finds an API server. Where the endpoint of the cluster changes, it joins at the current one.
pub fn workers_can_join(change: &Change<'_>, draft: &Draft) -> bool {
    let architecture = change.migration.architecture();
    let joins_at_target =
        architecture.worker_access() == WorkerAccess::JoinAddress && !architecture.endpoint_moves() && !change.migration.moves_virtual_ip();
    !joins_at_target || responds(draft, &change.migration.target.join_address.value)
}
