//! Adds the members of an external etcd that its clients need before the first old member leaves. `swap_members` adds the others.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::lifecycle::{self, Enter};
use crate::plan::members::early_joins;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    for entry in change.etcd.joining.iter().take(early_joins(change)) {
        lifecycle::enter(change, draft, Phase::GrowEtcd, entry, Enter::EtcdMember);
    }
}
