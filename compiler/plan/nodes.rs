//! Adds, rebuilds and removes many nodes in one phase, in waves where the policy allows that.

use indexmap::IndexSet;

use super::change::{Change, Entry};
use super::draft::Draft;
use super::lifecycle::{self, Enter, Exit, MOST_CORDONED, Next};
use super::waves::{Waves, Work};
use crate::ir::Phase;
use crate::model::MachineName;

/// Failed workers that are reinstalled and could not join earlier come first.
pub fn add_workers(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    for entry in change.only_workers(&change.workers.rebuilt) {
        if change.migration.is_failed(&entry.value) && !draft.machines().has_joined(change.returning(&entry.value)) {
            lifecycle::change_and_return(change, draft, phase, entry);
        }
    }
    let waves = Waves::of(change, draft, phase, Work::Join, &change.changed_as_workers(&change.workers.joining));
    if change.has_separate_members() {
        waves.add_independent(draft, &|draft, entry| lifecycle::enter(change, draft, phase, entry, Enter::Node));
    } else {
        waves.add_all(draft, &|draft, entry| lifecycle::enter(change, draft, phase, entry, Enter::AllRoles));
    }
}

pub fn rebuild_workers(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    let mut workers = change.only_workers(&change.workers.rebuilt);
    workers.retain(|entry| change.is_rebuilt_in_its_phase(&entry.value));
    let waves = Waves::of(change, draft, phase, Work::Leave, &workers);
    let exit = |draft: &mut Draft, entry| lifecycle::exit_to_return(change, draft, phase, entry);
    if change.migration.architecture().has_inventory() {
        // One operation adds all workers, so their joins are consecutive.
        let change_machine = |draft: &mut Draft, entry| lifecycle::change_machine(change, draft, phase, entry);
        waves.add(draft, &[&exit, &change_machine, &|draft, entry| lifecycle::reenter(change, draft, phase, entry)]);
    } else {
        waves.add(draft, &[&exit, &|draft, entry| lifecycle::change_and_return(change, draft, phase, entry)]);
    }
    waves.alone.iter().for_each(|entry| lifecycle::rebuild(change, draft, phase, entry));
}

/// Drains and removes the nodes `leaving`. Their pods do not move to the nodes that a later phase removes, which are `later`.
pub fn remove(change: &Change<'_>, draft: &mut Draft, phase: Phase, leaving: &[Entry<'_>], later: &[Entry<'_>]) {
    let waves = Waves::of(change, draft, phase, Work::Leave, leaving);
    if !change.has_separate_members() {
        return waves.add_all(draft, &|draft, entry| lifecycle::exit(change, draft, phase, entry, Exit::AllRoles(Next::Other)));
    }
    let order: IndexSet<&MachineName> = waves.workers().chain(waves.alone.iter().chain(later).copied()).map(|entry| &entry.value).collect();
    waves.add_all(draft, &|draft, entry| {
        let first = draft.wave().and_then(<[_]>::first).unwrap_or(&entry.value);
        let cordoned = order.iter().skip(order.get_index_of(first).unwrap_or(0)).take(MOST_CORDONED).copied().cloned().collect();
        lifecycle::exit(change, draft, phase, entry, Exit::Node { cordoned });
    });
}
