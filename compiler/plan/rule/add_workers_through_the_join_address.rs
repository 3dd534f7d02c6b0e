//! New workers join through the address at which the target is reached, which by now answers: never through a machine that leaves.

use crate::ir::{Action, NodeAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::waves::{Waves, Work};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let join = &change.migration.target.join_address.value;
    let action = |machine| Action::Node(NodeAction::AddWorker { machine, join: join.clone() });
    Waves::of(change, draft, Phase::AddWorkers, Work::Join, &change.workers.joining).add_independent(draft, Phase::AddWorkers, action);
}
