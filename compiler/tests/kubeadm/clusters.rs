//! Specs of kubeadm clusters behind every kind of endpoint. Machines are letters: `abc` is the list of m-a, m-b and m-c.

use std::net::{IpAddr, SocketAddr};

use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde_json::{Value, json};

/// Who answers at the endpoint.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Front {
    Keepalived,
    Nginx,
    Haproxy,
    /// HAProxy and keepalived on p and q today, and on these afterwards.
    OwnMachines(&'static str),
    KubeVip,
    Unmanaged,
}

pub const FRONTS: [Front; 7] =
    [Front::Keepalived, Front::Nginx, Front::Haproxy, Front::OwnMachines("pq"), Front::OwnMachines("qr"), Front::KubeVip, Front::Unmanaged];

#[derive(Debug, Clone)]
pub struct Cluster {
    front: Front,
    /// Control planes of source and target.
    servers: [String; 2],
    /// Workers of source and target.
    workers: [String; 2],
    version: &'static str,
    /// What is said of m-a besides its address.
    first: Value,
    /// Members of source and target, where etcd is external.
    members: Option<[&'static str; 2]>,
    has_new_endpoint: bool,
    is_ipv6: bool,
    /// Machines and endpoint have DNS names.
    has_domain: bool,
    /// keepalived and HAProxy are static pods.
    has_pods: bool,
}

pub fn cluster(front: Front, source: &str, target: &str) -> Cluster {
    let servers = [source, target].map(str::to_owned);
    Cluster {
        front,
        servers,
        workers: ["w".into(), "w".into()],
        version: "v1.34.4",
        first: json!({}),
        members: None,
        has_new_endpoint: false,
        is_ipv6: false,
        has_domain: false,
        has_pods: false,
    }
}

impl Cluster {
    pub fn at(self, version: &'static str) -> Self {
        Self { version, ..self }
    }

    pub fn first_failed(self) -> Self {
        Self { first: json!({"state": "failed", "os": "debian-12"}), ..self }
    }

    pub fn first_reinstalled(self) -> Self {
        Self { first: json!({"os": {"source": "debian-11", "target": "debian-12"}}), ..self }
    }

    pub fn first_reinstalled_with_the_same_system(self) -> Self {
        Self { first: json!({"os": "debian-12", "reinstall": true}), ..self }
    }

    pub fn workers(self, source: &str, target: &str) -> Self {
        Self { workers: [source, target].map(str::to_owned), ..self }
    }

    /// Each machine that is a control plane at one end only is a worker at the other.
    fn with_role_changes(self) -> Self {
        let workers =
            |end: usize| self.servers[1 - end].chars().filter(|letter| !self.servers[end].contains(*letter)).chain(['w']).collect();
        Self { workers: [0, 1].map(workers), ..self }
    }

    pub fn external(self, source: &'static str, target: &'static str) -> Self {
        Self { members: Some([source, target]), ..self }
    }

    /// With a password, as in kubeadm's guide.
    pub fn in_pods(self) -> Self {
        Self { has_pods: true, ..self }
    }

    /// Clients use the API server of m-a today.
    pub fn new_endpoint(self) -> Self {
        Self { has_new_endpoint: true, ..self }
    }

    pub fn text(&self) -> String {
        serde_yaml::to_string(&self.spec()).unwrap()
    }

    /// With every risk accepted that it has.
    pub fn accepting(&self) -> String {
        let mut spec = self.spec();
        crate::removals::planned(&mut spec);
        serde_yaml::to_string(&spec).unwrap()
    }

    pub fn spec(&self) -> Value {
        let mut spec = json!({"cluster": self.described(), "machines": {}});
        for (index, end) in ["source", "target"].into_iter().enumerate() {
            let candidates = match self.front {
                Front::KubeVip | Front::Unmanaged => "",
                _ if self.has_new_endpoint && end == "source" => "",
                Front::OwnMachines(afterwards) => ["pq", afterwards][index],
                Front::Keepalived | Front::Nginx | Front::Haproxy => &self.servers[index],
            };
            let members = self.members.map_or("", |members| members[index]);
            let lists = [
                ("controlPlane", self.servers[index].as_str()),
                ("workers", &self.workers[index]),
                ("etcd", members),
                ("virtualIp", candidates),
            ];
            for (role, letters) in lists.into_iter().filter(|(_, letters)| !letters.is_empty()) {
                spec[end][role] = letters.bytes().map(|letter| self.name(letter)).collect();
                for letter in letters.bytes() {
                    spec["machines"][self.name(letter)] = if letter == b'a' { self.first.clone() } else { json!({}) };
                    spec["machines"][self.name(letter)]["address"] = json!(self.place(letter, 0).ip());
                }
            }
        }
        json!({"apiVersion": "replank/v1alpha1", "kind": "Migration", "metadata": {"name": "move"}, "spec": spec})
    }

