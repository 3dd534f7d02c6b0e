//! A step fits the cluster at its moment: what it removes is there, what it adds is not.
//!
//! One exhaustive match over the actions, like the effects. What etcd says to changes of its members is asked elsewhere.

use std::collections::BTreeSet;

use crate::diag::Code;
use crate::ir::{Action, ConfigAction, CutoverAction, EndpointAction, EtcdAction, HostAction, InventoryAction, MachineRole, NodeAction};
use crate::model::{JoinAddress, MachineName};
use crate::verify::scene::{Report, Scene, listed};
use crate::verify::state::{Contents, NodeRole, State};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let misfit = unknown(scene)
        .or_else(|| misfit_in_place(scene).unwrap_or_else(|| misfit(scene.state, &scene.step.action)))
        .or_else(|| no_node(scene))
        .or_else(|| no_volume(scene))
        .or_else(|| no_control_plane(scene))
        .or_else(|| no_virtual_ip(scene));
    if let Some(text) = misfit {
        report.at(scene, scene.step.id.as_str(), scene.finding(Code::V405, text));
    }
}

fn unknown(scene: &Scene<'_>) -> Option<String> {
    let machine = scene.step.action.machine()?;
    (!scene.migration.machines.contains_key(machine)).then(|| format!("expected a declared machine; found {machine}"))
}

/// `None` unless the step changes an address in place, which only the one control plane of a cluster can do.
fn misfit_in_place(scene: &Scene<'_>) -> Option<Option<String>> {
    let (Action::Host(HostAction::ChangeAddress { machine }), Some(_)) = (&scene.step.action, scene.migration.in_place()) else {
        return None;
    };
    let other = scene.state.etcd.voters().chain(scene.state.api.serving()).find(|name| *name != machine);
    Some(other.map(|name| format!("expected {machine} to be the only control plane and member; {name} is another")))
}

/// A member that lives only where its machine is a node has one from its first moment to its last.
fn no_node(scene: &Scene<'_>) -> Option<String> {
    let state = scene.state;
    if !scene.migration.cluster.etcd.process.needs_a_node() {
        return None;
    }
    match &scene.step.action {
        Action::Etcd(EtcdAction::AddMember { machine, .. } | EtcdAction::RewriteUnit { machine }) => {
            state.nodes.get(machine).is_none().then(|| format!("the etcd member needs a kubelet; {machine} is not a node"))
        }
        Action::Node(NodeAction::Remove { machine, .. }) if state.etcd.member(machine).is_some() => {
            Some(format!("expected a node without an etcd member; {machine} has one"))
        }
        _ => None,
    }
}

/// A worker that joins at the virtual IP of the target needs a machine that holds it.
fn no_virtual_ip(scene: &Scene<'_>) -> Option<String> {
    let Action::Node(NodeAction::Join { roles, .. }) = &scene.step.action else { return None };
    let (migration, join) = (scene.migration, &scene.migration.target.join_address.value);
    let uses_it = roles.contains(&MachineRole::Worker) && *join == JoinAddress::VirtualIp && !migration.moves_virtual_ip();
    uses_it.then(|| unreachable(scene.state, join)).flatten()
}

/// A load balancer without machines of its own stands beside an API server.
fn no_control_plane(scene: &Scene<'_>) -> Option<String> {
    let Action::Endpoint(EndpointAction::StartLoadBalancer { machine, .. }) = &scene.step.action else { return None };
    let has_own_machines = scene.migration.cluster.balancer.as_ref().is_some_and(|balancer| balancer.has_own_machines);
    not_serving(scene.state, machine).filter(|_| !has_own_machines)
}

/// A volume is made anew from where it lies, on a node that takes pods. On the machine itself only after that was made anew as well.
fn no_volume(scene: &Scene<'_>) -> Option<String> {
    let Action::RecoverVolume { application, claim, from, to } = &scene.step.action else { return None };
    if scene.step.action.on_local_volume().is_some() {
        return (!scene.migration.local_volumes().contains_key(application))
            .then(|| format!("expected a declared volume; found {application}"));
    }
    let volume = scene.state.storage.get(application).and_then(|stored| stored.volume(claim));
    let Some(volume) = volume else { return Some(format!("expected a declared volume; found {claim} of {application}")) };
    if volume.on != *from {
        return Some(format!("expected {claim} of {application} on {from}; it is on {}", volume.on));
    }
    let lies_well = volume.contents != Contents::Gone && from == to;
    let takes_none = !scene.state.nodes.takes_pods(to, scene.migration);
    let text = format!("expected another schedulable node for {claim} of {application}; {to} is not one");
    (lies_well || takes_none).then_some(text)
}

