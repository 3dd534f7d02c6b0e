//! Prepares every machine that gets a new role, while the cluster is still unchanged.

use std::collections::BTreeSet;

use crate::ir::{Action, HostAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::waves::{Waves, Work};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let roles = [&change.control_plane, &change.workers, &change.etcd, &change.virtual_ip, &change.balancers];
    let mut seen = BTreeSet::new();
    let joining = roles.into_iter().flat_map(|role| &role.joining).copied();
    let machines: Vec<_> = joining.filter(|entry| !change.migration.is_failed(&entry.value) && seen.insert(&entry.value)).collect();
    Waves::of(change, draft, Phase::Prepare, Work::Prepare, &machines).add_independent(draft, &|draft, entry| {
        let action = Action::Host(HostAction::PrepareMachine { machine: entry.value.clone() });
        draft.then(Phase::Prepare, entry.value.as_str(), action, &entry.place);
    });
}
