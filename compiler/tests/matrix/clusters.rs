//! The clusters of the matrix, as specs in which nothing changes.

use serde_json::{Value, json};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    K3sSqlite,
    K3sEmbedded,
    K3sExternal,
    KubeadmStacked,
    KubeadmExternal,
    Kubespray,
    Kubean,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Endpoint {
    /// The address of the first control plane; with an installer, the proxies of the workers.
    Direct,
    Keepalived,
    /// With keepalived: on the control planes with kubeadm, on machines of its own with k3s.
    Haproxy,
    LoadBalancer,
    KubeVip,
}

#[derive(Debug, Clone, Copy)]
pub struct Cluster {
    pub kind: Kind,
    pub servers: usize,
    pub endpoint: Endpoint,
}

impl Kind {
    pub fn section(self) -> &'static str {
        match self {
            Self::K3sSqlite | Self::K3sEmbedded | Self::K3sExternal => "k3s",
            Self::KubeadmStacked | Self::KubeadmExternal => "kubeadm",
            Self::Kubespray => "kubespray",
            Self::Kubean => "kubean",
        }
    }

    pub fn has_external_etcd(self) -> bool {
        matches!(self, Self::K3sExternal | Self::KubeadmExternal)
    }

    pub fn has_installer(self) -> bool {
        matches!(self, Self::Kubespray | Self::Kubean)
    }

    fn endpoints(self) -> &'static [Endpoint] {
        use Endpoint::{Direct, Haproxy, Keepalived, KubeVip, LoadBalancer};
        match self {
            Self::K3sSqlite => &[Direct, LoadBalancer],
            Self::K3sEmbedded | Self::K3sExternal => &[Direct, Keepalived, Haproxy, LoadBalancer],
            Self::KubeadmStacked | Self::KubeadmExternal => &[Direct, Keepalived, Haproxy, LoadBalancer, KubeVip],
            Self::Kubespray | Self::Kubean => &[Direct, LoadBalancer],
        }
    }

    fn settings(self) -> Value {
        let k3s = |datastore| json!({"version": "v1.33.5+k3s1", "datastore": datastore, "token": {"file": "/etc/rancher/k3s/join-token"}});
        let kubeadm = |etcd| {
            let configuration = json!({"apiVersion": "kubeadm.k8s.io/v1beta4", "kind": "ClusterConfiguration", "kubernetesVersion": "v1.34.4", "etcd": etcd});
            json!({"version": "v1.34.4", "clusterConfiguration": configuration})
        };
        match self {
            Self::K3sSqlite => k3s("sqlite"),
            Self::K3sEmbedded => k3s("embedded"),
            Self::K3sExternal => k3s("external"),
            Self::KubeadmStacked => kubeadm(json!({"local": {}})),
            Self::KubeadmExternal => {
                let endpoints = ["e1", "e2", "e3"].map(|name| format!("http://{}:2379", address(name)));
                kubeadm(json!({"external": {"endpoints": endpoints}}))
            }
            Self::Kubespray => json!({
                "checkout": "~/kubespray", "version": "v2.31.0", "inventory": "hosts.ini", "kubernetes": "v1.34.3", "etcdDeployment": "host",
            }),
            Self::Kubean => json!({
                "version": "v0.34.0", "image": "ghcr.io/kubean-io/spray-job:v0.34.0", "kubernetes": "v1.33.4", "etcdDeployment": "kubeadm",
                "managementKubeconfig": "/root/.kube/management.yaml", "operationsLimit": 100,
            }),
        }
    }
}

pub fn all() -> Vec<Cluster> {
    use Kind::{K3sEmbedded, K3sExternal, K3sSqlite, KubeadmExternal, KubeadmStacked, Kubean, Kubespray};
    let mut clusters = Vec::new();
    for kind in [K3sSqlite, K3sEmbedded, K3sExternal, KubeadmStacked, KubeadmExternal, Kubespray, Kubean] {
        for servers in [1, 3].into_iter().filter(|servers| *servers == 1 || kind != K3sSqlite) {
            clusters.extend(kind.endpoints().iter().map(|&endpoint| Cluster { kind, servers, endpoint }));
        }
    }
    clusters
}

