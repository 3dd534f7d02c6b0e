//! Stops the API server of each control plane that stays as a worker: after its clients have left, and before its etcd members do.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::lifecycle::{self, Exit};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    for entry in change.demoted() {
        lifecycle::exit(change, draft, Phase::DemoteControlPlanes, entry, Exit::ControlPlane);
    }
}
