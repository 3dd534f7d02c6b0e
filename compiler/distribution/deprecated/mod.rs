//! The enum of all distributions, and methods that their settings had in earlier releases (`docs/reference/library.md`). `model` exports the types.

#![allow(deprecated, reason = "these items use each other")]

mod facts;

pub use facts::{Facts, RoleTravel};

use super::k3s::model::K3s;
use super::kubeadm::model::Kubeadm;
use super::kubean::model::Kubean;
use super::playbooks::installation::Installation;
use super::systemd::model::Systemd;
use crate::diag::{Code, Diagnostic, Findings};
use crate::model::resolve::rules::Rules;
use crate::model::{self, GivenPriorities, OperatingSystem, PodsOnControlPlanes, Port, WorkerAccess};
use crate::spec::{Document, v1alpha1};

#[deprecated(note = "use `Migration::architecture`, or `model::resolve::resolve` for the settings of one distribution")]
#[derive(Debug, Clone)]
pub enum Distribution {
    K3s(Box<K3s>),
    Kubean(Box<Kubean>),
    Kubeadm(Box<Kubeadm>),
    Systemd(Box<Systemd>),
}

fn settings<D: Rules>(document: &Document, section: &D::Written) -> Result<Box<D>, Findings> {
    model::resolve::resolve::<D>(document, section).map(|(_, settings, _)| Box::new(settings))
}

impl Distribution {
    /// What the field `Cluster::distribution` contained.
    ///
    /// # Errors
    /// The findings about the spec; or that its distribution is not one of these four.
    pub fn resolve(document: &Document) -> Result<Self, Findings> {
        match &document.migration.spec.cluster.distribution {
            v1alpha1::Distribution { k3s: Some(section), .. } => settings(document, section).map(Self::K3s),
            v1alpha1::Distribution { kubean: Some(section), .. } => settings(document, section).map(Self::Kubean),
            v1alpha1::Distribution { kubeadm: Some(section), .. } => settings(document, section).map(Self::Kubeadm),
            v1alpha1::Distribution { systemd: Some(section), .. } => settings(document, section).map(Self::Systemd),
            _ => {
                let place = document.place("/spec/cluster/distribution");
                Err(Diagnostic::at(Code::S205, &place, "expected k3s, kubean, kubeadm or systemd; use `distribution::resolve` for others")
                    .into())
            }
        }
    }

    pub fn facts(&self) -> Facts<'_> {
        match self {
            Self::K3s(settings) => settings.facts(),
            Self::Kubean(settings) => settings.facts(),
            Self::Kubeadm(settings) => settings.facts(),
            Self::Systemd(settings) => settings.facts(),
        }
    }

    pub fn api_port(&self) -> Port {
        self.facts().api_port
    }

    pub fn api_scheme(&self) -> &'static str {
        self.facts().api_scheme
    }

    pub fn api_server_uses_its_own_member(&self) -> bool {
        self.facts().api_server_uses_its_own_member
    }

    pub fn control_planes_are_nodes(&self) -> bool {
        self.facts().control_planes_are_nodes
    }

    pub fn control_planes_have_an_address(&self) -> bool {
        self.facts().control_planes_have_an_address
    }

    pub fn dns_is_in_etcd(&self) -> bool {
        self.facts().dns_is_in_etcd
    }

    pub fn network_is_in_etcd(&self) -> bool {
        self.facts().network_is_in_etcd
    }

    pub fn nodes_change_roles(&self) -> bool {
        self.facts().nodes_change_roles
    }

    pub fn nodes_in_a_step(&self) -> usize {
        self.facts().nodes_in_a_step
    }

    pub fn one_api_server_writes(&self) -> bool {
        self.facts().one_api_server_writes
    }

    pub fn pods_on_control_planes(&self) -> PodsOnControlPlanes {
        self.facts().pods_on_control_planes
    }

    pub fn priorities_of_servers(&self) -> Option<GivenPriorities> {
        self.facts().priorities_of_servers
    }

    pub fn publishes_its_control_plane(&self) -> bool {
        self.facts().publishes_its_control_plane
    }

    pub fn role_travel(&self) -> RoleTravel {
        self.facts().role_travel
    }

    pub fn worker_access(&self) -> WorkerAccess {
        self.facts().worker_access
    }

    pub fn has_inventory(&self) -> bool {
        self.facts().has_inventory()
    }

    pub fn virtual_ip_comes_with_servers(&self) -> bool {
        self.facts().virtual_ip_comes_with_servers()
    }

    pub fn imports_packages_of(&self, os: &OperatingSystem) -> bool {
        self.facts().imports_packages_of(os)
    }

    pub fn etcd_restarts_at_once(&self, members: usize) -> usize {
        self.facts().etcd_restarts_at_once(members)
    }
}

impl Kubeadm {
    /// The option of `kubectl drain` for pods with an emptyDir, which v1.20 renamed.
    #[deprecated(note = "compare `version` with v1.20")]
    pub fn drain_flag(&self) -> &'static str {
        if self.version.value.minor < 20 { "--delete-local-data" } else { "--delete-emptydir-data" }
    }
}

/// For the fields that moved to `installation`.
impl std::ops::Deref for Kubean {
    type Target = Installation;

    fn deref(&self) -> &Installation {
        &self.installation
    }
}

impl Kubean {
    #[deprecated(note = "use `installation.joins_as_learner()`")]
    pub fn joins_as_learner(&self) -> bool {
        self.installation.joins_as_learner()
    }

    #[deprecated(note = "use `installation.leaves_static_pods()`")]
    pub fn leaves_static_pods(&self) -> bool {
        self.installation.leaves_static_pods()
    }

    #[deprecated(note = "use `installation.looks_for_gone_member()`")]
    pub fn looks_for_gone_member(&self) -> bool {
        self.installation.looks_for_gone_member()
    }

    #[deprecated(note = "use `architecture().etcd_restarts_at_once()`")]
    pub fn etcd_restarts_at_once(&self, members: usize) -> usize {
        self.architecture().etcd_restarts_at_once(members)
    }
}
