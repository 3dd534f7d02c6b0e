//! What happens to a machine that comes or goes with all its roles, moment by moment: by an installer, or because a server is a member
//! of etcd by itself.
//!
//! Does not judge, and does not fail. What is said of restarts is what the distribution says of itself.

use super::{Observer, add_etcd_member};
use crate::ir::MachineRole;
use crate::model::{EtcdJoin, JoinAddress, MachineName, Migration, WorkerAccess};
use crate::verify::scene::While;
use crate::verify::state::{NodeRole, Serving, State};

pub fn join_cluster(
    state: &mut State,
    machine: &MachineName,
    roles: &[MachineRole],
    join: EtcdJoin,
    migration: &Migration,
    observe: &mut Observer<'_>,
) {
    let has = |role| roles.contains(&role);
    let is_former =
        migration.architecture().former_endpoint().is_some() && migration.moves_virtual_ip() && !state.records.endpoint_published;
    let endpoint = state.moving_endpoint.clone().map(JoinAddress::Machine).or(is_former.then_some(JoinAddress::FormerEndpoint));
    if migration.architecture().has_inventory() {
        state.installer.inventory.list(machine, roles);
    }
    if has(MachineRole::EtcdMember) {
        add_etcd_member(state, machine, join, observe);
    }
    if has(MachineRole::ControlPlane) || has(MachineRole::EtcdMember) {
        restart_members(state, migration, observe);
    }
    if has(MachineRole::ControlPlane) {
        // It asks at the address while somebody holds it, else at one that serves; best at one that stays.
        let by_address = !state.virtual_ip.candidates.is_empty();
        if by_address || state.api.serving().any(|name| name != machine && migration.target.is_control_plane(name)) {
            state.records.servers_described.insert(machine.clone());
        }
        state.api.configure(machine, std::slice::from_ref(machine));
        state.nodes.register(machine, NodeRole::ControlPlane, endpoint.as_ref(), migration);
        install_candidates(state, machine, migration, observe);
    } else if has(MachineRole::Worker) {
        let address = match migration.architecture().worker_access() {
            WorkerAccess::JoinAddress => endpoint.unwrap_or_else(|| migration.target.join_address.value.clone()),
            WorkerAccess::OwnProxy => JoinAddress::OwnProxy,
            WorkerAccess::LoadBalancer => JoinAddress::LoadBalancer,
        };
        state.nodes.register(machine, NodeRole::Worker, Some(&address), migration);
    }
    if has(MachineRole::ControlPlane) || has(MachineRole::EtcdMember) {
        tell_api_servers(state, migration);
    }
}

/// Where whoever installs servers runs keepalived on all that it is told of: the address goes to the first of them while they are
/// configured, and the newcomer becomes a candidate last, when its API server serves.
fn install_candidates(state: &mut State, machine: &MachineName, migration: &Migration, observe: &mut Observer<'_>) {
    let Some(given) = migration.architecture().keepalived_priorities() else { return };
    let first = migration.target.virtual_ip.first().map(|role| &role.value);
    let before: Vec<MachineName> = state.virtual_ip.candidates.keys().cloned().collect();
    let held = state.virtual_ip.possible_holders.clone();
    state.virtual_ip.install(&before, first, given, migration);
    let moved_to = std::mem::take(&mut state.virtual_ip.possible_holders);
    // Until the first has taken it, whoever held the address before still may.
    state.virtual_ip.possible_holders = held.into_iter().chain(moved_to).collect();
    observe(
        state,
        While(
            "the candidates for the virtual IP are reconfigured, and the first of them takes it",
            "虚拟 IP 候选节点重新配置、由首个候选节点接管",
        ),
    );
    let all: Vec<MachineName> = before.into_iter().chain([machine.clone()]).collect();
    state.virtual_ip.install(&all, first, given, migration);
}

/// Drained, taken out of etcd, reset, deleted. A machine that does not answer cannot be reset: what lies on its disk stays there.
pub fn leave_cluster(
    state: &mut State,
    machine: &MachineName,
    unlisted: &[MachineName],
    migration: &Migration,
    observe: &mut Observer<'_>,
) {
    if migration.architecture().virtual_ip_comes_with_servers() && state.virtual_ip.candidates.contains_key(machine) {
        state.virtual_ip.stop(std::slice::from_ref(machine));
        observe(
            state,
            While("it is no longer a candidate, and another one has the virtual IP", "它已不再是候选节点、虚拟 IP 由其他节点持有"),
        );
    }
    state.nodes.cordon(machine, migration);
    observe(state, While("the node is drained", "排空节点"));
    if state.etcd.member(machine).is_some() {
        state.etcd.remove(machine);
        state.records.membership_changes();
    }
    if !migration.is_failed(machine) {
        state.etcd.wipe(machine);
    }
    state.api.remove(machine);
    state.balancers.remove(machine);
    state.storage.lose(machine);
    observe(state, While("the machine is reset and its node is not yet deleted", "机器已重置、节点尚未删除"));
    state.nodes.delete(machine);
    state.records.prepared.remove(machine);
    unlisted.iter().for_each(|name| state.installer.inventory.unlist(name));
}

/// The list is another one; whoever was told of the old one is told of it when the inventory is applied.
pub fn reorder_inventory(state: &mut State, control_plane: &[MachineName], etcd: &[MachineName]) {
    state.installer.inventory.control_plane = control_plane.to_vec();
    state.installer.inventory.etcd = etcd.to_vec();
    state.installer.is_applied = false;
}

/// Every machine is configured anew: API servers and proxies know who is listed.
pub fn apply_inventory(state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    state.installer.is_applied = true;
    restart_members(state, migration, observe);
    tell_api_servers(state, migration);
    if let Some(known) = &mut state.installer.proxies {
        known.clone_from(&state.installer.inventory.control_plane);
    }
    let servers: Vec<MachineName> = state.api.serving().cloned().collect();
    for server in servers {
        state.api.set_serving(&server, Serving::Restarting);
        observe(state, While("its API servers restart one by one", "各 API server 逐个重启"));
        state.api.set_serving(&server, Serving::Up);
    }
}

fn restart_members(state: &mut State, migration: &Migration, observe: &mut Observer<'_>) {
    let listed = state.installer.inventory.etcd.len();
    state.installer.restarting_members = migration.architecture().etcd_restarts_at_once(listed);
    if state.installer.restarting_members > 0 {
        observe(state, While("members of etcd restart with their new configuration", "etcd 成员按新配置重启"));
    }
    state.installer.restarting_members = 0;
}

fn tell_api_servers(state: &mut State, migration: &Migration) {
    if !migration.architecture().has_stacked_etcd() {
        let members = state.installer.inventory.etcd.clone();
        state.api.set_datastores(&members);
    }
}
