//! The timetable of a plan: a column for each step, a lane for each machine. The review and `replank page` draw it.
//!
//! Its size does not grow with a fleet: steps and machines that are alike share a column or a lane. Knows plan.json alone, and no markup.

mod chart;
mod columns;
mod lanes;

use std::ops::Range;

pub use chart::Chart;
use columns::Folding;
pub use columns::{Column, Mark};
pub use lanes::{Cell, Fate, Flag, Lane};

use crate::format::{FrameDocument, PlanDocument, StepDocument, Text};

/// With more columns or lanes than these, nobody sees the plan at a glance.
const MOST_COLUMNS: usize = 120;
const MOST_LANES: usize = 80;

/// Moment 0 is before the first column, moment `n` after column `n`, counted from 1.
pub struct Timetable<'a> {
    pub plan: &'a PlanDocument,
    pub columns: Vec<Column<'a>>,
    pub lanes: Vec<Lane<'a>>,
}

impl<'a> Timetable<'a> {
    /// `steps` may be without their words, and those of `plan` are not looked at.
    pub fn of(plan: &'a PlanDocument, steps: &'a [StepDocument]) -> Self {
        let with_lanes = |columns: Vec<Column<'a>>| Self { plan, lanes: lanes::of(plan, &columns), columns };
        let finer = [Folding::Repeated, Folding::SameControlPlane].into_iter().map(|folding| columns::of(plan, steps, folding));
        let fitting = finer.filter(|columns| columns.len() <= MOST_COLUMNS).map(with_lanes).find(|table| table.lanes.len() <= MOST_LANES);
        fitting.unwrap_or_else(|| with_lanes(columns::of(plan, steps, Folding::Phases)))
    }

    /// The cluster at each moment.
    pub fn frames(&self) -> impl Iterator<Item = &'a FrameDocument> {
        std::iter::once(&self.plan.before).chain(self.columns.iter().map(|column| &column.last.after))
    }

    /// The title of each phase, and the indexes of its columns.
    pub fn phases(&self) -> Vec<(Text, Range<usize>)> {
        let phases = runs(self.columns.iter().map(|column| &column.first.phase));
        phases.into_iter().map(|(phase, columns)| (self.title_of(phase), columns)).collect()
    }

    /// The column, from 1, of the step at this index of the plan.
    pub fn column_of(&self, index: usize) -> usize {
        let has_it = |column: &Column<'_>| {
            index.checked_sub(column.start).is_some_and(|offset| offset % column.period == 0 && offset / column.period < column.steps.len())
        };
        self.columns.iter().position(has_it).unwrap_or(0) + 1
    }

    pub fn title_of(&self, phase: &str) -> Text {
        self.plan.phases.get(phase).cloned().unwrap_or_else(|| Text { en: phase.to_owned(), zh: phase.to_owned() })
    }
}

/// Each stretch of equal values, with its indexes.
pub fn runs<T: PartialEq>(values: impl Iterator<Item = T>) -> Vec<(T, Range<usize>)> {
    let mut runs: Vec<(T, Range<usize>)> = Vec::new();
    for (index, value) in values.enumerate() {
        match runs.last_mut() {
            Some((last, range)) if *last == value => range.end = index + 1,
            Some(_) | None => runs.push((value, index..index + 1)),
        }
    }
    runs
}

/// The indexes of each stretch in which something holds.
pub fn stretches(holds: impl Iterator<Item = bool>) -> Vec<Range<usize>> {
    runs(holds).into_iter().filter_map(|(holds, range)| holds.then_some(range)).collect()
}
