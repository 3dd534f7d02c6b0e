//! Which steps share a column.
//!
//! A column shows the worst of its steps, so that folding hides no risk. Does not know what any step does.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::format::{FrameDocument, Pause, PlanDocument, StepDocument, Text};
use crate::render::pattern::Pattern;

/// Steps are folded when a group of them is repeated this often, and they are this many in all.
const LEAST_REPETITIONS: usize = 5;
const LEAST_STEPS: usize = 10;

/// The most steps of such a group: a machine that is rebuilt gives up volumes, leaves, is reinstalled, is prepared and joins.
const LONGEST_GROUP: usize = 6;

/// From fine to coarse.
#[derive(Clone, Copy)]
pub enum Folding {
    /// Steps that do the same to one machine after another.
    Repeated,
    /// Consecutive steps of a phase after which etcd, API servers and virtual IP are the same.
    SameControlPlane,
    Phases,
}

/// Why a step needs attention.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Mark {
    /// Destructive, without a rollback.
    Final,
    /// Destructive, with a rollback.
    Destructive,
    /// Not destructive, without a rollback.
    OneWay,
    Risk,
    NoPause,
    Degraded,
}

pub struct Column<'a> {
    pub first: &'a StepDocument,
    pub last: &'a StepDocument,
    pub steps: Vec<&'a StepDocument>,
    /// The index of the first step in the plan; the others follow at intervals of `period`.
    pub start: usize,
    /// How many columns are repeated together, and how many of them come before this one.
    pub period: usize,
    pub turn: usize,
    /// Whether its steps differ in more than their machines.
    pub is_mixed: bool,
    pub marks: BTreeSet<Mark>,
}

impl Column<'_> {
    /// The positions of its first and its last step in plan.json, from 1.
    pub fn numbers(&self) -> [usize; 2] {
        [self.start + 1, self.start + 1 + self.steps.len().saturating_sub(1) * self.period]
    }

    /// `7`, `7–20`, or `7, 10 … 22` if its steps alternate with those of other columns.
    pub fn label(&self) -> String {
        match self.numbers() {
            [first, last] if first == last => first.to_string(),
            [first, last] if self.period == 1 => format!("{first}–{last}"),
            [first, last] => format!("{first}, {} … {last}", first + self.period),
        }
    }

    /// How many members of etcd may fail at its worst moment.
    pub fn lowest_tolerance(&self) -> i64 {
        let all =
            self.steps.iter().flat_map(|step| step.during.iter().map(|during| during.etcd_tolerance).chain([step.after.etcd.tolerance]));
        all.min().unwrap_or_default()
    }

    pub fn fewest_api_servers(&self) -> usize {
        let all =
            self.steps.iter().flat_map(|step| step.during.iter().map(|during| during.api_servers).chain([step.after.api_servers.len()]));
        all.min().unwrap_or_default()
    }

    /// The title of the first step, with the first and the last machine in the place of its own.
    pub fn title(&self) -> Text {
        let title = &self.first.title;
        match (self.first.impact().machines.as_slice(), self.last.impact().machines.as_slice()) {
            (own @ [first], [last]) if first != last => {
                let of_all = |text| Pattern::of(text, own).fill(&[format!("{first} … {last}")]);
                Text { en: of_all(&title.en), zh: of_all(&title.zh) }
            }
            _ => title.clone(),
        }
    }
}

/// A step as it is compared with others.
struct Sorted<'a> {
    step: &'a StepDocument,
    marks: Vec<Mark>,
    /// Whether its machine is a control plane and an etcd member, at each end.
    roles: [bool; 4],
}

pub fn of<'a>(plan: &PlanDocument, steps: &'a [StepDocument], folding: Folding) -> Vec<Column<'a>> {
    let risky: BTreeSet<&String> = plan.verdict.accepted_risks.iter().map(|risk| &risk.step).collect();
    let (source, target) = (&plan.topology.source, &plan.topology.target);
    let lists = [&source.control_plane, &source.etcd, &target.control_plane, &target.etcd];
    let roles = |step: &StepDocument| lists.map(|list| step.impact().machines.first().is_some_and(|machine| list.contains(machine)));
    let steps: Vec<Sorted<'a>> = steps.iter().map(|step| Sorted { step, marks: marks(step, &risky), roles: roles(step) }).collect();
    let (mut columns, mut start) = (Vec::new(), 0);
    while let Some(rest @ [first, ..]) = steps.get(start..) {
        let phase = rest.iter().take_while(|other| other.step.phase == first.step.phase);
        let (period, count) = match folding {
            Folding::Repeated => repeated(rest).unwrap_or((1, 1)),
            Folding::SameControlPlane => {
                let count = phase.take_while(|other| has_same_control_plane(&first.step.after, &other.step.after)).count();
                (1, if count < LEAST_STEPS { 1 } else { count })
            }
            Folding::Phases => (1, phase.count()),
        };
        columns.extend((0..period).filter_map(|turn| column(rest.get(turn..count)?, start + turn, period, turn)));
        start += count;
    }
    columns
}

fn column<'a>(steps: &[Sorted<'a>], start: usize, period: usize, turn: usize) -> Option<Column<'a>> {
    let (first, own) = (steps.first()?, || steps.iter().step_by(period));
    Some(Column {
        first: first.step,
        last: own().next_back()?.step,
        steps: own().map(|sorted| sorted.step).collect(),
        start,
        period,
        turn,
        is_mixed: own().skip(1).any(|other| !is_alike(first, other)),
        marks: own().flat_map(|sorted| sorted.marks.iter().copied()).collect(),
    })
}

/// The length of the group that is repeated from the first step on, and how many steps its repetitions have.
fn repeated(steps: &[Sorted<'_>]) -> Option<(usize, usize)> {
    (1..=LONGEST_GROUP).find_map(|period| {
        let alike = steps.iter().zip(steps.get(period..)?).take_while(|(one, other)| is_alike(one, other)).count();
        let times = alike / period + 1;
        (times >= LEAST_REPETITIONS && times * period >= LEAST_STEPS).then_some((period, times * period))
    })
}

fn is_alike(one: &Sorted<'_>, other: &Sorted<'_>) -> bool {
    let (step, others) = (one.step, other.step);
    (&step.phase, step.verb(), &one.marks, one.roles) == (&others.phase, others.verb(), &other.marks, other.roles)
        && !step.impact().machines.is_empty()
        && step.impact().disruptions == others.impact().disruptions
        && step.during == others.during
        && has_same_control_plane(&step.after, &others.after)
}

fn has_same_control_plane(one: &FrameDocument, other: &FrameDocument) -> bool {
    (&one.etcd, &one.api_servers, one.holders(), &one.fatal_hosts) == (&other.etcd, &other.api_servers, other.holders(), &other.fatal_hosts)
}

fn marks(step: &StepDocument, risky: &BTreeSet<&String>) -> Vec<Mark> {
    let rollback = match (step.destructive, step.no_way_back.is_some()) {
        (true, true) => Some(Mark::Final),
        (true, false) => Some(Mark::Destructive),
        (false, true) => Some(Mark::OneWay),
        (false, false) => None,
    };
    let pause = match step.impact().pause {
        Pause::Yes => None,
        Pause::Degraded => Some(Mark::Degraded),
        Pause::No => Some(Mark::NoPause),
    };
    [rollback, risky.contains(&step.id).then_some(Mark::Risk), pause].into_iter().flatten().collect()
}
