//! The whole migration, resolved.
//!
//! Does not decide anything: the difference of the two topologies is `plan`'s business.

use std::collections::BTreeMap;

use indexmap::IndexMap;

use super::{
    Application, Architecture, Cluster, Expression, HookId, InPlace, JoinAddress, Machine, MachineName, MachineState, Membership,
    MigrationName, Policy, Schedule, Topology, WorkerAccess,
};
use crate::source::{Located, Place};

#[derive(Debug, Clone)]
pub struct Migration {
    pub spec_version: SpecVersion,
    pub name: MigrationName,
    /// Free text; reaches only prose.
    pub title: String,
    pub cluster: Cluster,
    /// Sorted by name: a map of the spec has no order.
    pub machines: IndexMap<MachineName, Machine>,
    pub source: Topology,
    pub target: Topology,
    /// Machines that join first and leave last. None of them has a role at either end.
    pub temporary: Temporary,
    /// Who stays may be configured for the machines of an earlier moment: an earlier plan was carried out in part.
    pub unsettled: bool,
    pub policy: Policy,
    /// Applications whose volumes lie on single machines.
    pub storage: Vec<Application>,
    pub acceptances: Vec<Acceptance>,
    /// The reason for each accepted finding of `run.sh check`, by its name.
    pub accepted_findings: BTreeMap<String, String>,
    pub hooks: Vec<Hook>,
    pub schedule: Schedule,
    pub access: super::Access,
}

/// The `apiVersion` of the spec. Both versions have the same keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SpecVersion {
    /// Each `step.sh` contains the functions that it calls.
    V1alpha1,
    /// Each `step.sh` loads them from the library of the plan.
    V1,
}

impl SpecVersion {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::V1alpha1 => "replank/v1alpha1",
            Self::V1 => "replank/v1",
        }
    }
}

impl Migration {
    pub fn architecture(&self) -> &Architecture {
        &self.cluster.architecture
    }

    pub(crate) fn in_place(&self) -> Option<InPlace> {
        self.source.in_place
    }

    /// The spec names another address for clients than they have, and they are told of one by one. Who has the virtual IP keeps it.
    pub fn names_another_join_address(&self) -> bool {
        let (source, target) = (&self.source.join_address, &self.target.join_address);
        let is_written = target.place.pointer.ends_with("/joinAddress");
        let architecture = self.architecture();
        let are_told = architecture.worker_access() == WorkerAccess::JoinAddress && !architecture.has_single_api_server();
        are_told && is_written && source.value != target.value && source.value != JoinAddress::VirtualIp
    }

    /// Whether clients that stay are given the target's address: one may use a control plane that leaves, whatever the source's join address
    /// says, or there is a new address for all. Another one that the spec names is for all as well, and so is one of which an earlier plan had no
    /// time to tell them.
    pub fn gives_clients_an_address(&self) -> bool {
        let (source, target) = (&self.source, &self.target);
        let uses_a_machine = match &source.join_address.value {
            JoinAddress::VirtualIp | JoinAddress::OwnProxy | JoinAddress::LoadBalancer => false,
            JoinAddress::FormerEndpoint => return false,
            JoinAddress::Machine(_) => true,
        };
        let is_new = source.virtual_ip.is_empty() && target.join_address.value == JoinAddress::VirtualIp;
        let was_interrupted = self.unsettled && source.join_address.value != target.join_address.value;
        self.names_another_join_address() || uses_a_machine && (is_new || self.loses_an_api_address() || was_interrupted)
    }

    /// The control plane at which a moving endpoint is before the first step.
    pub fn moving_endpoint(&self) -> Option<&MachineName> {
        let JoinAddress::Machine(server) = &self.source.join_address.value else { return None };
        self.architecture().endpoint_moves().then_some(server)
    }