    fn name(&self, letter: u8) -> String {
        format!("m-{}{}", char::from(letter), if self.has_domain { ".example.org" } else { "" })
    }

    /// m-a has 10.40.0.11. The endpoint is z.
    fn place(&self, letter: u8, port: u16) -> SocketAddr {
        let address: IpAddr = format!("{}{}", if self.is_ipv6 { "fd00:40::" } else { "10.40.0." }, letter - b'a' + 11).parse().unwrap();
        SocketAddr::new(address, port)
    }

    fn described(&self) -> Value {
        let place = self.place(b'z', if matches!(self.front, Front::Nginx | Front::Haproxy) { 8443 } else { 6443 });
        let mut cluster = json!({"name": "shop", "distribution": {"kubeadm": self.kubeadm(place)}});
        if self.members.is_some() {
            cluster["etcd"] = json!({"tls": "none"});
        }
        match self.front {
            Front::KubeVip | Front::Unmanaged => return cluster,
            Front::Keepalived => {}
            Front::Nginx => cluster["loadBalancer"] = json!({"port": place.port()}),
            Front::Haproxy | Front::OwnMachines(_) => cluster["loadBalancer"] = json!({"program": "haproxy", "port": place.port()}),
        }
        let address = format!("{}/{}", place.ip(), if self.is_ipv6 { 64 } else { 24 });
        cluster["virtualIp"] = json!({"address": address, "interface": "eth0", "routerId": 51});
        if self.has_pods {
            for key in ["virtualIp", "loadBalancer"] {
                cluster.get_mut(key).into_iter().for_each(|program| program["runs"] = json!({"staticPod": {}}));
            }
            if !self.is_ipv6 {
                cluster["virtualIp"]["password"] = json!({"file": "/etc/keepalived/vrrp-password"});
            }
        }
        cluster
    }

    fn kubeadm(&self, place: SocketAddr) -> Value {
        let schema = 2 + u8::from(self.version >= "v1.22") + u8::from(self.version >= "v1.31");
        let etcd = self.members.map_or(json!({"local": {}}), |[source, _]| {
            json!({"external": {"endpoints": source.bytes().map(|letter| format!("http://{}", self.place(letter, 2379))).collect::<Value>()}})
        });
        let mut kubeadm = json!({"version": self.version, "clusterConfiguration": {
            "apiVersion": format!("kubeadm.k8s.io/v1beta{schema}"), "kind": "ClusterConfiguration", "kubernetesVersion": self.version, "etcd": etcd,
        }});
        if self.servers[0].len() > 1 {
            kubeadm["clusterConfiguration"]["controlPlaneEndpoint"] = json!(self.place(b'a', 6443));
        }
        let endpoint = if self.has_domain { format!("api.example.org:{}", place.port()) } else { place.to_string() };
        kubeadm[if self.has_new_endpoint { "target" } else { "clusterConfiguration" }]["controlPlaneEndpoint"] = json!(endpoint);
        if self.front == Front::KubeVip {
            kubeadm["kubeVip"] = json!({"address": place.ip()});
        }
        kubeadm
    }
}

/// With stacked etcd.
pub fn random() -> impl Strategy<Value = Cluster> {
    let target = subsequence(vec!['a', 'b', 'c', 'd', 'e', 'f'], 1..=5).prop_shuffle().prop_map(String::from_iter);
    let source = select(&["a", "ab", "abc", "cab", "abc", "abcde"][..]);
    let version = select(&["v1.21.14", "v1.27.16", "v1.30.14", "v1.34.4", "v1.34.4"][..]);
    (select(&FRONTS[..]), source, target, version, 0..6, any::<[bool; 3]>()).prop_map(
        |(front, source, target, version, kind, [is_ipv6, has_domain, changes_roles])| {
            let cluster = Cluster { is_ipv6, has_domain, ..cluster(front, source, &target).at(version) };
            let cluster = if changes_roles { cluster.with_role_changes() } else { cluster };
            match kind {
                0 if source.len() > 2 => cluster.first_failed(),
                1 if source.len() > 2 && target.len() > 2 && target.contains('a') => cluster.first_reinstalled(),
                2 if target.contains('a') => cluster.new_endpoint(),
                _ => cluster,
            }
        },
    )
}

/// The same with keepalived, alone or with HAProxy, as static pods.
pub fn random_in_pods() -> impl Strategy<Value = Cluster> {
    (random(), select(&[Front::Keepalived, Front::Haproxy, Front::Haproxy][..])).prop_map(|(cluster, front)| Cluster {
        front,
        has_new_endpoint: false,
        ..cluster.in_pods()
    })
}
