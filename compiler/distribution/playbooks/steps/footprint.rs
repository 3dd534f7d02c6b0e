//! What the roles of a kubespray cluster need on a machine, and what its playbooks take away there.
//!
//! Does not know the commands; a test with lists of its own reads them (`tests/removals`).

use crate::distribution::playbooks::installation::{EtcdDeployment, Installation};
use crate::ir::{ConfigAction, HostAction, InventoryAction, NodeAction};
use crate::lower::removal::{Footprint, Item, Part, Removal, Role, removal};
use crate::model::{MachineName, Migration};

pub struct PlaybookFootprint<'a> {
    pub migration: &'a Migration,
    pub installation: &'a Installation,
}

/// What `roles/reset` of kubespray deletes or stops that a role may need (kubespray v2.21 to v2.31, roles/reset/tasks/main.yml). It does not ask
/// whose it is.
const RESET_PATHS: &[&str] = &[
    "/etc/kubernetes",
    "/var/lib/kubelet",
    "/var/lib/etcd",
    "/etc/ssl/etcd",
    "/etc/etcd.env",
    "/etc/nginx",
    "/etc/cni",
    "/var/lib/cni",
    "/var/lib/containerd",
];
const RESET_UNITS: &[&str] = &["kubelet", "etcd", "containerd"];

/// What a join that failed leaves, and the next attempt of kubespray would take for a machine that has joined.
const HALF_JOINED: &[&str] = &[
    "/etc/kubernetes/manifests",
    "/etc/kubernetes/ssl",
    "/etc/kubernetes/admin.conf",
    "/etc/kubernetes/super-admin.conf",
    "/etc/kubernetes/controller-manager.conf",
    "/etc/kubernetes/scheduler.conf",
    "/etc/kubernetes/kubelet.conf",
    "/etc/kubernetes/bootstrap-kubelet.conf",
    "/var/lib/kubelet/pki",
    "/var/lib/kubelet/config.yaml",
];

impl Footprint for PlaybookFootprint<'_> {
    fn needs(&self, machine: &MachineName, role: Role) -> Vec<Item> {
        let etcd = &self.migration.cluster.etcd;
        match role {
            Role::EtcdMember => {
                let own = match self.installation.etcd_deployment {
                    EtcdDeployment::Host => [Item::unit("etcd"), Item::path("/etc/etcd.env")],
                    EtcdDeployment::Kubeadm => [Item::unit("kubelet"), Item::path("/etc/kubernetes/manifests/etcd.yaml")],
                };
                let files = etcd.tls.files_of(machine.as_str());
                let files =
                    files.iter().flat_map(|files| [&files.ca, &files.certificate, &files.key]).map(|path| Item::path(path.as_str()));
                own.into_iter().chain([Item::path(etcd.data_dir.as_str())]).chain(files).collect()
            }
            Role::ControlPlane | Role::Node => {
                vec![Item::unit("kubelet"), Item::path("/etc/kubernetes/kubelet.conf"), Item::path("/var/lib/kubelet")]
            }
            Role::VirtualIp | Role::LoadBalancer => Vec::new(),
        }
    }

    fn host(&self, action: &HostAction) -> Option<Vec<Removal>> {
        Some(match action {
            HostAction::Reinstall { machine, .. } => removal(machine, Part::Run, "reinstalling it", &[], vec![Item::path("/")]),
            HostAction::CleanUp { machine } => removal(machine, Part::Run, "cleaning up", &[], reset()),
            // Playbooks only replace configuration files, and ConfigMaps have a backup.
            HostAction::PrepareMachine { .. } => Vec::new(),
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
            NodeAction::Join { machine, .. } => {
                let ended: &[Role] = match self.installation.etcd_deployment {
                    // A member that runs beside the node goes on.
                    EtcdDeployment::Host => &[Role::ControlPlane, Role::Node],
                    // The member is a pod of the node: it is taken out of etcd first.
                    EtcdDeployment::Kubeadm => Role::ALL,
                };
                let items = HALF_JOINED.iter().copied().map(Item::path).chain([Item::unit("kubelet")]).collect();
                // Only one that etcd calls `unstarted`, and that has no data.
                let member = [Item::path(format!("{}/member", self.migration.cluster.etcd.data_dir)), Item::unit("etcd")];
                let unstarted = removal(machine, Part::Repeat, "removing a member that never started", &[Role::EtcdMember], member.into());
                [removal(machine, Part::Repeat, "cleaning up an unfinished join", ended, items), unstarted].concat()
            }
            // A machine that does not answer is not touched.
            NodeAction::Leave { machine, .. } if self.migration.is_failed(machine) => Vec::new(),
            NodeAction::Leave { machine, .. } => removal(machine, Part::Run, "`remove-node.yml`", Role::ALL, reset()),
            NodeAction::Remove { .. } | NodeAction::RepointWorker { .. } => Vec::new(),
            NodeAction::AddControlPlane { .. }
            | NodeAction::RepointControlPlane { .. }
            | NodeAction::DemoteControlPlane { .. }
            | NodeAction::AddWorker { .. }
            | NodeAction::RewriteServerConfig { .. } => return None,
        })
    }

    fn config(&self, _action: &ConfigAction) -> Option<Vec<Removal>> {
        // Certificates and ConfigMaps are replaced after a backup.
        Some(Vec::new())
    }

    fn inventory(&self, _action: &InventoryAction) -> Option<Vec<Removal>> {
        // Playbooks only replace configuration files, and ConfigMaps have a backup.
        Some(Vec::new())
    }
}

fn reset() -> Vec<Item> {
    RESET_PATHS.iter().copied().map(Item::path).chain(RESET_UNITS.iter().copied().map(Item::unit)).collect()
}