    /// The machines that run a load balancer at one end.
    pub fn balancers<'t>(&self, end: &'t Topology) -> &'t [Located<MachineName>] {
        match (&self.cluster.balancer, &end.balancers) {
            (Some(_), Some(listed)) => listed,
            (Some(balancer), None) if balancer.has_own_machines || end.virtual_ip.is_empty() => &end.virtual_ip,
            (Some(_), None) => &end.control_plane,
            (None, _) => &[],
        }
    }

    pub fn is_balancer(&self, end: &Topology, machine: &MachineName) -> bool {
        self.balancers(end).iter().any(|role| role.value == *machine)
    }

    /// Whether a load balancer is known to run on a machine of the source. An earlier plan may have stopped those of candidates that left: of an
    /// unsettled cluster only those count to which the virtual IP leads, and those that stay, unless the spec lists them.
    pub fn has_balancer(&self, machine: &MachineName) -> bool {
        let (source, target) = (&self.source, &self.target);
        let is_known = !self.unsettled || source.balancers.is_some();
        self.is_balancer(source, machine) && (is_known || source.is_virtual_ip_candidate(machine) || target.is_control_plane(machine))
    }

    /// Whether load balancers and the virtual IP are changed with each control plane that joins or leaves, instead of once for all.
    pub fn endpoint_follows_each_server(&self) -> bool {
        let (architecture, source) = (self.architecture(), &self.source);
        let is_away = |name: &MachineName| self.is_rebuilt(name) || self.successor(name).is_some();
        let is_new = source.virtual_ip.is_empty();
        match architecture.membership() {
            Membership::Stacked => {
                let candidates = if is_new { &self.target.virtual_ip } else { &source.virtual_ip };
                let may_be_away = |name: &MachineName| is_away(name) || self.predecessor(name).is_some_and(|old| !self.is_failed(old));
                let rebuilds_a_candidate = candidates.iter().any(|role| may_be_away(&role.value) && !self.is_failed(&role.value));
                // A worker that becomes a control plane waits for new workers, so it cannot take the virtual IP before them.
                let all_wait = !self.target.virtual_ip.is_empty()
                    && self.target.virtual_ip.iter().all(|role| self.changes_node_role(&role.value))
                    && self.target.workers.iter().chain(&self.temporary.workers).any(|role| !source.is_node(&role.value));
                let must =
                    architecture.control_planes_use_endpoint() || self.cluster.balancer.is_some() || rebuilds_a_candidate || all_wait;
                must && !architecture.virtual_ip_comes_with_servers()
            }
            Membership::Separate => {
                let starts_the_endpoint = is_new && !self.target.virtual_ip.is_empty() && architecture.former_endpoint().is_some();
                starts_the_endpoint
                    || architecture.endpoint_moves()
                    || !self.temporary.control_plane.is_empty()
                    || source.control_plane.iter().any(|role| is_away(&role.value))
            }
            Membership::Inventory => false,
        }
    }

    /// Of a machine that becomes a control plane: whether it is a worker of the source, and stays a node meanwhile.
    pub(crate) fn is_promoted_in_place(&self, machine: &MachineName) -> bool {
        self.source.is_node(machine) && !self.rejoins(machine)
    }

    /// Whether the machine is a control plane of the source that takes pods, where those of the source do.
    pub fn source_takes_pods(&self, machine: &MachineName) -> bool {
        self.source.is_control_plane(machine) && !self.architecture().tainted.contains(machine)
    }

    /// Whether the machine has a role at both ends, and is reinstalled or gets another address or runtime in between. With an installer,
    /// a node also gets another role in this way.
    pub fn is_rebuilt(&self, machine: &MachineName) -> bool {
        let stays = || self.source.has_role(machine) && self.target.has_role(machine) && self.in_place().is_none();
        self.machines.get(machine).is_some_and(Machine::is_rebuilt) && stays()
            || self.architecture().has_inventory() && self.changes_node_role(machine)
    }

    /// Whether a worker becomes a control plane, or the reverse.
    fn changes_node_role(&self, machine: &MachineName) -> bool {
        let (source, target) = (&self.source, &self.target);
        source.is_control_plane(machine) != target.is_control_plane(machine) && source.is_node(machine) && target.is_node(machine)
    }

    /// Whether the machine only gets a new operating system while it is out of the cluster. An installer goes on listing it then.
    pub fn is_reinstalled_in_place(&self, machine: &MachineName) -> bool {
        self.is_reinstalled(machine) && !self.changes_address(machine)
    }

    /// Whether the virtual IP has another address in the target.
    pub fn moves_virtual_ip(&self) -> bool {
        self.cluster.virtual_ip.as_ref().is_some_and(|virtual_ip| virtual_ip.former.is_some())
    }

    /// Whether keepalived on the machine has the old address of a virtual IP that moves, before or after the machine gets its new address.
    pub fn has_former_virtual_ip(&self, machine: &MachineName, has_moved: bool) -> bool {
        let former = self.cluster.virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.former.as_ref());
        former.zip(self.machines.get(machine)).is_some_and(|(former, machine)| {
            former.address.value.contains(if has_moved { machine.target_address() } else { machine.address })
        })
    }

    /// Whether the machine has a role at both ends, and is reinstalled in between.
    pub fn is_reinstalled(&self, machine: &MachineName) -> bool {
        self.machines.get(machine).is_some_and(Machine::is_installed_anew) && self.is_rebuilt(machine)
    }

    pub fn changes_address(&self, machine: &MachineName) -> bool {
        self.machines.get(machine).is_some_and(|machine| machine.new_address.is_some())
    }

    /// The machine whose address this one takes over.
    pub fn predecessor(&self, machine: &MachineName) -> Option<&MachineName> {
        self.machines.get(machine)?.predecessor.as_ref()
    }

    /// The machine that takes over the address of this one.
    pub fn successor(&self, machine: &MachineName) -> Option<&MachineName> {
        self.machines.get(machine)?.successor.as_ref()
    }

    /// Whether the API server of this machine of the source leaves its address, so that steps must repoint its clients.
    pub fn gives_up_api_address(&self, machine: &MachineName) -> bool {
        !self.target.is_control_plane(machine) || self.changes_address(machine) && self.in_place().is_none()
    }

    /// Whether that is true of any control plane of the source.
    pub fn loses_an_api_address(&self) -> bool {
        self.source.control_plane.iter().any(|role| self.gives_up_api_address(&role.value))
    }

    /// Whether the machine leaves as a worker and joins as a control plane, or the reverse. With other memberships, roles change in other ways.
    pub fn rejoins_in_another_role(&self, machine: &MachineName) -> bool {
        let architecture = self.architecture();
        (architecture.membership() == Membership::Stacked || architecture.nodes_have_passwords()) && self.changes_node_role(machine)
    }

    /// Whether the machine leaves the cluster and joins it again.
    pub fn rejoins(&self, machine: &MachineName) -> bool {
        self.is_rebuilt(machine) || self.rejoins_in_another_role(machine)
    }

    /// Whether the machine does not answer from the start.
    pub fn is_failed(&self, machine: &MachineName) -> bool {
        self.machines.get(machine).is_some_and(|machine| machine.state == MachineState::Failed)
    }

    /// Whether the node has failed, and its machine responds to ssh and joins again with its installation.
    pub(crate) fn has_dropped_out(&self, machine: &MachineName) -> bool {
        self.machines.get(machine).is_some_and(Machine::is_reset_after_failure) && self.is_rebuilt(machine)
    }

    /// Whether the first phase takes this failed node out of an installer's inventory, so that no playbook removes it: it has dropped out, or a
    /// recovery has removed its etcd member, which `remove-node.yml` of kubespray v2.27 to v2.30 does not accept.
    pub(crate) fn is_removed_without_installer(&self, machine: &MachineName) -> bool {
        let source = &self.source;
        let had_member =
            || self.unsettled && source.is_control_plane(machine) && source.etcd.iter().any(|role| source.is_control_plane(&role.value));
        self.architecture().has_inventory()
            && self.is_failed(machine)
            && !source.is_etcd_member(machine)
            && (self.has_dropped_out(machine) || had_member())
    }

    /// Whether the machine holds the virtual IP only during the plan.
    pub(crate) fn is_temporary_candidate(&self, machine: &MachineName) -> bool {
        self.target.temporary_candidates.iter().any(|entry| entry.value == *machine)
    }

    /// Whether the machine is a candidate for the virtual IP in the target, or meanwhile.
    pub(crate) fn becomes_candidate(&self, machine: &MachineName) -> bool {
        self.target.is_virtual_ip_candidate(machine) || self.is_temporary_candidate(machine)
    }

    /// The same for a load balancer.
    pub(crate) fn becomes_balancer(&self, machine: &MachineName) -> bool {
        self.is_balancer(&self.target, machine) || self.cluster.balancer.is_some() && self.is_temporary_candidate(machine)
    }

    /// The failed machine whose address is the endpoint of the source. No client reaches the API then.
    pub(crate) fn failed_endpoint(&self) -> Option<&MachineName> {
        let former = self.architecture().former_endpoint();
        let is_endpoint = |machine: &&Machine| self.moving_endpoint() == Some(&machine.name) || former.is_some_and(|at| at.is_at(machine));
        self.machines.values().filter(|machine| machine.state == MachineState::Failed).find(is_endpoint).map(|machine| &machine.name)
    }

    /// Whether the machine is, at the target or meanwhile, a member of etcd.
    pub fn becomes_etcd_member(&self, machine: &MachineName) -> bool {
        self.target.is_etcd_member(machine) || self.temporary.etcd.iter().any(|role| role.value == *machine)
    }

    /// The same for control planes.
    pub fn becomes_control_plane(&self, machine: &MachineName) -> bool {
        self.target.is_control_plane(machine) || self.temporary.control_plane.iter().any(|role| role.value == *machine)
    }

    /// The same for workers.
    pub fn becomes_worker(&self, machine: &MachineName) -> bool {
        let named = |roles: &[Located<MachineName>]| roles.iter().any(|role| role.value == *machine);
        named(&self.temporary.workers) || (self.target.is_node(machine) && !self.target.is_control_plane(machine))
    }
}

