//! A machine without any role at the target is cleaned last, when nothing can go back to it any more.

use std::collections::BTreeSet;

use crate::ir::{Action, HostAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::waves::{Waves, Work};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let target = &change.migration.target;
    let gone = [&change.workers.gone, &change.control_plane.gone, &change.etcd.gone, &change.virtual_ip.gone, &change.balancers.gone];
    let mut seen = BTreeSet::new();
    // The address of a predecessor belongs to its successor by now.
    let is_left = |name| !target.has_role(name) && change.migration.successor(name).is_none();
    let machines = gone.into_iter().flatten().filter(|role| seen.insert(&role.value) && is_left(&role.value));
    let waves = Waves::of(change, draft, Phase::CleanUp, Work::CleanUp, &machines.copied().collect::<Vec<_>>());
    waves.add_independent(draft, Phase::CleanUp, |machine| Action::Host(HostAction::CleanUp { machine }));
}
