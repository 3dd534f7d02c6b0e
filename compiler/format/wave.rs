//! Workers that change in parallel.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Consecutive steps of the plan. The steps of one worker run in order, and in parallel with those of the others. Since 1.18.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct WaveDocument {
    /// From 1, over the whole plan.
    pub number: usize,
    pub phase: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
    /// Whether the operator confirms the result of the wave before it, which had one worker.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pauses_before: bool,
    /// The ids of the steps of each worker. Those of a successor are listed under the worker that it replaces.
    pub workers: IndexMap<String, Vec<String>>,
    /// The steps that run one operation of the installer for all workers. Each needs all earlier steps of the wave, and all later ones need it.
    /// The steps of the other workers with the same verb only verify its result. Since 1.19.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub operations: Vec<String>,
}

impl WaveDocument {
    pub fn count_of_steps(&self) -> usize {
        self.workers.values().map(Vec::len).sum()
    }
}

/// The place of a step in a wave.
#[derive(Clone, Copy)]
pub struct WavePlace<'a> {
    pub wave: &'a WaveDocument,
    pub worker: &'a str,
    /// From 1. Only steps of one part run in parallel, and each operation is a part by itself.
    pub part: usize,
}

impl WavePlace<'_> {
    /// The name of the part in `run.sh`: `3`, or `3.2` in a wave with operations.
    pub fn label(&self) -> String {
        if self.wave.operations.is_empty() { self.wave.number.to_string() } else { format!("{}.{}", self.wave.number, self.part) }
    }
}

impl super::PlanDocument {
    /// For each of the steps of the plan, in their order.
    pub fn places_in_waves<'s>(&self, steps: impl IntoIterator<Item = &'s super::StepDocument>) -> Vec<Option<WavePlace<'_>>> {
        let (waves, mut number, mut part, mut was_operation) = (self.waves_of_steps(), None, 0, false);
        let place = |step: &super::StepDocument| {
            let (wave, worker) = *waves.get(step.id.as_str())?;
            let is_operation = wave.operations.contains(&step.id);
            part = if number == Some(wave.number) { part + usize::from(is_operation || was_operation) } else { 1 };
            (number, was_operation) = (Some(wave.number), is_operation);
            Some(WavePlace { wave, worker, part })
        };
        steps.into_iter().map(place).collect()
    }

    /// The wave and the worker of each step that is in a wave, by the step's id.
    pub fn waves_of_steps(&self) -> IndexMap<&str, (&WaveDocument, &str)> {
        let workers = self.waves.iter().flat_map(|wave| wave.workers.iter().map(move |(worker, steps)| (wave, worker, steps)));
        workers.flat_map(|(wave, worker, steps)| steps.iter().map(move |id| (id.as_str(), (wave, worker.as_str())))).collect()
    }
}
