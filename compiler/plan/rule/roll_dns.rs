//! Rolls the cluster's DNS to the API server and the etcd members that stay: after the controllers have started, which replace its pods,
//! and before the first old member leaves.

use crate::ir::{Action, CutoverAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::members::staying_voters;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let is_needed =
        change.migration.architecture().etcd_clients.dns && (change.etcd_endpoints_change() || !change.control_plane.is_nothing());
    if let Some(server) = draft.standing().api.first().filter(|_| is_needed).cloned() {
        let action = Action::Cutover(CutoverAction::RollDns { server, datastore: staying_voters(change, draft) });
        draft.then(Phase::RollDns, "dns", action, &change.migration.target.place);
    }
}
