//! What the owners insist on, as written: policy, accepted risks, steps of their own.
//!
//! Does not know the steps of the plan, nor the names of risks.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::word;

/// What must hold during the migration, and in which order machines are replaced.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Policy {
    /// Whether a new machine joins before the machine that it replaces leaves. With external etcd, control planes are always added
    /// first. The replacement of a failed etcd member always joins before a running member leaves.
    #[serde(default)]
    pub order: Order,
    /// How etcd is changed.
    #[serde(default)]
    pub etcd: EtcdPolicy,
    /// How many members of etcd may fail at every moment of the migration without a loss of quorum. Three members tolerate one failure,
    /// five tolerate two. Where the source tolerates fewer, the plan keeps what the source has.
    #[serde(default = "minimum_etcd_tolerance")]
    #[schemars(range(min = 0, max = 3))]
    pub minimum_etcd_tolerance: u32,
    /// How many workers join at the same time: a number, or a percentage of the workers of `target`, rounded up. A wave has at most
    /// 50 workers. Default: 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_surge: Option<WaveSize>,
    /// How many workers are drained, removed or rebuilt at the same time: a number, or a percentage of the workers of `source`, rounded
    /// down to at least 1. A wave has at most 50 workers. Default: 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_unavailable: Option<WaveSize>,
}

/// A number of workers, or a percentage such as `25%`.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum WaveSize {
    Count(#[schemars(range(min = 1, max = 100_000))] u32),
    Percentage(word::Percentage),
}

fn minimum_etcd_tolerance() -> u32 {
    1
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            order: Order::default(),
            etcd: EtcdPolicy::default(),
            minimum_etcd_tolerance: minimum_etcd_tolerance(),
            max_surge: None,
            max_unavailable: None,
        }
    }
}

/// The order in which machines are replaced.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Order {
    /// The new machine joins first.
    #[default]
    AddThenRemove,
    /// The old machine leaves first, where both cannot run at the same time.
    RemoveThenAdd,
}

/// How etcd is changed.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct EtcdPolicy {
    /// How a new member joins etcd.
    #[serde(default)]
    pub join: EtcdJoin,
}

/// How a new member joins etcd.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum EtcdJoin {
    /// The member copies the data first and then becomes a voter; needs etcd 3.4 or later.
    #[default]
    Learner,
    /// The member counts for quorum at once, before it has started.
    Voter,
}

/// A risk that you accept at one step.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Accept {
    /// The name of the risk, as `replank check` prints it.
    pub risk: word::Label,
    /// The step at which you accept it, such as `30-grow-etcd/phy-1`, or a phase with all its steps, such as `30-grow-etcd`.
    pub at: word::StepPath,
    /// Why you accept it. The reason is shown in the review and in the runbook.
    pub reason: word::Prose,
}

/// A finding of `run.sh check` that you accept.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct AcceptFinding {
    /// Its name, such as `host-path/monitoring/prometheus`. `host-path/monitoring` accepts all findings whose names continue after a slash.
    pub name: word::FindingName,
    /// Why you accept it. The reason is shown in the review and in the runbook.
    pub reason: word::Prose,
}

/// A step of your own.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Hook {
    /// The name of the step.
    pub id: word::Label,
    /// The place of the step in the plan.
    pub at: HookAt,
    /// Where the commands run: `workstation`, or the name of a machine.
    pub on: String,
    /// The title of the step in the runbook.
    pub title: HookTitle,
    /// Commands that must succeed before `run` starts.
    #[serde(default)]
    pub preconditions: Vec<Command>,
    /// The commands of the step.
    #[schemars(length(min = 1))]
    pub run: Vec<Command>,
    /// Commands that must succeed after `run`, before the next step begins.
    #[serde(default)]
    pub verify: Vec<Command>,
    /// Commands that undo the step.
    #[serde(default)]
    pub rollback: Vec<Command>,
}

/// The place of a step in the plan. Write exactly one of `before` and `after`, with a phase such as `grow-etcd` or a step such as
/// `30-grow-etcd/phy-1`. `REVIEW.md` of the plan lists its steps, each with its phase before the slash.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(extend("minProperties" = 1, "maxProperties" = 1))]
pub struct HookAt {
    /// The phase or step before which the hook runs.
    pub before: Option<String>,
    /// The phase or step after which the hook runs.
    pub after: Option<String>,
}

/// One text for both languages of the runbook, or a mapping with `en` and `zh`.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(untagged)]
pub enum HookTitle {
    Text(word::Prose),
    Translated(Translations),
}

/// A title by language. Where one is missing, the runbook shows the other.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schemars(extend("minProperties" = 1))]
pub struct Translations {
    /// The title in English.
    pub en: Option<word::Prose>,
    /// The title in Chinese.
    pub zh: Option<word::Prose>,
}

/// A command of your own. It is copied into the plan unchanged.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
pub struct Command {
    /// The command for bash. It may have several lines.
    #[schemars(extend("pattern" = "\\S", "patternErrorMessage" = "expected a command"))]
    pub shell: String,
    /// A POSIX extended regular expression, as `grep -E` reads it. A line of the output must match it.
    pub expect: Option<String>,
    /// How many seconds the command may take, with all its retries.
    #[serde(default = "timeout_seconds")]
    #[schemars(range(min = 1, max = 86400))]
    pub timeout_seconds: u32,
    /// Repeat the command at this interval, in seconds, until it succeeds or `timeoutSeconds` is over. Without it the command runs once.
    #[schemars(range(min = 1, max = 3600))]
    pub retry_every_seconds: Option<u32>,
}

fn timeout_seconds() -> u32 {
    120
}
