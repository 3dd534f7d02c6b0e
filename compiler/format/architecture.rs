//! How the cluster is built, in the same terms for all distributions.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ClusterDocument, DatastoreDocument, DistributionDocument, EtcdDeploymentDocument, KubeadmDocument, KubeanDocument};

/// How the cluster is built, in the same terms for all distributions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct ArchitectureDocument {
    /// The TCP port of every API server.
    pub api_port: u16,
    pub datastore: DatastoreKind,
    pub endpoint: EndpointKind,
    pub installer: InstallerKind,
}

/// Where the API servers store their data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum DatastoreKind {
    /// Every API server connects to a list of etcd members.
    ExternalEtcd,
    /// Every API server connects to the etcd member on its own machine.
    StackedEtcd,
    /// Only workers change. `cluster.etcd` may contain defaults that no step uses.
    NotDescribed,
}

/// What nodes and clients connect to after the migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum EndpointKind {
    /// The control plane that `topology.target.api` names.
    ControlPlane,
    /// The address of `cluster.virtualIp`.
    Keepalived,
    KubeVip,
    /// An address in the distribution's settings that no step moves.
    Unmanaged,
    /// A proxy on every worker.
    LocalProxy,
}

/// How machines join and leave.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum InstallerKind {
    /// With a shared token and the URL of a server in a configuration file.
    Token,
    /// With the configuration that they read from the cluster.
    Discovery,
    /// By playbooks that run against an inventory.
    Inventory,
    /// With systemd units that the plan writes. The control plane is not a node.
    Units,
}

impl ArchitectureDocument {
    pub fn control_planes_are_nodes(self) -> bool {
        self.installer != InstallerKind::Units
    }
}

impl ClusterDocument {
    /// The field `architecture`. For a plan before format 1.15 it is derived from the distribution's settings.
    pub fn architecture(&self) -> ArchitectureDocument {
        self.architecture.unwrap_or_else(|| match &self.distribution {
            DistributionDocument::K3s(k3s) => ArchitectureDocument {
                api_port: k3s.https_listen_port,
                datastore: etcd(k3s.datastore == DatastoreDocument::Embedded),
                endpoint: self.endpoint(),
                installer: InstallerKind::Token,
            },
            DistributionDocument::Kubeadm(kubeadm) => self.of_kubeadm(kubeadm),
            DistributionDocument::Kubean(kubean) => of_kubean(kubean),
            DistributionDocument::Kubespray(kubespray) => of_playbooks(kubespray.etcd_deployment, kubespray.load_balancer.is_some(), false),
            DistributionDocument::Systemd(systemd) => ArchitectureDocument {
                api_port: systemd.api_server_port,
                datastore: DatastoreKind::ExternalEtcd,
                endpoint: EndpointKind::ControlPlane,
                installer: InstallerKind::Units,
            },
        })
    }

    fn of_kubeadm(&self, kubeadm: &KubeadmDocument) -> ArchitectureDocument {
        ArchitectureDocument {
            api_port: kubeadm.api_server_port,
            datastore: if kubeadm.workers_only.is_some() { DatastoreKind::NotDescribed } else { etcd(kubeadm.is_stacked) },
            endpoint: if kubeadm.kube_vip.is_some() { EndpointKind::KubeVip } else { self.endpoint() },
            installer: InstallerKind::Discovery,
        }
    }

    fn endpoint(&self) -> EndpointKind {
        match (self.distribution.unmanaged_endpoint(), &self.virtual_ip) {
            (Some(_), _) => EndpointKind::Unmanaged,
            (None, Some(_)) => EndpointKind::Keepalived,
            (None, None) => EndpointKind::ControlPlane,
        }
    }
}

fn of_kubean(kubean: &KubeanDocument) -> ArchitectureDocument {
    let has_kube_vip = kubean.variables.get("kube_vip_enabled").is_some_and(|is_on| is_on == true);
    of_playbooks(kubean.etcd_deployment, kubean.load_balancer.is_some(), has_kube_vip)
}

fn of_playbooks(deployment: EtcdDeploymentDocument, has_balancer: bool, has_kube_vip: bool) -> ArchitectureDocument {
    ArchitectureDocument {
        // A spec with another `kube_apiserver_port` is refused.
        api_port: 6443,
        datastore: etcd(deployment == EtcdDeploymentDocument::Kubeadm),
        endpoint: match (has_balancer, has_kube_vip) {
            (false, _) => EndpointKind::LocalProxy,
            (true, true) => EndpointKind::KubeVip,
            (true, false) => EndpointKind::Unmanaged,
        },
        installer: InstallerKind::Inventory,
    }
}

fn etcd(is_stacked: bool) -> DatastoreKind {
    if is_stacked { DatastoreKind::StackedEtcd } else { DatastoreKind::ExternalEtcd }
}