fn misfit(state: &State, action: &Action) -> Option<String> {
    match action {
        Action::Etcd(EtcdAction::AddMember { .. } | EtcdAction::RemoveMember { .. }) => None,
        Action::Etcd(EtcdAction::Verify { member } | EtcdAction::RewriteUnit { machine: member }) => not_a_voter(state, member),
        Action::Endpoint(action) => endpoint_misfit(state, action),
        Action::Host(action) => host_misfit(state, action),
        Action::Node(action) => node_misfit(state, action),
        Action::Config(
            ConfigAction::IssueCertificate { machine }
            | ConfigAction::ConvertDatastore { machine }
            | ConfigAction::MoveEndpoint { to: machine },
        ) => not_serving(state, machine),
        Action::Config(ConfigAction::RepointKubeProxy { join }) => unreachable(state, join),
        Action::Config(ConfigAction::PublishEndpoint | ConfigAction::RepointNetwork { .. } | ConfigAction::PublishControlPlane { .. }) => {
            None
        }
        Action::Cutover(action) => cutover_misfit(state, action),
        Action::Inventory(InventoryAction::Reorder { control_plane, etcd }) => other_machines(state, control_plane, etcd),
        Action::Inventory(InventoryAction::RepointBootstrap { to }) => not_serving(state, to),
        Action::Inventory(InventoryAction::PrepareInstaller | InventoryAction::ImportPackages { .. } | InventoryAction::Apply) => None,
        Action::FenceMachine { machine } => {
            let is_running = state.etcd.is_live_voter(machine) || state.serves(machine);
            is_running.then(|| format!("expected a failed machine; {machine} is running"))
        }
        Action::RecoverVolume { .. } | Action::RunHook { .. } => None,
    }
}

fn endpoint_misfit(state: &State, action: &EndpointAction) -> Option<String> {
    match action {
        EndpointAction::StartVirtualIp { machine, .. } => {
            is_candidate(state, machine).then(|| format!("expected a machine that is not a candidate yet; {machine} is one"))
        }
        EndpointAction::ReconfigureVirtualIp { machine, .. } => not_a_candidate(state, std::slice::from_ref(machine)),
        EndpointAction::VerifyVirtualIp { candidates, .. } | EndpointAction::HandOverVirtualIp { leaving: candidates } => {
            not_a_candidate(state, candidates)
        }
        EndpointAction::StartLoadBalancer { machine, .. } => balances(state, machine),
        EndpointAction::ReconfigureLoadBalancer { machine, .. } => {
            balances(state, machine).is_none().then(|| format!("expected a machine with a load balancer; {machine} has none"))
        }
        EndpointAction::AwaitLoadBalancer { .. } => None,
    }
}

fn host_misfit(state: &State, action: &HostAction) -> Option<String> {
    match action {
        HostAction::PrepareWorkstation | HostAction::CleanUp { .. } => None,
        HostAction::PrepareMachine { machine } => {
            let is_prepared = state.records.prepared.contains(machine);
            is_prepared.then(|| format!("expected each machine to be prepared once; {machine} is already prepared"))
        }
        HostAction::BackUpEtcd { member } => not_a_voter(state, member),
        HostAction::BackUpControlPlane { machine } => not_serving(state, machine),
        HostAction::RepointWorkstation { join } => unreachable(state, join),
        HostAction::Reinstall { machine, .. } | HostAction::ChangeAddress { machine } | HostAction::TakeOverAddress { machine } => {
            has_role(state, machine)
        }
    }
}

fn node_misfit(state: &State, action: &NodeAction) -> Option<String> {
    match action {
        NodeAction::Join { machine, roles, .. } => {
            has_role(state, machine).or_else(|| roles.is_empty().then(|| format!("expected a role for {machine}; found none")))
        }
        NodeAction::Leave { machine, .. } => {
            state.role_of(machine).is_none().then(|| format!("expected a machine of the cluster; {machine} is not one"))
        }
        NodeAction::RewriteServerConfig { machine, join: JoinAddress::Machine(other) } => {
            not_serving(state, machine).or_else(|| not_serving(state, other))
        }
        NodeAction::RewriteServerConfig { machine, .. }
        | NodeAction::RepointControlPlane { machine, .. }
        | NodeAction::DemoteControlPlane { machine } => not_serving(state, machine),
        NodeAction::AddControlPlane { machine, .. } => is_control_plane(state, machine),
        NodeAction::AddWorker { machine, join } => is_node(state, machine).or_else(|| unreachable(state, join)),
        NodeAction::RepointWorker { machine, join } => without_an_address(state, machine).or_else(|| unreachable(state, join)),
        NodeAction::Remove { machine, .. } => state.nodes.get(machine).is_none().then(|| format!("expected a node; {machine} is not one")),
    }
}

