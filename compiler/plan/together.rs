//! Machines that come and go with all their roles: what every rule about them shares.
//!
//! Does not know why a machine comes or goes.

use crate::ir::{Action, HostAction, MachineRole, NodeAction, Phase};
use crate::model::MachineName;
use crate::plan::aside::{first_by_name, lead_with, repoint_bootstrap, step_aside};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::front;
use crate::plan::rule::drain_nodes_before_they_stop::CORDONED;
use crate::plan::volumes::clear;
use crate::plan::waves::{Waves, Work};
use crate::source::Located;

/// What the machine becomes.
fn roles(change: &Change<'_>, machine: &MachineName) -> Vec<MachineRole> {
    let migration = change.migration;
    let becomes = [
        (MachineRole::ControlPlane, migration.becomes_control_plane(machine)),
        (MachineRole::Worker, migration.becomes_worker(machine)),
        (MachineRole::EtcdMember, migration.becomes_etcd_member(machine)),
    ];
    becomes.into_iter().filter(|(_, becomes)| *becomes).map(|(role, _)| role).collect()
}

/// A machine joins. A worker that becomes a control plane leaves first.
pub fn join(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    let machine = &role.value;
    if change.migration.rejoins_in_another_role(machine) {
        return rejoin(change, draft, phase, role);
    }
    let roles = roles(change, machine);
    if roles.contains(&MachineRole::ControlPlane) {
        let asked = first_by_name(draft, machine);
        lead_with(change, draft, phase, machine, asked, &role.place);
    }
    add(change, draft, phase, machine.as_str(), role);
}

/// All machines that join as workers alone.
pub fn join_workers(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    let waves = Waves::of(change, draft, phase, Work::Join, &change.only_workers(&change.workers.joining));
    waves.add_all(draft, &|draft, role| join(change, draft, phase, role));
}

pub fn remove_workers(change: &Change<'_>, draft: &mut Draft, phase: Phase, leaving: &[&Located<MachineName>]) {
    Waves::of(change, draft, phase, Work::Leave, leaving)
        .add_all(draft, &|draft, role| leave(change, draft, phase, role, Next::SomethingElse));
}

fn add(change: &Change<'_>, draft: &mut Draft, phase: Phase, step: &str, role: &Located<MachineName>) {
    let join = change.migration.policy.etcd_join.value;
    let action = Action::Node(NodeAction::Join { machine: role.value.clone(), roles: roles(change, &role.value), join });
    draft.then(phase, step, action, &role.place);
    front::after_it_has_joined(change, draft, phase, role);
}

/// A machine leaves. A running control plane that becomes a worker joins again at once.
pub fn leave(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>, next: Next) {
    if change.migration.rejoins_in_another_role(&role.value) && !change.migration.is_failed(&role.value) {
        return rejoin(change, draft, phase, role);
    }
    clear(change, draft, phase, &role.value, &format!("{}.volumes", role.value));
    step_aside(change, draft, phase, role);
    remove(change, draft, phase, role.value.as_str(), role, next);
    repoint_bootstrap(change, draft, phase, &format!("{}.bootstrap", role.value), role);
}

/// What comes after a machine has left.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Next {
    /// It comes back. If it is only reinstalled, it stays listed: installers want an odd number of etcd members in their list.
    SameMachine,
    /// Another etcd member leaves. Where one member fewer would make their number even, both are taken out of the list then.
    AnotherMemberLeaves,
    SomethingElse,
}

/// A machine leaves, and it or its successor joins.
pub fn rejoin(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    go_away(change, draft, phase, role);
    come_back(change, draft, phase, role);
}

/// The first half of `rejoin`.
pub fn go_away(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    let machine = &role.value;
    clear(change, draft, phase, machine, &format!("{machine}/volumes"));
    step_aside(change, draft, phase, role);
    remove(change, draft, phase, &format!("{machine}/remove"), role, Next::SameMachine);
    repoint_bootstrap(change, draft, phase, &format!("{machine}/bootstrap"), role);
}

/// A machine that has left joins again, or its successor does.
pub fn come_back(change: &Change<'_>, draft: &mut Draft, phase: Phase, left: &Located<MachineName>) {
    prepare_return(change, draft, phase, left);
    join_again(change, draft, phase, left);
}

fn returning(change: &Change<'_>, left: &Located<MachineName>) -> Located<MachineName> {
    let successor = change.migration.successor(&left.value).and_then(|name| change.migration.machines.get(name));
    successor.map_or_else(|| left.clone(), |machine| Located::new(machine.name.clone(), machine.place.clone()))
}

