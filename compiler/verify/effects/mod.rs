//! What each action does to the cluster, moment by moment.
//!
//! The matches are exhaustive: a new action cannot be forgotten. Between two changes inside an action the observer sees the cluster
//! as it is then; the moment after the last change is the caller's. Does not judge, and does not fail: an action that does not
//! fit the state changes what it can.

use crate::ir::{Action, ConfigAction, CutoverAction, EndpointAction, EtcdAction, HostAction, InventoryAction, NodeAction, VolumeAction};
use crate::model::{EtcdJoin, InPlace, JoinAddress, Label, MachineName, Membership, Migration, ObjectName, OperatingSystem};
use crate::verify::scene::While;
use crate::verify::state::{Member, NodeRole, Published, Serving, State, skew_milliseconds};

mod control_plane;
mod hand_over;
mod installer;

/// Called with the state and with words for the moment.
pub type Observer<'a> = dyn FnMut(&State, While) + 'a;

pub fn apply(action: &Action, state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    state.virtual_ip.predicted_gap_milliseconds = None;
    match action {
        Action::Host(action) => apply_host(action, state, migration, observe),
        Action::Endpoint(action) => apply_endpoint(action, state, migration, observe),
        Action::Etcd(action) => apply_etcd(action, state, migration, observe),
        Action::Node(action) => apply_node(action, state, migration, observe),
        Action::Cutover(action) => apply_cutover(action, state, observe),
        Action::Config(action) => apply_config(action, state, observe),
        Action::Inventory(action) => apply_inventory(action, state, migration, observe),
        Action::RunHook { .. } => {}
        Action::FenceMachine { machine } => drop(state.records.fenced.insert(machine.clone())),
        Action::RecoverVolume { application, claim, to, .. } => match action.on_local_volume() {
            // The claims are bound to the new copy only when it is whole, and the old one is not changed.
            Some(VolumeAction::Move { volume, to, .. }) => state.storage.copies.bind(volume, to),
            Some(VolumeAction::DeleteCopy { volume, on }) => state.storage.copies.delete(volume, on),
            None => recover_volume(state, application, claim, to, observe),
        },
    }
}

fn apply_host(action: &HostAction, state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    match action {
        HostAction::PrepareWorkstation => {}
        HostAction::PrepareMachine { machine } => drop(state.records.prepared.insert(machine.clone())),
        // A backup counts only if there is something to back up on that machine.
        HostAction::BackUpEtcd { member } => state.records.etcd_backed_up |= state.etcd.is_live_voter(member),
        HostAction::BackUpControlPlane { machine } => state.records.control_plane_backed_up |= state.serves(machine),
        HostAction::RepointWorkstation { join } => repoint_workstation(state, join),
        HostAction::Reinstall { machine, os } => reinstall(state, machine, os, migration),
        HostAction::ChangeAddress { machine } if migration.in_place().is_some() => change_in_place(state, machine, migration, observe),
        HostAction::ChangeAddress { machine } => change_address(state, machine, migration),
        HostAction::TakeOverAddress { machine } => take_over_address(state, machine, migration),
        HostAction::CleanUp { machine } => clean_up(state, machine),
    }
}

fn apply_endpoint(action: &EndpointAction, state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    match action {
        EndpointAction::VerifyVirtualIp { candidates, below } => {
            state.virtual_ip.proved.extend(candidates.iter().map(|name| (name.clone(), *below)));
        }
        EndpointAction::StartLoadBalancer { machine, upstreams } | EndpointAction::ReconfigureLoadBalancer { machine, upstreams } => {
            state.balancers.set(machine, upstreams);
        }
        EndpointAction::AwaitLoadBalancer { upstreams } => state.awaited = Some(upstreams.clone()),
        EndpointAction::StartVirtualIp { machine, priority } => {
            let is_former = migration.has_former_virtual_ip(machine, state.records.readdressed.contains(machine));
            state.virtual_ip.start(machine, *priority, is_former);
            state.virtual_ip.allow_preemption(migration);
        }
        EndpointAction::ReconfigureVirtualIp { machine, priority } => state.virtual_ip.reconfigure(machine, *priority),
        EndpointAction::HandOverVirtualIp { leaving } => hand_over(state, leaving, migration, observe),
    }
}

fn apply_etcd(action: &EtcdAction, state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    match action {
        EtcdAction::AddMember { machine, join } => add_etcd_member(state, machine, *join, observe),
        EtcdAction::RemoveMember { machine, .. } => {
            state.etcd.remove(machine);
            state.records.membership_changes();
        }
        EtcdAction::RewriteUnit { machine } => rewrite_etcd_unit(state, machine, migration, observe),
        EtcdAction::Verify { member } => state.records.etcd_proved |= state.etcd.is_live_voter(member),
    }
}

