//! `plan.json`, format 1: the whole plan as data. Every other view is derived from it.
//!
//! The shape is a contract: a minor version may add fields, consumers ignore what they do not know. Figures are
//! counts unless the field's name carries a unit.

mod architecture;
mod changes;
mod cluster;
pub mod compact;
mod impact;
mod k3s;
mod kubeadm;
mod kubean;
mod kubespray;
mod ledger;
mod ocboot;
pub mod reports;
mod requirements;
mod step;
mod storage;
mod systemd;
mod wave;

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

pub use architecture::{ArchitectureDocument, DatastoreKind, EndpointKind, InstallerKind};
pub use changes::{AddressChange, ChangeKind, Changes, Component, Effect, EndpointChange, MachineChange, MachineGroup, Role};
pub use cluster::{
    ClusterDocument, DistributionDocument, EtcdApiDocument, EtcdDocument, LoadBalancerDocument, SecretDocument, StaticPodDocument,
    TlsDocument, VirtualIpDocument,
};
pub use impact::{ChangeWindowDocument, Disruption, Impact, Pause, ScheduleDocument};
pub use k3s::{DatastoreDocument, K3sDocument, RuntimeDocument};
pub use kubeadm::{CalicoDocument, JoinDocument, KubeVipDocument, KubeadmDocument, TakesPodsDocument, WorkersOnlyDocument};
pub use kubean::{EtcdDeploymentDocument, KubeanDocument};
pub use kubespray::KubesprayDocument;
pub use ledger::{CandidateDocument, EtcdFrame, ExposureDocument, FrameDocument, VirtualIpFrameDocument};
pub use ocboot::OcbootDocument;
pub use requirements::{AcceptedFinding, Program, Requirements};
pub use step::{ArtifactDocument, Because, Command, OperationDocument, OperationLine, StepDocument, StepWords, Text, Trouble, Words};
pub use storage::{ApplicationDocument, DataDocument, OperatedDocument, OwnerDocument, StorageFrameDocument, VolumeDocument};
pub use systemd::{ComponentDocument, DnsDocument, FlannelDocument, SettingDocument, SystemdDocument};
pub use wave::{WaveDocument, WavePlace};

/// The format's version: `major.minor`. 1.1 added `cluster`, the machines' `leftovers`, and `rollbackLeaves`; 1.2 the distribution
/// `kubean`, `temporary` machines, the machines' `state` and `os`, and the steps' `operation`; 1.3 the distributions
/// `kubeadm` and `systemd`, the load balancer, and etcd's `api`; 1.4 k3s with an embedded `datastore`, ocboot,
/// and `storage`; 1.5 which steps are `destructive`, and the `policy`; 1.6 settings of single machines, and accepted
/// risks in Chinese; 1.7 the `scripts` of the steps; 1.8 the command that says whether an application's
/// volumes are `healed`; 1.9 `schedule`, `phases`, `nodes`, kubeadm's `workersOnly`, and the `impact` of each step; 1.10 stacked etcd,
/// and who answers at the endpoint; 1.11 the `manifest` of keepalived and of the load balancer; 1.12 `changes`, `specVersion`,
/// the `settings` of the plan and of a step, and the `call` of a command; 1.13 `requirements`, `acceptedFindings`, the `checks` of a
/// step, and `inAdvance` of a command; 1.14 `acceptedEntries`; 1.15 the cluster's `architecture`; 1.16 the distribution `kubespray`; 1.17 a
/// machine's `newAddress`, `predecessor` and `newCriSocket`, the `formerAddress` of the virtual IP, and k3s with SQLite; 1.18 `waves`, and
/// their sizes in the `policy`; 1.19 the `operations` of a wave.
pub const FORMAT_VERSION: &str = "1.19";

/// In another major version, a field may keep its name and type, and have another meaning.
fn known_version<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    let version = String::deserialize(deserializer)?;
    if version.starts_with("1.") || compact::is_version(&version) {
        return Ok(version);
    }
    Err(D::Error::custom(format!("unknown `formatVersion` {version:?}")))
}

/// A compiled migration plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct PlanDocument {
    /// `1.<minor>`. A consumer accepts every minor version.
    #[serde(deserialize_with = "known_version")]
    pub format_version: String,
    pub generator: Generator,
    /// The migration's name.
    pub migration: String,
    pub title: String,
    /// `sha256:` and the digest of the spec's text, without a byte order mark and with `\n` at the end of each line.
    pub spec_digest: String,
    pub verdict: VerdictDocument,
    /// What the plan changes in the cluster. Since 1.12.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub changes: Option<Changes>,
    /// Who plays which role at both ends.
    pub topology: TopologyPair,
    /// How the cluster is set up, at both ends alike. Since 1.1.
    pub cluster: ClusterDocument,
    pub machines: IndexMap<String, MachineDocument>,
    /// Applications whose volumes lie on single machines. Since 1.4.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub storage: Vec<ApplicationDocument>,
    /// What the plan had to keep to. Since 1.5.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub policy: Option<PolicyDocument>,
    /// What the spec says about time. Since 1.9.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub schedule: Option<ScheduleDocument>,
    /// The title of each phase that has steps, in their order. Since 1.9.
    #[serde(default)]
    pub phases: IndexMap<String, Text>,
    /// The machines that are nodes before the first step, also those that have failed or take no pods. Since 1.9.
    #[serde(default)]
    pub nodes: Vec<String>,
    /// The `apiVersion` of the spec. With `replank/v1` the scripts of the steps load `lib/`; otherwise each is complete. Since 1.12.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub spec_version: Option<String>,
    /// The variables that the library reads in every step. Since 1.12.
    #[serde(default, skip_serializing_if = "IndexMap::is_empty")]
    pub settings: IndexMap<String, String>,
    /// Findings of `run.sh check` that the spec accepts. Since 1.13.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub accepted_findings: Vec<AcceptedFinding>,
    /// The steps that may run in parallel. Since 1.18.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waves: Vec<WaveDocument>,
    /// The cluster before the first step.
    pub before: FrameDocument,
    /// In the order in which they are done. To do them one at a time is always correct, also in a wave.
    pub steps: Vec<StepDocument>,
    /// The file with the commands of each step, by the step's id; steps of a batch share one. Since 1.7.
    #[serde(default, skip_serializing_if = "IndexMap::is_empty")]
    pub scripts: IndexMap<String, String>,
    /// What the commands need on the workstation and on the machines. Since 1.13.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub requirements: Vec<Requirements>,
}

