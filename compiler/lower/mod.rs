//! The plan in the words of the tools that carry it out.
//!
//! Responsible for: choosing, for every step, the words and the files, and the values that stand in them. Does not know how
//! templates become bytes, nor whether the plan is safe. Steps for etcd, the endpoint, machines and storage are in `shared`;
//! a distribution provides the others through `Lowering`.

pub mod artifact;
mod deprecated;
mod lowering;
pub mod moment;
pub mod moves;
pub mod removal;
pub mod settings;
pub mod shared;
pub mod sheet;

use std::sync::Arc;

use indexmap::IndexMap;
use serde_json::{Map, Value};

use crate::diag::Findings;
use crate::ir::{Action, ConfigAction, Ledger, Plan};
use crate::model::Migration;

pub use lowering::Lowering;
use moment::Moment;
use moves::{Moved, Moves};
use sheet::Sheet;

/// The plan, ready to be written down step by step. A sheet is made when it is asked for: all of them at once are far larger than the
/// plan itself.
pub struct Lowered<'a> {
    distribution: &'a dyn Lowering,
    moments: Vec<Moment<'a>>,
    /// For each step.
    surroundings: Vec<Arc<Map<String, Value>>>,
}

pub fn lower<'a>(migration: &'a Migration, distribution: &'a dyn Lowering, plan: &'a Plan, ledger: &'a Ledger) -> Lowered<'a> {
    let rows = ledger.rows.iter().zip(ledger.rows.iter().skip(1));
    let moves = Arc::new(Moves::of(migration, plan));
    let mut endpoint = migration.moving_endpoint();
    let mut uses_former_virtual_ip = migration.moves_virtual_ip() && migration.architecture().former_endpoint().is_some();
    let moments = plan.steps.iter().zip(rows).enumerate().map(|(index, (step, (row_before, row)))| {
        let before = plan.steps.get(..index).unwrap_or_default();
        let later = plan.steps.get(index + 1..).unwrap_or_default();
        if let Action::Config(ConfigAction::MoveEndpoint { to }) = &step.action {
            endpoint = Some(to);
        }
        uses_former_virtual_ip &= step.action != Action::Config(ConfigAction::PublishEndpoint);
        let moved = Moved { all: Arc::clone(&moves), step: index };
        Moment { migration, step, row_before, row, before, later, endpoint, uses_former_virtual_ip, moved }
    });
    let moments: Vec<Moment<'a>> = moments.collect();
    let mut of_each = Vec::with_capacity(moments.len());
    let mut last: Option<(&Moment<'_>, Arc<Map<String, Value>>)> = None;
    for moment in &moments {
        let shared = match &last {
            Some((other, shared)) if moment.shares_surroundings(other) => Arc::clone(shared),
            Some(_) | None => Arc::new(moment.surroundings().into_iter().chain(distribution.shared_context(moment)).collect()),
        };
        of_each.push(Arc::clone(&shared));
        last = Some((moment, shared));
    }
    Lowered { distribution, moments, surroundings: of_each }
}

impl Lowered<'_> {
    /// The values that the sheets of all steps share with others, in the plan's order: the same allocation where they are the same.
    pub fn surroundings(&self) -> &[Arc<Map<String, Value>>] {
        &self.surroundings
    }

    /// The variables that the library reads in every step; none for a plan without steps.
    pub fn settings(&self) -> IndexMap<String, String> {
        self.moments.first().map(|moment| settings::of(moment, self.distribution.settings(moment))).unwrap_or_default()
    }

    /// The sheet of the step at `index` of the plan; `None` where the distribution has no way to do what the step does.
    pub fn sheet(&self, index: usize) -> Option<Sheet> {
        let (moment, surroundings) = (self.moments.get(index)?, self.surroundings.get(index)?);
        Some(Sheet {
            surroundings: Arc::clone(surroundings),
            moved: moment.moved.clone(),
            settings: [settings::of_the_step(moment), self.distribution.step_settings(moment)].concat(),
            ..shared::safeguards::add(moment, lowering::step(moment, self.distribution)?)
        })
    }
}

/// What a plan would take away that a machine still needs; what is wrong, in a tool's own terms, with what the plan tells it; and what a reader
/// should know. A plan with errors must not be printed.
///
/// # Errors
/// A step that the distribution has no way to do: a mistake of the planner.
pub fn validate(migration: &Migration, distribution: &dyn Lowering, plan: &Plan, ledger: &Ledger) -> Result<Findings, String> {
    let mut findings = removal::check(migration, plan, &*distribution.footprint(migration))?;
    findings.extend(distribution.validate(migration, plan, ledger));
    Ok(findings)
}
