//! Starts the controller manager and the scheduler after the last node uses the new API server. Otherwise they would mark the other
//! nodes NotReady after seconds, and evict their pods after minutes.

use crate::ir::{Action, CutoverAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    for entry in &change.control_plane.joining {
        let action = Action::Cutover(CutoverAction::StartControllers { machine: entry.value.clone() });
        draft.then(Phase::StartControllers, entry.value.as_str(), action, &entry.place);
    }
}
