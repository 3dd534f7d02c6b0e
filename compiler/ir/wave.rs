//! Workers that change in parallel.
//!
//! The steps of a wave are consecutive in the plan. Those of one worker run in order, and do not wait for those of another. All
//! removals of a wave come before its other steps, so that the ledger has the moment at which all its workers are away.

use std::sync::Arc;

use super::Step;
use crate::model::MachineName;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wave {
    /// From 1, over the whole plan.
    pub number: usize,
    pub workers: Vec<MachineName>,
    pub zone: Option<String>,
    /// Whether the operator confirms the result of the wave before it, which had one worker.
    pub pauses_before: bool,
}

/// The place of a step in a wave.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InWave {
    pub wave: Arc<Wave>,
    /// The steps of a successor belong to the worker that it replaces.
    pub worker: MachineName,
}

impl Step {
    pub fn wave(&self) -> Option<&Wave> {
        self.in_wave.as_ref().map(|place| &*place.wave)
    }

    /// The wave, if it has several workers.
    pub fn parallel_wave(&self) -> Option<&Wave> {
        self.wave().filter(|wave| wave.workers.len() > 1)
    }

    pub fn shares_wave_with(&self, other: &Self) -> bool {
        self.wave().zip(other.wave()).is_some_and(|(own, others)| own.number == others.number)
    }
}
