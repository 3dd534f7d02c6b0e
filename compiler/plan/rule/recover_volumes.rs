//! Recreates the volumes of failed machines after the new nodes have joined, and before another node leaves: an application that lacks
//! one volume cannot lose another.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::volumes::recover_failed;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    recover_failed(change, draft, Phase::RecoverVolumes);
}
