//! The time of a migration: the change window, and the team's estimates.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::word;

/// The change window, and your estimates of how long steps take. `replank page` shows them; they change no step.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Schedule {
    /// The time in which the migration must be done.
    pub change_window: Option<ChangeWindow>,
    /// How long one step takes. A key is a step such as `20-back-up/etcd`, a phase such as `add-workers` for each of its steps, or
    /// `default` for all other steps.
    #[serde(default)]
    #[schemars(schema_with = "by_step")]
    pub estimates: IndexMap<word::StepPath, word::Duration>,
}

/// The time in which the migration must be done.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct ChangeWindow {
    /// When the window begins. The text is shown as you write it.
    pub begins: Option<word::Prose>,
    /// The length of the window.
    pub duration: word::Duration,
}

fn by_step(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
    super::by_key::<word::StepPath, word::Duration>(generator)
}
