//! The steps that turn the installer and the clients to another control plane, before a machine leaves or joins.
//!
//! An installer delegates to the first host of a group, so that host must not be the one that changes.

use crate::ir::{Action, HostAction, InventoryAction, NodeAction, Phase};
use crate::model::{JoinAddress, MachineName, Migration, WorkerAccess};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::front;
use crate::plan::rule::move_the_endpoint_before_its_server_leaves::move_to;
use crate::source::{Located, Place};

/// Before a machine leaves, the installer and the clients change to another control plane.
pub fn step_aside(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    let inventory = &draft.standing().inventory;
    let leads = |group: &[MachineName]| group.first() == Some(&role.value);
    // The machine or its successor joins again, through the first control plane of the list.
    let comes_back = change.migration.is_rebuilt(&role.value) || change.migration.successor(&role.value).is_some();
    let joins_again = comes_back && inventory.control_plane.contains(&role.value);
    let first = if joins_again {
        first_by_name(draft, &role.value)
    } else if leads(&inventory.control_plane) {
        first_that_stays(change, draft, &role.value)
    } else {
        None
    };
    if first.is_some() || leads(&inventory.etcd) {
        lead_with(change, draft, phase, &role.value, first, &role.place);
    }
    update_proxies(change, draft, phase, role);
    step_aside_from_clients(change, draft, phase, role);
}

/// Before another control plane leaves, the proxies of the workers get those that have joined at a new address or in a new role.
fn update_proxies(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    let migration = change.migration;
    let has_rejoined =
        |name| migration.is_rebuilt(name) && !migration.is_reinstalled_in_place(name) || migration.predecessor(name).is_some();
    let has_proxies = migration.architecture().worker_access() == WorkerAccess::OwnProxy;
    if has_proxies && draft.standing().api.contains(&role.value) && draft.untold().any(has_rejoined) {
        draft.then(phase, &format!("{}.aside/proxies", role.value), Action::Inventory(InventoryAction::Apply), &role.place);
    }
}

/// Clients that use the API server of this machine get another control plane.
fn step_aside_from_clients(change: &Change<'_>, draft: &mut Draft, phase: Phase, role: &Located<MachineName>) {
    // No client has the address of a worker, and a plan may remove thousands of them.
    let Migration { source, target, .. } = change.migration;
    if !source.is_control_plane(&role.value) && !target.is_control_plane(&role.value) && !draft.standing().api.contains(&role.value) {
        return;
    }
    let here = JoinAddress::Machine(role.value.clone());
    let leaves = *draft.workstation() == here;
    if change.migration.architecture().endpoint_moves() {
        let folder = front::Folder { phase, name: &format!("{}.aside", role.value), because: &role.place };
        let to = next_endpoint(change, draft, &role.value).filter(|_| leaves);
        return to.into_iter().for_each(|to| move_to(change, draft, &folder, &to));
    }
    let first = draft.standing().inventory.control_plane.first().cloned();
    if let (true, Some(to)) = (leaves, first.or_else(|| first_that_stays(change, draft, &role.value))) {
        let action = Action::Host(HostAction::RepointWorkstation { join: JoinAddress::Machine(to) });
        draft.then(phase, &format!("{}.aside/workstation", role.value), action, &role.place);
    }
    let gives_addresses = change.migration.architecture().worker_access() == WorkerAccess::JoinAddress;
    if let (true, Some(to)) = (gives_addresses, first_that_stays(change, draft, &role.value)) {
        let mut workers = current_workers(change, draft);
        workers.retain(|worker| draft.worker_addresses().must_leave(&worker.value, &here));
        for worker in workers {
            let action = Action::Node(NodeAction::RepointWorker { machine: worker.value.clone(), join: JoinAddress::Machine(to.clone()) });
            draft.then(phase, &format!("{}.aside/{}", role.value, worker.value), action, &role.place);
        }
    }
}

/// Each move of the endpoint restarts every kubelet, so it goes to a control plane that leaves last or not at all.
fn next_endpoint(change: &Change<'_>, draft: &Draft, besides: &MachineName) -> Option<MachineName> {
    let migration = change.migration;
    let is_final = |name: &MachineName| migration.target.is_control_plane(name) && (!migration.is_rebuilt(name) || draft.has_joined(name));
    let is_target = |name: &MachineName| migration.target.join_address.value == JoinAddress::Machine(name.clone());
    let others = draft.standing().api.iter().filter(|name| *name != besides);
    others.max_by_key(|name| (is_final(name), is_target(name), draft.has_joined(name))).cloned()
}

