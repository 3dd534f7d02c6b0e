//! What is true of a distribution, as one record. Planner, verifier and shared steps ask this, never which distribution it is.
//!
//! Each distribution fills it in its own file. There is no default: a new fact does not build until every distribution has stated it.

use std::collections::BTreeSet;

use super::keepalived_pod::GivenPriorities;
use super::{Endpoint, EndpointChange, Host, Import, Machine, MachineName, OperatingSystem, Port};

#[derive(Debug, Clone, Copy)]
pub struct Facts<'a> {
    /// The port on which every API server listens.
    pub api_port: Port,
    /// How API servers are spoken to: `http` or `https`.
    pub api_scheme: &'static str,
    /// Where API servers answer anonymous requests for their health with 401: a client certificate on every server, without `.crt` and `.key`.
    pub health_check_certificate: Option<&'a str>,
    /// Whether a control plane is a node of the cluster as well.
    pub control_planes_are_nodes: bool,
    /// Whether the workstation's kubectl may be of any release of the last years, and not of the cluster's own age.
    pub takes_a_kubectl_of_today: bool,
    /// Whether one API server writes at a time: the old one has stopped before the new one starts, and what decides about nodes waits
    /// until all of them have found it.
    pub one_api_server_writes: bool,
    /// How many nodes that stay are told of a move in one step: at least one.
    pub nodes_in_a_step: usize,
    /// Whether the cluster's DNS keeps its records in the cluster's etcd, and so must be told of both ends' machines.
    pub dns_is_in_etcd: bool,
    pub role_travel: RoleTravel,
    /// The priorities of candidates for the virtual IP, where whoever installs servers makes every one of them a candidate. Then the
    /// address moves with them, and is not the plan's to move.
    pub priorities_of_servers: Option<GivenPriorities>,
    pub worker_access: WorkerAccess,
    /// An address in front of the API that the plan does not manage.
    pub unmanaged_endpoint: Option<(Host<'a>, Port)>,
    /// Whether steps of their own wait until somebody has changed whom that address routes to.
    pub load_balancer_is_awaited: bool,
    /// The DNS name by which clients know the virtual IP. Certificates need not cover the address itself then.
    pub virtual_ip_name: Option<&'a str>,
    pub endpoint_change: Option<&'a EndpointChange>,
    /// Whether a control plane finds the others at the endpoint of all clients, and keeps the address of none.
    pub servers_join_at_the_endpoint: bool,
    /// Whether an API server is restarted to close its connections when the virtual IP leaves its machine.
    pub api_server_restarts_for_a_hand_over: bool,
    /// Whether pods of everybody are scheduled to control planes.
    pub pods_on_control_planes: PodsOnControlPlanes,
    /// Control planes of the source that take no pods of everybody although the others do.
    pub tainted: Option<&'a BTreeSet<MachineName>>,
    /// Whether a node can become a control plane, and a control plane a mere node, without leaving the cluster.
    pub nodes_change_roles: bool,
    /// Whether a Secret ties the name of a node to its machine, and outlives the node.
    pub nodes_have_passwords: bool,
    /// Whether the pod network keeps its data in the cluster's etcd, beside the API servers.
    pub network_is_in_etcd: bool,
    /// Whether the kubelet of a control plane goes by the address that workers are given, and not by its own API server (kubeadm v1.15 to
    /// v1.30: `controlPlaneEndpoint`).
    pub control_planes_have_an_address: bool,
    /// Whether objects of the cluster say where its API servers and its etcd are, for machines that join later and for whoever watches.
    pub publishes_its_control_plane: bool,
    /// Whether an API server keeps its data on the etcd member of its own machine, and asks no other.
    pub api_server_uses_its_own_member: bool,
    /// Whether the release of the distribution contains etcd 3.5.0, which can bring removed members back.
    pub etcd_revives_members: bool,
    /// Packages that must be brought to where machines find them.
    pub imports: &'a [(OperatingSystem, Import)],
    pub etcd_restarts: EtcdRestarts,
    /// Whether the spec says enough of etcd and the control planes to run commands against them. If not, only workers change.
    pub control_plane_is_described: bool,
}

impl<'a> Facts<'a> {
    /// The endpoint of today, where clients get another.
    pub fn former_endpoint(&self) -> Option<&'a Endpoint> {
        self.endpoint_change?.former.as_ref()
    }

    /// Whether a server is a candidate for the virtual IP from the moment when it joins until it leaves.
    pub fn virtual_ip_comes_with_servers(&self) -> bool {
        self.priorities_of_servers.is_some()
    }

    /// Whether no server keeps the address of another: each goes by the endpoint, or by the virtual IP that it was installed with.
    pub fn servers_find_each_other(&self) -> bool {
        self.servers_join_at_the_endpoint || self.virtual_ip_comes_with_servers()
    }

    /// Whether an installer's list of machines says who belongs to the cluster.
    pub fn has_inventory(&self) -> bool {
        match self.role_travel {
            RoleTravel::Apart | RoleTravel::WithTheServer => false,
            RoleTravel::Together => true,
        }
    }

    /// Whether the unmanaged endpoint is the address or the name of this machine.
    pub fn is_endpoint(&self, machine: &Machine) -> bool {
        self.unmanaged_endpoint.is_some_and(|(host, _)| host == Host::Address(machine.address) || host == Host::Name(machine.name.as_str()))
    }

    pub fn is_tainted(&self, machine: &MachineName) -> bool {
        self.tainted.is_some_and(|tainted| tainted.contains(machine))
    }

    pub fn imports_packages_of(&self, os: &OperatingSystem) -> bool {
        self.imports.iter().any(|(imported, _)| imported == os)
    }

    pub fn etcd_restarts_at_once(&self, members: usize) -> usize {
        match self.etcd_restarts {
            EtcdRestarts::Never => 0,
            EtcdRestarts::Half => members / 2,
            EtcdRestarts::All => members,
        }
    }
}

/// How many etcd members an installer restarts at once when their configuration changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EtcdRestarts {
    Never,
    Half,
    All,
}

/// Which control planes take pods of everybody.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PodsOnControlPlanes {
    Never,
    /// On those of the source, and not on those that join.
    Source,
    Always,
}

/// How a machine's roles come and go.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RoleTravel {
    /// Each role by itself: etcd is not the distribution's business.
    Apart,
    /// All at once: an installer with an inventory adds and removes a machine with everything that it is.
    Together,
    /// All at once, and nobody keeps a list: a server that joins is a member of etcd, and is none any more when its node is deleted.
    WithTheServer,
}

/// How workers reach the API.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkerAccess {
    /// At the join address of the spec.
    JoinAddress,
    /// Through a proxy of their own, which is told of control planes when the whole inventory is applied.
    OwnProxy,
    /// Through an address that the plan does not manage.
    LoadBalancer,
}
