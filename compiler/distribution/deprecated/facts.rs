//! `Facts`, the flat record that `Architecture` replaced. Every value is derived from an `Architecture`.

use std::collections::BTreeSet;

use crate::distribution::k3s::model::K3s;
use crate::distribution::kubeadm::model::Kubeadm;
use crate::distribution::kubean::model::{Import, Kubean};
use crate::distribution::systemd::model::Systemd;
use crate::model::{
    Architecture, Endpoint, EndpointChange, EtcdRestarts, GivenPriorities, Host, Installer, Machine, MachineName, Membership, Migration,
    OperatingSystem, PodsOnControlPlanes, Port, WorkerAccess,
};

#[deprecated(note = "use `model::Architecture`")]
#[derive(Debug, Clone, Copy)]
pub struct Facts<'a> {
    pub api_port: Port,
    pub api_scheme: &'static str,
    pub health_check_certificate: Option<&'a str>,
    pub control_planes_are_nodes: bool,
    pub takes_a_kubectl_of_today: bool,
    pub one_api_server_writes: bool,
    pub nodes_in_a_step: usize,
    pub dns_is_in_etcd: bool,
    pub role_travel: RoleTravel,
    pub priorities_of_servers: Option<GivenPriorities>,
    pub worker_access: WorkerAccess,
    pub unmanaged_endpoint: Option<(Host<'a>, Port)>,
    pub load_balancer_is_awaited: bool,
    pub virtual_ip_name: Option<&'a str>,
    pub endpoint_change: Option<&'a EndpointChange>,
    pub servers_join_at_the_endpoint: bool,
    pub api_server_restarts_for_a_hand_over: bool,
    pub pods_on_control_planes: PodsOnControlPlanes,
    pub tainted: Option<&'a BTreeSet<MachineName>>,
    pub nodes_change_roles: bool,
    pub nodes_have_passwords: bool,
    pub network_is_in_etcd: bool,
    pub control_planes_have_an_address: bool,
    pub publishes_its_control_plane: bool,
    pub api_server_uses_its_own_member: bool,
    pub etcd_restarts: EtcdRestarts,
    pub control_plane_is_described: bool,
    imports: Imports<'a>,
}

/// A `Migration` contains only the systems; the settings of kubean also contain their packages.
#[derive(Debug, Clone, Copy)]
enum Imports<'a> {
    Systems(&'a [OperatingSystem]),
    Packages(&'a [(OperatingSystem, Import)]),
}

#[deprecated(note = "use `model::Membership`")]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RoleTravel {
    /// `Membership::Separate`.
    Apart,
    /// `Membership::Inventory`.
    Together,
    /// `Membership::Stacked`.
    WithTheServer,
}

/// The values that can outlive the architecture. The caller sets the references.
fn without_references(architecture: &Architecture) -> Facts<'static> {
    let uses_endpoint = architecture.control_planes_use_endpoint();
    Facts {
        api_port: architecture.api_port,
        api_scheme: architecture.api_scheme(),
        control_planes_are_nodes: architecture.control_planes_are_nodes(),
        takes_a_kubectl_of_today: architecture.supports_current_kubectl(),
        one_api_server_writes: architecture.has_single_api_server(),
        nodes_in_a_step: architecture.batch_size(),
        dns_is_in_etcd: architecture.etcd_clients.dns,
        role_travel: match architecture.membership() {
            Membership::Separate => RoleTravel::Apart,
            Membership::Inventory => RoleTravel::Together,
            Membership::Stacked => RoleTravel::WithTheServer,
        },
        priorities_of_servers: architecture.keepalived_priorities(),
        worker_access: architecture.worker_access(),
        load_balancer_is_awaited: architecture.load_balancer_is_awaited(),
        servers_join_at_the_endpoint: uses_endpoint,
        api_server_restarts_for_a_hand_over: architecture.api_server_restarts_for_a_hand_over(),
        pods_on_control_planes: architecture.pods_on_control_planes,
        nodes_change_roles: uses_endpoint && !architecture.has_stacked_etcd(),
        nodes_have_passwords: architecture.nodes_have_passwords(),
        network_is_in_etcd: architecture.etcd_clients.pod_network,
        control_planes_have_an_address: uses_endpoint,
        publishes_its_control_plane: architecture.publishes_control_plane(),
        api_server_uses_its_own_member: architecture.has_stacked_etcd(),
        etcd_restarts: if let Installer::Inventory { etcd_restarts, .. } = architecture.installer {
            etcd_restarts
        } else {
            EtcdRestarts::Never
        },
        control_plane_is_described: architecture.control_plane_is_described(),
        health_check_certificate: None,
        unmanaged_endpoint: None,
        virtual_ip_name: None,
        endpoint_change: None,
        tainted: None,
        imports: Imports::Systems(&[]),
    }
}

