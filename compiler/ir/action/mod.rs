//! The closed list of things that a plan can do to a cluster, in groups.
//!
//! An action names a change, never a tool. Each has one effect in `verify/effects`. `Etcd`, `Endpoint` and the actions outside of a group
//! are lowered once for all distributions; a distribution lowers the other groups that it supports.

mod config;
mod cutover;
mod endpoint;
mod etcd;
mod host;
mod inventory;
mod local_volume;
mod node;

use std::fmt;

use crate::model::{HookId, Label, MachineName, ObjectName};

pub use config::ConfigAction;
pub use cutover::CutoverAction;
pub use endpoint::EndpointAction;
pub use etcd::EtcdAction;
pub use host::HostAction;
pub use inventory::InventoryAction;
pub(crate) use local_volume::VolumeAction;
pub use node::NodeAction;

/// What a machine can be to a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MachineRole {
    ControlPlane,
    Worker,
    EtcdMember,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Action {
    Etcd(EtcdAction),
    Endpoint(EndpointAction),
    Host(HostAction),
    Node(NodeAction),
    Config(ConfigAction),
    Cutover(CutoverAction),
    Inventory(InventoryAction),
    /// The operator confirms that a failed machine cannot start again.
    FenceMachine {
        machine: MachineName,
    },
    /// Recreates a volume of `from`, which leaves or has failed, empty on the node `to`, and waits until the application has healed it.
    /// With the claim `*`, it is an action on the entry `application` of `localVolumes`, which `verb` names.
    RecoverVolume {
        application: Label,
        claim: ObjectName,
        from: MachineName,
        to: MachineName,
    },
    /// A step that the spec defines.
    RunHook {
        hook: HookId,
    },
}

impl Action {
    /// The machine that the action changes, if it is exactly one.
    pub fn machine(&self) -> Option<&MachineName> {
        match self {
            Self::Etcd(action) => action.machine(),
            Self::Endpoint(action) => action.machine(),
            Self::Host(action) => action.machine(),
            Self::Node(action) => action.machine(),
            Self::Config(action) => action.machine(),
            Self::Cutover(action) => action.machine(),
            Self::FenceMachine { machine } => Some(machine),
            Self::RecoverVolume { .. } => self.on_local_volume()?.machine(),
            Self::Inventory(_) | Self::RunHook { .. } => None,
        }
    }

    /// The machine that has its new address from this action on, if it gets one.
    pub fn readdressed(&self) -> Option<&MachineName> {
        if let Self::Host(HostAction::ChangeAddress { machine } | HostAction::Reinstall { machine, .. }) = self {
            Some(machine)
        } else {
            None
        }
    }

    /// All machines that the action changes or verifies.
    pub fn machines(&self) -> Vec<&MachineName> {
        match self {
            Self::Endpoint(
                EndpointAction::VerifyVirtualIp { candidates: machines, .. } | EndpointAction::HandOverVirtualIp { leaving: machines },
            )
            | Self::Cutover(CutoverAction::RepointNodes { nodes: machines, .. }) => machines.iter().collect(),
            Self::Cutover(CutoverAction::HandOverControlPlane { from, to, .. }) => vec![from, to],
            Self::RecoverVolume { to, .. } => self.on_local_volume().map_or_else(|| vec![to], VolumeAction::machines),
            other => other.machine().into_iter().collect(),
        }
    }

    /// Whether the action removes a member, a node, a control plane, a volume or the files of a machine. The commands of a hook are not
    /// analyzed, and the removal of leftovers is decided when the step is lowered.
    pub fn is_destructive(&self) -> bool {
        match self {
            Self::Etcd(action) => action.is_destructive(),
            Self::Endpoint(action) => action.is_destructive(),
            Self::Host(action) => action.is_destructive(),
            Self::Node(action) => action.is_destructive(),
            Self::Cutover(action) => action.is_destructive(),
            Self::RecoverVolume { .. } => self.on_local_volume().is_none_or(VolumeAction::is_destructive),
            Self::FenceMachine { .. } | Self::Config(ConfigAction::ConvertDatastore { .. }) => true,
            Self::Config(_) | Self::Inventory(_) | Self::RunHook { .. } => false,
        }
    }

    /// The action's name in `plan.json`, without its object: `etcd.add`.
    pub fn verb(&self) -> &'static str {
        match self {
            Self::Etcd(action) => action.verb(),
            Self::Endpoint(action) => action.verb(),
            Self::Host(action) => action.verb(),
            Self::Node(action) => action.verb(),
            Self::Config(action) => action.verb(),
            Self::Cutover(action) => action.verb(),
            Self::Inventory(action) => action.verb(),
            Self::FenceMachine { .. } => "machine.fence",
            Self::RecoverVolume { .. } => self.on_local_volume().map_or("volume.recover", VolumeAction::verb),
            Self::RunHook { .. } => "hook.run",
        }
    }
}

impl fmt::Display for Action {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let listed = |names: Vec<&MachineName>| names.into_iter().map(MachineName::as_str).collect::<Vec<_>>().join(", ");
        let object = match self {
            Self::Config(ConfigAction::RepointNetwork { datastore: names } | ConfigAction::PublishControlPlane { servers: names, .. })
            | Self::Endpoint(EndpointAction::AwaitLoadBalancer { upstreams: names })
            | Self::Inventory(InventoryAction::Reorder { control_plane: names, .. }) => listed(names.iter().collect()),
            Self::Cutover(CutoverAction::RollDns { server, .. })
            | Self::Config(ConfigAction::MoveEndpoint { to: server })
            | Self::Inventory(InventoryAction::RepointBootstrap { to: server }) => server.to_string(),
            Self::Inventory(InventoryAction::ImportPackages { os }) => os.to_string(),
            Self::RunHook { hook } => hook.to_string(),
            Self::RecoverVolume { application, claim, .. } if claim.is_all() => format!("{application}, {}", listed(self.machines())),
            Self::RecoverVolume { application, claim, .. } => format!("{application}, {claim}"),
            other => listed(other.machines()),
        };
        write!(formatter, "{}({object})", self.verb())
    }
}
