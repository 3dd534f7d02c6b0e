//! Deletes the old copies of local volumes, and cleans up the machines without a role in the target. This is last, because no rollback
//! can use them afterwards.

use std::collections::BTreeSet;

use crate::ir::{Action, HostAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::local_volumes::delete_old_copies;
use crate::plan::waves::{Waves, Work};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    for machine in draft.copies().machines_with_old_copies().cloned().collect::<Vec<_>>() {
        delete_old_copies(change, draft, Phase::CleanUp, &machine);
    }
    let roles = [&change.workers, &change.control_plane, &change.etcd, &change.virtual_ip, &change.balancers];
    let mut seen = BTreeSet::new();
    // The address of a predecessor belongs to its successor by now.
    let is_unused = |name| !change.migration.target.has_role(name) && change.migration.successor(name).is_none();
    let gone = roles.into_iter().flat_map(|role| &role.gone).copied();
    let machines: Vec<_> = gone.filter(|entry| seen.insert(&entry.value) && is_unused(&entry.value)).collect();
    Waves::of(change, draft, Phase::CleanUp, Work::CleanUp, &machines).add_independent(draft, &|draft, entry| {
        draft.then(Phase::CleanUp, entry.value.as_str(), Action::Host(HostAction::CleanUp { machine: entry.value.clone() }), &entry.place);
    });
}
