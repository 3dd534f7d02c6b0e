//! `kubeadm` of the spec.

use serde_json::Value;

use super::outline::{Outline, typed};
use super::roles::{Topology, ids};
use super::{Cluster, endpoint, node_versions, views, with_v};
use crate::external::origin::Found;
use crate::external::tree::Tree;
use crate::import::evidence::{Evidence, Node, Subject};

const PRINT_CONFIGURATION: &str = "kubectl -n kube-system get configmap kubeadm-config -o yaml";

/// Flags that kubeadm or the plan set. `kubelet_carry_flag` in `templates/lib/kubelet-settings.sh` has the same list.
const OF_KUBEADM: &[&str] = &[
    "cgroup-driver",
    "container-runtime",
    "container-runtime-endpoint",
    "hostname-override",
    "network-plugin",
    "node-ip",
    "node-labels",
    "pod-infra-container-image",
    "provider-id",
    "register-with-taints",
    "resolv-conf",
    "v",
];

/// kubeadm fills in defaults before it stores the configuration. The file that was given to `kubeadm init` usually lacks them.
fn is_stored(configuration: &Tree) -> bool {
    ["certificatesDir", "clusterName", "imageRepository", "etcd", "networking"].iter().all(|key| configuration.get(key).is_some())
}

/// A value of every `ClusterConfiguration`.
pub fn configured(evidence: &Evidence, path: &str) -> Vec<Found<String>> {
    evidence.kubeadm.iter().filter_map(|configuration| configuration.value.found(path, &configuration.origin)).collect()
}

pub fn outline(cluster: &mut Cluster<'_>, source: &Topology, changes_only_workers: bool) -> Outline {
    let evidence = cluster.evidence;
    let stored: Vec<&Found<Tree>> = evidence.kubeadm.iter().filter(|configuration| is_stored(&configuration.value)).collect();
    let is_release = |version: &Found<String>| version.value.matches('.').count() == 2;
    let mut versions: Vec<_> =
        stored.iter().filter_map(|one| one.value.found("kubernetesVersion", &one.origin)).filter(is_release).collect();
    if versions.is_empty() {
        versions = node_versions(evidence);
    }
    let mut kubeadm = Outline::default();
    kubeadm.required(
        "version",
        &versions.iter().map(with_v).collect::<Vec<_>>(),
        "The Kubernetes release: the server version of `kubectl version`.",
    );
    let configurations: Vec<Found<Value>> = stored.iter().map(|configuration| configuration.map(Tree::to_value)).collect();
    if changes_only_workers && configurations.is_empty() {
        let endpoints = configured(evidence, "controlPlaneEndpoint");
        if !endpoints.is_empty() || ids(source.control_plane.as_ref()).is_none_or(|ids| ids.len() > 1) {
            kubeadm.required(
                "controlPlaneEndpoint",
                &endpoints,
                "The host and port of `server` in /etc/kubernetes/kubelet.conf on a worker.",
            );
        }
    } else {
        let reason = evidence.kubeadm.first().map_or_else(String::new, |input| format!("{} is an input of `kubeadm init`. ", input.origin));
        kubeadm.required("clusterConfiguration", &configurations, &format!("{reason}Import the output of `{PRINT_CONFIGURATION}` too."));
    }
    let of_machines = |key: &str| evidence.values(Subject::Machine, key);
    if !changes_only_workers && !of_machines("kube-vip").is_empty() {
        let mut kube_vip = Outline::default();
        kube_vip.optional("address", &of_machines("kube-vip"), "");
        kube_vip.optional("manifest", &of_machines("kube-vip-pod"), "/etc/kubernetes/manifests/kube-vip.yaml");
        kubeadm.compact("kubeVip", kube_vip);
    }
    kubeadm.optional("criSocket", &docker_sockets(evidence), "");
    kubeadm.nested("kubeletExtraArgs", kubelet_flags(cluster, source));
    kubeadm.optional("patches", &of_machines("patches"), "");
    kubeadm.optional("apiServerPort", &endpoint::api_ports(cluster).iter().map(typed).collect::<Vec<_>>(), 6443);
    describe_taints(evidence, source, &mut kubeadm);
    kubeadm
}

/// A machine with Docker has two runtimes, and kubeadm does not choose.
fn docker_sockets(evidence: &Evidence) -> Vec<Found<String>> {
    let sockets =
        evidence.nodes().filter_map(|node| node.cri_socket.clone()).chain(evidence.values(Subject::Kubelet, "container-runtime-endpoint"));
    let path = |socket: &String| socket.trim_start_matches("unix://").replace("/var/run/", "/run/");
    sockets.filter(|socket| socket.value.contains("cri-dockerd")).map(|socket| socket.map(path)).collect()
}

fn kubelet_flags(cluster: &mut Cluster<'_>, source: &Topology) -> Outline {
    let mut roles = Outline::default();
    for (key, is_control_plane) in [("controlPlane", true), ("workers", false)] {
        let kubelets =
            cluster.evidence.of(Subject::Kubelet).filter_map(|kubelet| Some((cluster.machines.owner(&kubelet.origin)?, kubelet)));
        let flags = kubelets.filter(|(id, _)| source.is_control_plane(*id) == is_control_plane).map(|(id, kubelet)| {
            let own = kubelet.settings.iter().filter(|flag| !OF_KUBEADM.contains(&flag.key.as_str()));
            (Some(id), own.map(|flag| (flag.key.clone(), typed(&flag.value))).collect())
        });
        let mut role = Outline::default();
        for (flag, claims) in views::by_key(flags) {
            // The plan copies the file that a flag names only if the spec has that flag.
            let is_path = claims.all.iter().any(|claim| claim.value.as_str().is_some_and(|text| text.starts_with('/')));
            if let Some(first) = claims.all.first().filter(|_| claims.is_attributed() && !claims.is_common() && !is_path) {
                let text = "differs between the machines, so the spec does not have it; each machine that joins gets that of its model";
                cluster.remarks.push(format!("{}: the kubelet flag `{flag}` {text}", first.origin));
                continue;
            }
            claims.for_all(&flag, &cluster.machines).into_iter().for_each(|item| role.insert(&flag, item));
        }
        roles.compact(key, role);
    }
    roles
}

fn describe_taints(evidence: &Evidence, source: &Topology, kubeadm: &mut Outline) {
    const KEY: &str = "controlPlaneTakesPods";
    let Some(list) = evidence.node_lists.iter().find(|list| list.value.iter().all(|node| node.is_tainted.is_some())) else {
        if ids(source.workers.as_ref()).is_some_and(|workers| workers.is_empty()) {
            kubeadm.question(
                KEY,
                "No file shows the taints, and there are no workers. Write `always` if control planes run ordinary pods, else `never`.",
            );
        }
        return;
    };
    let is_tainted = |node: &&Node| node.is_tainted.as_ref().is_some_and(|is_tainted| is_tainted.value);
    let (tainted, open): (Vec<&Node>, Vec<&Node>) = list.value.iter().filter(|node| node.is_control_plane()).partition(is_tainted);
    let Some(first) = open.first() else { return };
    kubeadm.constant(KEY, if tainted.is_empty() { "always" } else { "source" }, format!("no taint in {}", first.name.origin));
    if !tainted.is_empty() {
        kubeadm.constant("tainted", tainted.iter().map(|node| node.name.value.as_str()).collect::<Vec<_>>(), &list.origin);
    }
}
