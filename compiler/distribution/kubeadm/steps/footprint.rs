//! What the roles of a kubeadm cluster need on a machine, and what its steps take away there.
//!
//! Does not know the commands; a test with lists of its own reads them (`tests/removals`).

use super::{files, reset};
use crate::distribution::kubeadm::model::Kubeadm;
use crate::ir::{ConfigAction, HostAction, MachineRole, NodeAction};
use crate::lower::removal::{Footprint, Item, Part, Removal, Role, removal};
use crate::lower::shared::footprint as shared;
use crate::model::{MachineName, Migration};

pub struct KubeadmFootprint<'a> {
    pub migration: &'a Migration,
    pub kubeadm: &'a Kubeadm,
}

/// The parts of a control plane, each a static pod.
const PARTS: &[&str] = &["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

impl Footprint for KubeadmFootprint<'_> {
    fn needs(&self, machine: &MachineName, role: Role) -> Vec<Item> {
        let cluster = &self.migration.cluster;
        match role {
            Role::EtcdMember if self.kubeadm.moves_members() => [self.member(), vec![Item::unit("kubelet")]].concat(),
            Role::EtcdMember => shared::etcd_member(&cluster.etcd, machine),
            Role::ControlPlane => {
                let manifests = PARTS.iter().map(|part| Item::path(format!("/etc/kubernetes/manifests/{part}.yaml")));
                let own = [
                    Item::unit("kubelet"),
                    Item::path("/etc/kubernetes/controller-manager.conf"),
                    Item::path("/etc/kubernetes/scheduler.conf"),
                ];
                let etcd = files::towards_etcd(self.kubeadm).into_iter().map(Item::path);
                manifests.chain(own).chain(paths(files::of_a_node(self.kubeadm, &cluster.etcd))).chain(etcd).collect()
            }
            Role::Node => {
                let own = [Item::unit("kubelet"), Item::path("/var/lib/kubelet"), Item::path("/etc/kubernetes/kubelet.conf")];
                own.into_iter().chain([Item::path(format!("{}/ca.crt", files::directory(self.kubeadm)))]).collect()
            }
            Role::VirtualIp => shared::candidate(&self.migration.cluster),
            Role::LoadBalancer => shared::load_balancer(cluster.balancer.as_ref()),
        }
    }

    fn host(&self, action: &HostAction) -> Option<Vec<Removal>> {
        Some(match action {
            HostAction::Reinstall { machine, .. } => removal(machine, Part::Run, "reinstalling", &[], vec![Item::path("/")]),
            HostAction::CleanUp { machine } => removal(machine, Part::Run, "cleaning up", &[], self.cleaned(machine)),
            HostAction::PrepareMachine { machine } => self.leftovers(machine),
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
            NodeAction::AddControlPlane { machine, .. } if self.migration.is_promoted_in_place(machine) => {
                self.demoted(machine, Part::Rollback)
            }
            NodeAction::AddControlPlane { machine, .. } => {
                removal(machine, Part::Rollback, "`kubeadm reset`", &[Role::ControlPlane, Role::Node], self.reset())
            }
            NodeAction::AddWorker { machine, .. } => removal(machine, Part::Rollback, "`kubeadm reset`", &[Role::Node], self.reset()),
            NodeAction::Join { machine, roles, .. } => self.taken_back(machine, roles.contains(&MachineRole::EtcdMember)),
            NodeAction::Leave { machine, .. } => {
                removal(machine, Part::Run, "`kubeadm reset`", Role::ALL, [self.removed(machine), self.member()].concat())
            }
            NodeAction::DemoteControlPlane { machine } => self.demoted(machine, Part::Run),
            NodeAction::Remove { machine, .. } => removal(
                machine,
                Part::Run,
                "`kubeadm reset`",
                &[Role::Node, Role::ControlPlane, Role::VirtualIp, Role::LoadBalancer],
                self.removed(machine),
            ),
            // One address or one file is replaced after a backup.
            NodeAction::RepointControlPlane { .. } | NodeAction::RepointWorker { .. } => Vec::new(),
            NodeAction::RewriteServerConfig { .. } => return None,
        })
    }

    fn config(&self, _action: &ConfigAction) -> Option<Vec<Removal>> {
        // One address or one file is replaced after a backup.
        Some(Vec::new())
    }
}

