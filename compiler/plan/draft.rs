//! The plan while it is being written: steps so far, and how the cluster stands after them.
//!
//! Knows how a step gets its id, its moment and its needs. Does not know why a step is there: rules do.

use std::collections::BTreeSet;
use std::sync::Arc;

use indexmap::IndexMap;

use crate::ir::{
    Action, CutoverAction, EndpointAction, EtcdAction, HostAction, InWave, Inventory, InventoryAction, MachineRole, NodeAction, Phase,
    Plan, Standing, Step, StepId, Workers,
};
use crate::model::{JoinAddress, MachineName, Membership, Migration, WorkerAccess};
use crate::plan::change::Change;
use crate::plan::limit::most_steps;
use crate::plan::lying::Lying;
use crate::plan::worker_addresses::WorkerAddresses;
use crate::source::{Located, Place};

#[derive(Debug)]
pub struct Draft {
    steps: Vec<Step>,
    most_steps: usize,
    standing: Arc<Standing>,
    /// What the next step must wait for.
    frontier: Vec<StepId>,
    /// The control plane at which machines that join ask, where that is written down by its name.
    bootstrap: Option<MachineName>,
    /// Where the operator's own commands reach the API.
    workstation: JoinAddress,
    worker_addresses: WorkerAddresses,
    /// Whether who belongs to the cluster is listed anywhere.
    has_inventory: bool,
    /// Whether a server is a candidate for the virtual IP from the moment when it joins until it leaves.
    virtual_ip_comes_with_servers: bool,
    /// Machines that have left and are still listed.
    gone: Vec<MachineName>,
    /// Whether everybody was told of the order of the installer's list.
    is_applied: bool,
    /// The control planes of which everybody was told last.
    told: Vec<MachineName>,
    /// The control planes of the source that get another address.
    moving: Vec<MachineName>,
    lying: Lying,
    /// Every machine that was a node so far, in the order in which they first came, and whether it is one now.
    nodes: IndexMap<MachineName, bool>,
    /// Machines that steps so far add with all their roles.
    joined: BTreeSet<MachineName>,
    /// Machines that have left with all their roles, and have not joined again.
    left: BTreeSet<MachineName>,
    /// The nodes that later steps drain and remove with all their roles; workers first.
    to_drain: Workers,
    /// The load balancers that run, and whom each leads to; nobody, where that is not known.
    balancers: IndexMap<MachineName, Vec<MachineName>>,
    /// The same of a load balancer that others manage.
    awaited: Vec<MachineName>,
    /// Where the next step belongs.
    in_wave: Option<InWave>,
}

impl Draft {
    /// The empty plan for a cluster as the source describes it.
    pub fn at_source(change: &Change<'_>) -> Self {
        let migration = change.migration;
        let leaving = change.workers.leaving.iter().chain(&change.control_plane.leaving).map(|role| &role.value);
        let names = |roles: &[Located<MachineName>]| roles.iter().map(|role| role.value.clone()).collect::<Vec<_>>();
        let alive = |roles: &[Located<MachineName>]| names(roles).into_iter().filter(|name| !migration.is_failed(name)).collect();
        let source = &migration.source;
        let inventory = match migration.architecture().membership() {
            Membership::Separate | Membership::Stacked => Inventory::default(),
            Membership::Inventory => {
                Inventory { control_plane: names(&source.control_plane), workers: names(&source.workers).into(), etcd: names(&source.etcd) }
            }
        };
        let standing =
            Standing { etcd: alive(&source.etcd), api: alive(&source.control_plane), virtual_ip: alive(&source.virtual_ip), inventory };
        let bootstrap = match migration.architecture().worker_access() {
            WorkerAccess::OwnProxy => source.control_plane.first().map(|role| role.value.clone()),
            WorkerAccess::JoinAddress | WorkerAccess::LoadBalancer => None,
        };
        let upstreams = if migration.unsettled { Vec::new() } else { names(&source.control_plane) };
        let balancers =
            names(migration.balancers(source)).into_iter().filter(|name| migration.has_balancer(name) && !migration.is_failed(name));
        Self {
            steps: Vec::new(),
            most_steps: most_steps(migration),
            standing: Arc::new(standing),
            frontier: Vec::new(),
            bootstrap,
            workstation: source.join_address.value.clone(),
            worker_addresses: WorkerAddresses::at_source(migration),
            has_inventory: migration.architecture().has_inventory(),
            virtual_ip_comes_with_servers: migration.architecture().virtual_ip_comes_with_servers(),
            gone: Vec::new(),
            is_applied: !migration.unsettled || !migration.architecture().has_inventory(),
            told: names(&source.control_plane),
            moving: names(&source.control_plane).into_iter().filter(|name| migration.changes_address(name)).collect(),
            lying: Lying::at_source(migration),
            nodes: source.nodes().map(|role| (role.value.clone(), !migration.is_failed(&role.value))).collect(),
            joined: BTreeSet::new(),
            left: BTreeSet::new(),
            to_drain: leaving.filter(|name| change.is_drained_for_good(name)).cloned().collect::<Vec<_>>().into(),
            balancers: balancers.map(|name| (name, upstreams.clone())).collect(),
            awaited: if migration.architecture().former_endpoint().is_some() { Vec::new() } else { upstreams },
            in_wave: None,
        }
    }

