//! Where the parts of a timetable lie, in whole pixels. `templates/page/_timetable.j2` draws them.
//!
//! A column happens at its middle, and the state after it lasts to the middle of the next. No font is at hand: widths of texts are
//! estimated, on the wide side.

use std::collections::BTreeSet;
use std::ops::Range;

use serde::Serialize;
use serde_json::{Value, json};

use super::{Column, Flag, Lane, Mark, Timetable, runs, stretches};
use crate::format::{FrameDocument, Text};
use crate::render::filters::{shortened, thousands};

/// The labels on the left, and the whole chart where its columns allow that.
const LABELS: usize = 190;
const WIDTH: usize = 1344;
const MARGIN: usize = 14;
const LINE: usize = 14;
const LANE: usize = 22;
/// The width of a digit in the number of a step.
const DIGIT: usize = 7;
/// How many letters of a name fit among the labels.
const LETTERS: usize = 25;

#[derive(Default, Serialize)]
pub struct Chart {
    pub width: usize,
    pub height: usize,
    labels: usize,
    /// The edges of the columns, and the width of one.
    left: usize,
    right: usize,
    top: usize,
    column: usize,
    /// Where each moment begins, and where the last one ends.
    edges: Vec<usize>,
    /// The number of the first step of each column.
    numbers: Vec<usize>,
    phases: Vec<Value>,
    repeats: Vec<Value>,
    marks: Vec<Value>,
    levels: Vec<Value>,
    counts: Vec<Value>,
    lanes: Vec<Value>,
    /// Where the virtual IP moves from lane to lane.
    jumps: Vec<Value>,
    /// What the lanes show, but for the marks that have a row.
    legend: Vec<Flag>,
}

impl Chart {
    /// `elapsed` has the seconds up to each moment, or nothing.
    pub fn of(table: &Timetable<'_>, elapsed: &[u64]) -> Self {
        let mut chart = Self::with_phases(table);
        chart.numbers = table.columns.iter().map(|column| column.start + 1).collect();
        chart.add_repeats(&table.columns);
        chart.add_marks(&table.columns);
        let whole = |tolerance| usize::try_from(tolerance).unwrap_or(0);
        let least = table.plan.policy.as_ref().map_or(0, |policy| whole(policy.minimum_etcd_tolerance.into()));
        chart.add_level(("etcd", 36, least), table, |frame| whole(frame.etcd.tolerance), |column| whole(column.lowest_tolerance()));
        chart.add_level(("api", 26, 0), table, |frame| frame.api_servers.len(), |column| column.fewest_api_servers());
        chart.add_counts("nodes", "", table.frames().map(|frame| (thousands(frame.schedulable_nodes), false)));
        chart.add_volumes(table);
        if !elapsed.is_empty() {
            let window = table.plan.change_window().map_or(u64::MAX, |window| window.seconds.into());
            let clock = |minutes: u64| format!("{}:{:02}", minutes / 60, minutes % 60);
            // A figure at the end of each phase: one for each step could not be read.
            let moments = table.phases().into_iter().flat_map(|(_, columns)| std::iter::repeat_n(columns.start, columns.len()));
            let by_phase = moments.chain([table.columns.len()]).filter_map(|moment| elapsed.get(moment));
            chart.add_counts("elapsed", "", by_phase.map(|seconds| (clock(seconds.div_ceil(60)), *seconds > window)));
        }
        chart.add_lanes(table);
        chart.height += 4;
        chart.legend = legend(table);
        chart
    }

    /// Titles that would touch go up like stairs, so that no rule crosses one.
    fn with_phases(table: &Timetable<'_>) -> Self {
        let (count, left, phases) = (table.columns.len(), LABELS + MARGIN, table.phases());
        let wide = |title: &Text| text_width(&title.en).max(text_width(&title.zh)) + 5;
        let needs = phases.iter().map(|(title, columns)| (wide(title), columns.start)).chain([(MARGIN, count)]);
        let fitting = needs.filter_map(|(room, columns)| (WIDTH - left).saturating_sub(room).checked_div(columns));
        let digits = table.columns.last().map_or(1, |column| (column.start + 1).to_string().len());
        let column = fitting.min().unwrap_or(0).clamp(20, 84).max(digits * DIGIT + 2);
        let right = left + count * column;
        let (mut placed, mut width): (Vec<(usize, usize)>, usize) = (Vec::new(), right + MARGIN);
        for (title, columns) in phases.iter().rev() {
            let x = left + columns.start * column;
            placed.push((x, placed.iter().filter(|(later, _)| *later < x + wide(title)).map(|(_, row)| row + 1).max().unwrap_or(0)));
            width = width.max(x + wide(title));
        }
        let top = placed.iter().map(|(_, row)| (row + 1) * LINE).max().unwrap_or(0) + 4;
        let phases = phases.iter().zip(placed.iter().rev());
        let phases = phases.map(
            |((title, columns), (x, row))| json!({ "title": title, "x": x, "width": columns.len() * column, "y": top - 4 - row * LINE }),
        );
        let edges = [left].into_iter().chain((0..count).map(|index| left + index * column + column / 2)).chain([right]).collect();
        Self { width, height: top + 22, labels: LABELS, left, right, top, column, edges, phases: phases.collect(), ..Self::default() }
    }

