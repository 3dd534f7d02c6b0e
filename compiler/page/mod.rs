//! The plan as one HTML page, for those who approve a migration and those who take it over.
//!
//! Responsible for: the values that the page shows, derived from plan.json alone. Does not know markup, which is in `templates/page`, nor
//! where files lie.

mod answers;
mod duration;
mod machines;
mod older;
mod record;
mod steps;
mod typical;

use serde_json::json;

use crate::format::{Changes, PlanDocument};
use crate::render::packed::{Packed, StepText};
use crate::render::timetable::{Chart, Timetable};
use crate::render::{self, Language, RenderError};

use duration::Durations;
pub use older::upgrade;
pub use record::{Record, RecordError};

/// How every page begins, so that one can be told from a file of somebody else.
pub const BEGINNING: &str = "<!DOCTYPE html>\n<!-- Made by replank";

/// The height of a timetable below which a printed sheet has room for the storyboard, and how many of its tiles fit side by side.
const SHEET_HEIGHT: usize = 560;
const SHEET_TILES: usize = 27;

pub struct Input<'a> {
    /// Of the present format: see `upgrade`.
    pub plan: &'a PlanDocument,
    /// What the record of a run calls this plan.
    pub plan_id: &'a str,
    /// The language in which the page opens.
    pub language: Language,
    pub earlier_runs: &'a [Record],
}

pub struct Page {
    pub html: String,
    /// How many steps have their duration from an earlier run.
    pub measured: usize,
}

/// As much of a `plan.json` as its page shows. Of a large plan, only the first step of each column has commands.
///
/// # Errors
/// The text is not a plan.
pub fn read(text: &Packed) -> serde_json::Result<PlanDocument> {
    read_large(text).map_or_else(|| crate::format::compact::read(&text.bytes()), Ok)
}

fn read_large(text: &Packed) -> Option<PlanDocument> {
    let texts = text.steps()?;
    let mut plan = serde_json::from_slice::<PlanDocument>(&texts.head).ok().filter(|plan| plan.has_format(9))?;
    plan.steps = texts.map(StepText::outline)?;
    let shown: Vec<usize> = Timetable::of(&plan, &plan.steps).columns.iter().map(|column| column.start).collect();
    for index in shown {
        *plan.steps.get_mut(index)? = texts.get(index)?.whole()?;
    }
    Some(plan)
}

/// # Errors
/// Only for a bug in our own templates.
pub fn page(input: &Input<'_>) -> Result<Page, RenderError> {
    let plan = input.plan;
    let table = Timetable::of(plan, &plan.steps);
    let durations = Durations::of(&table, input.earlier_runs);
    let chart = Chart::of(&table, &durations.elapsed);
    let (grid, storyboard) = (machines::Grid::of(&table), machines::storyboard(&table));
    let changes = plan.changes.clone().unwrap_or_else(|| Changes::of(plan));
    let lines = changes.short_lines(Language::English).into_iter().zip(changes.short_lines(Language::Chinese));
    let values = json!({
        "changes": lines.collect::<Vec<_>>(),
        "endpoint": changes.endpoint,
        "lang": input.language.code(),
        "plan": {
            "id": input.plan_id, "title": plan.title, "migration": plan.migration, "cluster": plan.cluster.name,
            "spec_digest": plan.spec_digest, "version": plan.generator.version, "steps": plan.steps.len(),
        },
        "answers": answers::of(&table),
        "durations": durations,
        "window": plan.change_window(),
        "chart": chart,
        "columns": steps::columns(&table, &durations),
        "frames": steps::frames(&table),
        "lanes": machines::lanes(&table),
        "grid": grid,
        "storyboard_fits": chart.height <= SHEET_HEIGHT && storyboard.len() * grid.columns <= SHEET_TILES,
        "storyboard": storyboard,
        "data": {
            "plan": input.plan_id, "specDigest": plan.spec_digest, "columns": steps::for_the_script(&table, &durations),
            "lanes": table.lanes.iter().map(|lane| &lane.names).collect::<Vec<_>>(),
        },
    });
    Ok(Page { html: render::page("page/page.html.j2", &values)?, measured: durations.measured })
}
