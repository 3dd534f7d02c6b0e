//! Gives the commands of a compact plan their `shell`, from the functions of that plan. The result is the plan in format 1.

use std::collections::{BTreeMap, BTreeSet};

use rayon::prelude::*;
use serde::de::Error as _;
use serde_json::{Error, Result, Value};

use super::library::{self, Linked, STEP};
use crate::format::compact::{self, Expander};
use crate::format::{PlanDocument, StepDocument};

/// The path of the functions in a compact plan.
pub const FUNCTIONS: &str = "lib/functions.sh";

/// Reads a `plan.json` of either format. `functions` is the content of [`FUNCTIONS`], which only a compact plan has.
///
/// # Errors
/// The text is not a plan, or a compact plan lacks a function or a setting.
pub fn read_full(text: &[u8], functions: Option<&[u8]>) -> Result<PlanDocument> {
    link(compact::read(text)?, functions, |_| true)
}

/// The same in less memory: only the first command that uses a function has its definition.
pub(crate) fn read_for_comparison(text: &[u8], functions: Option<&[u8]>) -> Result<PlanDocument> {
    link_for_comparison(compact::read(text)?, functions)
}

fn link_for_comparison(plan: PlanDocument, functions: Option<&[u8]>) -> Result<PlanDocument> {
    let mut seen = BTreeSet::new();
    link(plan, functions, |definition| seen.insert(definition.as_ptr()))
}

/// Reads two compact plans that have the same functions. A step from a template becomes an outline if its commands would be linked alike in both
/// and `is_same` accepts it. `None` if a plan is invalid, or if their settings differ.
pub(crate) fn read_differing(
    [before, after]: [&[u8]; 2],
    functions: &[u8],
    is_same: impl Fn(&StepDocument, &StepDocument) -> bool + Sync,
) -> Option<[PlanDocument; 2]> {
    let (old, new) = rayon::join(|| Expander::read(before), || Expander::read(after));
    let ((old, old_entries), (new, new_entries)) = (old.ok()?, new.ok()?);
    if !old.plan.is_compact() || !new.plan.is_compact() || old.plan.settings != new.plan.settings {
        return None;
    }
    let repeated = repeated(&old_entries);
    let read = |entry: Value| {
        let step = new.step(entry).ok()?;
        let earlier = repeated.get(step.id.as_str()).and_then(|(index, entry)| Some((*index, old.step((*entry).clone()).ok()?)));
        Some(match earlier.filter(|(_, earlier)| is_linked_alike([&old.plan, &new.plan], earlier, &step) && is_same(earlier, &step)) {
            Some((index, earlier)) => (Some((index, outline(earlier))), outline(step)),
            None => (None, step),
        })
    };
    let (outlines, new_steps): (Vec<_>, Vec<_>) = new_entries.into_par_iter().map(read).collect::<Option<Vec<_>>>()?.into_iter().unzip();
    let mut outlines: BTreeMap<usize, StepDocument> = outlines.into_iter().flatten().collect();
    let old_steps = old_entries.into_iter().enumerate().map(|(index, entry)| outlines.remove(&index).or_else(|| old.step(entry).ok()));
    let old_steps = old_steps.collect::<Option<_>>()?;
    let link = |steps, plan: PlanDocument| link_for_comparison(PlanDocument { steps, ..plan }, Some(functions)).ok();
    let (old, new) = rayon::join(|| link(old_steps, old.plan), || link(new_steps, new.plan));
    Some([old?, new?])
}

/// The entries that come from a template, by their id. The first one of each template is left out, so that a plan keeps all its functions.
fn repeated(entries: &[Value]) -> BTreeMap<&str, (usize, &Value)> {
    let mut templates = BTreeSet::new();
    let is_repeated = |(_, entry): &(usize, &Value)| entry.get("template").is_some_and(|name| !templates.insert(name.to_string()));
    entries.iter().enumerate().filter(is_repeated).filter_map(|(index, entry)| Some((entry.get("id")?.as_str()?, (index, entry)))).collect()
}

/// Whether `link` gets the same input from two versions of a step, and from the machines that they name.
fn is_linked_alike(plans: [&PlanDocument; 2], before: &StepDocument, after: &StepDocument) -> bool {
    let mut names = after.commands().flat_map(|command| library::names_in(&command.on, command.call.as_deref().unwrap_or_default()));
    let has_same_row = |name: &str| {
        let [old, new] = plans.map(|plan| plan.machines.get(name).map(library::machine_row));
        old == new
    };
    before.settings == after.settings && before.commands().eq(after.commands()) && names.all(has_same_row)
}

fn outline(mut step: StepDocument) -> StepDocument {
    step.parts_mut().into_iter().for_each(Vec::clear);
    step.into_outline()
}

fn link(mut plan: PlanDocument, functions: Option<&[u8]>, mut is_wanted: impl FnMut(&'static str) -> bool) -> Result<PlanDocument> {
    if !plan.is_compact() {
        return Ok(plan);
    }
    let text = String::from_utf8_lossy(functions.ok_or_else(|| Error::custom(format!("the plan has no `{FUNCTIONS}`")))?);
    let (library, defined) = (library::of_plan(&text), library::blocks(&text).map(|(name, ..)| name).collect::<BTreeSet<_>>());
    for step in &mut plan.steps {
        let (id, own) = (step.id.clone(), step.settings.clone());
        let value =
            |name: &str| if name == STEP { Some(id.as_str()) } else { own.get(name).or(plan.settings.get(name)).map(String::as_str) };
        let row = |name: &str| own.get(&library::row_setting(name)).cloned().or_else(|| plan.machines.get(name).map(library::machine_row));
        for command in step.parts_mut().into_iter().flatten() {
            let Some(call) = &command.call else { continue };
            if !call.first().is_some_and(|name| defined.contains(name.as_str())) {
                return Err(Error::custom(format!("`{FUNCTIONS}` has no function for a call of the step {id:?}")));
            }
            let mut linked = Linked::from(library);
            linked.add(&command.on, call, &plan.settings);
            let rows = library::names_in(&command.on, call).filter_map(|name| Some((name, row(name)?))).collect();
            command.shell = linked.script_with(&command.on, call, value, &rows, &mut is_wanted).map_err(|error| Error::custom(error.0))?;
        }
    }
    Ok(PlanDocument { format_version: plan.format_version.replacen("2.", "1.", 1), ..plan })
}
