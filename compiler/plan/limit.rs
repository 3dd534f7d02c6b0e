//! The bound on the number of steps: a rule that adds steps without end is reported as a bug, and does not exhaust the memory.
//!
//! Does not know which rule it is. Hooks do not count: each is one step, placed after the rules have run.

use crate::model::Migration;
use crate::plan::draft::Draft;

/// For the steps that belong to no machine.
const BASE: usize = 1_000;

/// A machine that is rebuilt has about six steps.
const PER_MACHINE: usize = 20;

/// Each control plane that joins or leaves may repoint every node, and reconfigure every load balancer.
const PER_MACHINE_AND_SERVER: usize = 4;

/// Several times as many steps as the rules add for a cluster of this size.
pub fn most_steps(migration: &Migration) -> usize {
    let volumes: usize = migration.storage.iter().map(|application| application.volumes.len()).sum();
    let servers = migration.source.control_plane.len() + migration.target.control_plane.len() + migration.temporary.control_plane.len();
    (migration.machines.len() + volumes).saturating_mul(PER_MACHINE + PER_MACHINE_AND_SERVER * servers).saturating_add(BASE)
}

/// The error names no machine and no step: a report of a bug contains nothing of the spec.
pub fn check(migration: &Migration, draft: Draft) -> Result<Draft, String> {
    if draft.has_room() { Ok(draft) } else { Err(format!("the planner added more than {} steps", most_steps(migration))) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ir::{Action, HostAction, Phase};
    use crate::plan::change::Change;
    use crate::source::SourceFile;

    fn again(change: &Change<'_>, draft: &mut Draft) {
        draft.then(Phase::Prepare, "again", Action::Host(HostAction::PrepareWorkstation), &change.migration.source.place);
    }

    fn endless(change: &Change<'_>, draft: &mut Draft) {
        while draft.has_room() {
            again(change, draft);
        }
    }

    #[test]
    fn a_rule_that_adds_steps_without_end_is_a_bug() {
        let source = SourceFile::new("migration.yaml", include_str!("../tests/moves/successor.yaml"));
        let migration = crate::pipeline::judge(&source).unwrap().migration;
        let draft = || crate::plan::draft(&migration, &[endless, again]);
        assert_eq!(draft().finish().0.steps.len(), 1_221);
        assert_eq!(check(&migration, draft()).unwrap_err(), "the planner added more than 1220 steps");
    }
}
