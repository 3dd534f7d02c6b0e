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
}

impl WaveDocument {
    pub fn count_of_steps(&self) -> usize {
        self.workers.values().map(Vec::len).sum()
    }
}

impl super::PlanDocument {
    /// The wave and the worker of each step that is in a wave, by the step's id.
    pub fn waves_of_steps(&self) -> IndexMap<&str, (&WaveDocument, &str)> {
        let workers = self.waves.iter().flat_map(|wave| wave.workers.iter().map(move |(worker, steps)| (wave, worker, steps)));
        workers.flat_map(|(wave, worker, steps)| steps.iter().map(move |id| (id.as_str(), (wave, worker.as_str())))).collect()
    }
}
