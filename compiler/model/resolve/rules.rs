//! What the shared resolvers need from a distribution. They never name one.

use super::context::{Context, Machines};
use super::topology::Roles;
use crate::diag::Code;
use crate::model::{Architecture, Cluster, EtcdJoin, EtcdSettings, GivenPriorities, Machine, Temporary};
use crate::source::Place;

/// A distribution's part of resolving a spec.
pub trait Rules: Sized {
    /// Its section under `cluster.distribution`.
    type Written;

    /// Called first, and also for a section that cannot be resolved, so that one run reports all findings.
    fn profile(context: &Context<'_>, written: &Self::Written) -> Profile;

    fn resolve(context: &mut Context<'_>, written: &Self::Written, machines: &Machines) -> Option<Self>;

    /// The etcd settings; by default those of `cluster.etcd`. `resolved` is `None` if the section has errors.
    fn etcd(context: &mut Context<'_>, _resolved: Option<&Self>, machines: &Machines) -> Option<EtcdSettings> {
        super::cluster::etcd(context, machines)
    }

    fn architecture(&self) -> Architecture;

    /// Checks the section against the cluster, the machines and both topologies.
    fn check(&self, context: &mut Context<'_>, resolved: &Resolved<'_>);

    /// Ports that it uses on a node besides those of Kubernetes, each with the name of its service.
    fn ports(&self, _is_control_plane: bool) -> Vec<(u16, &'static str)> {
        Vec::new()
    }

    /// How etcd members join and why, if the policy has no choice.
    fn etcd_join(&self) -> Option<(EtcdJoin, &'static str)> {
        None
    }

    /// The command that starts a first server on these etcd members, if that is not done with kubeadm's phases.
    fn first_server_command(&self, _cluster: &Cluster, _members: &[&Machine]) -> Option<String> {
        None
    }
}

/// The shared parts of a spec, as far as they could be resolved.
pub struct Resolved<'a> {
    pub cluster: &'a Cluster,
    pub machines: &'a Machines,
    pub source: &'a Roles,
    pub target: &'a Roles,
    pub temporary: &'a Temporary,
}

/// What a distribution allows and implies in the shared parts of a spec. The default is the most restrictive case.
#[derive(Debug, Clone, Default)]
pub struct Profile {
    /// Present if every control plane is an etcd member, so that the `etcd` lists may be left out.
    pub stacked_etcd: Option<StackedEtcd>,
    /// Further help for an empty `etcd` list.
    pub other_datastores: Option<&'static str>,
    pub etcd_is_unused: bool,
    pub allows_etcd_v2: bool,
    /// Whether the distribution refuses `cluster.etcd` and `virtualIp` itself.
    pub manages_etcd_and_endpoint: bool,
    /// Whether etcd, keepalived and the load balancer may run as static pods.
    pub allows_static_pods: bool,
    pub load_balancer: BalancerPlacement,
    pub endpoint: Option<WrittenEndpoint>,
    /// The control plane to which the nodes of the source connect, if that need not be the first.
    pub source_server: Option<String>,
    /// Whether the nodes of the source connect to the virtual IP by default, instead of the first control plane.
    pub nodes_use_virtual_ip: bool,
    pub keepalived_priorities: Option<GivenPriorities>,
    /// Whether a worker may become a control plane or the reverse, as far as the shared check is concerned.
    pub allows_role_changes: bool,
    /// The help for a machine that is listed as a control plane and as a worker, if control planes are not nodes.
    pub control_plane_is_no_node: Option<&'static str>,
    pub allows_dots_in_names: bool,
    /// Names of its steps, which no machine may have.
    pub reserved_names: &'static [&'static str],
    /// The limit of pods for each kubelet, and the JSON pointer of its key.
    pub max_pods: Option<(u32, &'static str)>,
    /// The JSON pointer of the key for the API servers' port.
    pub api_port_key: Option<&'static str>,
}

/// How an `etcd` list that differs from `controlPlane` is reported.
#[derive(Debug, Clone, Copy)]
pub struct StackedEtcd {
    pub code: Code,
    pub help: Option<&'static str>,
}

/// Where the load balancer of `cluster.loadBalancer` may run.
#[derive(Debug, Clone, Copy, Default)]
pub enum BalancerPlacement {
    #[default]
    Nowhere,
    /// On machines without another role.
    OwnMachines,
    Anywhere,
}

/// An address in front of the API that the distribution's section contains.
#[derive(Debug, Clone)]
pub struct WrittenEndpoint {
    pub place: Place,
    /// Whether the source has another endpoint.
    pub is_new: bool,
    /// Whether it is the virtual IP in a topology that has candidates for one.
    pub may_be_virtual_ip: bool,
}

impl WrittenEndpoint {
    pub fn load_balancer(place: Place) -> Self {
        Self { place, is_new: false, may_be_virtual_ip: false }
    }
}