fn cutover_misfit(state: &State, action: &CutoverAction) -> Option<String> {
    match action {
        CutoverAction::InstallControlPlane { machine, .. } => {
            state.api.get(machine).map(|_| format!("expected a machine that is not a control plane yet; {machine} is one"))
        }
        CutoverAction::HandOverControlPlane { from, to, datastore } => {
            not_serving(state, from).or_else(|| not_installed(state, to, datastore))
        }
        CutoverAction::RepointNodes { nodes, join, .. } => {
            nodes.iter().find_map(|node| not_a_worker(state, node)).or_else(|| unreachable(state, join))
        }
        CutoverAction::StartControllers { machine } => not_serving(state, machine),
        CutoverAction::RollDns { server, .. } => not_serving(state, server).or_else(|| nobody_starts_pods(state)),
    }
}

fn not_a_voter(state: &State, member: &MachineName) -> Option<String> {
    (!state.etcd.is_live_voter(member)).then(|| format!("expected a voting etcd member; {member} is not one"))
}

fn other_machines(state: &State, control_plane: &[MachineName], etcd: &[MachineName]) -> Option<String> {
    let listed = &state.installer.inventory;
    let same = is_permutation(control_plane, &listed.control_plane) && is_permutation(etcd, &listed.etcd);
    (!same).then(|| "expected the listed machines in another order; found other machines".to_owned())
}

fn not_serving(state: &State, machine: &MachineName) -> Option<String> {
    (!state.serves(machine)).then(|| format!("expected a running control plane; {machine} is not one"))
}

fn balances(state: &State, machine: &MachineName) -> Option<String> {
    let upstreams = state.balancers.upstreams(machine);
    upstreams.map(|_| format!("expected a machine without a load balancer; {machine} has one"))
}

/// A control plane is handed what was made ready for it, and nothing else.
fn not_installed(state: &State, machine: &MachineName, datastore: &[MachineName]) -> Option<String> {
    let installed = state.writers.as_ref().and_then(|writers| writers.installed.get(machine));
    match installed {
        Some(ready) if ready == datastore => None,
        Some(ready) => {
            Some(format!("expected {machine} to be installed with its data on {}; it is on {}", listed(datastore), listed(ready)))
        }
        None => Some(format!("expected an installed control plane that is not started; {machine} is not one")),
    }
}

/// A rolled controller has pods only if something starts them.
fn nobody_starts_pods(state: &State) -> Option<String> {
    let waits = state.writers.as_ref().is_some_and(|writers| writers.controllers.is_none());
    waits.then(|| "expected running controllers, which create the new pods; none are running".to_owned())
}

fn has_role(state: &State, machine: &MachineName) -> Option<String> {
    state.role_of(machine).map(|role| format!("expected a machine without a role at this step; {machine} is {role}"))
}

fn is_permutation(one: &[MachineName], other: &[MachineName]) -> bool {
    one.len() == other.len() && one.iter().collect::<BTreeSet<_>>() == other.iter().collect()
}

fn is_node(state: &State, machine: &MachineName) -> Option<String> {
    state.nodes.get(machine).map(|_| format!("expected a machine that is not a node yet; {machine} is one"))
}

/// A worker may become one, where nodes change their roles.
fn is_control_plane(state: &State, machine: &MachineName) -> Option<String> {
    let is_one = state.nodes.get(machine).is_some_and(|node| node.role == NodeRole::ControlPlane);
    is_one.then(|| format!("expected a machine that is not a control plane yet; {machine} is one"))
}

/// Control planes that reach their own API server are told nothing.
fn without_an_address(state: &State, machine: &MachineName) -> Option<String> {
    let has_one = state.nodes.get(machine).is_some_and(|node| node.join.is_some());
    (!has_one).then(|| format!("expected a worker; {machine} is not one"))
}

fn not_a_worker(state: &State, machine: &MachineName) -> Option<String> {
    let worker = state.nodes.get(machine).is_some_and(|node| node.role == NodeRole::Worker);
    (!worker).then(|| format!("expected a worker; {machine} is not one"))
}

fn is_candidate(state: &State, machine: &MachineName) -> bool {
    state.virtual_ip.candidates.contains_key(machine)
}

fn not_a_candidate(state: &State, machines: &[MachineName]) -> Option<String> {
    if machines.is_empty() {
        return Some("expected at least one candidate for the virtual IP; found none".to_owned());
    }
    let stranger = machines.iter().find(|machine| !is_candidate(state, machine))?;
    Some(format!("expected a running candidate for the virtual IP; {stranger} is not one"))
}

/// A client must be able to reach the API at its new address from the start.
fn unreachable(state: &State, join: &JoinAddress) -> Option<String> {
    match join {
        JoinAddress::VirtualIp if state.virtual_ip.group(false).next().is_none() => {
            Some("expected an address with a running API server; no machine holds the virtual IP".to_owned())
        }
        JoinAddress::Machine(machine) if !state.serves(machine) => {
            Some(format!("expected an address with a running API server; {machine} has none"))
        }
        JoinAddress::VirtualIp
        | JoinAddress::Machine(_)
        | JoinAddress::OwnProxy
        | JoinAddress::LoadBalancer
        | JoinAddress::FormerEndpoint => None,
    }
}