fn apply_node(action: &NodeAction, state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    match action {
        NodeAction::AddControlPlane { machine, datastore, cordoned } => {
            control_plane::add(state, machine, datastore, cordoned, migration, observe)
        }
        NodeAction::DemoteControlPlane { machine } => control_plane::demote(state, machine, migration, observe),
        NodeAction::RepointControlPlane { machine, datastore } => repoint_control_plane(state, machine, datastore, migration, observe),
        NodeAction::AddWorker { machine, join } => state.nodes.register(machine, NodeRole::Worker, Some(join), migration),
        NodeAction::RepointWorker { machine, join } => hand_over::repoint_nodes(state, std::slice::from_ref(machine), join, &[]),
        NodeAction::Remove { machine, cordoned } => remove_node(state, machine, cordoned, migration, observe),
        NodeAction::RewriteServerConfig { machine, join } => describe_server(state, machine, join, migration),
        NodeAction::Join { machine, roles, join } => installer::join_cluster(state, machine, roles, *join, migration, observe),
        NodeAction::Leave { machine, unlisted, cordoned, .. } => {
            cordoned.iter().for_each(|node| state.nodes.cordon(node, migration));
            installer::leave_cluster(state, machine, unlisted, migration, observe);
        }
    }
}

fn apply_cutover(action: &CutoverAction, state: &mut State, observe: &mut Observer<'_>) {
    match action {
        CutoverAction::InstallControlPlane { machine, datastore } => hand_over::install(state, machine, datastore),
        CutoverAction::HandOverControlPlane { from, to, datastore } => hand_over::apply(state, from, to, datastore, observe),
        CutoverAction::RepointNodes { nodes, join, datastore } => hand_over::repoint_nodes(state, nodes, join, datastore),
        CutoverAction::StartControllers { machine } => hand_over::start_controllers(state, machine),
        CutoverAction::RollDns { server, datastore } => hand_over::roll_dns(state, server, datastore),
    }
}

fn apply_config(action: &ConfigAction, state: &mut State, observe: &mut Observer<'_>) {
    match action {
        ConfigAction::ConvertDatastore { machine } => {
            state.api.set_serving(machine, Serving::Restarting);
            observe(state, While("the server copies its data from SQLite into etcd", "server 正将数据从 SQLite 复制到 etcd"));
            state.api.set_serving(machine, Serving::Up);
            state.records.datastore_converted = true;
        }
        ConfigAction::IssueCertificate { machine } => control_plane::issue_certificate(state, machine),
        ConfigAction::PublishEndpoint => {
            state.records.endpoint_published = true;
            state.installer.is_applied &= state.installer.inventory.control_plane.is_empty();
            state.records.former_virtual_ip_is_forgotten = state.virtual_ip.former.is_empty();
        }
        ConfigAction::MoveEndpoint { to } => state.moving_endpoint = Some(to.clone()),
        ConfigAction::RepointKubeProxy { join } => repoint_service_proxies(state, join),
        ConfigAction::RepointNetwork { datastore } => state.network.repoint(datastore),
        ConfigAction::PublishControlPlane { servers, datastore } => {
            state.published = Published { servers: servers.clone(), datastore: datastore.clone() };
        }
    }
}

fn apply_inventory(action: &InventoryAction, state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    match action {
        InventoryAction::PrepareInstaller => state.installer.is_prepared = true,
        InventoryAction::ImportPackages { os } => drop(state.records.packages.insert(os.clone())),
        InventoryAction::Reorder { control_plane, etcd } => installer::reorder_inventory(state, control_plane, etcd),
        InventoryAction::Apply => installer::apply_inventory(state, migration, observe),
        InventoryAction::RepointBootstrap { to } => state.installer.bootstrap = Some(to.clone()),
    }
}

pub(super) fn add_etcd_member(state: &mut State, machine: &MachineName, join: EtcdJoin, observe: &mut Observer<'_>) {
    state.records.membership_changes();
    match join {
        EtcdJoin::Learner => {
            state.etcd.set(machine, Member::RegisteredLearner);
            observe(state, While("the new member is a registered learner that has not started", "新成员已注册为 learner、尚未启动"));
            state.etcd.set(machine, Member::Learner);
            observe(state, While("the new member is a learner that catches up", "新成员作为 learner 同步数据"));
        }
        EtcdJoin::Voter => {
            state.etcd.set(machine, Member::RegisteredVoter);
            observe(state, While("the new member is registered and has not started", "新成员已注册、尚未启动"));
        }
    }
    state.etcd.set(machine, Member::Voter);
}

