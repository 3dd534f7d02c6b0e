//! How a cluster is built: its API servers, its datastore, its endpoint and its installer.
//!
//! Each distribution describes itself with these types. The planner, the verifier and the shared steps read nothing else of it.

use std::collections::BTreeSet;

use super::{Endpoint, EndpointChange, Host, Machine, MachineName, OperatingSystem, Port, Release};
use crate::source::Located;

#[derive(Debug, Clone)]
pub struct Architecture {
    /// The port of every API server.
    pub api_port: Port,
    pub api_access: ApiAccess,
    pub datastore: Datastore,
    pub etcd_clients: EtcdClients,
    /// What clients connect to after the migration.
    pub endpoint: EndpointProvider,
    pub endpoint_change: Option<EndpointChange>,
    pub installer: Installer,
    pub pods_on_control_planes: PodsOnControlPlanes,
    /// Control planes of the source that are unschedulable although the others are not.
    pub tainted: BTreeSet<MachineName>,
}

/// What a health check of an API server needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ApiAccess {
    /// Plain HTTP on `--insecure-port`, which Kubernetes v1.20 removed. Such a cluster needs a kubectl of its own age.
    Insecure,
    Anonymous,
    /// The path of a client certificate on every control plane, without `.crt` and `.key`.
    ClientCertificate(String),
}

/// Where the API servers store their data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Datastore {
    /// Every API server connects to a list of etcd members, which may run on any machine.
    ExternalEtcd,
    /// Every control plane runs an etcd member, and its API server connects only to that one.
    StackedEtcd {
        /// Whether the distribution contains etcd 3.5.0, which can bring removed members back.
        revives_members: bool,
        /// Whether the only control plane of the source has SQLite, which the plan converts first.
        is_converted: bool,
    },
    /// The only control plane stays, with its data in a file. It counts as the one member of the datastore.
    Sqlite,
    /// Only workers change, and no command connects to etcd or to a control plane.
    NotDescribed { is_stacked: bool },
}

/// Programs besides the API servers that store data in the cluster's etcd.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct EtcdClients {
    pub pod_network: bool,
    pub dns: bool,
}

/// What accepts the connections of nodes and clients.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum EndpointProvider {
    /// The API server of one control plane, with its address if the cluster's configuration contains it.
    Direct(Option<Endpoint>),
    /// The address of one control plane, which gives it up. The cluster's configuration and all clients get that of another one first.
    Moving {
        /// Whether the configuration has the address before the first step.
        is_configured: bool,
    },
    /// The virtual IP of the cluster. If clients use a DNS name for it, certificates need not contain the address.
    Keepalived { name: Option<String> },
    /// It starts and stops with each control plane.
    KubeVip(Endpoint),
    /// A load balancer or a DNS name that the operator changes.
    External(Endpoint),
    /// A proxy on every worker, with all control planes as upstreams.
    LocalProxy,
}

/// How machines join and leave.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Installer {
    /// Each node has a configuration file with a shared token and the URL of a server. A password ties a node's name to its machine.
    Token {
        /// Present if the installer runs keepalived on every server, so that the virtual IP moves with the servers.
        keepalived: Option<GivenPriorities>,
    },
    /// Nodes read the cluster's configuration through the endpoint. The kubelets of control planes connect to the endpoint too.
    Discovery {
        /// Whether objects in the cluster list its API servers or etcd members.
        publishes_control_plane: bool,
    },
    /// Playbooks add and remove each machine of an inventory with all its roles.
    Inventory {
        etcd_restarts: EtcdRestarts,
        /// The systems whose packages are uploaded to an offline repository first.
        imported_packages: Vec<OperatingSystem>,
        unknown_release: Option<UnknownRelease>,
    },
    /// The plan writes systemd units. There is one API server at a time, and its machine is not a node.
    Units {
        /// How many nodes one step reconfigures: at least one.
        batch_size: usize,
    },
}

/// A release of the installer that is later than all whose behavior is known.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnknownRelease {
    pub found: Located<Release>,
    pub last_known: Release,
}

/// The keepalived priorities that an installer configures.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GivenPriorities {
    /// Of the primary server.
    pub first: u8,
    /// Of all other servers. Among them the higher address wins (RFC 5798, section 6.4.3).
    pub others: u8,
}

/// How many etcd members an installer restarts at once when their configuration changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EtcdRestarts {
    Never,
    Half,
    All,
}

/// Which control planes are schedulable.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PodsOnControlPlanes {
    Never,
    /// Those of the source, and not those that join.
    Source,
    Always,
}

/// How etcd members are added and removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Membership {
    /// In steps of their own, independent of the other roles of their machines.
    Separate,
    /// By the installer, with all other roles of a machine.
    Inventory,
    /// With the control plane on the same machine.
    Stacked,
}

/// How workers connect to the API.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkerAccess {
    /// At the join address of the spec.
    JoinAddress,
    /// Through a local proxy, which is updated when the whole inventory is applied.
    OwnProxy,
    /// Through the load balancer in the inventory's variables.
    LoadBalancer,
}

