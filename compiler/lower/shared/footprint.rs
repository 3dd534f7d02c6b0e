//! What the roles need, and what their steps take away, that are the same in every distribution: members of etcd outside the distribution,
//! keepalived, a load balancer.
//!
//! Does not know what a node needs.

use super::{load_balancer, virtual_ip};
use crate::ir::{Action, EndpointAction, EtcdAction};
use crate::lower::removal::{Footprint, Item, Part, Removal, Role};
use crate::model::{
    Balancer, BalancerConfiguration, Cluster, EtcdProcess, EtcdSettings, EtcdTls, Leftovers, MachineName, Migration, TlsFiles,
};

/// What a member needs that the plan itself runs.
pub fn etcd_member(etcd: &EtcdSettings, machine: &MachineName) -> Vec<Item> {
    let mut needs = vec![Item::path(etcd.data_dir.as_str())];
    // Data of its own beside `--data-dir` (etcd's configuration flags).
    needs.extend(etcd.flags.iter().filter(|(name, _)| name.as_str() == "wal-dir").map(|(_, value)| Item::path(value.as_str())));
    let files = etcd.tls.files_of(machine.as_str());
    needs.extend(files.iter().flat_map(|files| [&files.ca, &files.certificate, &files.key]).map(|path| Item::path(path.as_str())));
    match &etcd.process {
        EtcdProcess::Service => {
            needs.push(Item::unit("etcd"));
            needs.push(Item::path(format!("{}/etcd", etcd.binary_directory)));
        }
        EtcdProcess::StaticPod(pod) => needs.extend([Item::unit("kubelet"), Item::path(pod.manifest.as_str())]),
    }
    needs
}

/// What whoever keeps data in etcd needs to reach it.
pub fn etcd_client(tls: &EtcdTls, machine: &MachineName) -> Vec<Item> {
    let files = |files: TlsFiles| [files.ca, files.client_certificate, files.client_key];
    tls.files_of(machine.as_str()).into_iter().flat_map(files).map(|path| Item::path(path.as_str())).collect()
}

pub fn candidate(cluster: &Cluster) -> Vec<Item> {
    vec![virtual_ip::daemon(cluster).item(), Item::path("/etc/keepalived")]
}

pub fn load_balancer(balancer: Option<&Balancer>) -> Vec<Item> {
    balancer.map_or(Vec::new(), |balancer| vec![load_balancer::daemon(balancer).item(), Item::path(balancer.file.as_str())])
}

/// What the commands of a step remove. `None` if the distribution does not support the action.
pub fn removals(migration: &Migration, footprint: &dyn Footprint, action: &Action) -> Option<Vec<Removal>> {
    match action {
        Action::Etcd(action) => Some(etcd(migration, action)),
        Action::Endpoint(action) => Some(endpoint(migration, action)),
        Action::Host(action) => footprint.host(action),
        Action::Node(action) => footprint.node(action),
        Action::Config(action) => footprint.config(action),
        Action::Cutover(action) => footprint.cutover(action),
        Action::Inventory(action) => footprint.inventory(action),
        // The commands of a hook are not analyzed.
        Action::FenceMachine { .. } | Action::RecoverVolume { .. } | Action::RunHook { .. } => Some(Vec::new()),
    }
}

fn etcd(migration: &Migration, action: &EtcdAction) -> Vec<Removal> {
    let removal = |machine: &MachineName, part, by, ended, items| Removal { machine: machine.clone(), part, by, ended, items };
    match action {
        EtcdAction::AddMember { machine, .. } => {
            let items = retired_member(&migration.cluster.etcd);
            vec![removal(machine, Part::Rollback, "removing the new member again", &[Role::EtcdMember], items)]
        }
        EtcdAction::RemoveMember { machine, .. } => {
            let items = retired_member(&migration.cluster.etcd);
            vec![removal(machine, Part::Run, "removing the member", &[Role::EtcdMember], items)]
        }
        EtcdAction::RewriteUnit { .. } | EtcdAction::Verify { .. } => Vec::new(),
    }
}

fn endpoint(migration: &Migration, action: &EndpointAction) -> Vec<Removal> {
    let removal = |machine: &MachineName, part, by, ended, items| Removal { machine: machine.clone(), part, by, ended, items };
    match action {
        EndpointAction::StartVirtualIp { machine, .. } => {
            vec![removal(machine, Part::Rollback, "stopping keepalived", &[Role::VirtualIp], candidate(&migration.cluster))]
        }
        EndpointAction::HandOverVirtualIp { leaving } => {
            let keepalived = virtual_ip::daemon(&migration.cluster);
            let stopped = |machine| removal(machine, Part::Run, "stopping keepalived", &[Role::VirtualIp], vec![keepalived.item()]);
            let retiring = leaving.iter().filter(|machine| !migration.is_balancer(&migration.target, machine));
            let ended = |machine| {
                removal(
                    machine,
                    Part::Run,
                    "stopping the load balancer for good",
                    &[Role::LoadBalancer],
                    ended_balancer(migration.cluster.balancer.as_ref()),
                )
            };
            leaving.iter().map(stopped).chain(retiring.map(ended)).collect()
        }
        EndpointAction::StartLoadBalancer { machine, .. } => {
            let items = load_balancer(migration.cluster.balancer.as_ref());
            vec![removal(machine, Part::Rollback, "stopping the load balancer", &[Role::LoadBalancer], items)]
        }
        EndpointAction::ReconfigureLoadBalancer { .. }
        | EndpointAction::ReconfigureVirtualIp { .. }
        | EndpointAction::VerifyVirtualIp { .. }
        | EndpointAction::AwaitLoadBalancer { .. } => Vec::new(),
    }
}

/// An older etcd on a machine that becomes a member, where the spec says that it may go.
pub fn older_member(migration: &Migration, machine: &MachineName) -> Vec<Removal> {
    let may_go = migration.machines.get(machine).is_some_and(|machine| machine.leftovers == Leftovers::Remove);
    if !may_go || migration.source.is_etcd_member(machine) || !migration.target.is_etcd_member(machine) {
        return Vec::new();
    }
    let items = retired_member(&migration.cluster.etcd);
    vec![Removal { machine: machine.clone(), part: Part::Run, by: "removing its older etcd", ended: &[], items }]
}

/// Its data, and what would start it again.
fn retired_member(etcd: &EtcdSettings) -> Vec<Item> {
    let data = Item::path(format!("{}/member", etcd.data_dir));
    match &etcd.process {
        EtcdProcess::Service => vec![data, Item::unit("etcd")],
        EtcdProcess::StaticPod(pod) => vec![data, Item::path(pod.manifest.as_str())],
    }
}

/// Where its program serves others as well, only its part for the API goes.
pub fn ended_balancer(balancer: Option<&Balancer>) -> Vec<Item> {
    balancer.map_or(Vec::new(), |balancer| match balancer.configuration {
        BalancerConfiguration::Whole => vec![load_balancer::daemon(balancer).item()],
        BalancerConfiguration::Included => vec![Item::path(balancer.file.as_str())],
    })
}
