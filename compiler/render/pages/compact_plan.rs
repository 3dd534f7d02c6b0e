//! The text of a compact `plan.json`: a line for each field of the document, for each template and for each step.

use std::collections::BTreeMap;

use serde::Serialize;
use serde_json::Value;

use super::alike::{Alike, Said};
use crate::format::compact::TemplatedStep;
use crate::format::{PlanDocument, StepDocument};
use crate::render::RenderError;
use crate::render::packed::Chunk;

/// The fields `templates` and `steps`. `head` is the document without its steps.
///
/// # Errors
/// Only for a bug of ours.
pub fn compact_steps(head: &PlanDocument, outlines: &[StepDocument], texts: &[Chunk]) -> Result<String, RenderError> {
    let said = Said::all(head, outlines, texts);
    let (mut templates, mut template_of) = (Vec::new(), BTreeMap::new());
    for (alike, members) in groups(&said) {
        let (Some(first), Some(text)) = (members.first(), template(head, &alike, &members)) else { continue };
        templates.push(format!("{}: {text}", line(&first.outline.id)?));
        template_of.extend(members.iter().map(|member| (&member.outline.id, &first.outline.id)));
    }
    let step = |step: &Said<'_>| match template_of.get(&step.outline.id) {
        Some(template) => line(&TemplatedStep::of(step.outline, template)),
        None => line(&step.whole().ok_or_else(|| RenderError(format!("the step {} cannot be read", step.outline.id)))?),
    };
    let steps = said.iter().map(step).collect::<Result<Vec<_>, _>>()?;
    Ok(format!("\"templates\": {{{}}},\n\"steps\": [{}]", lines(&templates), lines(&steps)))
}

/// `steps` is the result of `compact_steps`.
///
/// # Errors
/// Only for a bug of ours.
pub fn compact_plan(head: &PlanDocument, mut steps: String) -> Result<String, RenderError> {
    let Ok(Value::Object(fields)) = serde_json::to_value(head) else { return Err(RenderError("the plan is no JSON object".into())) };
    let field = |(name, value): (&String, &Value)| match name.as_str() {
        "steps" => std::mem::take(&mut steps),
        _ => format!("\"{name}\": {value}"),
    };
    Ok(format!("{{{}}}\n", lines(&fields.iter().map(field).collect::<Vec<_>>())))
}

/// Each step joins the latest group of its phase and verb, if it differs from that only in its machine.
fn groups<'a>(said: &'a [Said<'a>]) -> Vec<(Alike<'a>, Vec<&'a Said<'a>>)> {
    let mut groups: Vec<(Alike<'_>, Vec<&Said<'_>>)> = Vec::new();
    let mut latest: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    for step in said {
        let kind = (step.outline.phase.as_str(), step.outline.verb());
        if let Some((_, members)) = latest.get(&kind).and_then(|at| groups.get_mut(*at)).filter(|(alike, _)| alike.is_said_by(step)) {
            members.push(step);
        } else if let Some(alike) = step.alike() {
            latest.insert(kind, groups.len());
            groups.push((alike, vec![step]));
        }
    }
    groups
}

/// `None` for a single step, and if a reader would get another step than the last one: its text may name the step before it.
fn template(head: &PlanDocument, alike: &Alike<'_>, members: &[&Said<'_>]) -> Option<String> {
    let [_, .., last] = members else { return None };
    let text = line(&alike.example()?).ok()?;
    (TemplatedStep::of(last.outline, "").expand(&text, &head.machines).ok()? == last.whole()?).then_some(text)
}

fn line(value: &impl Serialize) -> Result<String, RenderError> {
    serde_json::to_string(value).map_err(|error| RenderError(error.to_string()))
}

fn lines(items: &[String]) -> String {
    if items.is_empty() { String::new() } else { format!("\n{}\n", items.join(",\n")) }
}
