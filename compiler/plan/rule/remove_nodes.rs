//! Drains and removes the old and the temporary workers, when all nodes that take their pods have joined. Control planes without an etcd
//! member of their own follow, one at a time.

use crate::ir::Phase;
use crate::plan::change::Change;
use crate::plan::draft::Draft;
use crate::plan::nodes;

pub fn apply(change: &Change<'_>, draft: &mut Draft) {
    let mut leaving = change.changed_as_workers(&change.workers.leaving);
    leaving.retain(|entry| !draft.machines().has_left(&entry.value));
    if change.has_separate_members() {
        leaving.extend(change.removed_control_planes());
    }
    nodes::remove(change, draft, Phase::RemoveNodes, &leaving, &[]);
}