/// Where what describes a member also runs it, the member is down until it has started again.
fn rewrite_etcd_unit(state: &mut State, machine: &MachineName, migration: &Migration, observe: &mut Observer<'_>) {
    if migration.cluster.etcd.process.restarts_when_rewritten() && state.etcd.is_live_voter(machine) {
        state.etcd.set(machine, Member::RegisteredVoter);
        observe(state, While("the member restarts with its new configuration", "该成员按新配置重启"));
        state.etcd.set(machine, Member::Voter);
    }
    state.records.units_rewritten.insert(machine.clone());
}

/// The address leaves a machine whose API server restarts, unless a load balancer stands there, which goes on with the others.
fn repoint_control_plane(
    state: &mut State,
    machine: &MachineName,
    datastore: &[MachineName],
    migration: &Migration,
    observe: &mut Observer<'_>,
) {
    if state.api.get(machine).is_none() {
        return;
    }
    stop(state, machine, migration);
    if migration.cluster.balancer.is_none() {
        state.virtual_ip.let_go(machine);
    }
    observe(state, While("its API server restarts", "其 API server 重启"));
    start(state, machine, migration);
    state.records.servers_described.insert(machine.clone());
    state.api.configure(machine, datastore);
}

/// Told of one that leaves, or of itself, it would find nobody.
fn describe_server(state: &mut State, machine: &MachineName, join: &JoinAddress, migration: &Migration) {
    let finds_others = match join {
        JoinAddress::Machine(other) => other != machine && migration.target.is_control_plane(other),
        JoinAddress::VirtualIp | JoinAddress::LoadBalancer => true,
        JoinAddress::OwnProxy | JoinAddress::FormerEndpoint => false,
    };
    if finds_others {
        state.records.servers_described.insert(machine.clone());
    }
}

/// For the length of a restart. A server that is a member of etcd itself is away from there as well.
fn stop(state: &mut State, machine: &MachineName, migration: &Migration) {
    state.api.set_serving(machine, Serving::Restarting);
    if migration.architecture().membership() == Membership::Stacked && state.etcd.is_live_voter(machine) {
        state.etcd.set(machine, Member::RegisteredVoter);
    }
}

/// As far as `stop` goes: elsewhere a member that has not started is none of the API server's business.
fn start(state: &mut State, machine: &MachineName, migration: &Migration) {
    state.api.set_serving(machine, Serving::Up);
    let is_member_itself = migration.architecture().membership() == Membership::Stacked;
    if is_member_itself && state.etcd.member(machine) == Some(Member::RegisteredVoter) {
        state.etcd.set(machine, Member::Voter);
    }
}

fn repoint_service_proxies(state: &mut State, join: &JoinAddress) {
    state.records.service_proxies_repointed = true;
    state.service_proxies = Some(join.clone());
}

fn repoint_workstation(state: &mut State, join: &JoinAddress) {
    state.records.workstation_repointed = true;
    state.workstation = join.clone();
}

/// The backups among those that leave stop first. Then what serves on the holder stops, so that nothing hangs on connections that
/// nobody will cut, and keepalived with it. Nobody knows who holds the address: each that may is simulated.
fn hand_over(state: &mut State, leaving: &[MachineName], migration: &Migration, observe: &mut Observer<'_>) {
    let before = state.virtual_ip.clone();
    let holders: Vec<_> = before.possible_holders.iter().filter(|holder| leaving.contains(holder)).cloned().collect();
    for holder in &holders {
        let backups: Vec<_> = leaving.iter().filter(|name| *name != holder).cloned().collect();
        // In this branch of the simulation this one holds the address.
        state.virtual_ip = before.clone();
        state.virtual_ip.possible_holders = std::iter::once(holder.clone()).collect();
        state.virtual_ip.stop(&backups);
        observe(state, While("the backups that leave have stopped", "即将下线的备节点已停止"));
        let architecture = migration.architecture();
        let restarts =
            architecture.api_server_restarts_for_a_hand_over() && !architecture.restart_would_lose_quorum(state.etcd.live_count());
        let served = state.serves(holder) && migration.cluster.balancer.is_none() && restarts;
        state.virtual_ip.stop(leaving);
        if served {
            stop(state, holder, migration);
        }
        observe(state, While("the holder has stopped and another candidate takes the address", "原持有者已停止、虚拟 IP 正在漂移"));
        if served {
            start(state, holder, migration);
        }
    }
    // Nobody comes to their load balancers any more: they stop for good.
    leaving.iter().filter(|name| !migration.is_balancer(&migration.target, name)).for_each(|name| state.balancers.remove(name));
    let is_former = leaving.iter().any(|name| before.former.contains(name));
    state.virtual_ip = before;
    state.virtual_ip.stop(leaving);
    state.virtual_ip.allow_preemption(migration);
    if !holders.is_empty() {
        let top = state.virtual_ip.top(is_former);
        state.virtual_ip.predicted_gap_milliseconds = top.and_then(|(_, priority)| priority).map(skew_milliseconds);
    }
    // The certificates so far have the old address.
    if is_former && state.virtual_ip.former.is_empty() {
        state.records.certified.clear();
    }
}

