//! Reads two large plans for a comparison. A step that is the same in both is kept without its commands and long texts.

use std::collections::{BTreeMap, BTreeSet};

use super::side::Files;
use super::step::is_same;
use super::version::Version;
use crate::format::{PlanDocument, StepDocument};
use crate::render::compact::{self, FUNCTIONS};
use crate::render::packed::StepText;

/// Both documents; or neither, if each is to be parsed whole.
pub fn read_differing(before: &Files, after: &Files) -> [Option<PlanDocument>; 2] {
    let both = if after.files.contains_key(FUNCTIONS) { read_compact(before, after) } else { read_full(before, after) };
    both.map_or([None, None], |both| both.map(Some))
}

fn read_compact(before: &Files, after: &Files) -> Option<[PlanDocument; 2]> {
    let functions = before.files.get(FUNCTIONS).filter(|functions| after.files.get(FUNCTIONS) == Some(functions))?;
    let is_unchanged = |old: &StepDocument, new: &StepDocument| {
        version(before, old).zip(version(after, new)).is_some_and(|(old, new)| is_same(&old, &new))
    };
    compact::read_differing([&before.plan.as_ref()?.bytes(), &after.plan.as_ref()?.bytes()], functions, is_unchanged)
}

fn read_full(before: &Files, after: &Files) -> Option<[PlanDocument; 2]> {
    let (old, new) = (before.plan.as_ref()?.steps()?, after.plan.as_ref()?.steps()?);
    // Each of these has the commands of a new step, or is read again whole.
    let mut outlines = old.map(|text| text.around_commands().map(StepDocument::into_outline))?;
    // The first step of each kind is read whole, so that the library functions of unchanged steps are compared with those of the others.
    let mut kinds = BTreeSet::new();
    let repeated = outlines.iter().enumerate().filter(|(_, step)| !kinds.insert((&step.phase, step.verb())));
    let indexes: BTreeMap<&String, usize> = repeated.map(|(index, step)| (&step.id, index)).collect();
    let is_unchanged = |index: usize, text: &StepText<'_>, step: &StepDocument| {
        let earlier = old.get(index).filter(|earlier| earlier.commands() == text.commands()).and_then(|earlier| earlier.around_commands());
        let versions = earlier.as_ref().and_then(|earlier| version(before, earlier)).zip(version(after, step));
        versions.is_some_and(|(old, new)| is_same(&old, &new))
    };
    let new_steps = new.map(|text| {
        let step = text.without_commands()?;
        let same = indexes.get(&step.id).copied().filter(|index| is_unchanged(*index, text, &step));
        Some((same, if same.is_some() { step.into_outline() } else { text.whole()? }))
    })?;
    let unchanged: BTreeSet<usize> = new_steps.iter().filter_map(|(same, _)| *same).collect();
    for (index, step) in outlines.iter_mut().enumerate().filter(|(index, _)| !unchanged.contains(index)) {
        *step = old.get(index)?.whole()?;
    }
    let document = |head: &[u8], steps| Some(PlanDocument { steps, ..serde_json::from_slice(head).ok()? });
    Some([document(&old.head, outlines)?, document(&new.head, new_steps.into_iter().map(|(_, step)| step).collect())?])
}

/// `None` if a file of the step is missing, or is not UTF-8.
fn version<'a>(files: &'a Files, step: &'a StepDocument) -> Option<Version<'a>> {
    let version = Version::with_texts(step, |path| std::str::from_utf8(files.files.get(path)?).ok());
    version.artifacts.values().all(|artifact| artifact.text.is_some()).then_some(version)
}
