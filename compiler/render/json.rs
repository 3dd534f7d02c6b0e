//! plan.json, put together from its steps: each was made into text for itself, on any core.
//!
//! Knows that `steps`, `scripts` and `requirements` are the last fields of the document, and how those words of a step stand there that may differ between steps that are
//! alike. Does not know which steps are.

use indexmap::IndexMap;
use serde::Serialize;

use super::RenderError;
use super::packed::{Chunk, Packed, Packer};
use crate::format::{PlanDocument, Requirements, StepDocument};

/// Most steps have no more bytes than this.
const USUAL: usize = 16 * 1024;

/// How the document ends while it has no steps.
const NO_STEPS: &str = "]\n}";

/// What stands before and after the only step of a list.
const BEFORE: &str = "{\n  \"steps\": [";
const AFTER: &str = "\n  ]\n}";

#[derive(Serialize)]
struct Steps<'a> {
    steps: [&'a StepDocument; 1],
}

#[derive(Serialize)]
struct End<'a> {
    scripts: &'a IndexMap<String, String>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    requirements: &'a [Requirements],
}

/// A step as it stands among the others, with the line break before it and without the comma.
pub fn step(step: &StepDocument) -> Result<String, RenderError> {
    let mut text = pretty(&Steps { steps: [step] })?;
    if !text.starts_with(BEFORE) || !text.ends_with(AFTER) {
        return Err(RenderError("a step is not written as one of a list".into()));
    }
    text.truncate(text.len() - AFTER.len());
    text.drain(..BEFORE.len());
    Ok(text)
}

/// What may differ between the parts of steps that are alike, as it stands there: name and address of the machine, where ssh reaches it if that is elsewhere, the place in the spec,
/// how many nodes there are after the step, and the step right before it, which it may need. `previous` is empty for the first step.
pub fn own(step: &StepDocument, [name, address, login]: &[String; 3], previous: &str) -> [String; 8] {
    let because = &step.because;
    [
        name.clone(),
        address.clone(),
        login.clone(),
        pointer(&because.pointer),
        line(because.line),
        column(because.column),
        schedulable_nodes(step.after.schedulable_nodes),
        if previous.is_empty() { String::new() } else { identity(previous) },
    ]
}

// Each with what surrounds it, so that it is nothing else: inside of a text quotes are escaped.

/// A step's id where it is a whole text.
pub fn identity(step: &str) -> String {
    format!("\"{step}\"")
}

pub fn pointer(pointer: &str) -> String {
    format!("\"pointer\": \"{pointer}\",")
}

pub fn line(line: usize) -> String {
    format!("\"line\": {line},")
}

pub fn column(column: usize) -> String {
    format!("\"column\": {column}\n")
}

pub fn schedulable_nodes(count: usize) -> String {
    format!("\"schedulableNodes\": {count},")
}

/// The text as far as it is there, and the part of each step.
pub struct PlanText {
    packer: Packer,
    pub steps: Vec<Chunk>,
}

impl PlanText {
    /// `head` is the document without its steps. Of a compact plan, only `steps` is used.
    pub fn begin(head: &PlanDocument) -> Result<Self, RenderError> {
        let (text, mut packer) = (pretty(head)?, if head.is_compact() { Packer::without_digest() } else { Packer::default() });
        packer.push(text.strip_suffix(NO_STEPS).ok_or_else(|| RenderError("plan.json does not end with its steps".into()))?.as_bytes());
        Ok(Self { packer, steps: Vec::new() })
    }

    pub fn push(&mut self, step: &str) {
        if !self.steps.is_empty() {
            self.packer.push(b",");
        }
        self.steps.push(self.packer.push(step.as_bytes()));
    }

    /// After the last step. The fields that follow are written only where there are steps.
    pub fn end(mut self, scripts: &IndexMap<String, String>, requirements: &[Requirements]) -> Result<Packed, RenderError> {
        let fields = pretty(&End { scripts, requirements })?;
        let end = if self.steps.is_empty() { format!("{NO_STEPS}\n") } else { format!("\n  ],{}\n", fields.trim_start_matches('{')) };
        self.packer.push(end.as_bytes());
        Ok(self.packer.finish())
    }
}

fn pretty(value: &impl Serialize) -> Result<String, RenderError> {
    let mut bytes = Vec::with_capacity(USUAL);
    serde_json::to_writer_pretty(&mut bytes, value).map_err(|error| RenderError(error.to_string()))?;
    String::from_utf8(bytes).map_err(|error| RenderError(error.to_string()))
}