fn remove_node(state: &mut State, machine: &MachineName, cordoned: &[MachineName], migration: &Migration, observe: &mut Observer<'_>) {
    // A drain cordons the node that it drains, whether the step names it or not.
    cordoned.iter().chain(std::iter::once(machine)).for_each(|node| state.nodes.cordon(node, migration));
    if migration.rejoins(machine) {
        state.records.prepared.remove(machine);
    }
    if migration.is_failed(machine) {
        // It stopped long ago, and nobody drains it.
        state.api.remove(machine);
        state.balancers.remove(machine);
        return state.nodes.delete(machine);
    }
    observe(state, While("the node is drained", "排空节点"));
    state.api.remove(machine);
    // Without its API server keepalived's own check fails: it is a candidate no more.
    state.virtual_ip.stop(std::slice::from_ref(machine));
    state.balancers.remove(machine);
    state.storage.lose(machine);
    observe(state, While("the node is stopped and not yet deleted", "节点已停止、尚未删除"));
    state.nodes.delete(machine);
}

fn recover_volume(state: &mut State, application: &Label, claim: &ObjectName, to: &MachineName, observe: &mut Observer<'_>) {
    state.storage.begin_anew(application, claim);
    observe(state, While("the volume is recreated and heals", "卷重建并自愈"));
    state.storage.heal(application, claim, to);
}

fn reinstall(state: &mut State, machine: &MachineName, os: &OperatingSystem, migration: &Migration) {
    state.etcd.wipe(machine);
    state.storage.lose(machine);
    // An installer prepares a machine itself when it joins.
    if migration.architecture().has_inventory() {
        state.records.prepared.insert(machine.clone());
    }
    state.records.reinstalled.insert(machine.clone(), os.clone());
    if migration.changes_address(machine) {
        change_address(state, machine, migration);
    }
}

/// The objects of the cluster and the other servers may still have the old address, and so do not name this machine any more.
fn change_address(state: &mut State, machine: &MachineName, migration: &Migration) {
    state.records.readdressed.insert(machine.clone());
    state.records.prepared.remove(machine);
    state.installer.proxies.iter_mut().for_each(|known| known.retain(|name| name != machine));
    state.published.servers.retain(|name| name != machine);
    state.published.datastore.retain(|name| name != machine);
    if migration.source.is_control_plane(machine) {
        state.records.servers_described.clear();
    }
}

/// The step takes its own backup, and gives all clients the new address. If the address has changed already, it causes no outage.
fn change_in_place(state: &mut State, server: &MachineName, migration: &Migration, observe: &mut Observer<'_>) {
    (state.records.etcd_backed_up, state.records.control_plane_backed_up) = (true, true);
    if migration.in_place() == Some(InPlace::Planned) {
        state.api.set_serving(server, Serving::Restarting);
        observe(state, While("the control plane is stopped and gets its new address", "控制平面已停止、正在更换地址"));
        state.api.set_serving(server, Serving::Up);
    }
    state.records.readdressed.extend(migration.machines.keys().filter(|name| migration.changes_address(name)).cloned());
}

/// A failed predecessor is gone from its address, which is all that its clean-up would check.
fn take_over_address(state: &mut State, machine: &MachineName, migration: &Migration) {
    state.records.readdressed.insert(machine.clone());
    state.records.cleaned.extend(migration.predecessor(machine).filter(|name| migration.is_failed(name)).cloned());
}

fn clean_up(state: &mut State, machine: &MachineName) {
    state.etcd.wipe(machine);
    state.storage.copies.lose(machine);
    state.api.remove(machine);
    state.records.prepared.remove(machine);
    state.records.cleaned.insert(machine.clone());
}
