//! After the last change of members, verifies that all members have the same data.

use crate::ir::{Action, EtcdAction, Phase};
use crate::plan::change::Change;
use crate::plan::draft::Draft;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let migration = change.migration;
    let is_needed = if change.has_separate_members() {
        change.etcd_members_change()
    } else {
        migration.architecture().reaches_etcd() && (change.others_serve() || migration.unsettled || !change.etcd.rebuilt.is_empty())
    };
    if let Some(member) = migration.target.etcd.first().filter(|_| is_needed) {
        draft.then(Phase::SettleEtcd, "etcd", Action::Etcd(EtcdAction::Verify { member: member.value.clone() }), &member.place);
    }
}