/// The steps of `come_back` before the join.
pub fn prepare_return(change: &Change<'_>, draft: &mut Draft, phase: Phase, left: &Located<MachineName>) {
    change_while_away(change, draft, phase, left);
    let role = &returning(change, left);
    let machine = &role.value;
    if *machine != left.value {
        draft.then(
            phase,
            &format!("{machine}/address"),
            Action::Host(HostAction::TakeOverAddress { machine: machine.clone() }),
            &role.place,
        );
    }
    // With an installer, the step that waits for the new operating system has these checks.
    if !change.migration.architecture().has_inventory() || !change.migration.is_reinstalled_in_place(machine) {
        draft.then(
            phase,
            &format!("{machine}/prepare"),
            Action::Host(HostAction::PrepareMachine { machine: machine.clone() }),
            &role.place,
        );
    }
}

pub fn join_again(change: &Change<'_>, draft: &mut Draft, phase: Phase, left: &Located<MachineName>) {
    let role = &returning(change, left);
    let machine = &role.value;
    if roles(change, machine).contains(&MachineRole::ControlPlane) {
        let asked = first_by_name(draft, machine);
        lead_with(change, draft, phase, machine, asked, &role.place);
    }
    add(change, draft, phase, &format!("{machine}/add"), role);
}

/// The machine is reinstalled, or else cleaned up: it joins as a new one, and a worker must not have the keys of a control plane.
fn change_while_away(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    let (migration, machine) = (change.migration, role.value.clone());
    let Some(declared) = migration.machines.get(&machine) else { return };
    let mut then = |step: &str, action, because| draft.then(phase, &format!("{}/{step}", role.value), Action::Host(action), because);
    if let Some(os) = declared.os.target.clone().filter(|_| migration.is_reinstalled(&machine)) {
        return then("reinstall", HostAction::Reinstall { machine, os }, &role.place);
    }
    if !migration.is_failed(&machine) {
        then("clean-up", HostAction::CleanUp { machine: machine.clone() }, &role.place);
    }
    if let Some(address) = &declared.new_address {
        then("address", HostAction::ChangeAddress { machine }, &address.place);
    }
}

fn remove(change: &Change<'_>, draft: &mut Draft, phase: Phase, step: &str, role: &Located<MachineName>, next: Next) {
    front::before_it_leaves(change, draft, phase, role);
    let machine = &role.value;
    let standing = draft.standing();
    let is_member = standing.etcd.contains(machine);
    let leader_to = is_member.then(|| heir(change, draft, machine)).flatten();
    let inventory = &standing.inventory;
    let gone: Vec<MachineName> = draft.gone().iter().chain([machine]).cloned().collect();
    let rest = inventory.etcd.iter().filter(|name| !gone.contains(name)).count();
    let unlisted = match next {
        _ if !change.migration.architecture().has_inventory() => Vec::new(),
        Next::SameMachine if change.migration.is_reinstalled_in_place(machine) => Vec::new(),
        Next::AnotherMemberLeaves if rest % 2 == 0 && is_member => Vec::new(),
        Next::SameMachine | Next::AnotherMemberLeaves | Next::SomethingElse => gone,
    };
    let action = Action::Node(NodeAction::Leave {
        machine: machine.clone(),
        leader_to,
        unlisted,
        cordoned: those_that_leave_too(change, draft, role),
    });
    draft.then(phase, step, action, &role.place);
}

/// The node itself and those that are drained later, where this plan drains them itself: an installer drains one at a time, and closes no
/// other.
fn those_that_leave_too(change: &Change<'_>, draft: &Draft, role: &Located<MachineName>) -> Vec<MachineName> {
    let migration = change.migration;
    if migration.architecture().has_inventory() || migration.is_failed(&role.value) {
        return Vec::new();
    }
    let drained_now = draft.wave().unwrap_or(std::slice::from_ref(&role.value));
    if !change.is_drained_for_good(&role.value) {
        return drained_now.to_vec();
    }
    let later = draft.to_drain().filter(|name| !drained_now.contains(name));
    // The node itself is always among them: the rollback uncordons what the step cordoned, and nothing else.
    drained_now.iter().chain(later).take(CORDONED).cloned().collect()
}

/// The member that leads after this one: best one that needs not leave any more, so that the leader moves once.
fn heir(change: &Change<'_>, draft: &Draft, leaving: &MachineName) -> Option<MachineName> {
    let migration = change.migration;
    let others = || draft.standing().etcd.iter().filter(|name| *name != leaving);
    let stays = |name: &&MachineName| migration.target.is_etcd_member(name);
    // Voters stand in the order in which they joined: one that was rebuilt is the last.
    let is_settled = |name: &&MachineName| stays(name) && (!migration.is_rebuilt(name) || draft.has_joined(name));
    others().rfind(is_settled).or(others().rfind(stays)).or(others().next_back()).cloned()
}
