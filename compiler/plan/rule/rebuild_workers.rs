//! Rebuilds the workers that get another operating system, another address, or a successor at their address.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::nodes;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if !change.workers_wait_for_successor() {
        nodes::rebuild_workers(change, draft, Phase::RebuildWorkers);
    }
}
