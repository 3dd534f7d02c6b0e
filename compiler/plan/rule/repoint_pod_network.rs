//! Gives a pod network that stores its data in etcd the members that stay, before the first old member leaves. Each such change restarts
//! the pod network on every node.

use crate::ir::{Action, ConfigAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::members::endpoints;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    if change.migration.architecture().etcd_clients.pod_network && change.etcd_endpoints_change() {
        let action = Action::Config(ConfigAction::RepointNetwork { datastore: endpoints(change, draft, None) });
        draft.then(Phase::RepointNetwork, "network", action, &change.migration.target.place);
    }
}
