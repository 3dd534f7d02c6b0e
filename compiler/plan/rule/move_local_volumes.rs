//! Moves local volumes to the nodes that the spec names for them. Those of a machine that leaves move with its removal.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::local_volumes::bring_to_destinations;

/// After the new workers have joined.
pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    bring_to_destinations(change, draft, Phase::RecoverVolumes);
}

/// For the nodes that have got their final role since.
pub fn finalize(change: &Change<'_>, draft: &mut Draft) {
    bring_to_destinations(change, draft, Phase::SettleControlPlane);
}
