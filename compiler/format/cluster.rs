//! The part of `plan.json` that says how the cluster is set up: what both ends share.
//!
//! With it, `topology` and `machines`, who has only the plan directory can build a copy of the cluster as it is before the plan.
//! Holds references to secrets, never a secret. Does not know who plays which role.

use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ArchitectureDocument, EndpointKind, K3sDocument, KubeadmDocument, KubeanDocument, KubesprayDocument, SystemdDocument};

/// What both ends share.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ClusterDocument {
    /// A DNS label.
    pub name: String,
    pub distribution: DistributionDocument,
    /// Since 1.15.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub architecture: Option<ArchitectureDocument>,
    pub etcd: EtcdDocument,
    /// Absent: no end has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub virtual_ip: Option<VirtualIpDocument>,
    /// Absent: clients reach API servers at their own port. Since 1.3.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub load_balancer: Option<LoadBalancerDocument>,
}

impl ClusterDocument {
    /// The field `architecture`. For a plan before format 1.15 it is derived from the distribution's settings.
    pub fn architecture(&self) -> ArchitectureDocument {
        let endpoint = match (self.distribution.unmanaged_endpoint(), &self.virtual_ip) {
            (Some(_), _) => EndpointKind::Unmanaged,
            (None, Some(_)) => EndpointKind::Keepalived,
            (None, None) => EndpointKind::ControlPlane,
        };
        self.architecture.unwrap_or_else(|| match &self.distribution {
            DistributionDocument::K3s(k3s) => k3s.architecture(endpoint),
            DistributionDocument::Kubeadm(kubeadm) => kubeadm.architecture(endpoint),
            DistributionDocument::Kubean(kubean) => kubean.architecture(),
            DistributionDocument::Kubespray(kubespray) => kubespray.architecture(),
            DistributionDocument::Systemd(systemd) => systemd.architecture(),
        })
    }
}

/// The Kubernetes distribution under its word in the spec: `{"k3s": {...}}`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum DistributionDocument {
    K3s(K3sDocument),
    Kubean(KubeanDocument),
    Kubespray(KubesprayDocument),
    Kubeadm(KubeadmDocument),
    Systemd(Box<SystemdDocument>),
}

impl DistributionDocument {
    /// Host and port of an address in front of the API that the plan does not manage.
    pub fn unmanaged_endpoint(&self) -> Option<(&str, u16)> {
        let place = match self {
            Self::K3s(k3s) => &k3s.load_balancer,
            Self::Kubean(kubean) => &kubean.load_balancer,
            Self::Kubespray(kubespray) => &kubespray.load_balancer,
            Self::Kubeadm(kubeadm) => kubeadm.workers_only.as_ref().map_or(&kubeadm.load_balancer, |only| &only.endpoint),
            Self::Systemd(_) => &None,
        };
        host_and_port(place.as_ref()?)
    }

    /// Host and port that clients use before the plan gives them another endpoint.
    pub fn former_endpoint(&self) -> Option<(&str, u16)> {
        host_and_port(self.kubeadm()?.former_endpoint.as_ref()?)
    }

    /// Whether all control planes have a taint against ordinary pods. Nothing where that can differ between them.
    pub fn taints_control_planes(&self) -> Option<bool> {
        match self {
            Self::K3s(_) | Self::Systemd(_) => Some(false),
            Self::Kubean(kubean) => Some(!kubean.control_plane_takes_pods),
            Self::Kubespray(kubespray) => Some(!kubespray.control_plane_takes_pods),
            Self::Kubeadm(_) => None,
        }
    }

    pub fn k3s(&self) -> Option<&K3sDocument> {
        match self {
            Self::K3s(k3s) => Some(k3s),
            Self::Kubeadm(_) | Self::Kubean(_) | Self::Kubespray(_) | Self::Systemd(_) => None,
        }
    }

    pub fn kubeadm(&self) -> Option<&KubeadmDocument> {
        match self {
            Self::Kubeadm(kubeadm) => Some(kubeadm),
            Self::K3s(_) | Self::Kubean(_) | Self::Kubespray(_) | Self::Systemd(_) => None,
        }
    }
}