impl KubeadmFootprint<'_> {
    /// What a stacked member has.
    fn member(&self) -> Vec<Item> {
        let own = [format!("{}/member", self.migration.cluster.etcd.data_dir), "/etc/kubernetes/manifests/etcd.yaml".to_owned()];
        paths([own.to_vec(), files::of_a_stacked_member(self.kubeadm)].concat()).collect()
    }

    fn leftovers(&self, machine: &MachineName) -> Vec<Removal> {
        let mut removals = if self.kubeadm.is_stacked { Vec::new() } else { shared::older_member(self.migration, machine) };
        if super::prepare::removes_older_node(self.migration, machine) {
            let member = if self.kubeadm.is_stacked && self.migration.becomes_control_plane(machine) { self.member() } else { Vec::new() };
            removals.extend(removal(
                machine,
                Part::Run,
                "removing its older node",
                &[],
                [self.reset(), self.control_plane_files(), member].concat(),
            ));
        }
        removals
    }

    /// By the rollback of a join, and before a control plane tries again.
    fn taken_back(&self, machine: &MachineName, is_member: bool) -> Vec<Removal> {
        let items = if is_member { [self.reset(), self.member()].concat() } else { self.reset() };
        let removal = |part| Removal { machine: machine.clone(), part, by: "`kubeadm reset`", ended: Role::ALL, items: items.clone() };
        [Part::Rollback].into_iter().chain(is_member.then_some(Part::Repeat)).map(removal).collect()
    }

    /// What makes a node a control plane. The node goes on, and knows the cluster by its authority.
    fn control_plane_files(&self) -> Vec<Item> {
        let manifests = PARTS.iter().map(|part| Item::path(format!("/etc/kubernetes/manifests/{part}.yaml")));
        let kubeconfigs = ["admin.conf", "super-admin.conf", "controller-manager.conf", "scheduler.conf"];
        let kubeconfigs = kubeconfigs.into_iter().map(|file| Item::path(format!("/etc/kubernetes/{file}")));
        manifests.chain(kubeconfigs).chain(paths(files::of_a_control_plane(self.kubeadm, &self.migration.cluster.etcd))).collect()
    }

    /// The node goes on.
    fn demoted(&self, machine: &MachineName, part: Part) -> Vec<Removal> {
        let (by, ended) = ("removing the control plane", &[Role::ControlPlane, Role::LoadBalancer, Role::VirtualIp]);
        vec![Removal { machine: machine.clone(), part, by, ended, items: self.control_plane_files() }]
    }

    /// With the load balancer of a control plane.
    fn removed(&self, machine: &MachineName) -> Vec<Item> {
        let is_balancer = self.migration.is_balancer(&self.migration.source, machine) || self.migration.becomes_balancer(machine);
        let balancer = self.migration.cluster.balancer.as_ref().filter(|_| is_balancer);
        self.reset().into_iter().chain(shared::ended_balancer(balancer)).collect()
    }

    fn cleaned(&self, machine: &MachineName) -> Vec<Item> {
        let own = [Item::path("/etc/kubernetes"), Item::unit("kubelet"), Item::unit("etcd")];
        let files = paths(files::of_nobody(self.kubeadm, &self.migration.cluster.etcd, machine));
        let balancer = self.migration.cluster.balancer.iter().map(|balancer| Item::path(balancer.file.to_string()));
        own.into_iter().chain(files).chain(shared::candidate(&self.migration.cluster)).chain(balancer).collect()
    }

    /// `kubeadm reset` as the plan calls it, and the node's own certificates by their names.
    fn reset(&self) -> Vec<Item> {
        let certificates = files::of_a_node(self.kubeadm, &self.migration.cluster.etcd);
        reset::removes(self.kubeadm.version.value).into_iter().chain(paths(certificates)).collect()
    }
}

fn paths(files: Vec<String>) -> impl Iterator<Item = Item> {
    files.into_iter().map(Item::Path)
}
