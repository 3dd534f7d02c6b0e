//! Installs the new control plane, stops the old one, and only then starts the new API server: two API servers with different etcd
//! members must not write at the same time. The workstation is repointed at once.

use crate::ir::{Action, CutoverAction, HostAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::members::staying_voters;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let (target, datastore) = (&change.migration.target, staying_voters(change, draft));
    for (from, to) in change.control_plane.leaving.iter().zip(&change.control_plane.joining) {
        let install = CutoverAction::InstallControlPlane { machine: to.value.clone(), datastore: datastore.clone() };
        draft.then(Phase::AddControlPlane, to.value.as_str(), Action::Cutover(install), &to.place);
        let hand_over =
            CutoverAction::HandOverControlPlane { from: from.value.clone(), to: to.value.clone(), datastore: datastore.clone() };
        draft.then(Phase::HandOverControlPlane, to.value.as_str(), Action::Cutover(hand_over), &to.place);
        let repoint = HostAction::RepointWorkstation { join: target.join_address.value.clone() };
        draft.then(Phase::RepointClients, "workstation", Action::Host(repoint), &target.place);
    }
}
