//! What the roles of a k3s cluster need on a machine, and what its steps take away there.
//!
//! Does not know the commands; a test with lists of its own reads them (`tests/removals`).

use super::{AGENT_SERVICE, SERVER_SERVICE, scripts};
use crate::distribution::k3s::keepalived_pod;
use crate::distribution::k3s::model::{EtcdMode, K3s};
use crate::ir::{ConfigAction, HostAction, NodeAction};
use crate::lower::removal::{Footprint, Item, Part, Removal, Role, removal};
use crate::lower::shared::footprint as shared;
use crate::model::{Leftovers, MachineName, Migration};

pub struct K3sFootprint<'a> {
    pub migration: &'a Migration,
    pub k3s: &'a K3s,
}

const JOINED: &[Role] = &[Role::ControlPlane, Role::Node, Role::EtcdMember, Role::VirtualIp];
const CONFIG: &str = "/etc/rancher/k3s/config.yaml";
/// An administrator's, which an agent has no use for.
const KUBECONFIG: &str = "/etc/rancher/k3s/k3s.yaml";

impl Footprint for K3sFootprint<'_> {
    fn needs(&self, machine: &MachineName, role: Role) -> Vec<Item> {
        let etcd = &self.migration.cluster.etcd;
        match (role, self.k3s.datastore) {
            (Role::EtcdMember, EtcdMode::External) => shared::etcd_member(etcd, machine),
            (Role::EtcdMember, EtcdMode::Embedded | EtcdMode::Sqlite) => vec![Item::unit(SERVER_SERVICE), self.database()],
            (Role::ControlPlane, datastore) => {
                let own = self.server_files().into_iter().chain([Item::unit(SERVER_SERVICE)]);
                let files = match datastore {
                    EtcdMode::External => shared::etcd_client(&etcd.tls, machine),
                    EtcdMode::Embedded | EtcdMode::Sqlite => Vec::new(),
                };
                own.chain(files).collect()
            }
            (Role::Node, _) => self.agent_files(machine).into_iter().chain([Item::unit(self.service(machine))]).collect(),
            (Role::VirtualIp, _) if self.k3s.ocboot.is_some() => vec![Item::unit(SERVER_SERVICE), Item::path(keepalived_pod::MANIFEST)],
            (Role::VirtualIp, _) => shared::candidate(&self.migration.cluster),
            (Role::LoadBalancer, _) => shared::load_balancer(self.migration.cluster.balancer.as_ref()),
        }
    }

    fn host(&self, action: &HostAction) -> Option<Vec<Removal>> {
        Some(match action {
            HostAction::PrepareMachine { machine } => {
                let k3s = self
                    .loses_leftovers(machine)
                    .then(|| removal(machine, Part::Run, "removing its older k3s", &[], scripts::uninstall(&self.k3s.data_dirs)));
                let etcd = (self.k3s.datastore == EtcdMode::External).then(|| shared::older_member(self.migration, machine));
                k3s.into_iter().chain(etcd).flatten().collect()
            }
            HostAction::CleanUp { machine } => removal(machine, Part::Run, "cleaning up", &[], self.everything()),
            HostAction::Reinstall { machine, .. } => removal(machine, Part::Run, "reinstalling it", &[], vec![Item::path("/")]),
            HostAction::PrepareWorkstation
            | HostAction::ChangeAddress { .. }
            | HostAction::TakeOverAddress { .. }
            | HostAction::BackUpEtcd { .. }
            | HostAction::BackUpControlPlane { .. }
            | HostAction::RepointWorkstation { .. } => Vec::new(),
        })
    }

    fn node(&self, action: &NodeAction) -> Option<Vec<Removal>> {
        Some(match action {
            NodeAction::AddControlPlane { machine, .. } | NodeAction::AddWorker { machine, .. } | NodeAction::Join { machine, .. } => {
                removal(machine, Part::Rollback, "uninstalling k3s", JOINED, self.installed(machine))
            }
            NodeAction::Remove { machine, .. } | NodeAction::Leave { machine, .. } => {
                let data = match self.k3s.datastore {
                    EtcdMode::External | EtcdMode::Sqlite => None,
                    EtcdMode::Embedded => Some(self.database()),
                };
                removal(machine, Part::Run, "stopping k3s", JOINED, scripts::killall().into_iter().chain(data).collect())
            }
            // Units and configuration are written anew, after they were compared and kept.
            NodeAction::RepointControlPlane { .. } | NodeAction::RepointWorker { .. } | NodeAction::RewriteServerConfig { .. } => {
                Vec::new()
            }
            NodeAction::DemoteControlPlane { .. } => return None,
        })
    }

    /// The rollback of a conversion replaces the database with its backup, while k3s is stopped.
    fn config(&self, action: &ConfigAction) -> Option<Vec<Removal>> {
        matches!(action, ConfigAction::ConvertDatastore { .. }).then(Vec::new)
    }
}

impl K3sFootprint<'_> {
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