/// The workers of the source that have neither failed nor left, and the new or temporary workers that have joined.
fn current_workers<'m>(change: &Change<'m>, draft: &Draft) -> Vec<&'m Located<MachineName>> {
    let Migration { source, target, temporary, .. } = change.migration;
    let is_new = |name: &MachineName| !source.is_node(name) || source.is_control_plane(name);
    let newcomers = target.workers.iter().chain(&temporary.workers).filter(|worker| is_new(&worker.value));
    let is_running = |name: &MachineName| source.is_node(name) && !change.migration.is_failed(name);
    let is_there = |name: &MachineName| (is_running(name) || draft.has_joined(name)) && !draft.has_left(name);
    let is_there = |name: &MachineName| is_there(name) && !draft.standing().api.contains(name);
    source.workers.iter().chain(newcomers).filter(|worker| is_there(&worker.value)).collect()
}

/// Of the control planes that serve besides this one, the first by name of those that need not leave as well.
fn first_that_stays(change: &Change<'_>, draft: &Draft, besides: &MachineName) -> Option<MachineName> {
    let stays = |name: &&MachineName| *name != besides && change.migration.target.is_control_plane(name);
    draft.standing().api.iter().filter(stays).min().cloned().or_else(|| first_by_name(draft, besides))
}

/// Of the control planes that serve besides this one, the first by name: installers of some releases read from the first of their list
/// what the first by name has written (decision 0014).
pub fn first_by_name(draft: &Draft, besides: &MachineName) -> Option<MachineName> {
    draft.standing().api.iter().filter(|name| *name != besides).min().cloned()
}

/// Lists `first` first and `aside` last, and applies the inventory unless it has a failed machine.
pub fn lead_with(change: &Change<'_>, draft: &mut Draft, phase: Phase, aside: &MachineName, first: Option<MachineName>, because: &Place) {
    if !change.migration.architecture().has_inventory() {
        return;
    }
    let inventory = &draft.standing().inventory;
    let first = first.as_ref().or(inventory.control_plane.first());
    if first == inventory.control_plane.first() && inventory.etcd.first() != Some(aside) {
        return;
    }
    let control_plane = reordered(&inventory.control_plane, first, aside);
    let etcd = reordered(&inventory.etcd, first_member(change, draft, aside, first), aside);
    draft.then(phase, &format!("{aside}.aside/inventory"), Action::Inventory(InventoryAction::Reorder { control_plane, etcd }), because);
    let is_failed = |name: &MachineName| change.migration.is_failed(name) && !draft.has_joined(name);
    let lists_a_failed_machine = draft.standing().inventory.machines().any(is_failed);
    if !lists_a_failed_machine {
        draft.then(phase, &format!("{aside}.aside/apply"), Action::Inventory(InventoryAction::Apply), because);
    }
}

/// The first host of the etcd group: the first control plane if that is a member, otherwise the first voting member that stays, if any.
fn first_member<'d>(
    change: &Change<'_>,
    draft: &'d Draft,
    aside: &MachineName,
    control_plane: Option<&'d MachineName>,
) -> Option<&'d MachineName> {
    let members = &draft.standing().inventory.etcd;
    let votes = |name: &&MachineName| *name != aside && draft.standing().etcd.contains(name);
    let stays = |name: &&MachineName| votes(name) && change.migration.target.is_etcd_member(name);
    let same = control_plane.filter(|name| members.contains(name));
    same.or(members.iter().find(stays)).or(members.iter().find(votes))
}

/// `first` first, `last` last, the others as they were.
fn reordered(group: &[MachineName], first: Option<&MachineName>, last: &MachineName) -> Vec<MachineName> {
    let first = first.filter(|name| group.contains(name) && *name != last);
    let middle = group.iter().filter(|name| Some(*name) != first && *name != last);
    let last = group.iter().filter(|name| *name == last);
    first.into_iter().chain(middle).chain(last).cloned().collect()
}

/// If the bootstrap address is that of the removed machine, it changes to the first control plane of the inventory.
pub fn repoint_bootstrap(change: &Change<'_>, draft: &mut Draft, phase: Phase, step: &str, role: &Located<MachineName>) {
    let named = match change.migration.architecture().worker_access() {
        WorkerAccess::OwnProxy => draft.bootstrap() == Some(&role.value),
        WorkerAccess::JoinAddress | WorkerAccess::LoadBalancer => false,
    };
    if let (true, Some(to)) = (named, draft.standing().inventory.control_plane.first().cloned()) {
        draft.then(phase, step, Action::Inventory(InventoryAction::RepointBootstrap { to }), &role.place);
    }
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
