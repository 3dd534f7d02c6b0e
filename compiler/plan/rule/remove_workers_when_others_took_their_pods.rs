//! Workers that leave do so when everybody else is there who will be: their pods need room.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::together::remove_workers;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    // Under `removeThenAdd` those of the source have left; those that help out never leave earlier.
    let mut leaving = change.only_workers(&change.workers.leaving);
    leaving.retain(|role| !draft.has_left(&role.value));
    remove_workers(change, draft, Phase::RemoveNodes, &leaving);
}