impl PlanDocument {
    /// A value of `settings`, unless it is empty.
    pub fn setting(&self, name: &str) -> Option<&str> {
        self.settings.get(name).map(String::as_str).filter(|value| !value.is_empty())
    }

    pub fn change_window(&self) -> Option<&ChangeWindowDocument> {
        self.schedule.as_ref()?.change_window.as_ref()
    }

    /// Whether the plan is in format 2, and no `shell` was made for its calls: see [`compact`].
    pub fn is_compact(&self) -> bool {
        compact::is_version(&self.format_version)
    }

    /// Whether the plan has the fields that came with format `1.<minor>`.
    pub fn has_format(&self, minor: u32) -> bool {
        self.format_version.split_once('.').and_then(|(_, own)| own.parse::<u32>().ok()).is_some_and(|own| own >= minor)
    }
}

/// What the people who own a cluster insist on.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct PolicyDocument {
    /// `addThenRemove` or `removeThenAdd`.
    pub order: String,
    /// `learner` or `voter`.
    pub etcd_join: String,
    /// How many members of etcd may fail at any moment.
    pub minimum_etcd_tolerance: u32,
    /// How many workers may join at the same time, if more than one. Since 1.18.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_surge: Option<usize>,
    /// How many workers may be drained, removed or rebuilt at the same time, if more than one. Since 1.18.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_unavailable: Option<usize>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Generator {
    pub name: String,
    pub version: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct VerdictDocument {
    /// Whether before and after every step any one machine may fail without losing etcd's quorum or the API.
    pub survives_any_one_host: bool,
    /// How many etcd members may fail at the worst moment.
    pub lowest_etcd_tolerance: i64,
    /// The steps that reach it.
    pub lowest_at: Vec<String>,
    /// Accepted risks as `<risk> at <step>`.
    pub accepted: Vec<String>,
    /// The same with their arithmetic and the reason that the spec gives.
    pub accepted_risks: Vec<AcceptedRiskDocument>,
    /// How many entries of `accept` these come from, if one of them covers several steps. Since 1.14 of the plan, and 1.2 of the difference.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accepted_entries: Option<usize>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct AcceptedRiskDocument {
    pub risk: String,
    pub step: String,
    pub finding: String,
    /// The finding in Chinese. Since 1.6.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub finding_zh: Option<String>,
    pub reason: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TopologyPair {
    pub source: TopologyDocument,
    pub target: TopologyDocument,
    /// Machines that join first and leave last. Since 1.2.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub temporary: Option<TemporaryDocument>,
}

/// Machines that help out for the length of the migration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct TemporaryDocument {
    pub control_plane: Vec<String>,
    pub workers: Vec<String>,
    pub etcd: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct TopologyDocument {
    pub control_plane: Vec<String>,
    pub workers: Vec<String>,
    pub etcd: Vec<String>,
    pub virtual_ip: Vec<String>,
    /// The address at which workers and the operator reach the API.
    pub api: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct MachineDocument {
    pub address: String,
    /// The address with which the machine joins again. Each step that uses it has the machine's row in its `settings`. Since 1.17.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub new_address: Option<String>,
    /// The machine that has `address` until this one takes it over. Since 1.17.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub predecessor: Option<String>,
    /// The socket of the container runtime with which the machine joins again, if that is another one. Since 1.17.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub new_cri_socket: Option<String>,
    pub ssh: SshDocument,
    /// Since 1.1.
    pub leftovers: LeftoversDocument,
    /// Since 1.2.
    #[serde(default)]
    pub state: StateDocument,
    /// Today's operating system, such as `centos-7.9`, where the spec says it. Since 1.2.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source_os: Option<String>,
    /// The operating system at the target. Since 1.2.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub target_os: Option<String>,
}

/// Whether a machine answers before the first step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum StateDocument {
    #[default]
    Running,
    /// It does not answer, and no step asks it to.
    Failed,
}

/// What to do about an older installation of Kubernetes found on a machine that joins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum LeftoversDocument {
    /// Stop and say what was found.
    Refuse,
    /// Remove it and its own containers.
    Remove,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SshDocument {
    pub user: String,
    pub port: u16,
    /// Where sshd answers, if that is not the machine's `address`. Since 1.6.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
}

/// The JSON Schema of `plan.json`.
pub fn schema() -> serde_json::Value {
    let mut schema = schemars::schema_for!(PlanDocument).to_value();
    if let Some(object) = schema.as_object_mut() {
        object.insert("$id".into(), serde_json::json!("replank/plan.v1.json"));
        object.insert("title".into(), serde_json::json!("replank plan, format 1"));
    }
    schema
}
