//! The planner: compares source and target, and runs the rules of `table.rs` in order.
//!
//! Does not know the verifier, nor the programs that a step runs. Each module imports only those declared above it.

// The difference, and the plan under construction.
mod change;
mod limit;

mod draft;

mod placement;

mod local_volumes;

// Steps and decisions that several rules share.
mod clients;
mod inventory;
mod keepalived;
mod members;
mod volumes;
mod waves;

mod datastore;
mod endpoint;

// How a machine enters and leaves its roles.
mod lifecycle;

mod nodes;

// The rules, and their order.
mod rule;

mod table;

// Applied to the finished list of steps.
mod hooks;

mod estimates;

pub use estimates::unused_estimates;

use crate::diag::Findings;
use crate::ir::Plan;
use crate::model::Migration;

use change::Change;
use draft::Draft;
use table::Rule;

/// The plan for a migration. An empty plan means that both ends are the same.
///
/// # Errors
/// Findings about the spec that only show once the steps are known: a hook that stands at no step.
pub fn plan(migration: &Migration) -> Result<Plan, Findings> {
    finish(migration, draft(migration, table::rules(migration)))
}

/// As `plan`, which returns the incomplete plan in this case: the outer error is a bug of a rule, which has added too many steps.
pub(crate) fn plan_within_limit(migration: &Migration) -> Result<Result<Plan, Findings>, String> {
    within_limit(migration, draft(migration, table::rules(migration))).map(|draft| finish(migration, draft))
}

fn draft(migration: &Migration, rules: impl IntoIterator<Item = Rule>) -> Draft {
    let change = Change::between(migration);
    let mut draft = Draft::at_source(&change);
    if !change.is_nothing() {
        rules.into_iter().for_each(|rule| rule(&change, &mut draft));
    }
    draft
}

/// The error names no machine and no step: a report of a bug contains nothing of the spec.
fn within_limit(migration: &Migration, draft: Draft) -> Result<Draft, String> {
    if draft.has_room() { Ok(draft) } else { Err(format!("the planner added more than {} steps", limit::most_steps(migration))) }
}

fn finish(migration: &Migration, draft: Draft) -> Result<Plan, Findings> {
    hooks::place(migration, draft.finish()).map(|plan| waves::link(migration, plan))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ir::{Action, HostAction, Phase};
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
        let draft = || draft(&migration, [endless as Rule, again]);
        assert_eq!(draft().finish().0.steps.len(), 1_221);
        assert_eq!(within_limit(&migration, draft()).unwrap_err(), "the planner added more than 1220 steps");
    }
}
