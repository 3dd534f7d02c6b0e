//! The workers of a wave run in parallel, so one step does not determine which other steps of the wave are done.

use std::collections::BTreeSet;

use crate::format::{PlanDocument, WaveDocument};
use crate::verify::Obstacle;

fn wave_of(plan: &PlanDocument, index: usize) -> Option<&WaveDocument> {
    let id = &plan.steps.get(index)?.id;
    plan.waves.iter().find(|wave| wave.workers.values().flatten().any(|other| other == id))
}

/// The reason, if the step is in a wave of several workers and is not its last.
pub fn inside(plan: &PlanDocument, index: usize) -> Option<Obstacle> {
    let wave = wave_of(plan, index).filter(|wave| wave.workers.len() > 1)?;
    wave_of(plan, index + 1).filter(|next| next.number == wave.number)?;
    let last = wave.workers.values().flatten().last()?;
    Some(Obstacle(format!(
        "the workers of wave {} change in parallel: give its last step with `--after {last}`, and `--except STEP` for each step of it that is not done",
        wave.number
    )))
}

/// These steps of the wave that ends with the step `last`, and the later steps of their workers.
///
/// # Errors
/// The first of them that is not in that wave.
pub fn omitted<'p, 'e>(plan: &'p PlanDocument, last: usize, except: &'e [String]) -> Result<BTreeSet<&'p str>, &'e str> {
    let mut omitted = BTreeSet::new();
    for id in except.iter().map(|id| id.trim_end_matches('/')) {
        let mut workers = wave_of(plan, last).into_iter().flat_map(|wave| wave.workers.values());
        let steps = workers.find(|steps| steps.iter().any(|step| step == id)).ok_or(id)?;
        omitted.extend(steps.iter().map(String::as_str).skip_while(|step| *step != id));
    }
    Ok(omitted)
}
