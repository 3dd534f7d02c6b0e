//! What people read and run: RUNBOOK and REVIEW, and the scripts that carry the plan out, derived from the document and from nothing else.

mod alike;
mod review;
mod run;
mod runbook;
mod sections;
mod step_script;

use std::collections::BTreeMap;

use super::document::{PlanDocument, StepDocument};
use super::engine::Engine;
use super::{Language, RenderError};
use alike::Said;
pub use run::{is_artifact, scripts};
use sections::Section;

/// Which steps are told together. `head` is the document without its steps; of each step there are its outline, and its part of plan.json.
pub fn divide(head: &PlanDocument, outlines: &[StepDocument], texts: &[&str]) -> Vec<Section> {
    sections::divide(&Said::all(head, outlines, texts), &head.before)
}

/// The files by path.
pub fn render(
    engine: &Engine,
    head: &PlanDocument,
    outlines: &[StepDocument],
    texts: &[&str],
    sections: &[Section],
    languages: &[Language],
) -> Result<BTreeMap<String, String>, RenderError> {
    let said = Said::all(head, outlines, texts);
    let runbook = || runbook::render(engine, head, &said, sections, languages);
    // Programs look for REVIEW.md, so that it is there whatever the languages are.
    let reviewed = languages.iter().copied().chain([Language::English]).collect();
    let others = || {
        rayon::join(
            || review::render(engine, head, outlines, &said, &scripts(outlines, sections), &reviewed),
            || run::render(engine, head, &said, sections),
        )
    };
    let (runbook, (review, run)) = rayon::join(runbook, others);
    let mut pages = runbook?;
    pages.extend(review?);
    pages.extend(run?);
    Ok(pages)
}

/// What carries out a plan that was written without it, by path. Commands are taken from their `shell`: the library of this release may differ from
/// that of the plan.
///
/// # Errors
/// Only for a bug of ours.
pub fn run_files(engine: &Engine, plan: &PlanDocument) -> Result<BTreeMap<String, String>, RenderError> {
    let mut plan = PlanDocument { spec_version: None, ..plan.clone() };
    for step in &mut plan.steps {
        let commands = [&mut step.preconditions, &mut step.run, &mut step.verify, &mut step.rollback];
        commands.into_iter().flatten().for_each(|command| command.call = None);
    }
    let plan = &plan;
    let texts = plan.steps.iter().map(super::json::step).collect::<Result<Vec<_>, _>>()?;
    let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
    let said = Said::all(plan, &plan.steps, &texts);
    run::render(engine, plan, &said, &sections::divide(&said, &plan.before))
}
