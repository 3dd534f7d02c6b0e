//! The seven actions that add or remove roles, with their arguments for the current state of the draft.

use crate::ir::{Action, EtcdAction, MachineRole, NodeAction};
use crate::model::{MachineName, Policy};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::members::{endpoints, staying_voters};

/// A drain cordons at most so many of the nodes that leave, so that the plan of a fleet does not name every node in every step.
pub const MOST_CORDONED: usize = Policy::LARGEST_WAVE;

/// What follows the removal of a machine. Installers need an odd number of etcd members in their inventory.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Next {
    /// The machine or its successor joins. A machine that is only reinstalled stays in the inventory.
    Returns,
    /// Another etcd member leaves. If this removal would leave an even number, both are removed from the inventory then.
    AnotherMemberLeaves,
    Other,
}

pub fn join(change: &Change<'_>, machine: &MachineName) -> Action {
    let migration = change.migration;
    let roles = [
        (MachineRole::ControlPlane, migration.becomes_control_plane(machine)),
        (MachineRole::Worker, migration.becomes_worker(machine)),
        (MachineRole::EtcdMember, migration.becomes_etcd_member(machine)),
    ];
    let roles = roles.into_iter().filter(|(_, has_it)| *has_it).map(|(role, _)| role).collect();
    Action::Node(NodeAction::Join { machine: machine.clone(), roles, join: migration.policy.etcd_join.value })
}

pub fn leave(change: &Change<'_>, draft: &Draft, machine: &MachineName, next: Next) -> Action {
    let (migration, standing) = (change.migration, draft.standing());
    let is_member = standing.etcd.contains(machine);
    let removed: Vec<MachineName> = draft.machines().still_listed().iter().chain([machine]).cloned().collect();
    let remaining = standing.inventory.etcd.iter().filter(|name| !removed.contains(name)).count();
    let unlisted = match next {
        _ if !migration.architecture().has_inventory() => Vec::new(),
        Next::Returns if migration.is_reinstalled_in_place(machine) => Vec::new(),
        Next::AnotherMemberLeaves if remaining % 2 == 0 && is_member => Vec::new(),
        Next::Returns | Next::AnotherMemberLeaves | Next::Other => removed,
    };
    let leader_to = is_member.then(|| next_leader(change, draft, machine)).flatten();
    Action::Node(NodeAction::Leave { machine: machine.clone(), leader_to, unlisted, cordoned: cordoned(change, draft, machine) })
}

/// A new API server connects only to members that stay, so that it needs no restart when the others leave. A new worker connects to the
/// address of the target, and never to a machine that leaves.
pub fn add_node(change: &Change<'_>, draft: &Draft, machine: &MachineName) -> Action {
    let (migration, machine) = (change.migration, machine.clone());
    if !migration.becomes_control_plane(&machine) {
        let join =
            if migration.architecture().endpoint_moves() { &draft.clients().workstation } else { &migration.target.join_address.value };
        return Action::Node(NodeAction::AddWorker { machine, join: join.clone() });
    }
    let cordoned = change.promoted().map(|entry| entry.value.clone()).filter(|name| !draft.standing().api.contains(name)).collect();
    Action::Node(NodeAction::AddControlPlane { machine, datastore: endpoints(change, draft, None), cordoned })
}

pub fn remove_node(machine: &MachineName, cordoned: Vec<MachineName>) -> Action {
    Action::Node(NodeAction::Remove { machine: machine.clone(), cordoned })
}

pub fn demote(machine: &MachineName) -> Action {
    Action::Node(NodeAction::DemoteControlPlane { machine: machine.clone() })
}

pub fn add_member(change: &Change<'_>, machine: &MachineName) -> Action {
    Action::Etcd(EtcdAction::AddMember { machine: machine.clone(), join: change.migration.policy.etcd_join.value })
}

/// `None` if no other member runs: the verifier reports that.
pub fn remove_member(change: &Change<'_>, draft: &Draft, machine: &MachineName) -> Option<Action> {
    let leader_to = staying_voters(change, draft).iter().chain(&draft.standing().etcd).find(|name| *name != machine)?.clone();
    Some(Action::Etcd(EtcdAction::RemoveMember { machine: machine.clone(), leader_to }))
}

/// The node itself, and the nodes that are drained later. An installer drains one node at a time, and cordons no other.
pub fn cordoned(change: &Change<'_>, draft: &Draft, machine: &MachineName) -> Vec<MachineName> {
    if change.migration.architecture().has_inventory() || change.migration.is_failed(machine) {
        return Vec::new();
    }
    let drained_now = draft.wave().unwrap_or(std::slice::from_ref(machine));
    if !change.is_drained_for_good(machine) {
        return drained_now.to_vec();
    }
    let later = draft.machines().to_drain().filter(|name| !drained_now.contains(name));
    // The node itself is always among them: the rollback uncordons what the step cordoned, and nothing else.
    drained_now.iter().chain(later).take(MOST_CORDONED).cloned().collect()
}

/// Prefers a member that does not leave later, so that the leadership moves once.
fn next_leader(change: &Change<'_>, draft: &Draft, leaving: &MachineName) -> Option<MachineName> {
    let migration = change.migration;
    let others = || draft.standing().etcd.iter().filter(|name| *name != leaving);
    let stays = |name: &&MachineName| migration.target.is_etcd_member(name);
    // Voters are in the order of their joins, so a rebuilt one is last.
    let is_final = |name: &&MachineName| stays(name) && (!migration.is_rebuilt(name) || draft.machines().has_joined(name));
    others().rfind(is_final).or(others().rfind(stays)).or(others().next_back()).cloned()
}