    /// Makes room for a row below the others, and gives its top.
    fn row(&mut self, height: usize) -> usize {
        self.height += height;
        self.height - height
    }

    fn x(&self, moment: usize) -> usize {
        self.edges.get(moment).copied().unwrap_or(self.right)
    }

    fn add_repeats(&mut self, columns: &[Column<'_>]) {
        // Where the last label of each line ends.
        let mut ends: Vec<usize> = Vec::new();
        for (index, column) in columns.iter().enumerate().filter(|(_, column)| column.steps.len() > 1 && column.turn == 0) {
            let (x, width, times) = (self.left + index * self.column, column.period * self.column, thousands(column.steps.len()));
            let (middle, half) = (x + width / 2, text_width(&times) / 2 + 5);
            let line = ends.iter().position(|end| end + half <= middle).unwrap_or(ends.len());
            ends.splice(line..ends.len().min(line + 1), [middle + half]);
            self.repeats.push(json!({ "x": x, "width": width, "times": times, "y": self.height + line * LINE + 10 }));
        }
        self.height += ends.len() * LINE;
    }

    fn add_marks(&mut self, columns: &[Column<'_>]) {
        for mark in columns.iter().flat_map(|column| &column.marks).collect::<BTreeSet<&Mark>>() {
            let y = self.row(LINE) + LINE / 2;
            let at: Vec<_> = columns.iter().zip(1..).filter(|(column, _)| column.marks.contains(mark)).map(|(_, at)| self.x(at)).collect();
            self.marks.push(json!({ "mark": mark, "y": y, "at": at }));
        }
    }

    /// A figure as a line, with a notch where it is lower inside a column than before and after it.
    fn add_level(
        &mut self,
        (kind, height, least): (&str, usize, usize),
        table: &Timetable<'_>,
        value: impl Fn(&FrameDocument) -> usize,
        lowest: impl Fn(&Column<'_>) -> usize,
    ) {
        let base = self.row(height + 8) + height + 6;
        let values: Vec<usize> = table.frames().map(value).collect();
        let highest = values.iter().copied().fold(least.max(1), usize::max);
        let y = |value: usize| base - value * height / highest;
        let (mut corners, mut zeros) = (vec![[self.left, y(values.first().copied().unwrap_or(0))]], Vec::new());
        for ((column, moment), (before, after)) in table.columns.iter().zip(1..).zip(values.iter().zip(values.iter().skip(1))) {
            let (x, lowest) = (self.x(moment), lowest(column));
            if lowest < *before.min(after) {
                corners.extend([[x - 4, y(lowest)], [x + 4, y(*after)]]);
                zeros.extend((lowest == 0).then_some(x));
            } else if before != after {
                corners.push([x, y(*after)]);
            }
        }
        let figures = runs(values.into_iter()).into_iter().map(|(value, moments)| {
            let (x, is_inside) = (self.x(moments.start) + if moments.start == 0 { 2 } else { 6 }, base - y(value) >= 13);
            json!({ "value": value, "x": x, "y": if is_inside { y(value) + 11 } else { y(value) - 3 } })
        });
        let (figures, least): (Vec<_>, _) = (figures.collect(), (least > 0).then(|| json!({ "value": least, "y": y(least) })));
        let level = json!({ "kind": kind, "y": base - height, "base": base, "corners": corners, "zeros": zeros, "figures": figures, "least": least });
        self.levels.push(level);
    }

    /// Only of applications whose figure changes or is too low: a spec may have hundreds.
    fn add_volumes(&mut self, table: &Timetable<'_>) {
        for (index, application) in table.plan.before.storage.iter().enumerate() {
            let frames = table.frames().filter_map(|frame| frame.storage.get(index));
            let figures: Vec<_> = frames.map(|now| (format!("{}/{}", now.there.len(), now.volumes), now.is_at_risk())).collect();
            if figures.iter().any(|figure| figure.1 || Some(figure) != figures.first()) {
                self.add_counts("volumes", &shortened(&application.application, LETTERS - 8), figures.into_iter());
            }
        }
    }

    /// A figure for each moment, and whether it is a bad one. It is written where it changes, unless it would touch the next.
    fn add_counts(&mut self, kind: &str, name: &str, figures: impl Iterator<Item = (String, bool)>) {
        let (y, mut next, mut shown) = (self.row(16), usize::MAX, Vec::new());
        for ((text, is_bad), moments) in runs(figures).into_iter().rev() {
            let x = self.x(moments.start);
            let end = x + text_width(&text) + 4;
            if end <= next {
                (next, self.width) = (x, self.width.max(end + 2));
                shown.push(json!({ "x": x, "text": text, "is_bad": is_bad }));
            }
        }
        shown.reverse();
        self.counts.push(json!({ "kind": kind, "name": name, "y": y, "figures": shown }));
    }

    fn add_lanes(&mut self, table: &Timetable<'_>) {
        let mut tops = Vec::new();
        for group in table.lanes.chunk_by(|one, other| one.fate == other.fate) {
            self.height += 6;
            for (index, lane) in group.iter().enumerate() {
                let y = self.row(LANE);
                tops.push(y);
                self.lanes.push(self.lane(table, lane, y, index == 0));
            }
        }
        let holders = (0..=table.columns.len()).map(|moment| {
            let holds =
                |lane: &Lane<'_>| lane.cells.get(moment).is_some_and(|cell| cell.has(Flag::Holder) || cell.has(Flag::PossibleHolder));
            table.lanes.iter().zip(&tops).filter(|(lane, _)| holds(lane)).map(|(_, y)| *y).collect::<Vec<_>>()
        });
        let holders = runs(holders);
        for ((before, _), (after, moments)) in holders.iter().zip(holders.iter().skip(1)) {
            if after.len() == 1 && !before.is_empty() {
                let all = || before.iter().chain(after);
                self.jumps.push(json!({ "x": self.x(moments.start), "top": all().min(), "bottom": all().max() }));
            }
        }
    }

    fn lane(&self, table: &Timetable<'_>, lane: &Lane<'_>, y: usize, begins_group: bool) -> Value {
        // A fleet joins and leaves over the width of its column.
        let slope = |moment: usize| {
            let column = moment.checked_sub(1).and_then(|index| table.columns.get(index));
            if lane.names.len() > 1 && column.is_some_and(|column| column.period == 1 && column.steps.len() > 1) {
                self.column / 2
            } else {
                0
            }
        };
        let band = |flag, Range { start, end }| json!({ "flag": flag, "from": self.x(start), "to": self.x(end), "rise": slope(start), "fall": slope(end) });
        let moments = |flag| stretches(lane.cells.iter().map(|cell| cell.has(flag))).into_iter().map(move |moments| band(flag, moments));
        let events = lane.cells.iter().enumerate().flat_map(|(moment, cell)| {
            let flags = cell.has(Flag::FatalDuring).then_some(Flag::FatalDuring).into_iter().chain(cell.event());
            flags.map(move |flag| json!({ "flag": flag, "x": self.x(moment) }))
        });
        json!({
            "label": lane.label(LETTERS), "y": y, "begins_group": begins_group,
            "bands": Flag::STATES.into_iter().flat_map(moments).collect::<Vec<_>>(), "events": events.collect::<Vec<_>>(),
        })
    }
}

fn legend(table: &Timetable<'_>) -> Vec<Flag> {
    let cells = || table.lanes.iter().flat_map(|lane| &lane.cells);
    let is_drawn = |flag: &Flag| cells().any(|cell| cell.has(*flag) || (*flag == Flag::Fatal && cell.has(Flag::FatalDuring)));
    Flag::STATES.into_iter().filter(|flag| *flag != Flag::Volume).chain([Flag::Acted, Flag::Touched]).filter(is_drawn).collect()
}

/// In DejaVu Sans, the widest of the fonts that browsers fall back to.
fn text_width(text: &str) -> usize {
    let tenths = |character: char| match character {
        ' ' | 'i' | 'l' | 'I' | ',' | ':' => 35,
        'f' | 'r' | 't' => 45,
        'm' | 'w' | 'M' => 105,
        'A'..='Z' | '0'..='9' => 78,
        _ if character.is_ascii() => 68,
        _ => 115,
    };
    text.chars().map(tenths).sum::<usize>() / 10
}
