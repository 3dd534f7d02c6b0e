//! Which roles each machine has at a moment of the plan.
//!
//! Worked out from the actions alone: the verifier's own state is richer, and is not asked. Does not know what a role needs.

use std::collections::BTreeMap;

use crate::ir::{Action, CutoverAction, EndpointAction, EtcdAction, MachineRole, NodeAction};
use crate::model::{MachineName, Migration};

/// What a machine can be to a cluster, as far as it needs something for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    EtcdMember,
    ControlPlane,
    /// Runs a kubelet that belongs to the cluster.
    Node,
    VirtualIp,
    LoadBalancer,
}

impl Role {
    pub const ALL: &'static [Role] = &[Role::EtcdMember, Role::ControlPlane, Role::Node, Role::VirtualIp, Role::LoadBalancer];

    /// Ends the sentence "this machine is …".
    pub fn words(self) -> &'static str {
        match self {
            Role::EtcdMember => "an etcd member",
            Role::ControlPlane => "a control plane",
            Role::Node => "a node",
            Role::VirtualIp => "a candidate for the virtual IP",
            Role::LoadBalancer => "a load balancer",
        }
    }

    fn bit(self) -> u8 {
        match self {
            Role::EtcdMember => 1,
            Role::ControlPlane => 2,
            Role::Node => 4,
            Role::VirtualIp => 8,
            Role::LoadBalancer => 16,
        }
    }
}

/// The roles of one machine.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Set(u8);

impl Set {
    pub fn contains(self, role: Role) -> bool {
        self.0 & role.bit() != 0
    }

    pub fn with(self, other: Set) -> Set {
        Set(self.0 | other.0)
    }

    pub fn without(self, other: Set) -> Set {
        Set(self.0 & !other.0)
    }

    pub fn iter(self) -> impl Iterator<Item = Role> {
        Role::ALL.iter().copied().filter(move |role| self.contains(*role))
    }
}

/// The roles of all machines at one moment.
#[derive(Debug, Clone, Default)]
pub struct Roles(BTreeMap<MachineName, Set>);

impl Roles {
    /// Before the first step. A machine that has failed has no role that anybody could take something from.
    pub fn of(migration: &Migration) -> Self {
        let (source, architecture) = (&migration.source, migration.architecture());
        let mut roles = Self::default();
        let servers = source.control_plane.iter().map(|role| &role.value);
        let workers = source.workers.iter().map(|role| &role.value);
        let nodes = servers.clone().filter(|_| architecture.control_planes_are_nodes()).chain(workers);
        let balancers = migration.balancers(source).iter().map(|role| &role.value);
        source.etcd.iter().for_each(|role| roles.give(&role.value, Role::EtcdMember));
        source.virtual_ip.iter().for_each(|role| roles.give(&role.value, Role::VirtualIp));
        servers.for_each(|machine| roles.give(machine, Role::ControlPlane));
        nodes.for_each(|machine| roles.give(machine, Role::Node));
        balancers.for_each(|machine| roles.give(machine, Role::LoadBalancer));
        roles.0.retain(|machine, _| !migration.is_failed(machine));
        roles
    }

    pub fn of_machine(&self, machine: &MachineName) -> Set {
        self.0.get(machine).copied().unwrap_or_default()
    }

    fn give(&mut self, machine: &MachineName, role: Role) {
        let roles = self.0.entry(machine.clone()).or_default();
        *roles = roles.with(Set(role.bit()));
    }

    fn end(&mut self, machine: &MachineName, ended: &[Role]) {
        let ended = ended.iter().fold(Set::default(), |set, role| set.with(Set(role.bit())));
        if let Some(roles) = self.0.get_mut(machine) {
            *roles = roles.without(ended);
        }
    }

    /// As it is after the action.
    pub fn change(&mut self, action: &Action, migration: &Migration) {
        let architecture = migration.architecture();
        match action {
            Action::Etcd(EtcdAction::AddMember { machine, .. }) => self.give(machine, Role::EtcdMember),
            Action::Etcd(EtcdAction::RemoveMember { machine, .. }) => self.end(machine, &[Role::EtcdMember]),
            Action::Node(NodeAction::AddControlPlane { machine, .. }) => self.join(machine, MachineRole::ControlPlane),
            Action::Node(NodeAction::DemoteControlPlane { machine }) => {
                self.end(machine, &[Role::ControlPlane, Role::LoadBalancer, Role::VirtualIp])
            }
            Action::Cutover(CutoverAction::HandOverControlPlane { from, to, .. }) => {
                self.end(from, &[Role::ControlPlane]);
                self.give(to, Role::ControlPlane);
            }
            Action::Endpoint(EndpointAction::StartLoadBalancer { machine, .. }) => self.give(machine, Role::LoadBalancer),
            Action::Endpoint(EndpointAction::StartVirtualIp { machine, .. }) => self.give(machine, Role::VirtualIp),
            Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }) => {
                leaving.iter().for_each(|machine| self.let_go(machine, migration))
            }
            Action::Node(NodeAction::AddWorker { machine, .. }) => self.give(machine, Role::Node),
            Action::Node(NodeAction::Remove { machine, .. }) => {
                self.end(machine, &[Role::Node, Role::ControlPlane, Role::VirtualIp, Role::LoadBalancer]);
            }
            Action::Node(NodeAction::Join { machine, roles, .. }) => {
                roles.iter().for_each(|role| self.join(machine, *role));
                if architecture.virtual_ip_comes_with_servers() && roles.contains(&MachineRole::ControlPlane) {
                    self.give(machine, Role::VirtualIp);
                }
            }
            Action::Node(NodeAction::Leave { machine, .. }) => self.end(machine, Role::ALL),
            Action::Host(_)
            | Action::Config(_)
            | Action::Inventory(_)
            | Action::Etcd(EtcdAction::RewriteUnit { .. } | EtcdAction::Verify { .. })
            | Action::Endpoint(
                EndpointAction::VerifyVirtualIp { .. }
                | EndpointAction::ReconfigureVirtualIp { .. }
                | EndpointAction::ReconfigureLoadBalancer { .. }
                | EndpointAction::AwaitLoadBalancer { .. },
            )
            | Action::Node(
                NodeAction::RepointControlPlane { .. } | NodeAction::RewriteServerConfig { .. } | NodeAction::RepointWorker { .. },
            )
            | Action::Cutover(
                CutoverAction::InstallControlPlane { .. }
                | CutoverAction::RepointNodes { .. }
                | CutoverAction::StartControllers { .. }
                | CutoverAction::RollDns { .. },
            )
            | Action::FenceMachine { .. }
            | Action::RecoverVolume { .. }
            | Action::RunHook { .. } => {}
        }
    }

    /// No candidate any more, and no load balancer where nobody comes to it afterwards.
    fn let_go(&mut self, machine: &MachineName, migration: &Migration) {
        self.end(machine, &[Role::VirtualIp]);
        if !migration.is_balancer(&migration.target, machine) {
            self.end(machine, &[Role::LoadBalancer]);
        }
    }

    fn join(&mut self, machine: &MachineName, role: MachineRole) {
        match role {
            MachineRole::ControlPlane => {
                self.give(machine, Role::ControlPlane);
                self.give(machine, Role::Node);
            }
            MachineRole::Worker => self.give(machine, Role::Node),
            MachineRole::EtcdMember => self.give(machine, Role::EtcdMember),
        }
    }
}
