//! How long the steps take: as measured in earlier runs, or else as the spec estimates. The others get the range of the test clusters.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::Record;
use super::steps::is_called_after_its_machine;
use super::typical::Typical;
use crate::format::{PlanDocument, StepDocument, WavePlace};
use crate::render::timetable::Timetable;

#[derive(Default, Serialize)]
pub struct Durations {
    /// How many steps have which kind of figure.
    pub measured: usize,
    estimated: usize,
    unknown: usize,
    /// The sum of all figures.
    seconds: u64,
    /// The seconds of each column of which every step has a figure.
    pub columns: Vec<Option<u64>>,
    /// The seconds up to each moment; empty unless every step has a figure.
    pub elapsed: Vec<u64>,
    /// The number and the column of the step in which the change window ends, if every step has a figure.
    overruns_at: Option<[usize; 2]>,
    /// If steps without a figure have one from the test clusters.
    range: Option<Range>,
}

#[derive(Serialize)]
struct Range {
    /// The shorter and the longer time of the whole plan.
    seconds: [u64; 2],
    /// How many steps have their time from the test clusters of this installer.
    typical: usize,
    installer: &'static str,
}

impl Range {
    fn of(plan: &PlanDocument, figures: &[Option<u64>]) -> Option<Self> {
        let table = Typical::of(plan);
        let ranges: Vec<Option<[u64; 2]>> = plan
            .steps
            .iter()
            .zip(figures)
            .map(|(step, figure)| figure.map(|seconds| [seconds; 2]).or_else(|| table.of_step(step)))
            .collect();
        let typical = ranges.iter().flatten().count() - figures.iter().flatten().count();
        let sum = |end: fn([u64; 2]) -> u64| overlapped(plan, ranges.iter().map(|range| range.map(end)).collect()).iter().flatten().sum();
        (typical > 0).then(|| Self { seconds: [sum(|[low, _]| low), sum(|[_, high]| high)], typical, installer: table.installer })
    }
}

impl Durations {
    pub fn of(table: &Timetable<'_>, earlier_runs: &[Record]) -> Self {
        let (mut durations, steps) = (Self::default(), &table.plan.steps);
        let measurements = Measurements::of(steps, earlier_runs);
        let figures: Vec<Option<u64>> = steps.iter().map(|step| durations.count(step, &measurements)).collect();
        durations.range = Range::of(table.plan, &figures);
        let figures = overlapped(table.plan, figures);
        durations.seconds = figures.iter().flatten().sum();
        let indexes = table.columns.iter().map(|column| (column.start..).step_by(column.period).take(column.steps.len()));
        durations.columns = indexes.clone().map(|indexes| indexes.map(|index| *figures.get(index)?).sum()).collect();
        if durations.unknown == 0 {
            let sums = figures.iter().flatten().scan(0, |sum, seconds| {
                *sum += seconds;
                Some(*sum)
            });
            let ends: Vec<u64> = sums.collect();
            durations.elapsed = [0].into_iter().chain(indexes.filter_map(|indexes| ends.get(indexes.last()?).copied())).collect();
            let late = table.plan.change_window().and_then(|window| ends.iter().position(|end| *end > window.seconds.into()));
            durations.overruns_at = late.map(|index| [index + 1, table.column_of(index)]);
        }
        durations
    }

    fn count(&mut self, step: &StepDocument, measurements: &Measurements<'_>) -> Option<u64> {
        let (counter, seconds) = match (measurements.of_step(step), step.impact().estimated_seconds) {
            (Some(seconds), _) => (&mut self.measured, Some(seconds)),
            (None, Some(seconds)) => (&mut self.estimated, Some(seconds.into())),
            (None, None) => (&mut self.unknown, None),
        };
        *counter += 1;
        seconds
    }
}

/// A part of a wave takes as long as its slowest worker: each of its steps counts with the time by which it makes the part longer.
fn overlapped(plan: &PlanDocument, figures: Vec<Option<u64>>) -> Vec<Option<u64>> {
    let (mut of_workers, mut of_parts) = (BTreeMap::new(), BTreeMap::new());
    let added = |(place, seconds): (_, Option<u64>)| {
        let Some(WavePlace { wave, worker, part }) = place else { return seconds };
        let (own, longest): (&mut u64, &mut u64) =
            (of_workers.entry((wave.number, part, worker)).or_default(), of_parts.entry((wave.number, part)).or_default());
        *own += seconds?;
        let added = own.saturating_sub(*longest);
        *longest += added;
        Some(added)
    };
    plan.places_in_waves(&plan.steps).into_iter().zip(figures).map(added).collect()
}

/// The parts of an id: phase, name, and what follows. Without a name it stands for that step of any machine.
type Key<'a> = (&'a str, Option<&'a str>, &'a str);

/// The sum of the seconds, and the number of the steps.
struct Measurements<'a>(BTreeMap<Key<'a>, (u64, u64)>);

impl<'a> Measurements<'a> {
    /// A record does not say which names are those of machines. All are taken for one but hooks, and those of this plan's other steps.
    fn of(steps: &[StepDocument], records: &'a [Record]) -> Self {
        let others: BTreeSet<&String> = steps.iter().filter(|step| !is_called_after_its_machine(step)).map(|step| &step.id).collect();
        let mut sums = BTreeMap::<Key<'a>, (u64, u64)>::new();
        for (id, seconds) in records.iter().flat_map(|record| &record.steps) {
            let own @ (phase, _, rest) = key(id);
            let any = (!others.contains(id) && !id.contains("/hook.")).then_some((phase, None, rest));
            for key in [own].into_iter().chain(any) {
                let (sum, count) = sums.entry(key).or_default();
                (*sum, *count) = (*sum + seconds, *count + 1);
            }
        }
        Self(sums)
    }

    /// The mean of the step itself, or else of the same step of other machines.
    fn of_step(&self, step: &StepDocument) -> Option<u64> {
        let own @ (phase, _, rest) = key(&step.id);
        let any = || self.0.get(&(phase, None, rest)).filter(|_| is_called_after_its_machine(step));
        self.0.get(&own).or_else(any).map(|(sum, count)| sum.div_ceil(*count))
    }
}

fn key(id: &str) -> Key<'_> {
    let mut parts = id.splitn(3, '/');
    (parts.next().unwrap_or_default(), parts.next(), parts.next().unwrap_or_default())
}
