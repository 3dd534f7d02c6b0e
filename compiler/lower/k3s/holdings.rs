//! What the roles of a k3s cluster need on a machine, and what its steps take away there.
//!
//! Does not know the commands; a test with lists of its own reads them (`tests/removals`).

use super::{AGENT_SERVICE, SERVER_SERVICE, scripts};
use crate::ir::{Action, Step};
use crate::lower::removal::{Holdings, Item, Part, Removal, Role};
use crate::lower::shared::holdings as shared;
use crate::model::{Datastore, K3s, Leftovers, MachineName, Migration, keepalived_pod};

pub struct Machines<'a> {
    pub migration: &'a Migration,
    pub k3s: &'a K3s,
}

const CONFIG: &str = "/etc/rancher/k3s/config.yaml";
/// An administrator's, which an agent has no use for.
const KUBECONFIG: &str = "/etc/rancher/k3s/k3s.yaml";

impl Holdings for Machines<'_> {
    fn needs(&self, machine: &MachineName, role: Role) -> Vec<Item> {
        let etcd = &self.migration.cluster.etcd;
        match (role, self.k3s.datastore) {
            (Role::EtcdMember, Datastore::External) => shared::etcd_member(etcd, machine),
            (Role::EtcdMember, Datastore::Embedded) => vec![Item::unit(SERVER_SERVICE), self.database()],
            (Role::ControlPlane, datastore) => {
                let own = self.server_files().into_iter().chain([Item::unit(SERVER_SERVICE)]);
                let files = match datastore {
                    Datastore::External => shared::etcd_client(&etcd.tls, machine),
                    Datastore::Embedded => Vec::new(),
                };
                own.chain(files).collect()
            }
            (Role::Node, _) => self.agent_files(machine).into_iter().chain([Item::unit(self.service(machine))]).collect(),
            (Role::VirtualIp, _) if self.k3s.ocboot.is_some() => vec![Item::unit(SERVER_SERVICE), Item::path(keepalived_pod::MANIFEST)],
            (Role::VirtualIp, _) => shared::candidate(&self.migration.cluster),
            (Role::LoadBalancer, _) => shared::load_balancer(self.migration.cluster.balancer.as_ref()),
        }
    }

    fn removals(&self, step: &Step) -> Option<Vec<Removal>> {
        shared::removals(self.migration, &step.action).or_else(|| self.own_removals(&step.action))
    }
}