    /// False when the draft has more steps than any plan. It takes no further steps then, and every `while` of a rule ends.
    pub fn has_room(&self) -> bool {
        self.steps.len() <= self.most_steps
    }

    /// A step that waits for everything before it, and that everything after it waits for.
    pub fn then(&mut self, phase: Phase, name: &str, action: Action, because: &Place) {
        let needs = std::mem::take(&mut self.frontier);
        let id = self.add(phase, name, action, because, needs);
        self.frontier.push(id);
    }

    /// Steps that do not wait for each other. They are still done one by one, in this order.
    pub fn side_by_side(&mut self, phase: Phase, steps: impl IntoIterator<Item = (String, Action, Place)>) {
        let needs = self.frontier.clone();
        let added: Vec<StepId> =
            steps.into_iter().map(|(name, action, because)| self.add(phase, &name, action, &because, needs.clone())).collect();
        if !added.is_empty() {
            self.frontier = added;
        }
    }

    /// The steps that `steps` adds are those of one worker in a wave. `waves::link` sets their needs.
    pub fn in_wave(&mut self, place: InWave, steps: impl FnOnce(&mut Self)) {
        self.in_wave = Some(place);
        steps(self);
        self.in_wave = None;
    }

    /// The workers of the wave to which the next step belongs.
    pub fn wave(&self) -> Option<&[MachineName]> {
        self.in_wave.as_ref().map(|place| place.wave.workers.as_slice())
    }

    pub fn count_of_waves(&self) -> usize {
        self.steps.iter().rev().find_map(Step::wave).map_or(0, |wave| wave.number)
    }

    fn add(&mut self, phase: Phase, name: &str, action: Action, because: &Place, needs: Vec<StepId>) -> StepId {
        let id = StepId::new(phase, name);
        if !self.has_room() {
            return id;
        }
        let standing = Arc::clone(&self.standing);
        self.count_nodes(&action);
        self.follow_balancers(&action);
        self.told.retain(|name| action.readdressed() != Some(name) || !self.moving.contains(name));
        self.advance(&action);
        self.steps.push(Step { id: id.clone(), phase, action, because: because.clone(), needs, standing, in_wave: self.in_wave.clone() });
        id
    }

