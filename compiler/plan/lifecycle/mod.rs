//! How a machine enters and leaves its roles. No other module adds a step that changes the members of the cluster.
//!
//! A rebuild is `exit`, the change of the machine, and `enter`. The rules decide which machine changes, and when.

mod actions;
mod rebuild;

use super::change::{Change, Entry};
use super::draft::{Draft, StepGroup};
use super::{clients, datastore, endpoint, inventory, local_volumes, volumes};
use crate::ir::Phase;
use crate::model::MachineName;

pub use actions::{MOST_CORDONED, Next};
pub use rebuild::change_machine;

/// The roles that a machine gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Enter {
    AllRoles,
    /// The node, as a control plane or a worker. A worker that becomes a control plane stays a node.
    Node,
    EtcdMember,
}

/// The roles that a machine loses.
pub enum Exit {
    AllRoles(Next),
    /// The node. Those `cordoned` get none of its pods.
    Node {
        cordoned: Vec<MachineName>,
    },
    /// The API server: the node stays as a worker.
    ControlPlane,
    EtcdMember,
}

/// A worker that must leave to become a control plane is rebuilt.
pub fn enter(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>, roles: Enter) {
    let machine = &entry.value;
    match roles {
        Enter::AllRoles | Enter::Node if change.migration.rejoins_in_another_role(machine) => rebuild(change, draft, phase, entry),
        Enter::AllRoles => add_all_roles(change, draft, phase, machine.as_str(), entry),
        Enter::Node => {
            volumes::evacuate(change, draft, phase, machine, &format!("{machine}.volumes"));
            draft.then(phase, machine.as_str(), actions::add_node(change, draft, machine), &entry.place);
            endpoint::after_join(change, draft, phase, entry);
        }
        Enter::EtcdMember => draft.then(phase, machine.as_str(), actions::add_member(change, machine), &entry.place),
    }
}

/// A running control plane that must leave to become a worker is rebuilt.
pub fn exit(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>, roles: Exit) {
    let (machine, is_failed) = (&entry.value, change.migration.is_failed(&entry.value));
    match roles {
        Exit::AllRoles(_) | Exit::ControlPlane if change.migration.rejoins_in_another_role(machine) && !is_failed => {
            rebuild(change, draft, phase, entry)
        }
        Exit::AllRoles(next) => remove_all_roles(change, draft, phase, entry, next),
        Exit::Node { cordoned } => {
            volumes::evacuate(change, draft, phase, machine, &format!("{machine}.volumes"));
            withdraw(change, draft, phase, entry);
            // The etcd member of a failed machine is removed in the same phase.
            let step = if is_failed { format!("{machine}.node") } else { machine.to_string() };
            draft.then(phase, &step, actions::remove_node(machine, cordoned), &entry.place);
        }
        Exit::ControlPlane => {
            withdraw(change, draft, phase, entry);
            draft.then(phase, machine.as_str(), actions::demote(machine), &entry.place);
        }
        Exit::EtcdMember => {
            // The clients of a failed member are repointed when all failed machines are removed.
            if !is_failed {
                datastore::repoint_away_from(change, draft, phase, entry);
            }
            remove_member(change, draft, phase, machine.as_str(), entry);
        }
    }
}

/// The machine leaves, and it or its successor joins.
pub fn rebuild(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    exit_to_return(change, draft, phase, entry);
    change_and_return(change, draft, phase, entry);
}

/// The first stage of a rebuild. A wave runs each stage for all its workers before the next stage.
pub fn exit_to_return(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    remove_all_roles(change, draft, phase, entry, Next::Returns);
}

/// The third stage: the machine that has left, or its successor, joins.
pub fn reenter(change: &Change<'_>, draft: &mut Draft, phase: Phase, left: Entry<'_>) {
    let entry = &rebuild::returning(change, left);
    add_all_roles(change, draft, phase, &format!("{}/add", entry.value), entry);
    local_volumes::bring_to(change, draft, phase, &entry.value);
}

/// The second and third stage.
pub fn change_and_return(change: &Change<'_>, draft: &mut Draft, phase: Phase, left: Entry<'_>) {
    change_machine(change, draft, phase, left);
    reenter(change, draft, phase, left);
}

/// Moves the installer and the clients from this machine to another control plane.
pub fn release_clients(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    let group = StepGroup { phase, name: &client_steps(&entry.value), because: &entry.place };
    inventory::before_removal(change, draft, &group, &entry.value);
    clients::repoint_away_from(change, draft, &group, &entry.value);
}

/// The group of the steps that change the inventory and the clients because of a machine. Specs name it, so it cannot be renamed.
fn client_steps(machine: &MachineName) -> String {
    format!("{machine}.aside")
}

fn add_all_roles(change: &Change<'_>, draft: &mut Draft, phase: Phase, step: &str, entry: Entry<'_>) {
    inventory::before_join(change, draft, &StepGroup { phase, name: &client_steps(&entry.value), because: &entry.place }, &entry.value);
    let (machine, target) = (&entry.value, &change.migration.target);
    if change.has_separate_members() {
        let (is_node, is_member) = (target.is_node(machine), target.is_etcd_member(machine));
        if is_member {
            draft.then(phase, &member_step(step, is_node), actions::add_member(change, machine), &entry.place);
        }
        if is_node {
            draft.then(phase, step, actions::add_node(change, draft, machine), &entry.place);
        }
    } else {
        draft.then(phase, step, actions::join(change, machine), &entry.place);
    }
    endpoint::after_join(change, draft, phase, entry);
}

fn remove_all_roles(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>, next: Next) {
    let machine = &entry.value;
    // All steps of a rebuild are in one group.
    let (removal, prefix) = if next == Next::Returns {
        (format!("{machine}/remove"), format!("{machine}/"))
    } else {
        (machine.to_string(), format!("{machine}."))
    };
    volumes::evacuate(change, draft, phase, machine, &format!("{prefix}volumes"));
    datastore::repoint_away_from(change, draft, phase, entry);
    withdraw(change, draft, phase, entry);
    if change.has_separate_members() {
        let (is_node, is_member) = (change.migration.source.is_node(machine), draft.standing().etcd.contains(machine));
        if is_node {
            draft.then(phase, &removal, actions::remove_node(machine, actions::cordoned(change, draft, machine)), &entry.place);
        }
        if is_member {
            remove_member(change, draft, phase, &member_step(&removal, is_node), entry);
        }
    } else if change.migration.is_removed_without_installer(machine) {
        draft.then(phase, &removal, actions::remove_node(machine, Vec::new()), &entry.place);
    } else {
        draft.then(phase, &removal, actions::leave(change, draft, machine, next), &entry.place);
    }
    inventory::after_removal(draft, phase, &format!("{prefix}bootstrap"), entry);
}

/// Takes the clients away from a control plane that leaves.
fn withdraw(change: &Change<'_>, draft: &mut Draft, phase: Phase, entry: Entry<'_>) {
    if change.updates_endpoint_per_machine() {
        release_clients(change, draft, phase, entry);
        endpoint::before_removal(change, draft, phase, entry);
    }
}

fn remove_member(change: &Change<'_>, draft: &mut Draft, phase: Phase, step: &str, entry: Entry<'_>) {
    if let Some(action) = actions::remove_member(change, draft, &entry.value) {
        draft.then(phase, step, action, &entry.place);
    }
}

/// The step for the member of an external etcd, beside the `step` for the node of the same machine.
fn member_step(step: &str, is_node: bool) -> String {
    if is_node { format!("{step}-member") } else { step.to_owned() }
}