impl Architecture {
    pub fn api_scheme(&self) -> &'static str {
        if self.api_access == ApiAccess::Insecure { "http" } else { "https" }
    }

    pub fn supports_current_kubectl(&self) -> bool {
        self.api_access != ApiAccess::Insecure
    }

    pub fn health_check_certificate(&self) -> Option<&str> {
        match &self.api_access {
            ApiAccess::ClientCertificate(path) => Some(path),
            ApiAccess::Insecure | ApiAccess::Anonymous => None,
        }
    }

    pub fn membership(&self) -> Membership {
        match self.datastore {
            _ if self.has_inventory() => Membership::Inventory,
            Datastore::StackedEtcd { .. } | Datastore::Sqlite => Membership::Stacked,
            Datastore::ExternalEtcd | Datastore::NotDescribed { .. } => Membership::Separate,
        }
    }

    pub fn has_stacked_etcd(&self) -> bool {
        matches!(self.datastore, Datastore::StackedEtcd { .. } | Datastore::Sqlite | Datastore::NotDescribed { is_stacked: true })
    }

    pub fn etcd_revives_members(&self) -> bool {
        matches!(self.datastore, Datastore::StackedEtcd { revives_members: true, .. })
    }

    pub fn converts_datastore(&self) -> bool {
        matches!(self.datastore, Datastore::StackedEtcd { is_converted: true, .. })
    }

    /// Whether steps can back up etcd and read its members.
    pub fn reaches_etcd(&self) -> bool {
        self.control_plane_is_described() && self.datastore != Datastore::Sqlite
    }

    pub fn control_plane_is_described(&self) -> bool {
        !matches!(self.datastore, Datastore::NotDescribed { .. })
    }

    pub fn worker_access(&self) -> WorkerAccess {
        match self.endpoint {
            EndpointProvider::LocalProxy => WorkerAccess::OwnProxy,
            _ if self.has_inventory() => WorkerAccess::LoadBalancer,
            _ => WorkerAccess::JoinAddress,
        }
    }

    /// The address in front of the API, if no step moves it.
    pub fn unmanaged_endpoint(&self) -> Option<(Host<'_>, Port)> {
        match &self.endpoint {
            EndpointProvider::Direct(Some(at)) | EndpointProvider::KubeVip(at) | EndpointProvider::External(at) => {
                Some((Host::of(&at.host), at.port))
            }
            EndpointProvider::Direct(None)
            | EndpointProvider::Moving { .. }
            | EndpointProvider::Keepalived { .. }
            | EndpointProvider::LocalProxy => None,
        }
    }

    /// Whether the unmanaged endpoint is the address or the name of this machine.
    pub fn is_endpoint(&self, machine: &Machine) -> bool {
        self.unmanaged_endpoint().is_some_and(|(host, _)| host.is_of(machine))
    }

    pub fn endpoint_moves(&self) -> bool {
        matches!(self.endpoint, EndpointProvider::Moving { .. })
    }

    /// Whether steps wait until the operator has changed the upstreams of the endpoint.
    pub fn load_balancer_is_awaited(&self) -> bool {
        matches!(self.endpoint, EndpointProvider::External(_)) && self.control_plane_is_described()
    }

    pub fn virtual_ip_name(&self) -> Option<&str> {
        if let EndpointProvider::Keepalived { name } = &self.endpoint { name.as_deref() } else { None }
    }

    /// The endpoint of the source, if the migration changes it.
    pub fn former_endpoint(&self) -> Option<&Endpoint> {
        self.endpoint_change.as_ref()?.former.as_ref()
    }

    pub fn keepalived_priorities(&self) -> Option<GivenPriorities> {
        if let Installer::Token { keepalived } = self.installer { keepalived } else { None }
    }

    /// Whether a server is a candidate for the virtual IP from its join until it leaves.
    pub fn virtual_ip_comes_with_servers(&self) -> bool {
        self.keepalived_priorities().is_some()
    }

    pub fn nodes_have_passwords(&self) -> bool {
        matches!(self.installer, Installer::Token { .. })
    }

    /// Whether control planes join through the endpoint, and their kubelets keep using it (kubeadm v1.15 to v1.30).
    pub fn control_planes_use_endpoint(&self) -> bool {
        matches!(self.installer, Installer::Discovery { .. })
    }

    /// Whether no server has the address of another server in its configuration.
    pub fn servers_find_each_other(&self) -> bool {
        self.control_planes_use_endpoint() || self.virtual_ip_comes_with_servers()
    }

    /// Whether an API server is restarted to close its connections when the virtual IP leaves its machine.
    pub fn api_server_restarts_for_a_hand_over(&self) -> bool {
        !self.control_planes_use_endpoint()
    }

    /// Whether that restart is left out, because it would also stop one of so few etcd members that the others have no quorum.
    pub(crate) fn restart_would_lose_quorum(&self, members: usize) -> bool {
        self.membership() == Membership::Stacked && members < 3
    }

    pub fn publishes_control_plane(&self) -> bool {
        self.installer == Installer::Discovery { publishes_control_plane: true }
    }

    pub fn has_inventory(&self) -> bool {
        matches!(self.installer, Installer::Inventory { .. })
    }

    pub fn imports_packages_of(&self, os: &OperatingSystem) -> bool {
        matches!(&self.installer, Installer::Inventory { imported_packages, .. } if imported_packages.contains(os))
    }

    pub fn unknown_release(&self) -> Option<&UnknownRelease> {
        let Installer::Inventory { unknown_release, .. } = &self.installer else { return None };
        unknown_release.as_ref()
    }

    pub fn etcd_restarts_at_once(&self, members: usize) -> usize {
        let Installer::Inventory { etcd_restarts, .. } = self.installer else { return 0 };
        match etcd_restarts {
            EtcdRestarts::Never => 0,
            EtcdRestarts::Half => members / 2,
            EtcdRestarts::All => members,
        }
    }

    /// Whether the old API server stops before the new one starts, and the controllers wait until all nodes use the new one.
    pub fn has_single_api_server(&self) -> bool {
        matches!(self.installer, Installer::Units { .. })
    }

    pub fn control_planes_are_nodes(&self) -> bool {
        !self.has_single_api_server()
    }

    pub fn batch_size(&self) -> usize {
        if let Installer::Units { batch_size } = self.installer { batch_size } else { 1 }
    }
}
