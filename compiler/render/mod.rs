//! Templates to bytes, in memory.
//!
//! Responsible for: evaluating the words of every step, writing every file of the plan directory into a tree in memory. Does not
//! decide anything: what is placed was chosen in `lower`, what is judged was judged in `verify`. Does not touch the disk.

mod artifacts;
mod assemble;
mod catalog;
pub mod changes;
pub mod compact;
pub mod digest;
mod engine;
mod example;
pub mod filters;
mod fleet;
mod json;
pub mod library;
pub mod packed;
mod pages;
mod pattern;
mod phases;
pub mod requirements;
pub mod starter;
mod step_template;
pub mod timetable;
mod words;
mod written;
pub mod yaml;

use std::collections::BTreeMap;

#[cfg(feature = "templates-on-disk")]
#[doc(hidden)]
pub use catalog::on_disk::use_embedded_templates;

use rayon::prelude::*;

/// The path under which version 0.2.0 exported the types of `plan.json`.
pub use crate::format as document;
use crate::format::{FORMAT_VERSION, PlanDocument, StepDocument, Text};
pub use assemble::{Input, summary};
use engine::{Context, Engine};
use example::Marks;
use fleet::Prepared;
use packed::Packed;
pub use pages::is_artifact;
pub use phases::phase_titles;
use words::Renderer;
use written::Written;

/// A plan directory in memory: path (with `/`, relative to the directory) to content. `SHA256SUMS` is one of the files.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Tree {
    pub files: BTreeMap<String, String>,
}

/// The file of a plan that says everything else.
pub const PLAN: &str = "plan.json";

impl Tree {
    /// The plan as data, read from its file. Each command has its `shell`, also in a compact plan.
    ///
    /// # Errors
    /// Only for a bug of ours.
    pub fn document(&self) -> Result<PlanDocument, RenderError> {
        let text = self.files.get(PLAN).ok_or_else(|| RenderError(format!("a plan without a {PLAN}")))?;
        let functions = self.files.get(compact::FUNCTIONS).map(String::as_bytes);
        compact::read_full(text.as_bytes(), functions).map_err(|error| RenderError(format!("{PLAN}: {error}")))
    }
}

/// The same files as in a `Tree`, in less memory.
#[derive(Debug)]
pub struct Rendered {
    /// Without `plan.json`.
    pub others: Tree,
    pub plan: Packed,
}

impl Rendered {
    /// # Errors
    /// Only for a bug of ours.
    pub fn into_tree(mut self) -> Result<Tree, RenderError> {
        let text = String::from_utf8(self.plan.bytes().into_owned()).map_err(|error| RenderError(format!("{PLAN}: {error}")))?;
        self.others.files.insert(PLAN.into(), text);
        Ok(self.others)
    }
}

/// A language of the runbook.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Language {
    English,
    Chinese,
}

impl Language {
    /// As templates and `--lang` know it.
    #[must_use]
    pub fn code(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Chinese => "zh",
        }
    }

    /// How the names of its pages end.
    #[must_use]
    pub fn ending(self) -> &'static str {
        match self {
            Self::English => ".md",
            Self::Chinese => ".zh.md",
        }
    }

    /// The picture in its review.
    #[must_use]
    pub fn timetable(self) -> &'static str {
        match self {
            Self::English => "timetable.svg",
            Self::Chinese => "timetable.zh.svg",
        }
    }

    /// The page of this name in this language, such as `RUNBOOK.zh.md`.
    #[must_use]
    pub fn page(self, name: &str) -> String {
        format!("{name}{}", self.ending())
    }
}

impl Text {
    #[must_use]
    pub fn get(&self, language: Language) -> &str {
        match language {
            Language::English => &self.en,
            Language::Chinese => &self.zh,
        }
    }
}

/// Whether a page of a plan is there for one of the languages only: a plan that was written in fewer languages lacks it, and is the same plan.
#[must_use]
pub fn belongs_to_a_language(path: &str) -> bool {
    path.starts_with("RUNBOOK")
        || path.starts_with("runbook/")
        || path.ends_with(Language::Chinese.ending())
        || path == Language::Chinese.timetable()
}

/// A template of ours is wrong. This is always a bug of replank, never of the spec.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RenderError(pub String);

/// How many steps a core writes before it takes others: it frees what it made itself, which no core has to wait for. A fleet is evaluated
/// three times for each of these pieces, and what is written waits until it is put where it belongs.
const AT_ONCE: usize = 256;

