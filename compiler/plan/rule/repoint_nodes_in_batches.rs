//! Gives the nodes the new API server and the etcd members that stay, in one restart, and in batches: an operator cannot follow hundreds
//! of steps. A batch is named after its first node, so that one more node renames no other batch.

use crate::ir::{Action, CutoverAction, Phase};
use crate::model::MachineName;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::members::{has_late_joins, staying_voters};

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let network_changes = change.migration.architecture().etcd_clients.pod_network && change.etcd_endpoints_change();
    if network_changes || !change.control_plane.is_nothing() {
        let datastore = if network_changes { staying_voters(change, draft) } else { Vec::new() };
        repoint(change, draft, Phase::RepointClients, &datastore);
    }
}

/// Gives the pod network the members that have joined since.
pub fn finalize(change: &Change<'_>, draft: &mut Draft) {
    if change.migration.architecture().etcd_clients.pod_network && has_late_joins(change) {
        let datastore = staying_voters(change, draft);
        repoint(change, draft, Phase::SettleControlPlane, &datastore);
    }
}

fn repoint(change: &Change<'_>, draft: &mut Draft, phase: Phase, datastore: &[MachineName]) {
    let join = &change.migration.target.join_address;
    for batch in change.workers.staying.chunks(change.migration.architecture().batch_size()) {
        let Some(first) = batch.first() else { continue };
        let nodes = batch.iter().map(|entry| entry.value.clone()).collect();
        let action = Action::Cutover(CutoverAction::RepointNodes { nodes, join: join.value.clone(), datastore: datastore.to_vec() });
        draft.then(phase, first.value.as_str(), action, &join.place);
    }
}