/// A name is a letter for the first role, and a digit: control plane, worker, etcd member, load balancer, spare.
pub fn address(name: &str) -> String {
    let (letter, digit) = name.split_at(1);
    format!("192.0.2.{}{digit}", "cwels".find(letter).unwrap() + 1)
}

fn names(letter: char, count: usize) -> Vec<String> {
    (1..=count).map(|number| format!("{letter}{number}")).collect()
}

pub fn declare(spec: &mut Value, name: &str) {
    spec["machines"][name] = json!({"address": address(name), "os": "debian-12"});
}

impl Cluster {
    /// The `spec` of the document.
    pub fn spec(self) -> Value {
        let mut spec = json!({
            "cluster": {"name": "shop", "distribution": {self.kind.section(): self.kind.settings()}},
            "source": {"controlPlane": names('c', self.servers), "workers": names('w', 3)},
        });
        if self.kind.has_external_etcd() {
            spec["cluster"]["etcd"] = json!({"tls": "none"});
            spec["source"]["etcd"] = json!(names('e', 3));
        } else if self.kind.has_installer() {
            spec["source"]["etcd"] = spec["source"]["controlPlane"].clone();
        }
        let endpoint = self.add_endpoint(&mut spec, "source", self.endpoint);
        if self.kind.section() == "kubeadm" {
            spec["cluster"]["distribution"]["kubeadm"]["clusterConfiguration"]["controlPlaneEndpoint"] = json!(endpoint);
        }
        spec["target"] = spec["source"].clone();
        if self.kind.section() == "k3s" && matches!(self.endpoint, Endpoint::Keepalived | Endpoint::Haproxy) {
            spec["source"]["joinAddress"] = json!("virtualIp");
        }
        for name in spec["target"].clone().as_object().unwrap().values().flat_map(|list| list.as_array().unwrap()) {
            declare(&mut spec, name.as_str().unwrap());
        }
        spec
    }

    /// Describes the endpoint at one end, and returns its host and port.
    pub fn add_endpoint(self, spec: &mut Value, end: &str, endpoint: Endpoint) -> String {
        let section = self.kind.section();
        if matches!(endpoint, Endpoint::Keepalived | Endpoint::Haproxy) {
            spec["cluster"]["virtualIp"] = json!({"address": "192.0.2.100/24", "interface": "eth0", "routerId": 51});
            spec[end]["virtualIp"] = spec[end]["controlPlane"].clone();
        }
        match endpoint {
            Endpoint::Direct => return format!("{}:6443", address("c1")),
            Endpoint::Keepalived => {}
            Endpoint::Haproxy => {
                spec["cluster"]["loadBalancer"] = json!({"program": "haproxy", "port": 8443});
                if section == "k3s" {
                    spec[end]["virtualIp"] = json!(names('l', 2));
                    names('l', 2).iter().for_each(|name| declare(spec, name));
                }
                return "192.0.2.100:8443".to_owned();
            }
            Endpoint::LoadBalancer if section == "kubeadm" => {}
            Endpoint::LoadBalancer => spec["cluster"]["distribution"][section]["loadBalancer"] = json!({"address": "192.0.2.100"}),
            Endpoint::KubeVip => spec["cluster"]["distribution"][section]["kubeVip"] = json!({"address": "192.0.2.100"}),
        }
        "192.0.2.100:6443".to_owned()
    }

    /// The inventory of kubespray.
    pub fn inventory(self) -> String {
        let hosts =
            |names: Vec<String>| names.iter().map(|name| format!("{name} ansible_host={0} ip={0}\n", address(name))).collect::<String>();
        let (servers, members, workers) = (hosts(names('c', self.servers)), names('c', self.servers).join("\n"), hosts(names('w', 3)));
        format!(
            "[kube_control_plane]\n{servers}[etcd]\n{members}\n[kube_node]\n{workers}[k8s_cluster:children]\nkube_control_plane\nkube_node\n"
        )
    }
}
