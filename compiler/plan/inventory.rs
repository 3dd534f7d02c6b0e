//! Reorders and applies the inventory around a machine that joins or leaves. Adds no step for a cluster without an inventory.
//!
//! An installer delegates to the first host of a group, so that host must not be the one that changes.

use super::change::{Change, Entry};
use super::clients::other_server;
use super::draft::{Draft, StepGroup};
use crate::ir::{Action, InventoryAction, Phase};
use crate::model::{MachineName, WorkerAccess};

pub fn before_join(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, machine: &MachineName) {
    if change.migration.becomes_control_plane(machine) {
        let first = first_by_name(draft, machine);
        list_last(change, draft, group, machine, first);
    }
}

pub fn before_removal(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, machine: &MachineName) {
    let inventory = &draft.standing().inventory;
    let is_first = |hosts: &[MachineName]| hosts.first() == Some(machine);
    // The machine or its successor joins again, through the first control plane of the inventory.
    let first = if change.returns(machine) && inventory.control_plane.contains(machine) {
        first_by_name(draft, machine)
    } else if is_first(&inventory.control_plane) {
        other_server(change, draft, machine)
    } else {
        None
    };
    if first.is_some() || is_first(&inventory.etcd) {
        list_last(change, draft, group, machine, first);
    }
    update_proxies(change, draft, group, machine);
}

/// If the bootstrap address is that of the removed machine, it changes to the first control plane of the inventory.
pub fn after_removal(draft: &mut Draft, phase: Phase, step: &str, entry: Entry<'_>) {
    let was_bootstrap = draft.clients().bootstrap.as_ref() == Some(&entry.value);
    if let (true, Some(to)) = (was_bootstrap, draft.standing().inventory.control_plane.first().cloned()) {
        draft.then(phase, step, Action::Inventory(InventoryAction::RepointBootstrap { to }), &entry.place);
    }
}

/// Whether the machine is the first host of the control planes or of etcd.
pub fn is_delegate(draft: &Draft, machine: &MachineName) -> bool {
    let inventory = &draft.standing().inventory;
    [&inventory.control_plane, &inventory.etcd].into_iter().any(|hosts| hosts.first() == Some(machine))
}

/// Before another control plane leaves, the proxies of the workers get those that have joined at a new address or in a new role.
fn update_proxies(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, machine: &MachineName) {
    let (migration, standing) = (change.migration, draft.standing());
    let has_rejoined =
        |name| migration.is_rebuilt(name) && !migration.is_reinstalled_in_place(name) || migration.predecessor(name).is_some();
    let has_proxies = migration.architecture().worker_access() == WorkerAccess::OwnProxy;
    if has_proxies && standing.api.contains(machine) && draft.clients().missing_upstreams(standing).any(has_rejoined) {
        group.then(draft, "proxies", Action::Inventory(InventoryAction::Apply));
    }
}

/// Of the other running control planes, the first by name: installers of some releases read from the first host of the inventory what
/// the first by name has written (decision 14).
fn first_by_name(draft: &Draft, besides: &MachineName) -> Option<MachineName> {
    draft.standing().api.iter().filter(|name| *name != besides).min().cloned()
}

/// Lists `first` first and `machine` last, and applies the inventory unless it has a failed machine.
fn list_last(change: &Change<'_>, draft: &mut Draft, group: &StepGroup<'_>, machine: &MachineName, first: Option<MachineName>) {
    let inventory = &draft.standing().inventory;
    let first = first.as_ref().or(inventory.control_plane.first());
    let is_in_order = first == inventory.control_plane.first() && inventory.etcd.first() != Some(machine);
    if is_in_order || !change.migration.architecture().has_inventory() {
        return;
    }
    let control_plane = reordered(&inventory.control_plane, first, machine);
    let etcd = reordered(&inventory.etcd, first_member(change, draft, machine, first), machine);
    group.then(draft, "inventory", Action::Inventory(InventoryAction::Reorder { control_plane, etcd }));
    let is_failed = |name: &MachineName| change.migration.is_failed(name) && !draft.machines().has_joined(name);
    let lists_a_failed_machine = draft.standing().inventory.machines().any(is_failed);
    if !lists_a_failed_machine {
        group.then(draft, "apply", Action::Inventory(InventoryAction::Apply));
    }
}

/// The first host of the etcd group: the first control plane if that is a member, otherwise the first voting member that stays, if any.
fn first_member<'d>(
    change: &Change<'_>,
    draft: &'d Draft,
    besides: &MachineName,
    control_plane: Option<&'d MachineName>,
) -> Option<&'d MachineName> {
    let members = &draft.standing().inventory.etcd;
    let votes = |name: &&MachineName| *name != besides && draft.standing().etcd.contains(name);
    let stays = |name: &&MachineName| votes(name) && change.migration.target.is_etcd_member(name);
    let same = control_plane.filter(|name| members.contains(name));
    same.or(members.iter().find(stays)).or(members.iter().find(votes))
}

/// `first` first, `last` last, the other hosts as they were.
fn reordered(hosts: &[MachineName], first: Option<&MachineName>, last: &MachineName) -> Vec<MachineName> {
    let first = first.filter(|name| hosts.contains(name) && *name != last);
    let middle = hosts.iter().filter(|name| Some(*name) != first && *name != last);
    let last = hosts.iter().filter(|name| *name == last);
    first.into_iter().chain(middle).chain(last).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_of_a_list_is_moved_and_the_others_keep_their_order() {
        let names = |text: &str| text.split(' ').map(|name| MachineName::parse(name).unwrap()).collect::<Vec<_>>();
        let machine = |text: &str| MachineName::parse(text).unwrap();
        let list = names("m-1 m-2 m-3");
        assert_eq!(reordered(&list, Some(&machine("m-2")), &machine("m-1")), names("m-2 m-3 m-1"));
        assert_eq!(reordered(&list, Some(&machine("m-3")), &machine("m-1")), names("m-3 m-2 m-1"));
        assert_eq!(reordered(&list, Some(&machine("m-1")), &machine("m-4")), list);
    }
}