/// Machines that help out for the length of the migration.
#[derive(Debug, Clone, Default)]
pub struct Temporary {
    pub control_plane: Vec<Located<MachineName>>,
    pub workers: Vec<Located<MachineName>>,
    pub etcd: Vec<Located<MachineName>>,
}

impl Temporary {
    /// Every machine, once for each of its roles.
    pub fn roles(&self) -> impl Iterator<Item = &Located<MachineName>> {
        self.control_plane.iter().chain(&self.workers).chain(&self.etcd)
    }
}

/// A risk taken on purpose.
#[derive(Debug, Clone)]
pub struct Acceptance {
    /// The risk's name as `verify` publishes it, such as `etcd-no-tolerance`. Checked there.
    pub risk: Located<String>,
    pub at: AcceptanceScope,
    /// Free text; reaches only prose.
    pub reason: String,
    pub place: Place,
}

/// Where a risk is taken: one step (`30-grow-etcd/phy-1`), or each step of a phase (`30-grow-etcd`).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AcceptanceScope(pub String);

impl AcceptanceScope {
    /// Whether the step's path is the scope, or lies below it.
    pub fn covers(&self, step: &str) -> bool {
        step.strip_prefix(self.0.as_str()).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    }
}

/// A step that only this team knows, at its place among the planned ones.
#[derive(Debug, Clone)]
pub struct Hook {
    pub id: HookId,
    pub moment: HookMoment,
    pub anchor: Located<HookAnchor>,
    pub on: HookPlace,
    pub title_en: String,
    pub title_zh: String,
    pub preconditions: Vec<HookCommand>,
    pub run: Vec<HookCommand>,
    pub verify: Vec<HookCommand>,
    pub rollback: Vec<HookCommand>,
    pub place: Place,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HookMoment {
    Before,
    After,
}

/// What a hook stands before or after: a phase by its name without the number (`grow-etcd`), or one step (`30-grow-etcd/phy-1`).
/// Resolved by `plan`, which knows the steps.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HookAnchor(pub String);

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HookPlace {
    Workstation,
    Machine(MachineName),
}

/// A command of the team's own; its text is passed on as it stands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HookCommand {
    pub shell: String,
    pub expect: Option<Expression>,
    pub timeout_seconds: u32,
    pub retry_every_seconds: Option<u32>,
}
