//! What a step means for the people around it, as data: which machines it is about, whether one may pause, what users notice.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ExposureDocument, FrameDocument, StepDocument};

/// What a step means for machines, operators and users. Since 1.9.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Impact {
    /// The machines that the step is about.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub machines: Vec<String>,
    /// Machines that are nodes after the step, and were none before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub joins: Vec<String>,
    /// Machines that were nodes before the step, and are none after it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub leaves: Vec<String>,
    /// The operating system that is installed on `machines`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub installs: Option<String>,
    pub pause: Pause,
    /// What users of the cluster may notice.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub disruptions: BTreeSet<Disruption>,
    /// How long the spec expects the step to take.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub estimated_seconds: Option<u32>,
}

impl Impact {
    /// Of a step that is about no machine, and that nobody notices.
    pub const NONE: Self = Self {
        machines: Vec::new(),
        joins: Vec::new(),
        leaves: Vec::new(),
        installs: None,
        pause: Pause::Yes,
        disruptions: BTreeSet::new(),
        estimated_seconds: None,
    };
}

impl StepDocument {
    /// Whether the step waits until a person has switched a machine off, reinstalled it, changed its address, or changed an unmanaged load
    /// balancer.
    pub fn waits_for_a_person(&self) -> bool {
        const FOUR_HOURS: u32 = 14_400;
        match self.verb() {
            // Not for a machine that has its address already, or whose node the step stops. An outline has no commands.
            "machine.fence" | "machine.change-address" => {
                self.run.is_empty() || self.run.iter().any(|command| command.timeout_seconds >= FOUR_HOURS)
            }
            verb => matches!(verb, "machine.reinstall" | "machine.take-over-address" | "load-balancer.await"),
        }
    }
}

/// Whether the migration may pause after a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Pause {
    Yes,
    /// Yes, but etcd lacks a member meanwhile, or no pod is scheduled.
    Degraded,
    No,
}

impl Pause {
    /// As far as the ledger says it. `usual` is the lower one of etcd's tolerances at the source and at the target.
    pub fn by_the_ledger(after: &FrameDocument, usual: i64, controllers_run: bool) -> Self {
        if controllers_run && after.etcd.tolerance >= usual { Self::Yes } else { Self::Degraded }
    }
}

/// Something that users of the cluster may notice, the most serious first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Disruption {
    /// A volume is recreated, and nothing fills it again.
    DataDiscarded,
    /// No API server runs, or etcd has no quorum.
    ApiUnavailable,
    /// An application of `storage` has fewer volumes than it needs.
    ApplicationUnavailable,
    /// Pods and Services are unreachable for moments.
    NetworkInterrupted,
    /// After the step no scheduler and no controller runs.
    SchedulingStopped,
    /// The API may not respond for moments, while programs restart.
    ApiInterrupted,
    /// The virtual IP may move to another machine, which breaks connections to it.
    VirtualIpMoves,
    /// A node is drained.
    PodsEvicted,
    /// Never written. A consumer reads a value of a later format as this one.
    #[serde(other)]
    Other,
}

impl Disruption {
    /// What an accepted risk causes although no machine fails, where a row need not show it.
    pub fn of_risk(name: &str) -> Option<Self> {
        match name {
            "api-outage" => Some(Self::ApiUnavailable),
            "etcd-restart" => Some(Self::ApiInterrupted),
            "data-loss" => Some(Self::DataDiscarded),
            _ => None,
        }
    }

    /// Those that the row of a step shows. `holders` may hold the virtual IP before the step.
    pub fn in_row<'a>(
        mut holders: impl Iterator<Item = &'a str>,
        after: &FrameDocument,
        during: Option<&ExposureDocument>,
    ) -> BTreeSet<Self> {
        let (servers, tolerance) = (during.map(|during| during.api_servers), during.map(|during| during.etcd_tolerance));
        let has_no_api = after.api_servers.is_empty() || after.etcd.tolerance < 0 || servers == Some(0) || tolerance.unwrap_or(0) < 0;
        let lacks_volumes = after.storage.iter().any(|storage| {
            let fewest = during.and_then(|during| during.storage.get(&storage.application));
            fewest.into_iter().chain([&storage.there.len()]).any(|there| *there < storage.needs)
        });
        let moves = holders.any(|holder| !after.holders().iter().any(|now| now == holder));
        let all = [(Self::ApiUnavailable, has_no_api), (Self::ApplicationUnavailable, lacks_volumes), (Self::VirtualIpMoves, moves)];
        all.into_iter().filter_map(|(disruption, holds)| holds.then_some(disruption)).collect()
    }
}

/// What the spec says about time. Since 1.9.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ScheduleDocument {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub change_window: Option<ChangeWindowDocument>,
    /// By the keys of the spec. Each step has the one that applies to it.
    pub estimated_seconds: BTreeMap<String, u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChangeWindowDocument {
    /// Free text.
    pub begins: Option<String>,
    pub seconds: u32,
}
