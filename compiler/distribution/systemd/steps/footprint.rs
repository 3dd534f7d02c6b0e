//! What the roles of a cluster of binaries need on a machine, and what its steps take away there.
//!
//! Nodes are only told where the API is: nothing is ever taken from them. Does not know the commands; a test with lists of its own reads them (`tests/removals`).

use crate::distribution::systemd::model::Systemd;
use crate::ir::{CutoverAction, HostAction, NodeAction};
use crate::lower::removal::{Footprint, Item, Part, Removal, Role};
use crate::lower::shared::footprint as shared;
use crate::model::{MachineName, Migration};

pub struct SystemdFootprint<'a> {
    pub migration: &'a Migration,
    pub systemd: &'a Systemd,
}

impl Footprint for SystemdFootprint<'_> {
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

    fn host(&self, action: &HostAction) -> Option<Vec<Removal>> {
        Some(match action {
            HostAction::CleanUp { machine } => {
                let mut cleaned = self.removal(machine, Part::Run, "cleaning up", &[]);
                cleaned.items.push(Item::unit("etcd"));
                vec![cleaned]
            }
            HostAction::PrepareMachine { machine } => shared::older_member(self.migration, machine),
            HostAction::Reinstall { .. } | HostAction::ChangeAddress { .. } | HostAction::TakeOverAddress { .. } => return None,
            HostAction::PrepareWorkstation
            | HostAction::BackUpEtcd { .. }
            | HostAction::BackUpControlPlane { .. }
            | HostAction::RepointWorkstation { .. } => Vec::new(),
        })
    }

    fn node(&self, action: &NodeAction) -> Option<Vec<Removal>> {
        Some(match action {
            // Units are only started, or replaced after a backup.
            NodeAction::RepointControlPlane { .. } => Vec::new(),
            NodeAction::AddControlPlane { .. }
            | NodeAction::DemoteControlPlane { .. }
            | NodeAction::AddWorker { .. }
            | NodeAction::RepointWorker { .. }
            | NodeAction::Remove { .. }
            | NodeAction::Join { .. }
            | NodeAction::Leave { .. }
            | NodeAction::RewriteServerConfig { .. } => return None,
        })
    }

    fn cutover(&self, action: &CutoverAction) -> Option<Vec<Removal>> {
        Some(match action {
            CutoverAction::InstallControlPlane { machine, .. } => {
                let mut taken = self.removal(machine, Part::Rollback, "removing the control plane again", &[]);
                // What each unit reads lies under its name.
                taken.items.extend(self.units().map(|unit| Item::path(format!("/etc/sysconfig/{}", unit.name()))));
                vec![taken]
            }
            CutoverAction::HandOverControlPlane { from, to, .. } => vec![
                self.removal(from, Part::Run, "putting its units aside", &[Role::ControlPlane]),
                self.removal(to, Part::Rollback, "stopping the new control plane", &[Role::ControlPlane]),
            ],
            // Units are only started, or replaced after a backup.
            CutoverAction::RepointNodes { .. } | CutoverAction::StartControllers { .. } | CutoverAction::RollDns { .. } => Vec::new(),
        })
    }
}

impl SystemdFootprint<'_> {
    fn removal(&self, machine: &MachineName, part: Part, by: &'static str, ended: &'static [Role]) -> Removal {
        Removal { machine: machine.clone(), part, by, ended, items: self.units().collect() }
    }

    fn units(&self) -> impl Iterator<Item = Item> {
        let systemd = self.systemd;
        let parts = [&systemd.api_server, &systemd.controller_manager, &systemd.scheduler].map(|part| &part.unit);
        let further = systemd.proxy.iter().map(|proxy| &proxy.unit).chain(systemd.flannel.iter().map(|flannel| &flannel.unit));
        parts.into_iter().chain(further).map(|unit| Item::unit(unit.as_str()))
    }
}
