//! The table of waves in the review and the runbook, and the playbook that runs them.

use std::collections::BTreeMap;

use indexmap::{IndexMap, IndexSet};
use serde_json::{Value, json};

use crate::format::{PlanDocument, StepDocument, WaveDocument, WavePlace};

/// A row for each wave, with the numbers of its first and last step.
pub fn rows<'a>(plan: &PlanDocument, steps: impl Iterator<Item = &'a StepDocument>) -> Vec<Value> {
    if plan.waves.is_empty() {
        return Vec::new();
    }
    let numbers: BTreeMap<&String, usize> = steps.map(|step| &step.id).zip(1..).collect();
    let row = |wave: &WaveDocument| {
        let first = *wave.workers.values().flatten().filter_map(|id| numbers.get(id)).min()?;
        Some(json!({
            "number": wave.number, "first": first, "last": first + wave.count_of_steps() - 1, "title": plan.phases.get(&wave.phase)?,
            "has_operations": !wave.operations.is_empty(),
            "zone": wave.zone, "pauses": wave.pauses_before, "workers": wave.workers.keys().collect::<Vec<_>>(),
        }))
    };
    plan.waves.iter().filter_map(row).collect()
}

/// Each import of `wave.yml` runs the steps before a part of a wave, and then that part.
pub fn playbook(places: &[Option<WavePlace<'_>>]) -> Value {
    let mut parts = IndexMap::<String, IndexSet<&str>>::new();
    for place in places.iter().flatten() {
        parts.entry(place.label()).or_default().insert(place.worker);
    }
    let import = |(label, workers)| json!({ "import_playbook": "wave.yml", "vars": { "replank_wave": label, "replank_workers": workers } });
    parts.iter().map(import).chain([json!({ "import_playbook": "steps.yml" })]).collect()
}
