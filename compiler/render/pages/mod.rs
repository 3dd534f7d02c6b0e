//! What people read and run: RUNBOOK and REVIEW, and the scripts that carry the plan out, derived from the document and from nothing else.

mod advance;
mod air_gap;
mod alike;
mod compact_plan;
mod gitops;
mod recovery;
mod review;
mod run;
mod runbook;
mod sections;
mod step_script;
mod waves;

use std::collections::BTreeMap;

use super::engine::Engine;
use super::packed::Chunk;
use super::{Language, RenderError};
use crate::format::{PlanDocument, StepDocument};
use advance::Advance;
use alike::Said;
pub use compact_plan::{compact_plan, compact_steps};
pub use gitops::final_objects;
pub use run::{is_artifact, scripts};
use sections::Section;

/// Which steps are described together, and what can be checked before the first one.
pub struct Divided {
    pub sections: Vec<Section>,
    pub advance: Advance,
}

/// `head` is the document without its steps; of each step there are its outline, and its part of plan.json.
///
/// # Errors
/// Only for a bug of ours.
pub fn divide(head: &PlanDocument, outlines: &[StepDocument], texts: &[Chunk]) -> Result<Divided, RenderError> {
    let said = Said::all(head, outlines, texts);
    let sections = sections::divide(&said, &head.before);
    Ok(Divided { advance: Advance::of(head, &said, &sections)?, sections })
}

/// The files by path.
pub fn render(
    engine: &Engine,
    head: &PlanDocument,
    outlines: &[StepDocument],
    texts: &[Chunk],
    Divided { sections, advance }: &Divided,
    languages: &[Language],
) -> Result<BTreeMap<String, String>, RenderError> {
    let said = Said::all(head, outlines, texts);
    let head = &PlanDocument { requirements: advance.requirements.clone(), ..head.clone() };
    let runbook = || runbook::render(engine, head, &said, sections, languages);
    // Programs look for REVIEW.md, so that it is there whatever the languages are.
    let reviewed = languages.iter().copied().chain([Language::English]).collect();
    let others = || {
        rayon::join(
            || review::render(engine, head, outlines, &said, &scripts(outlines, sections), &reviewed),
            || run::render(engine, head, &said, sections, advance),
        )
    };
    let (runbook, (review, run)) = rayon::join(runbook, others);
    let mut pages = runbook?;
    pages.extend(review?);
    pages.extend(run?);
    pages.extend(air_gap::lists(head)?);
    pages.extend([gitops::kustomization(engine, head)?]);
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
        step.parts_mut().into_iter().flatten().for_each(|command| command.call = None);
    }
    let plan = &plan;
    let texts = plan.steps.iter().map(super::json::step).collect::<Result<Vec<_>, _>>()?;
    let texts: Vec<Chunk> = texts.iter().map(|text| Chunk::Whole(text.as_bytes().into())).collect();
    let Divided { sections, advance } = divide(plan, &plan.steps, &texts)?;
    run::render(engine, plan, &Said::all(plan, &plan.steps, &texts), &sections, &advance)
}