impl Migration {
    #[deprecated(note = "use `architecture`")]
    pub fn facts(&self) -> Facts<'_> {
        let architecture = &self.cluster.architecture;
        let systems: &[_] =
            if let Installer::Inventory { imported_packages, .. } = &architecture.installer { imported_packages } else { &[] };
        Facts {
            health_check_certificate: architecture.health_check_certificate(),
            unmanaged_endpoint: architecture.unmanaged_endpoint(),
            virtual_ip_name: architecture.virtual_ip_name(),
            endpoint_change: architecture.endpoint_change.as_ref(),
            tainted: architecture.control_planes_use_endpoint().then_some(&architecture.tainted),
            imports: Imports::Systems(systems),
            ..without_references(architecture)
        }
    }
}

impl K3s {
    #[deprecated(note = "use `architecture`")]
    pub fn facts(&self) -> Facts<'_> {
        Facts {
            health_check_certificate: Some(&self.admin_certificate),
            unmanaged_endpoint: self.load_balancer.as_ref().map(|balancer| (Host::of(balancer.address.as_str()), balancer.port)),
            ..without_references(&self.architecture())
        }
    }
}

impl Kubeadm {
    #[deprecated(note = "use `architecture`")]
    pub fn facts(&self) -> Facts<'_> {
        let (architecture, endpoint) = (self.architecture(), self.endpoint.as_ref());
        Facts {
            unmanaged_endpoint: architecture.unmanaged_endpoint().and(endpoint).map(|at| (Host::of(&at.host), at.port)),
            virtual_ip_name: architecture.virtual_ip_name().and(endpoint).and_then(Endpoint::name),
            endpoint_change: self.change.as_ref(),
            tainted: Some(&self.tainted),
            ..without_references(&architecture)
        }
    }
}

impl Kubean {
    #[deprecated(note = "use `architecture`")]
    pub fn facts(&self) -> Facts<'_> {
        Facts {
            unmanaged_endpoint: self.installation.load_balancer.as_ref().map(|balancer| (Host::Address(balancer.address), balancer.port)),
            imports: Imports::Packages(self.offline.as_ref().map_or(&[], |offline| &offline.imports)),
            ..without_references(&self.architecture())
        }
    }
}

impl Systemd {
    #[deprecated(note = "use `architecture`")]
    pub fn facts(&self) -> Facts<'_> {
        without_references(&self.architecture())
    }
}

impl<'a> Facts<'a> {
    pub fn former_endpoint(&self) -> Option<&'a Endpoint> {
        self.endpoint_change?.former.as_ref()
    }

    pub fn virtual_ip_comes_with_servers(&self) -> bool {
        self.priorities_of_servers.is_some()
    }

    pub fn servers_find_each_other(&self) -> bool {
        self.servers_join_at_the_endpoint || self.virtual_ip_comes_with_servers()
    }

    pub fn has_inventory(&self) -> bool {
        self.role_travel == RoleTravel::Together
    }

    pub fn is_endpoint(&self, machine: &Machine) -> bool {
        self.unmanaged_endpoint.is_some_and(|(host, _)| host.is_of(machine))
    }

    pub fn is_tainted(&self, machine: &MachineName) -> bool {
        self.tainted.is_some_and(|tainted| tainted.contains(machine))
    }

    pub fn imports_packages_of(&self, os: &OperatingSystem) -> bool {
        match self.imports {
            Imports::Systems(systems) => systems.contains(os),
            Imports::Packages(packages) => packages.iter().any(|(system, _)| system == os),
        }
    }

    pub fn etcd_restarts_at_once(&self, members: usize) -> usize {
        match self.etcd_restarts {
            EtcdRestarts::Never => 0,
            EtcdRestarts::Half => members / 2,
            EtcdRestarts::All => members,
        }
    }
}
