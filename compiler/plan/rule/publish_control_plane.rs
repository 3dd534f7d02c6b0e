//! Writes the final API servers and etcd members into the objects that later joins and monitoring read, and gives the pod network the
//! members that have joined since its last restart.

use crate::ir::{Action, ConfigAction, Phase};
use crate::plan::change::{Change, names};
use crate::plan::datastore::is_stale;
use crate::plan::draft::{Draft, StepGroup};
use crate::plan::members::has_late_joins;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let (target, architecture) = (&change.migration.target, change.migration.architecture());
    let group = StepGroup { phase: Phase::SettleControlPlane, name: "", because: &target.place };
    let (servers, datastore) = (names(&target.control_plane), names(&target.etcd));
    if architecture.etcd_clients.pod_network && (has_late_joins(change) || is_stale(change, &draft.etcd_clients().pod_network)) {
        group.then(draft, "network", Action::Config(ConfigAction::RepointNetwork { datastore: datastore.clone() }));
    }
    if architecture.publishes_control_plane() && (change.others_serve() || change.rebuilds_external_members() || change.migration.unsettled)
    {
        group.then(draft, "cluster", Action::Config(ConfigAction::PublishControlPlane { servers, datastore }));
    }
}
