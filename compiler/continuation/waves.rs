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

/// These steps of the wave that ends with the step `last`, and the steps that need them. A step that only verifies an operation is omitted
/// together with that operation, and not otherwise: its machine has joined or left.
///
/// # Errors
/// The first of them that is not in that wave.
pub fn omitted<'p, 'e>(plan: &'p PlanDocument, last: usize, except: &'e [String]) -> Result<BTreeSet<&'p str>, &'e str> {
    let number = wave_of(plan, last).map(|wave| wave.number);
    let places = plan.steps.iter().zip(plan.places_in_waves(&plan.steps));
    let steps: Vec<_> = places.filter_map(|(step, place)| Some((step, place.filter(|place| Some(place.wave.number) == number)?))).collect();
    let mut omitted = BTreeSet::new();
    for id in except.iter().map(|id| id.trim_end_matches('/')) {
        let from_there = steps.iter().skip_while(|(step, _)| step.id != id);
        let (first, own) = from_there.clone().next().ok_or(id)?;
        let needing = from_there.filter(|(_, place)| place.worker == own.worker || place.part > own.part);
        let operations = &own.wave.operations;
        let only_verifies =
            !operations.is_empty() && !operations.contains(&first.id) && matches!(first.verb(), "cluster.join" | "cluster.leave");
        omitted.extend(needing.skip(usize::from(only_verifies)).map(|(step, _)| step.id.as_str()));
    }
    Ok(omitted)
}

/// The steps that only verify an operation of their wave which is done: their machines have joined or left.
pub fn verifying(plan: &PlanDocument, done: &BTreeSet<usize>) -> Vec<usize> {
    let (mut operation, mut found) = (None, Vec::new());
    for ((step, place), index) in plan.steps.iter().zip(plan.places_in_waves(&plan.steps)).zip(0..) {
        let Some(wave) = place.map(|place| place.wave) else { continue };
        if wave.operations.contains(&step.id) {
            operation = done.contains(&index).then_some((wave.number, step.verb()));
        } else if operation == Some((wave.number, step.verb())) {
            found.push(index);
        }
    }
    found
}
