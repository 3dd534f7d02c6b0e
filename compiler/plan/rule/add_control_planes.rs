//! Adds control planes before the first old one leaves. With an external etcd all join here. Where each brings an etcd member, the
//! temporary machines join, and as many others as it takes until an old member can leave; `swap_members` adds the rest.

use crate::ir::Phase;
use crate::model::Order;
use crate::plan::change::{Change, Entry};
use crate::plan::draft::Draft;
use crate::plan::lifecycle::{self, Enter};
use crate::plan::members::{self, MOST_VOTERS};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if !change.has_separate_members() {
        return add_with_members(change, draft, None);
    }
    for entry in &change.control_plane.joining {
        lifecycle::enter(change, draft, Phase::AddControlPlane, entry, Enter::Node);
    }
}

/// Promotions that have waited for new workers come before any member is rebuilt. Volumes of failed machines are recovered first,
/// because a promotion drains a node.
pub fn after_new_workers(change: &Change<'_>, draft: &mut Draft) {
    let mut volumes = change.migration.storage.iter().flat_map(|application| &application.volumes);
    if !volumes.any(|volume| change.migration.is_failed(&volume.on.value)) {
        resume(change, draft, Phase::AddWorkers);
    }
}

/// The promotions that have also waited for volumes.
pub fn after_volumes(change: &Change<'_>, draft: &mut Draft) {
    resume(change, draft, Phase::RebuildControlPlane);
}

/// If no member is rebuilt, none leaves before the swap, which has the remaining joins.
fn resume(change: &Change<'_>, draft: &mut Draft, phase: Phase) {
    if change.etcd.rebuilt.iter().any(|entry| change.is_rebuilt_in_its_phase(&entry.value)) && !change.workers_wait_for_successor() {
        add_with_members(change, draft, Some(phase));
    }
}

/// `later` is the phase of the steps if the new workers have joined.
fn add_with_members(change: &Change<'_>, draft: &mut Draft, later: Option<Phase>) {
    let (joining, leaving) = (members::join_order(change), members::leave_order(change));
    let joined = joining.iter().filter(|entry| draft.machines().has_joined(&entry.value)).count();
    for entry in joining.into_iter().skip(joined) {
        let lacks_workers = later.is_none() && members::waits_for_new_workers(change, entry);
        let old_can_leave = leaving.first().is_some_and(|old| members::can_remove_first(change, draft, &old.value, &entry.value));
        if lacks_workers || old_can_leave && !must_join_early(change, draft, entry) {
            break;
        }
        let phase = if change.migration.becomes_control_plane(&entry.value) { Phase::AddControlPlane } else { Phase::GrowEtcd };
        lifecycle::enter(change, draft, later.unwrap_or(phase), entry, Enter::AllRoles);
    }
}

/// Whether the machine joins although an old one could leave first. New workers need the control plane at their join address; and a
/// virtual IP that moves in one step needs all its new candidates.
fn must_join_early(change: &Change<'_>, draft: &Draft, entry: Entry<'_>) -> bool {
    let migration = change.migration;
    let is_join_address = members::is_join_address(change, entry) && draft.standing().etcd.len() < MOST_VOTERS;
    let virtual_ip_moves = change.virtual_ip_moves_at_once() && !change.virtual_ip.is_nothing();
    let all_fit = migration.source.etcd.len() + change.etcd.joining.len() <= MOST_VOTERS;
    change.is_temporary(&entry.value)
        || migration.policy.order.value == Order::AddThenRemove && (is_join_address || virtual_ip_moves && all_fit)
}
