//! Steps that are undone, and steps that are found half done.
//!
//! The runbook promises both: a rollback leads back to the state before the step, and the step that one is at may always be run
//! again from its preconditions.

use std::time::{Duration, Instant};

use super::cut::bring_the_address_home;
use super::finding::{Finding, Kind, Result};
use super::snapshot::Snapshot;
use super::stage::Stage;
use super::{compare, runner};
use crate::format::{FrameDocument, StepDocument};

/// How far a step is done before it is undone.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    Half,
    Whole,
}

/// A member's ID is made of its URL and the second of its registration: the same URL within the same second would be the member
/// that was just removed, and etcd says `member not found`. No person is that fast.
const A_PERSONS_PAUSE: Duration = Duration::from_millis(1100);

/// Does the step, undoes it, and looks for the state before it. The finding says what is not there again.
pub fn undo(stage: &Stage<'_>, step: &StepDocument, before: &FrameDocument, progress: Progress) -> Result<Option<Finding>> {
    let state = Snapshot::take(stage)?;
    let known = compare::look(stage, before)?;
    match progress {
        Progress::Half => interrupt(stage, step)?,
        Progress::Whole => runner::carry_out(stage, step, Kind::Command)?,
    }
    runner::roll_back(stage, step)?;
    std::thread::sleep(A_PERSONS_PAUSE);
    // A server that restarts lets go of the virtual IP, which stays where it went; only steps that are about it are held to that.
    if !step.action.starts_with("virtual-ip.") {
        bring_the_address_home(stage, before)?;
    }
    // A volume that was deleted does not come back, and its step says so.
    let storage = if step.no_way_back.is_some() { Vec::new() } else { before.storage.clone() };
    let different = differences(stage, step, &FrameDocument { storage, ..before.clone() }, &state, &known)?;
    let Some(first) = different.first() else { return Ok(None) };
    let done = match progress {
        Progress::Half => "half done",
        Progress::Whole => "done",
    };
    let what = format!("{done} and rolled back, but the state before it was not restored: {first}");
    Ok(Some(Finding { step: step.id.clone(), kind: Kind::Rollback, what, details: different.join("\n") }))
}

/// What is not as before. A service that was just told to start needs a moment, so the question is asked for a while.
fn differences(stage: &Stage<'_>, step: &StepDocument, before: &FrameDocument, state: &Snapshot, known: &[String]) -> Result<Vec<String>> {
    let deadline = Instant::now() + compare::PATIENCE;
    loop {
        let mut different = compare::look(stage, before)?;
        different.retain(|each| !known.contains(each));
        // Where the step itself says that something does not come back, its rollback cannot be held to it.
        if step.no_way_back.is_none() && different.is_empty() {
            different.extend(state.differences(&Snapshot::take(stage)?, &step.rollback_leaves));
        }
        if different.is_empty() || Instant::now() > deadline {
            return Ok(different);
        }
        std::thread::sleep(Duration::from_millis(500));
    }
}

/// Ends run.sh in the middle of the step; a step of one command is interrupted within it. What comes next is the step itself, from its
/// preconditions, as run.sh advises.
pub fn interrupt(stage: &Stage<'_>, step: &StepDocument) -> Result<()> {
    // How far it comes differs from run to run, as it does in a night.
    runner::interrupt(stage, step, step.run.len() / 2)
}