impl Machines<'_> {
    fn own_removals(&self, action: &Action) -> Option<Vec<Removal>> {
        const JOINED: &[Role] = &[Role::ControlPlane, Role::Node, Role::EtcdMember, Role::VirtualIp];
        let removal = |machine: &MachineName, part, by, ended, items| vec![Removal { machine: machine.clone(), part, by, ended, items }];
        Some(match action {
            Action::AddControlPlane { machine, .. } | Action::AddWorker { machine, .. } | Action::JoinCluster { machine, .. } => {
                removal(machine, Part::Rollback, "uninstalling k3s", JOINED, self.installed(machine))
            }
            Action::RemoveNode { machine, .. } | Action::LeaveCluster { machine, .. } => {
                let data = match self.k3s.datastore {
                    Datastore::External => None,
                    Datastore::Embedded => Some(self.database()),
                };
                removal(machine, Part::Run, "stopping k3s", JOINED, scripts::killall().into_iter().chain(data).collect())
            }
            Action::PrepareMachine { machine } => {
                let k3s = self
                    .loses_leftovers(machine)
                    .then(|| removal(machine, Part::Run, "removing its older k3s", &[], scripts::uninstall(&self.k3s.data_dirs)));
                let etcd = (self.k3s.datastore == Datastore::External).then(|| shared::older_member(self.migration, machine));
                k3s.into_iter().chain(etcd).flatten().collect()
            }
            Action::CleanUp { machine } => removal(machine, Part::Run, "cleaning up", &[], self.everything()),
            Action::ReinstallMachine { machine, .. } => removal(machine, Part::Run, "reinstalling it", &[], vec![Item::path("/")]),
            // Units and configuration are written anew, after they were compared and kept.
            Action::RepointControlPlane { .. } | Action::RepointWorker { .. } | Action::DescribeServer { .. } => Vec::new(),
            Action::PrepareWorkstation
            | Action::ProveVirtualIp { .. }
            | Action::BackUpEtcd { .. }
            | Action::BackUpControlPlane { .. }
            | Action::AddEtcdMember { .. }
            | Action::RemoveEtcdMember { .. }
            | Action::RewriteEtcdUnit { .. }
            | Action::StartVirtualIp { .. }
            | Action::ReconfigureVirtualIp { .. }
            | Action::HandOverVirtualIp { .. }
            | Action::RepointWorkstation { .. }
            | Action::RecoverVolume { .. }
            | Action::ProveEtcd { .. }
            | Action::RunHook { .. }
            | Action::FenceMachine { .. }
            | Action::StartLoadBalancer { .. }
            | Action::ReconfigureLoadBalancer { .. }
            | Action::AwaitLoadBalancer { .. }
            | Action::IssueCertificate { .. }
            | Action::PublishEndpoint
            | Action::DemoteControlPlane { .. }
            | Action::RepointServiceProxies { .. }
            | Action::RepointNetwork { .. }
            | Action::PublishControlPlane { .. }
            | Action::PrepareInstaller
            | Action::ImportPackages { .. }
            | Action::ReorderInventory { .. }
            | Action::ApplyInventory
            | Action::InstallControlPlane { .. }
            | Action::HandOverControlPlane { .. }
            | Action::RepointNodes { .. }
            | Action::StartControllers { .. }
            | Action::RollDns { .. }
            | Action::RepointBootstrap { .. } => return None,
        })
    }

    /// What any role of the cluster can have left on a machine.
    fn everything(&self) -> Vec<Item> {
        [scripts::uninstall(&self.k3s.data_dirs), vec![Item::unit("etcd")], shared::candidate(&self.migration.cluster)].concat()
    }

    fn database(&self) -> Item {
        Item::path(format!("{}/server/db", self.k3s.data_dirs.server))
    }

    /// Everything of a server but the programs and the images, which were there before.
    fn server_files(&self) -> Vec<Item> {
        vec![Item::path(format!("{}/server", self.k3s.data_dirs.server)), Item::path(CONFIG), Item::path(KUBECONFIG)]
    }

    fn agent_files(&self, machine: &MachineName) -> Vec<Item> {
        vec![Item::path(CONFIG), Item::path(format!("{}/agent", self.k3s.data_dirs.of(self.is_server(machine))))]
    }

    /// A server is never an agent, at neither end.
    fn is_server(&self, machine: &MachineName) -> bool {
        self.migration.source.is_control_plane(machine) || self.migration.becomes_control_plane(machine)
    }

    fn service(&self, machine: &MachineName) -> &'static str {
        if self.is_server(machine) { SERVER_SERVICE } else { AGENT_SERVICE }
    }

    fn installed(&self, machine: &MachineName) -> Vec<Item> {
        let files = if self.is_server(machine) { self.server_files() } else { self.agent_files(machine) };
        let pod = self.k3s.ocboot.as_ref().map(|_| Item::path(keepalived_pod::MANIFEST));
        files.into_iter().chain([Item::path(KUBECONFIG)]).chain(pod).chain(scripts::killall()).collect()
    }

    fn loses_leftovers(&self, machine: &MachineName) -> bool {
        let migration = self.migration;
        let becomes_node = migration.becomes_control_plane(machine) || migration.becomes_worker(machine);
        let removes = migration.machines.get(machine).is_some_and(|machine| machine.leftovers == Leftovers::Remove);
        removes && becomes_node && !migration.source.is_node(machine)
    }
}
