//! Writes the final members and `initial-cluster-state: existing` into the unit of each member of an external etcd. With `new`, a member
//! that has lost its data would create a second, empty cluster.

use crate::ir::{Action, EtcdAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    for entry in change.migration.target.etcd.iter().filter(|_| change.etcd_members_change()) {
        let action = Action::Etcd(EtcdAction::RewriteUnit { machine: entry.value.clone() });
        draft.then(Phase::SettleEtcd, entry.value.as_str(), action, &entry.place);
    }
}