    /// How the cluster stands after an action. Written here and not taken from the judge, who must be able to disagree.
    fn advance(&mut self, action: &Action) {
        match action {
            Action::Etcd(EtcdAction::AddMember { machine, .. }) => self.change().etcd.push(machine.clone()),
            Action::Etcd(EtcdAction::RemoveMember { machine, .. }) => self.change().etcd.retain(|name| name != machine),
            Action::Node(NodeAction::AddControlPlane { machine, .. }) => self.change().api.push(machine.clone()),
            Action::Cutover(CutoverAction::HandOverControlPlane { from, to, .. }) => {
                let api = &mut self.change().api;
                api.retain(|name| name != from);
                api.push(to.clone());
            }
            Action::Node(NodeAction::DemoteControlPlane { machine }) => self.change().api.retain(|name| name != machine),
            Action::Node(NodeAction::Remove { machine, .. }) if self.standing.api.contains(machine) => {
                self.change().api.retain(|name| name != machine)
            }
            Action::Endpoint(EndpointAction::StartVirtualIp { machine, .. }) => self.change().virtual_ip.push(machine.clone()),
            Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }) => {
                self.change().virtual_ip.retain(|name| !leaving.contains(name))
            }
            Action::Node(NodeAction::Join { machine, roles, .. }) => self.join(machine, roles),
            Action::Node(NodeAction::Leave { machine, unlisted, .. }) => self.leave(machine, unlisted),
            Action::Inventory(InventoryAction::Reorder { control_plane, etcd }) => {
                self.is_applied = false;
                let inventory = &mut self.change().inventory;
                inventory.control_plane.clone_from(control_plane);
                inventory.etcd.clone_from(etcd);
            }
            Action::Inventory(InventoryAction::Apply) => {
                self.is_applied = true;
                self.told.clone_from(&self.standing.inventory.control_plane);
            }
            Action::Inventory(InventoryAction::RepointBootstrap { to }) => self.bootstrap = Some(to.clone()),
            Action::Host(HostAction::RepointWorkstation { join }) => self.workstation = join.clone(),
            Action::Node(NodeAction::RepointWorker { machine, join }) => self.worker_addresses.repoint(machine, join),
            Action::RecoverVolume { application, claim, to, .. } => self.lying.take(application, claim, to),
            Action::Host(_)
            | Action::Config(_)
            | Action::Inventory(InventoryAction::PrepareInstaller | InventoryAction::ImportPackages { .. })
            | Action::Etcd(EtcdAction::RewriteUnit { .. } | EtcdAction::Verify { .. })
            | Action::Endpoint(
                EndpointAction::VerifyVirtualIp { .. }
                | EndpointAction::ReconfigureVirtualIp { .. }
                | EndpointAction::StartLoadBalancer { .. }
                | EndpointAction::ReconfigureLoadBalancer { .. }
                | EndpointAction::AwaitLoadBalancer { .. },
            )
            | Action::Node(
                NodeAction::RepointControlPlane { .. }
                | NodeAction::RewriteServerConfig { .. }
                | NodeAction::AddWorker { .. }
                | NodeAction::Remove { .. },
            )
            | Action::Cutover(
                CutoverAction::InstallControlPlane { .. }
                | CutoverAction::RepointNodes { .. }
                | CutoverAction::StartControllers { .. }
                | CutoverAction::RollDns { .. },
            )
            | Action::FenceMachine { .. }
            | Action::RunHook { .. } => {}
        }
    }

    fn follow_balancers(&mut self, action: &Action) {
        if let Action::Endpoint(
            EndpointAction::StartLoadBalancer { machine, upstreams } | EndpointAction::ReconfigureLoadBalancer { machine, upstreams },
        ) = action
        {
            self.balancers.insert(machine.clone(), upstreams.clone());
        } else if let Action::Node(NodeAction::Leave { machine, .. }) = action {
            self.balancers.shift_remove(machine);
        } else if let Action::Endpoint(EndpointAction::AwaitLoadBalancer { upstreams }) = action {
            self.awaited.clone_from(upstreams);
        }
    }

    fn count_nodes(&mut self, action: &Action) {
        let (machine, is_node) = match action {
            Action::Node(NodeAction::AddControlPlane { machine, .. } | NodeAction::AddWorker { machine, .. }) => (machine, true),
            Action::Node(NodeAction::Join { machine, roles, .. }) if *roles != [MachineRole::EtcdMember] => (machine, true),
            Action::Node(NodeAction::Remove { machine, .. } | NodeAction::Leave { machine, .. }) => (machine, false),
            _ => return,
        };
        self.nodes.insert(machine.clone(), is_node);
    }

    /// A worker that is listed already changes nothing that a step is made for; most steps of a large cluster share one moment.
    fn join(&mut self, machine: &MachineName, roles: &[MachineRole]) {
        self.gone.retain(|name| name != machine);
        self.joined.insert(machine.clone());
        self.left.remove(machine);
        self.worker_addresses.join(machine);
        if roles == [MachineRole::Worker] && self.standing.inventory.lists_as(machine, roles) {
            return;
        }
        let (has_inventory, is_candidate) = (self.has_inventory, self.virtual_ip_comes_with_servers);
        let standing = self.change();
        if has_inventory {
            standing.inventory.list(machine, roles);
        }
        if roles.contains(&MachineRole::EtcdMember) {
            standing.etcd.push(machine.clone());
        }
        if roles.contains(&MachineRole::ControlPlane) {
            standing.api.push(machine.clone());
            standing.virtual_ip.extend(is_candidate.then(|| machine.clone()));
        }
    }

    fn leave(&mut self, machine: &MachineName, unlisted: &[MachineName]) {
        self.left.insert(machine.clone());
        self.to_drain.remove(machine);
        self.gone.extend(self.has_inventory.then(|| machine.clone()));
        self.gone.retain(|name| !unlisted.contains(name));
        let is_nobody = !self.standing.etcd.contains(machine) && !self.standing.api.contains(machine);
        if is_nobody && unlisted.is_empty() {
            return;
        }
        let was_candidate = self.virtual_ip_comes_with_servers;
        let standing = self.change();
        standing.etcd.retain(|name| name != machine);
        standing.api.retain(|name| name != machine);
        standing.virtual_ip.retain(|name| name != machine || !was_candidate);
        unlisted.iter().for_each(|name| standing.inventory.unlist(name));
    }

    /// The standing, for changing it: steps that stand already keep the one that they were made for.
    fn change(&mut self) -> &mut Standing {
        Arc::make_mut(&mut self.standing)
    }

    pub fn balancers(&self) -> &IndexMap<MachineName, Vec<MachineName>> {
        &self.balancers
    }

    pub fn awaited(&self) -> &[MachineName] {
        &self.awaited
    }

    /// Whether a step so far starts, reconfigures or stops a candidate for the virtual IP.
    pub fn has_changed_candidates(&self) -> bool {
        self.steps.iter().any(|step| {
            matches!(
                step.action,
                Action::Endpoint(
                    EndpointAction::StartVirtualIp { .. }
                        | EndpointAction::ReconfigureVirtualIp { .. }
                        | EndpointAction::HandOverVirtualIp { .. }
                )
            )
        })
    }

    /// Where volumes lie after the steps so far.
    pub fn lying(&self) -> &Lying {
        &self.lying
    }

    /// The nodes after the steps so far, in the order in which they first came.
    pub fn nodes(&self) -> impl Iterator<Item = &MachineName> {
        self.nodes.iter().filter(|(_, is_node)| **is_node).map(|(name, _)| name)
    }

    /// How the cluster stands after the steps so far.
    pub fn standing(&self) -> &Standing {
        &self.standing
    }

    /// Whether a step so far adds the machine with all its roles.
    pub fn has_joined(&self, machine: &MachineName) -> bool {
        self.joined.contains(machine)
    }

    /// Whether the machine is away after the steps so far, with all its roles.
    pub fn has_left(&self, machine: &MachineName) -> bool {
        self.left.contains(machine)
    }

    /// Whether a step so far leaves the server with somebody of the target to ask when it starts: what it was told last, or where it
    /// joined. Steps before a server has changed its address do not count.
    pub fn finds_others(&self, server: &MachineName, migration: &Migration) -> bool {
        let target = &migration.target;
        let moves = |step: &Step| {
            step.action.readdressed().is_some_and(|name| migration.changes_address(name) && migration.source.is_control_plane(name))
        };
        let told = |action: &Action| matches!(action, Action::Node(NodeAction::RewriteServerConfig { machine, .. } | NodeAction::RepointControlPlane { machine, .. }) if machine == server);
        let joins = |action: &Action| matches!(action, Action::Node(NodeAction::Join { machine, .. }) if machine == server);
        let are_there =
            |standing: &Standing| !standing.virtual_ip.is_empty() || standing.api.iter().any(|name| target.is_control_plane(name));
        self.steps
            .iter()
            .rev()
            .take_while(|step| !moves(step))
            .any(|step| told(&step.action) || (joins(&step.action) && are_there(&step.standing)))
    }

    /// The control plane at which machines that join ask, where that is written down by its name.
    pub fn bootstrap(&self) -> Option<&MachineName> {
        self.bootstrap.as_ref()
    }

    /// Whether everybody was told of the order of the installer's list.
    pub fn is_applied(&self) -> bool {
        self.is_applied
    }

    /// The control planes that the proxies of the workers do not list yet.
    pub fn untold(&self) -> impl Iterator<Item = &MachineName> {
        self.standing.inventory.control_plane.iter().filter(|name| !self.told.contains(name))
    }

    /// Machines that have left and are still listed.
    pub fn gone(&self) -> &[MachineName] {
        &self.gone
    }

    /// Where the operator's own commands reach the API.
    pub fn workstation(&self) -> &JoinAddress {
        &self.workstation
    }

    pub fn to_drain(&self) -> impl Iterator<Item = &MachineName> {
        self.to_drain.iter()
    }

    pub fn worker_addresses(&self) -> &WorkerAddresses {
        &self.worker_addresses
    }

    /// The steps, and how the cluster stands after the last of them.
    pub fn finish(self) -> (Plan, Arc<Standing>) {
        (Plan { steps: self.steps }, self.standing)
    }
}
