//! Workers that change in parallel.
//!
//! The steps of a wave are consecutive in the plan. Those of one worker run in order, and do not wait for those of another. All
//! removals of a wave come before its other steps, so that the ledger has the moment at which all its workers are away.
//!
//! An installer runs one operation at a time. The first removal of a wave, and its first join, run it for all workers.

use std::sync::Arc;

use super::{Action, NodeAction, Step, StepId};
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
    pub share: Share,
}

/// Which actions the commands of a step carry out.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Share {
    Own,
    /// Its own and those of the steps right after it, in one operation. No other step runs at the same time.
    All(Vec<NodeAction>),
    /// None: it verifies the result of the operation of that step for its machine.
    DoneBy(StepId),
}

impl Step {
    pub fn share(&self) -> &Share {
        self.in_wave.as_ref().map_or(&Share::Own, |place| &place.share)
    }

    /// Its action, if a machine joins or leaves with all its roles.
    pub fn membership_change(&self) -> Option<&NodeAction> {
        let Action::Node(action @ (NodeAction::Join { .. } | NodeAction::Leave { .. })) = &self.action else { return None };
        Some(action)
    }

    /// The joins or removals that the commands of the step carry out.
    pub fn operated(&self) -> &[NodeAction] {
        match self.share() {
            Share::Own => self.membership_change().map(std::slice::from_ref).unwrap_or_default(),
            Share::All(actions) => actions,
            Share::DoneBy(_) => &[],
        }
    }

    pub fn operated_machines(&self) -> Vec<&MachineName> {
        let machines = self.operated().iter().filter_map(|action| {
            let (NodeAction::Join { machine, .. } | NodeAction::Leave { machine, .. }) = action else { return None };
            Some(machine)
        });
        machines.collect()
    }

    /// Whether both steps are in the same part of a wave. An operation for all workers is a part by itself.
    pub fn shares_part_with(&self, other: &Self) -> bool {
        self.shares_wave_with(other) && ![self, other].iter().any(|step| matches!(step.share(), Share::All(_)))
    }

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