fn host_and_port(place: &str) -> Option<(&str, u16)> {
    let (host, port) = place.rsplit_once(':')?;
    Some((host.trim_matches(['[', ']']), port.parse().ok()?))
}

/// A service behind the virtual IP, in front of all API servers. Since 1.3.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct LoadBalancerDocument {
    /// The TCP port at which clients reach the API through it.
    pub port: u16,
    /// `haproxy`. Absent: `nginx`. Since 1.10.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<String>,
    /// Whether it runs on the candidates for the virtual IP instead of on every control plane. Since 1.10.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_own_machines: bool,
    /// Whether the program does nothing else.
    pub is_whole: bool,
    /// The file of its configuration that the plan writes: an absolute path.
    pub file: String,
    /// The manifest, where it runs as a static pod. Since 1.11.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manifest: Option<String>,
}

impl LoadBalancerDocument {
    /// The name of its process, its unit and its package.
    pub fn program(&self) -> &'static str {
        if self.program.as_deref() == Some("haproxy") { "haproxy" } else { "nginx" }
    }
}

/// One of etcd's two APIs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum EtcdApiDocument {
    V2,
    #[default]
    V3,
}

/// The etcd behind the API.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct EtcdDocument {
    /// The API in which the cluster keeps its data. Since 1.3; absent: `v3`.
    #[serde(default)]
    pub api: EtcdApiDocument,
    /// The TCP port of every member for clients.
    pub client_port: u16,
    /// The TCP port of every member for other members.
    pub peer_port: u16,
    /// etcd's `--data-dir`: an absolute path.
    pub data_dir: String,
    /// The directory of `etcd` and `etcdctl` on every member: an absolute path.
    pub binary_directory: String,
    /// etcd's `--initial-cluster-token`. Not a secret.
    pub cluster_token: String,
    /// The user who runs etcd.
    pub user: String,
    /// Absent: plain HTTP, for clients and peers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tls: Option<TlsDocument>,
    /// The `--name` of every machine that is a member at either end, by machine.
    pub member_names: IndexMap<String, String>,
    /// Further flags that every member runs with, by name, without their dashes.
    pub flags: IndexMap<String, String>,
    /// Absent: `etcd.service`, or what the distribution sets up. Since 1.3.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub static_pod: Option<StaticPodDocument>,
}

/// A member as a pod that its machine's kubelet runs from a file. Since 1.3.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct StaticPodDocument {
    /// With a tag or a digest.
    pub image: String,
    /// The file on every member: an absolute path.
    pub manifest: String,
}

/// Where the certificates lie: absolute paths, the same on every machine, each machine its own files. `{machine}` in a path stands
/// for the machine's name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct TlsDocument {
    /// The certificate of the authority that signed all others.
    pub ca: String,
    /// A member's certificate, for clients and peers.
    pub certificate: String,
    /// The key of `certificate`.
    pub key: String,
    /// The certificate of API servers and etcdctl.
    pub client_certificate: String,
    /// The key of `clientCertificate`.
    pub client_key: String,
}

/// An address that keepalived moves between machines.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct VirtualIpDocument {
    /// The address with the prefix length of its network, such as `10.20.0.100/24`.
    pub address: String,
    /// The same for the source, if the virtual IP moves to another network. Since 1.17.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub former_address: Option<String>,
    /// The DNS name by which clients of the target know it. Since 1.10.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The interface that carries the address on every candidate.
    pub interface: String,
    /// VRRP's `virtual_router_id`: 1 to 255.
    pub router_id: u8,
    /// The name of keepalived's `vrrp_instance`.
    pub instance: String,
    /// VRRP's `auth_pass`. Absent: no authentication.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub password: Option<SecretDocument>,
    /// The priorities that keepalived has before the plan, 1 to 254, by machine. A candidate that is absent has one that the spec does
    /// not declare.
    pub source_priorities: IndexMap<String, u8>,
    /// The manifest, where keepalived runs as a static pod. Since 1.11.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manifest: Option<String>,
}

/// Where a secret is kept: `{"file": "/path"}` or `{"env": "NAME"}`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum SecretDocument {
    /// A file on the machine that needs the secret: an absolute path.
    File(String),
    /// A variable in the environment of the workstation that executes the plan.
    Env(String),
}
