//! What the roles of a cluster of binaries need on a machine, and what its steps take away there.
//!
//! Nodes are only told where the API is: nothing is ever taken from them. Does not know the commands; a test with lists of its own reads them (`tests/removals`).

use crate::ir::{Action, Step};
use crate::lower::removal::{Holdings, Item, Part, Removal, Role};
use crate::lower::shared::holdings as shared;
use crate::model::{MachineName, Migration, Systemd};

pub struct Machines<'a> {
    pub migration: &'a Migration,
    pub systemd: &'a Systemd,
}

impl Holdings for Machines<'_> {
    fn needs(&self, machine: &MachineName, role: Role) -> Vec<Item> {
        let etcd = &self.migration.cluster.etcd;
        match role {
            Role::EtcdMember => shared::etcd_member(etcd, machine),
            // Controllers run on one control plane at a time, and start last.
            Role::ControlPlane => {
                let controllers = [&self.systemd.controller_manager, &self.systemd.scheduler].map(|part| Item::unit(part.unit.as_str()));
                self.units().filter(|unit| !controllers.contains(unit)).chain(shared::etcd_client(&etcd.tls, machine)).collect()
            }
            Role::Node => [&self.systemd.kubelet, &self.systemd.node_proxy]
                .into_iter()
                .flat_map(|setting| [Item::unit(setting.unit.as_str()), Item::path(setting.file.as_str())])
                .collect(),
            Role::VirtualIp | Role::LoadBalancer => Vec::new(),
        }
    }

    fn removals(&self, step: &Step) -> Option<Vec<Removal>> {
        shared::removals(self.migration, &step.action).or_else(|| self.own_removals(&step.action))
    }
}

impl Machines<'_> {
    fn own_removals(&self, action: &Action) -> Option<Vec<Removal>> {
        let removal =
            |machine: &MachineName, part, by, ended| Removal { machine: machine.clone(), part, by, ended, items: self.units().collect() };
        Some(match action {
            Action::InstallControlPlane { machine, .. } => {
                let mut taken = removal(machine, Part::Rollback, "removing the control plane again", &[]);
                // What each unit reads lies under its name.
                taken.items.extend(self.units().map(|unit| Item::path(format!("/etc/sysconfig/{}", unit.name()))));
                vec![taken]
            }
            Action::HandOverControlPlane { from, to, .. } => vec![
                removal(from, Part::Run, "putting its units aside", &[Role::ControlPlane]),
                removal(to, Part::Rollback, "stopping the new control plane", &[Role::ControlPlane]),
            ],
            Action::CleanUp { machine } => {
                let mut cleaned = removal(machine, Part::Run, "cleaning up", &[]);
                cleaned.items.push(Item::unit("etcd"));
                vec![cleaned]
            }
            Action::PrepareMachine { machine } => shared::older_member(self.migration, machine),
            // Units are started, or written anew after they were compared and kept.
            Action::RepointControlPlane { .. } | Action::RepointNodes { .. } | Action::StartControllers { .. } | Action::RollDns { .. } => {
                Vec::new()
            }
            Action::PrepareWorkstation
            | Action::ProveVirtualIp { .. }
            | Action::BackUpEtcd { .. }
            | Action::BackUpControlPlane { .. }
            | Action::AddEtcdMember { .. }
            | Action::RemoveEtcdMember { .. }
            | Action::RewriteEtcdUnit { .. }
            | Action::StartLoadBalancer { .. }
            | Action::ReconfigureLoadBalancer { .. }
            | Action::AwaitLoadBalancer { .. }
            | Action::IssueCertificate { .. }
            | Action::PublishEndpoint
            | Action::StartVirtualIp { .. }
            | Action::ReconfigureVirtualIp { .. }
            | Action::HandOverVirtualIp { .. }
            | Action::RepointWorkstation { .. }
            | Action::RecoverVolume { .. }
            | Action::ProveEtcd { .. }
            | Action::RunHook { .. }
            | Action::AddControlPlane { .. }
            | Action::DemoteControlPlane { .. }
            | Action::AddWorker { .. }
            | Action::RepointWorker { .. }
            | Action::RepointServiceProxies { .. }
            | Action::RepointNetwork { .. }
            | Action::PublishControlPlane { .. }
            | Action::RemoveNode { .. }
            | Action::PrepareInstaller
            | Action::ImportPackages { .. }
            | Action::JoinCluster { .. }
            | Action::LeaveCluster { .. }
            | Action::ReinstallMachine { .. }
            | Action::ReorderInventory { .. }
            | Action::ApplyInventory
            | Action::RepointBootstrap { .. }
            | Action::FenceMachine { .. }
            | Action::DescribeServer { .. } => return None,
        })
    }

    fn units(&self) -> impl Iterator<Item = Item> {
        let systemd = self.systemd;
        let parts = [&systemd.api_server, &systemd.controller_manager, &systemd.scheduler].map(|part| &part.unit);
        let further = systemd.proxy.iter().map(|proxy| &proxy.unit).chain(systemd.flannel.iter().map(|flannel| &flannel.unit));
        parts.into_iter().chain(further).map(|unit| Item::unit(unit.as_str()))
    }
}
