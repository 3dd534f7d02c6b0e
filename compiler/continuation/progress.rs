//! How far a plan has come, from the record that run.sh keeps (templates/run/run.sh.j2: `remember` and `write_log`).
//!
//! Does not read files, and does not know what a step does.

use std::collections::{BTreeMap, BTreeSet};

use super::waves;
use crate::format::{PlanDocument, StepDocument};

/// How far a step has come that is not done. Later variants are further.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Position {
    /// Nothing was changed.
    Preconditions,
    /// The command of `run` with this index was started, and those before it have succeeded.
    Run(usize),
    /// All commands of `run` have succeeded.
    Verification,
    /// A rollback was started, or the log does not have every attempt.
    Unknown,
}

/// The steps of a plan that are done or begun, by their indexes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Progress {
    pub(super) done: BTreeSet<usize>,
    pub(super) begun: BTreeMap<usize, Position>,
    /// The etcd members that `run.sh recover` has given up, and those that it has kept.
    pub(super) lost: Vec<String>,
    pub(super) kept: Vec<String>,
}

impl Progress {
    /// All steps up to `last` are done, except those `omitted`.
    #[must_use]
    pub fn after(plan: &PlanDocument, last: usize, omitted: &BTreeSet<&str>) -> Self {
        let steps = plan.steps.iter().take(last + 1).enumerate();
        Self { done: steps.filter(|(_, step)| !omitted.contains(step.id.as_str())).map(|(index, _)| index).collect(), ..Self::default() }
    }

    /// From the files `steps-…` and `log` of a record. A line without its end is the rest of a write that failed.
    #[must_use]
    pub fn read(plan: &PlanDocument, states: &str, log: &str) -> Self {
        let indexes: BTreeMap<&str, usize> = plan.steps.iter().zip(0..).map(|(step, index)| (step.id.as_str(), index)).collect();
        let mut histories: BTreeMap<usize, Vec<&str>> = BTreeMap::new();
        for line in states.split_inclusive('\n').filter(|line| line.ends_with('\n')) {
            let mut words = line.split_whitespace();
            if let (Some(state @ ("begun" | "done" | "undoing" | "undone")), Some(index)) =
                (words.next(), words.next().and_then(|id| indexes.get(id)))
            {
                histories.entry(*index).or_default().push(state);
            }
        }
        let mut progress = Self::default();
        for (index, history) in histories {
            let attempts = history.iter().rev().take_while(|state| **state == "begun").count();
            match (history.last().copied(), plan.steps.get(index)) {
                (Some("done"), _) => drop(progress.done.insert(index)),
                (Some("begun"), Some(step)) => drop(progress.begun.insert(index, position(step, log, attempts))),
                (Some("undoing"), _) => drop(progress.begun.insert(index, Position::Unknown)),
                _ => {}
            }
        }
        progress.done.extend(waves::verifying(plan, &progress.done));
        progress.begun.retain(|index, _| !progress.done.contains(index));
        progress
    }

    /// With the file `recovered` of the record (templates/lib/recovery.sh).
    #[must_use]
    pub fn recovered(self, text: &str) -> Self {
        let names =
            |kind: &str| text.lines().filter_map(|line| line.strip_prefix(kind)?.split_whitespace().next()).map(str::to_owned).collect();
        Self { lost: names("lost "), kept: names("member "), ..self }
    }

    /// The last step that is done.
    #[must_use]
    pub fn last(&self) -> Option<usize> {
        self.done.last().copied()
    }

    /// The last step that is done or begun.
    #[must_use]
    pub fn furthest(&self) -> Option<usize> {
        self.last().max(self.begun.keys().next_back().copied())
    }
}

/// The furthest of the last attempts of the step. The log has an entry when a command ends, and none for one that was killed.
fn position(step: &StepDocument, log: &str, attempts: usize) -> Position {
    let (start, commands) = (format!("{}: begun,", step.id), format!("{} ", step.id));
    let mut reached: Vec<usize> = Vec::new();
    for entry in log.lines().filter(|line| !line.starts_with(' ')).filter_map(|line| Some(line.split_once(' ')?.1)) {
        if entry.starts_with(&start) {
            reached.push(0);
        } else if let Some(((index, has_succeeded), last)) =
            entry.strip_prefix(&commands).and_then(|rest| command(step, rest)).zip(reached.last_mut())
        {
            *last = index + usize::from(has_succeeded);
        }
    }
    let Some(started) = reached.iter().rev().take(attempts).max().filter(|_| reached.len() >= attempts) else { return Position::Unknown };
    match started.checked_sub(step.preconditions.len()) {
        None => Position::Preconditions,
        Some(index) if index < step.run.len() => Position::Run(index),
        Some(_) => Position::Verification,
    }
}

/// Of an entry such as `run.2 on node-1 (a note): done in 3 s, by …`: the index among the commands of the step, and whether it has succeeded.
/// `run.sh done` logs only the verification, which is no evidence for the other commands.
fn command(step: &StepDocument, entry: &str) -> Option<(usize, bool)> {
    let (part, number) = entry.split_once(' ')?.0.split_once('.')?;
    let before = match part {
        "preconditions" => 0,
        "run" => step.preconditions.len(),
        _ => return None,
    };
    Some((before + number.parse::<usize>().ok()?.checked_sub(1)?, entry.rsplit_once(": ")?.1.starts_with("done")))
}
