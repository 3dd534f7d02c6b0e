//! The small clusters in which one machine changes its roles: one for each backend, and for what makes a difference to what lies on a machine.

use serde_json::{Value, json};

/// Where members of etcd run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Etcd {
    /// On machines that the spec lists.
    Apart,
    /// On every control plane.
    OnServers,
    /// In the process of every control plane, which the spec does not list.
    Inside,
}

pub struct Cluster {
    pub name: &'static str,
    /// `cluster` of the spec.
    pub described: Value,
    pub machines: &'static [&'static str],
    pub servers: &'static [&'static str],
    /// Whether `x` takes the place of the last control plane.
    pub replaces_server: bool,
    pub etcd: Etcd,
    pub members_are_nodes: bool,
    pub has_address: bool,
    /// Whether machines that failed, help out or have leftovers are tried as well.
    pub asks_all: bool,
    /// So many combinations have a plan; a test of refusals alone would prove nothing.
    pub plans: usize,
}

const ALL: &[&str] = &["a", "b", "c", "e1", "e2", "e3", "w1", "w2", "x"];
const WITHOUT_MEMBERS: &[&str] = &["a", "b", "c", "w1", "w2", "x"];

fn address() -> Value {
    json!({"address": "192.0.2.100/24", "interface": "eth0", "routerId": 100, "password": {"file": "/etc/keepalived/vrrp-password"}})
}

/// The files of `etcd.tls` in directories of their own, or where kubeadm keeps its certificates.
fn certificates(folder: &str, client: &str) -> Value {
    json!({
        "ca": format!("{folder}/ca.crt"), "certificate": format!("{folder}/server.crt"), "key": format!("{folder}/server.key"),
        "clientCertificate": format!("{client}.crt"), "clientKey": format!("{client}.key"),
    })
}

fn own_certificates() -> Value {
    certificates("/etc/etcd/pki", "/etc/etcd/pki/client")
}

pub fn all() -> Vec<Cluster> {
    let beside_kubeadm = certificates("/etc/kubernetes/pki/etcd", "/etc/kubernetes/pki/apiserver-etcd-client");
    let pods = Cluster {
        members_are_nodes: true,
        asks_all: false,
        plans: 30,
        ..kubeadm("kubeadm v1.27, etcd as static pods", "v1.27.16", &own_certificates())
    };
    let older = kubeadm("kubeadm v1.25, etcd's certificates in /etc/kubernetes/pki", "v1.25.16", &beside_kubeadm);
    vec![
        kubeadm("kubeadm v1.27", "v1.27.16", &own_certificates()),
        Cluster { asks_all: false, plans: 40, ..older },
        with(pods, "/etcd/runs", json!({"staticPod": {"image": "registry.k8s.io/etcd:3.5.9-0"}})),
        only_workers("kubeadm, only workers, external etcd"),
        Cluster { etcd: Etcd::Inside, machines: WITHOUT_MEMBERS, ..only_workers("kubeadm, only workers, stacked etcd") },
        with(stacked("kubeadm, stacked etcd, HAProxy"), "/loadBalancer/program", json!("haproxy")),
        in_pods(stacked("kubeadm, stacked etcd, keepalived and HAProxy as static pods")),
        in_pods(Cluster {
            asks_all: false,
            plans: 30,
            ..kubeadm("kubeadm, external etcd, static pods in front", "v1.27.16", &own_certificates())
        }),
        kube_vip(Cluster { plans: 10, ..stacked("kubeadm, stacked etcd, kube-vip") }),
        kube_vip(Cluster { asks_all: false, plans: 30, ..kubeadm("kubeadm, external etcd, kube-vip", "v1.27.16", &own_certificates()) }),
        k3s(),
        embedded("k3s with embedded etcd", json!({})),
        embedded(
            "k3s with embedded etcd, its program and images where k3s keeps them",
            json!({
                "binary": "/usr/local/bin/k3s", "images": ["/var/lib/rancher/k3s/agent/images/k3s-airgap-images-amd64.tar.zst"],
            }),
        ),
        kubean("kubean, etcd on machines of its own", "host"),
        Cluster { etcd: Etcd::OnServers, machines: WITHOUT_MEMBERS, plans: 6, ..kubean("kubean, etcd set up by kubeadm", "kubeadm") },
        systemd(),
    ]
}

fn with(mut cluster: Cluster, pointer: &str, value: Value) -> Cluster {
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    cluster.described.pointer_mut(parent).unwrap()[key] = value;
    cluster
}

