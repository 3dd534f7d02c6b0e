//! A machine that gets a role it did not have is made ready first, while nothing has been changed yet and everybody may still go home.

use std::collections::BTreeSet;

use crate::ir::{Action, HostAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::waves::{Waves, Work};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let joining = [
        &change.control_plane.joining,
        &change.workers.joining,
        &change.etcd.joining,
        &change.virtual_ip.joining,
        &change.balancers.joining,
    ];
    let mut seen = BTreeSet::new();
    let machines = joining.into_iter().flatten().filter(|role| !change.migration.is_failed(&role.value) && seen.insert(&role.value));
    let waves = Waves::of(change, draft, Phase::Prepare, Work::Prepare, &machines.copied().collect::<Vec<_>>());
    waves.add_independent(draft, Phase::Prepare, |machine| Action::Host(HostAction::PrepareMachine { machine }));
}
