//! What the spec says about the cluster, as `plan.json` repeats it, in the form in which this test asks for it.

use replank::format::{ClusterDocument, DatastoreDocument, DistributionDocument, EtcdDeploymentDocument, PlanDocument};

pub struct Settings<'a> {
    pub plan: &'a PlanDocument,
}

impl<'a> Settings<'a> {
    pub fn cluster(&self) -> &'a ClusterDocument {
        &self.plan.cluster
    }

    /// The minor release of Kubernetes: 27 of v1.27.16.
    pub fn minor(&self) -> u32 {
        let release = match &self.cluster().distribution {
            DistributionDocument::K3s(k3s) => &k3s.version,
            DistributionDocument::Kubean(kubean) => &kubean.kube_version,
            DistributionDocument::Kubespray(kubespray) => &kubespray.kube_version,
            DistributionDocument::Kubeadm(kubeadm) => &kubeadm.version,
            DistributionDocument::Systemd(systemd) => &systemd.version,
        };
        release.split('.').nth(1).and_then(|minor| minor.parse().ok()).expect("a release")
    }

    /// The manifest of etcd's pod, where members are pods that the kubelet runs from a file.
    pub fn static_pod(&self) -> Option<&'a str> {
        let of_kubespray = |kubean: &replank::format::KubeanDocument| kubean.etcd_deployment == EtcdDeploymentDocument::Kubeadm;
        match &self.cluster().distribution {
            DistributionDocument::Kubean(kubean) if of_kubespray(kubean) => Some("/etc/kubernetes/manifests/etcd.yaml"),
            DistributionDocument::Kubespray(kubespray) if kubespray.etcd_deployment == EtcdDeploymentDocument::Kubeadm => {
                Some("/etc/kubernetes/manifests/etcd.yaml")
            }
            _ if self.is_stacked() => Some("/etc/kubernetes/manifests/etcd.yaml"),
            _ => self.cluster().etcd.static_pod.as_ref().map(|pod| pod.manifest.as_str()),
        }
    }

    pub fn is_stacked(&self) -> bool {
        self.cluster().distribution.kubeadm().is_some_and(|kubeadm| kubeadm.is_stacked)
    }

    /// By which other members know a machine.
    pub fn peer_url(&self, machine: &str) -> String {
        let address = self.plan.machines.get(machine).map_or("", |machine| machine.address.as_str());
        format!("https://{address}:{}", self.cluster().etcd.peer_port)
    }

    /// Whether each server of the distribution is a member of etcd itself.
    pub fn is_embedded(&self) -> bool {
        matches!(&self.cluster().distribution, DistributionDocument::K3s(k3s) if k3s.datastore == DatastoreDocument::Embedded)
    }

    /// Where the control plane's certificates lie.
    pub fn certificates(&self) -> &'a str {
        match &self.cluster().distribution {
            DistributionDocument::Kubeadm(kubeadm) => kubeadm.configuration["certificatesDir"].as_str().unwrap_or("/etc/kubernetes/pki"),
            // kubespray links /etc/kubernetes/pki to it.
            DistributionDocument::Kubean(_) | DistributionDocument::Kubespray(_) => "/etc/kubernetes/ssl",
            DistributionDocument::K3s(_) | DistributionDocument::Systemd(_) => "/etc/kubernetes/pki",
        }
    }
}
