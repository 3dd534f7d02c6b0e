//! Removes failed machines before any other machine changes: a failed member counts for quorum, etcd refuses a new member meanwhile,
//! and an installer fails at every unreachable host.

use std::collections::BTreeSet;

use crate::ir::{Action, InventoryAction, Phase};
use crate::plan::change::{Change, Entry};
use crate::plan::draft::Draft;
use crate::plan::lifecycle::{self, Exit, Next};
use crate::plan::{clients, datastore};

const PHASE: Phase = Phase::RecoverFailed;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if change.has_separate_members() {
        remove_role_by_role(change, draft);
    } else {
        remove_with_all_roles(change, draft, &failed(change));
    }
}

/// The failed machines that are reinstalled or cleaned up, and the successors at their addresses.
pub fn add_again(change: &Change<'_>, draft: &mut Draft) {
    let source = &change.migration.source;
    for entry in failed(change).into_iter().filter(|entry| change.returns(&entry.value)) {
        // A worker whose join address does not respond yet returns with the new workers.
        if change.only_workers(&[entry]).is_empty() || source.is_control_plane(&entry.value) || clients::workers_can_join(change, draft) {
            lifecycle::change_and_return(change, draft, PHASE, entry);
        }
    }
}

fn failed<'m>(change: &Change<'m>) -> Vec<Entry<'m>> {
    let source = &change.migration.source;
    unique(source.control_plane.iter().chain(&source.etcd).chain(&source.workers).filter(|entry| change.migration.is_failed(&entry.value)))
}

/// Members are removed before nodes. The deletion of a node releases its pods, which is safe only when the machine is fenced.
fn remove_role_by_role(change: &Change<'_>, draft: &mut Draft) {
    let source = &change.migration.source;
    let is_failed = |entry: &Entry<'_>| change.migration.is_failed(&entry.value);
    let (members, nodes) = (source.etcd.iter().filter(is_failed), source.control_plane.iter().chain(&source.workers).filter(is_failed));
    for entry in unique(members.clone().chain(nodes.clone()).chain(change.failed_balancers())) {
        fence(draft, entry);
    }
    members.clone().for_each(|entry| lifecycle::exit(change, draft, PHASE, entry, Exit::EtcdMember));
    nodes.for_each(|entry| lifecycle::exit(change, draft, PHASE, entry, Exit::Node { cordoned: Vec::new() }));
    members.filter(|entry| change.returns(&entry.value)).for_each(|entry| datastore::repoint_away_from(change, draft, PHASE, entry));
}

fn remove_with_all_roles(change: &Change<'_>, draft: &mut Draft, failed: &[Entry<'_>]) {
    let migration = change.migration;
    change.failed_balancers().for_each(|entry| fence(draft, entry));
    for entry in failed {
        // Without an installer, a machine that starts again connects to the others at once.
        if !migration.architecture().has_inventory() || migration.is_removed_without_installer(&entry.value) {
            fence(draft, entry);
        }
        lifecycle::exit(change, draft, PHASE, entry, Exit::AllRoles(Next::Other));
    }
    // The inventory could not be applied while it contained a failed machine. Its variables have a new endpoint, so that must come first.
    if !draft.clients().inventory_is_applied && migration.architecture().endpoint_change.is_none() {
        let because = failed.first().map_or(&migration.source.place, |first| &first.place);
        draft.then(PHASE, "inventory", Action::Inventory(InventoryAction::Apply), because);
    }
    // An earlier plan may have ended before it updated the bootstrap address.
    let first = draft.standing().inventory.control_plane.first().cloned();
    if let Some(to) = first.filter(|_| migration.unsettled && draft.clients().bootstrap.is_some()) {
        draft.then(PHASE, "bootstrap", Action::Inventory(InventoryAction::RepointBootstrap { to }), &migration.source.place);
    }
}

fn fence(draft: &mut Draft, entry: Entry<'_>) {
    draft.then(PHASE, &format!("{}.fence", entry.value), Action::FenceMachine { machine: entry.value.clone() }, &entry.place);
}

fn unique<'m>(entries: impl Iterator<Item = Entry<'m>>) -> Vec<Entry<'m>> {
    let mut seen = BTreeSet::new();
    entries.filter(|entry| seen.insert(&entry.value)).collect()
}
