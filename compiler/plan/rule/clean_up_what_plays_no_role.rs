//! A machine without any role at the target is cleaned last, when nothing can go back to it any more.

use std::collections::BTreeSet;

use crate::ir::{Action, HostAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let target = &change.migration.target;
    let gone = [&change.workers.gone, &change.control_plane.gone, &change.etcd.gone, &change.virtual_ip.gone, &change.balancers.gone];
    let mut seen = BTreeSet::new();
    // The address of a predecessor belongs to its successor by now.
    let is_left = |name| !target.has_role(name) && change.migration.successor(name).is_none();
    let machines = gone.into_iter().flatten().filter(|role| seen.insert(&role.value) && is_left(&role.value));
    let steps: Vec<_> = machines
        .map(|role| (role.value.to_string(), Action::Host(HostAction::CleanUp { machine: role.value.clone() }), role.place.clone()))
        .collect();
    draft.side_by_side(Phase::CleanUp, steps);
}
