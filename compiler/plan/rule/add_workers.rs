//! Adds the new and the temporary workers, at the join address of the target.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::nodes;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if !change.workers_wait_for_successor() {
        nodes::add_workers(change, draft, Phase::AddWorkers);
    }
}