/// Renders every file of the plan directory.
///
/// # Errors
/// Only for a bug in our own templates.
pub fn render(input: &Input<'_>) -> Result<Rendered, RenderError> {
    let engine = Engine::shared()?;
    let head = assemble::document(input)?;
    let Gathered { mut tree, plan_text, outlines } = steps(Renderer { engine, plan: &head }, input, json::PlanText::begin(&head)?)?;
    tree.files.extend(pages::final_objects(&head, &outlines, &tree.files));
    // Much of the work for the pages is sequential, so the other cores meanwhile do what needs only the steps.
    let for_pages = || -> Result<_, RenderError> {
        let divided = pages::divide(&head, &outlines, &plan_text.steps)?;
        let files = pages::render(engine, &head, &outlines, &plan_text.steps, &divided, input.languages)?;
        Ok((files, pages::scripts(&outlines, &divided.sections), divided.advance.requirements))
    };
    let for_steps = || (head.is_compact().then(|| pages::compact_steps(&head, &outlines, &plan_text.steps)), digest::of(&tree.files));
    let (rendered, (compact_steps, mut digests)) = rayon::join(for_pages, for_steps);
    let (files, scripts, requirements) = rendered?;
    let for_plan = || match compact_steps {
        Some(steps) => Ok(Packed::of(pages::compact_plan(&PlanDocument { scripts, requirements, ..head }, steps?)?.as_bytes())),
        None => plan_text.end(&scripts, &requirements),
    };
    // Outlines of ten thousand steps are a million pieces of memory: they are freed meanwhile.
    let (plan, ((), of_pages)) = rayon::join(for_plan, || rayon::join(|| drop(outlines), || digest::of(&files)));
    let plan = plan?;
    tree.files.extend(files);
    digests.extend(of_pages);
    digests.insert(PLAN.to_owned(), plan.digest().to_owned());
    tree.files.insert(digest::SUMS.into(), digest::list(&digests));
    Ok(Rendered { others: tree, plan })
}

/// Renders only `plan.json`, in the full form and without its `scripts` and `requirements`, and the files of the steps.
///
/// # Errors
/// Only for a bug in our own templates.
pub fn render_steps(input: &Input<'_>) -> Result<Tree, RenderError> {
    let head = PlanDocument { format_version: FORMAT_VERSION.into(), ..assemble::document(input)? };
    let renderer = Renderer { engine: Engine::shared()?, plan: &head };
    let Gathered { tree, plan_text, .. } = steps(renderer, input, json::PlanText::begin(&head)?)?;
    Rendered { others: tree, plan: plan_text.end(&indexmap::IndexMap::new(), &[])? }.into_tree()
}

/// What is there of a plan while its steps are written.
struct Gathered {
    tree: Tree,
    plan_text: json::PlanText,
    outlines: Vec<StepDocument>,
}

impl Gathered {
    fn add(&mut self, steps: impl IntoIterator<Item = Written>) {
        for Written { outline, text, files } in steps {
            self.plan_text.push(&text);
            self.tree.files.extend(files.into_iter().map(|(name, text)| (format!("steps/{}/{name}", outline.id), text)));
            self.outlines.push(outline);
        }
    }
}

/// All cores write. What they wrote is put together in the plan's order, while they write what follows.
fn steps(renderer: Renderer<'_>, input: &Input<'_>, plan_text: json::PlanText) -> Result<Gathered, RenderError> {
    let mut gathered = Gathered { tree: Tree::default(), plan_text, outlines: Vec::with_capacity(input.plan.steps.len()) };
    let surroundings = Context::all(input.lowered.surroundings());
    let marks = Marks::of(input.source.text());
    let pieces: Vec<(usize, &[Context])> = surroundings.chunks(AT_ONCE).enumerate().map(|(at, piece)| (at * AT_ONCE, piece)).collect();
    let mut written: Vec<Vec<Written>> = Vec::new();
    for pieces in pieces.chunks(rayon::current_num_threads()) {
        let write = || pieces.par_iter().map(|(start, surroundings)| piece(renderer, input, *start, surroundings, marks)).collect();
        let (next, ()) = rayon::join(write, || gathered.add(written.drain(..).flatten()));
        let next: Result<_, RenderError> = next;
        written = next?;
    }
    gathered.add(written.into_iter().flatten());
    Ok(gathered)
}

/// The steps from `start` on, one for each of the surroundings.
fn piece(
    renderer: Renderer<'_>,
    input: &Input<'_>,
    start: usize,
    surroundings: &[Context],
    marks: Marks,
) -> Result<Vec<Written>, RenderError> {
    let prepare = |(at, surroundings)| prepare(renderer, input, start + at, surroundings, marks);
    let prepared = surroundings.par_iter().enumerate().map(prepare).collect::<Result<Vec<_>, _>>()?;
    fleet::write(renderer, prepared, surroundings)
}

/// Every step of the plan is written down: one that its distribution cannot do is an error, and never left out.
fn prepare(renderer: Renderer<'_>, input: &Input<'_>, index: usize, surroundings: &Context, marks: Marks) -> Result<Prepared, RenderError> {
    let whole = input.lowered.sheet(index).and_then(|sheet| Some((assemble::step(input, index, &sheet)?, sheet)));
    let Some((step, sheet)) = whole else {
        let step = input.plan.steps.get(index).map_or(String::new(), |step| format!("{}: {}", step.id, step.action));
        return Err(RenderError(format!("this distribution has no way to do step {step}")));
    };
    let own = match marks {
        Marks::Free => assemble::own(input, index),
        Marks::Taken => None,
    };
    Prepared::new(renderer, sheet, step, surroundings, own)
}

/// What carries a plan out, by path: for a plan of a format that has no such files.
///
/// # Errors
/// Only for a bug in our own templates.
pub fn run_files(plan: &PlanDocument) -> Result<BTreeMap<String, String>, RenderError> {
    pages::run_files(Engine::shared()?, plan)
}

/// Renders one page of `templates/` from data of its own.
///
/// # Errors
/// Only for a bug in our own templates.
pub fn page(template: &str, data: &impl serde::Serialize) -> Result<String, RenderError> {
    Engine::shared()?.render(template, &Context::new(data))
}