fn kubeadm(name: &'static str, version: &str, tls: &Value) -> Cluster {
    let configuration = json!({
        "apiVersion": "kubeadm.k8s.io/v1beta3", "kind": "ClusterConfiguration", "kubernetesVersion": version, "clusterName": "kubernetes",
        "certificatesDir": "/etc/kubernetes/pki", "controlPlaneEndpoint": "192.0.2.100:443", "imageRepository": "registry.k8s.io",
        "apiServer": {"certSANs": ["192.0.2.100"], "extraArgs": {"authorization-mode": "Node,RBAC"}},
        "controllerManager": {}, "scheduler": {}, "dns": {},
        "etcd": {"external": {"caFile": tls["ca"], "certFile": tls["clientCertificate"], "keyFile": tls["clientKey"]}},
        "networking": {"dnsDomain": "cluster.local", "podSubnet": "172.20.0.0/16", "serviceSubnet": "10.96.0.0/12"},
    });
    Cluster {
        name,
        described: json!({
            "name": "test", "distribution": {"kubeadm": {"version": version, "clusterConfiguration": configuration}},
            "etcd": {"tls": tls}, "loadBalancer": {"port": 443}, "virtualIp": address(),
        }),
        machines: ALL,
        servers: &["a", "b", "c"],
        replaces_server: false,
        etcd: Etcd::Apart,
        members_are_nodes: false,
        has_address: true,
        asks_all: true,
        plans: 80,
    }
}

fn stacked(name: &'static str) -> Cluster {
    let mut cluster = Cluster {
        etcd: Etcd::Inside,
        machines: WITHOUT_MEMBERS,
        replaces_server: true,
        plans: 16,
        ..kubeadm(name, "v1.30.14", &own_certificates())
    };
    cluster.described.as_object_mut().unwrap().remove("etcd");
    with(cluster, "/distribution/kubeadm/clusterConfiguration/etcd", json!({"local": {}}))
}

fn in_pods(cluster: Cluster) -> Cluster {
    let cluster = with(cluster, "/loadBalancer", json!({"program": "haproxy", "port": 443, "runs": {"staticPod": {}}}));
    with(cluster, "/virtualIp/runs", json!({"staticPod": {}}))
}

fn kube_vip(mut cluster: Cluster) -> Cluster {
    cluster.described.as_object_mut().unwrap().retain(|key, _| key != "loadBalancer" && key != "virtualIp");
    let cluster = with(Cluster { has_address: false, ..cluster }, "/distribution/kubeadm/kubeVip", json!({"address": "192.0.2.100"}));
    with(cluster, "/distribution/kubeadm/clusterConfiguration/controlPlaneEndpoint", json!("192.0.2.100:6443"))
}

fn only_workers(name: &'static str) -> Cluster {
    let described = json!({"name": "test", "distribution": {"kubeadm": {"version": "v1.33.5", "controlPlaneEndpoint": "192.0.2.100:443"}}});
    Cluster { described, has_address: false, plans: 4, ..kubeadm(name, "v1.33.5", &own_certificates()) }
}

fn k3s() -> Cluster {
    let described = json!({"version": "v1.30.6+k3s1", "datastore": "external", "token": {"file": "/etc/rancher/k3s/join-token"}});
    Cluster {
        name: "k3s over an external etcd",
        described: json!({"name": "test", "distribution": {"k3s": described}, "etcd": {"tls": own_certificates()}, "virtualIp": address()}),
        plans: 60,
        ..kubeadm("", "v1.27.16", &own_certificates())
    }
}

fn embedded(name: &'static str, media: Value) -> Cluster {
    let described =
        json!({"version": "v1.30.6+k3s1", "datastore": "embedded", "token": {"file": "/etc/rancher/k3s/join-token"}, "media": media});
    Cluster {
        name,
        described: json!({"name": "test", "distribution": {"k3s": described}, "virtualIp": address()}),
        machines: WITHOUT_MEMBERS,
        replaces_server: true,
        etcd: Etcd::Inside,
        plans: 12,
        ..k3s()
    }
}

fn kubean(name: &'static str, deployment: &str) -> Cluster {
    let described = json!({
        "version": "v0.34.0", "image": "ghcr.io/kubean-io/spray-job:v0.34.0", "kubernetes": "v1.33.8", "etcdDeployment": deployment,
        "managementKubeconfig": "/root/.kube/management.yaml", "operationsLimit": 50,
        "variables": {"container_manager": "containerd", "kube_network_plugin": "calico"},
    });
    Cluster {
        name,
        described: json!({"name": "test", "distribution": {"kubean": described}}),
        replaces_server: true,
        has_address: false,
        plans: 15,
        ..k3s()
    }
}

fn systemd() -> Cluster {
    let described = json!({
        "version": "v1.2.4", "apiServerPort": 8080, "binaryDirectory": "/usr/sbin/k8s",
        "apiServer": {"unit": "kube-apiserver", "flags": {"insecure-bind-address": "0.0.0.0", "service-cluster-ip-range": "172.16.0.0/13"}},
        "controllerManager": {"unit": "kube-controller"}, "scheduler": {"unit": "kube-scheduler"},
        "proxy": {"unit": "kube-proxy", "flags": {"proxy-mode": "iptables"}},
        "flannel": {"binary": "/usr/sbin/flanneld", "prefix": "/flannel/network"},
    });
    Cluster {
        name: "binaries under systemd",
        described: json!({
            "name": "test", "distribution": {"systemd": described},
            "etcd": {"api": "v2", "clientPort": 4012, "peerPort": 4010, "tls": "none", "flags": {"enable-v2": true}},
        }),
        machines: &["m", "e1", "e2", "e3", "w1", "w2", "x"],
        servers: &["m"],
        replaces_server: true,
        has_address: false,
        plans: 20,
        ..k3s()
    }
}
