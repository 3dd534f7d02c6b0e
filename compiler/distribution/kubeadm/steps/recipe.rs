//! The files that the cluster's configuration and the flags of the kubelet name, and the labels and taints of a node that joins.

use std::collections::BTreeSet;

use serde_json::Value;

use super::flags::{self, PARTS};
use super::{configuration, files};
use crate::distribution::kubeadm::model::{Front, Kubeadm};
use crate::lower::moment::Moment;
use crate::lower::shared::recipe::{Configuration, Directories, Entry, Recipe, plain_path};
use crate::model::{AbsolutePath, Cluster, EtcdProcess, EtcdSettings, MachineName, NodeMetadata};

/// What kubeadm and the plan write in /etc/kubernetes, besides certificates (cmd/kubeadm/app/constants).
const OF_KUBEADM: &str = "bootstrap-kubelet.conf super-admin.conf tmp replank manifests/.kubelet-keep manifests/etcd.yaml \
                          manifests/kube-apiserver.yaml manifests/kube-controller-manager.yaml manifests/kube-scheduler.yaml";

pub(super) fn configuration(kubeadm: &Kubeadm, cluster: &Cluster) -> Configuration {
    let mut named = named(kubeadm, &cluster.etcd);
    named.generated.extend(OF_KUBEADM.split(' ').map(|name| format!("/etc/kubernetes/{name}")));
    named.generated.extend(known_manifests(kubeadm, cluster).map(ToString::to_string));
    named.generated.push("/etc/systemd/system/kubelet.service.d/10-kubeadm.conf".to_owned());
    let patches = kubeadm.join.patches.iter().flat_map(|path| [("shared", path.to_string()), ("directory", path.to_string())]);
    // Every machine has its own certificates, and the container runtime belongs to its operating system.
    let others = [
        ("pod", "/etc/kubernetes/manifests"),
        ("adapted", "/etc/systemd/system/kubelet.service.d"),
        ("keys", files::directory(kubeadm)),
        ("tree", "/etc/kubernetes"),
        ("archived", "/etc/containerd"),
        ("archived", "/etc/crio"),
        ("archived", "/etc/docker"),
    ];
    let directories: Directories = patches.chain(others.map(|(kind, path)| (kind, path.to_owned()))).collect();
    Configuration { named, control_plane: directories.clone(), worker: directories, facts: "kubelet" }
}

/// Static pods that the spec describes, besides those of kubeadm.
fn known_manifests<'a>(kubeadm: &'a Kubeadm, cluster: &'a Cluster) -> impl Iterator<Item = &'a AbsolutePath> {
    let kube_vip = if let Front::KubeVip(kube_vip) = &kubeadm.front { Some(&kube_vip.manifest) } else { None };
    let etcd = if let EtcdProcess::StaticPod(pod) = &cluster.etcd.process { Some(&pod.manifest) } else { None };
    let keepalived = cluster.virtual_ip.as_ref().and_then(|virtual_ip| virtual_ip.manifest.as_ref());
    [kube_vip, etcd, keepalived, cluster.balancer.as_ref().and_then(|balancer| balancer.manifest.as_ref())].into_iter().flatten()
}

fn named(kubeadm: &Kubeadm, etcd: &EtcdSettings) -> Recipe {
    let of_kubelet = |is_control_plane| {
        let flags = kubeadm.join.kubelet_flags(is_control_plane).iter();
        flags.filter_map(|(name, value)| Entry::of_kubelet(name, value)).collect::<BTreeSet<_>>()
    };
    let mut generated = files::of_a_node(kubeadm, etcd);
    generated.extend(kubeadm.is_stacked.then(|| files::of_a_stacked_member(kubeadm)).into_iter().flatten());
    let mut control_plane: BTreeSet<Entry> =
        PARTS.into_iter().flat_map(|part| of_component(kubeadm, part)).chain(of_kubelet(true)).collect();
    // A machine that is an etcd member too may have its own.
    control_plane.extend(files::towards_etcd(kubeadm).into_iter().filter_map(plain_path).map(Entry::Optional));
    control_plane.retain(|entry| !matches!(entry, Entry::File(path) if generated.contains(path)));
    Recipe { control_plane, worker: of_kubelet(false), generated }
}

/// A flag names a path in the pod, which is followed through the volumes. kubeadm mounts its own directories at the same paths.
fn of_component(kubeadm: &Kubeadm, part: &str) -> Vec<Entry> {
    let volumes = kubeadm.configuration.pointer(&format!("/{part}/extraVolumes")).and_then(Value::as_array);
    let volumes = volumes.map(Vec::as_slice).unwrap_or_default();
    let path = |volume: &Value, field: &str| volume.get(field).and_then(Value::as_str).and_then(plain_path);
    let mut mounts: Vec<(String, String)> =
        volumes.iter().filter_map(|volume| path(volume, "mountPath").zip(path(volume, "hostPath"))).collect();
    mounts.sort_by_key(|(inside, _)| std::cmp::Reverse(inside.len()));
    let on_host = |value: &str| {
        let rest = |inside: &str| value.strip_prefix(inside).filter(|rest| rest.is_empty() || rest.starts_with('/'));
        mounts.iter().find_map(|(inside, host)| Some(format!("{host}{}", rest(inside)?))).unwrap_or_else(|| value.to_owned())
    };
    let arguments = flags::arguments(kubeadm, part);
    let values = arguments
        .iter()
        .flat_map(|(name, value)| value.split([',', ':']).filter(|_| !value.contains("://")).map(move |value| (name, value)));
    let mut entries: Vec<Entry> = values.filter_map(|(name, value)| Entry::of(name, &on_host(value))).collect();
    entries.extend(volumes.iter().filter_map(|volume| of_volume(volume, path(volume, "hostPath")?)));
    entries.extend(mounts.into_iter().filter(|(inside, host)| inside != host).map(|(inside, host)| Entry::Mount { inside, host }));
    entries
}

/// The pod does not start without the path, unless the kubelet creates it (kubernetes.io, "Volumes", hostPath).
fn of_volume(volume: &Value, path: String) -> Option<Entry> {
    match volume.get("pathType").and_then(Value::as_str).unwrap_or_default() {
        "DirectoryOrCreate" | "FileOrCreate" => None,
        "Directory" => Some(Entry::Directory(path)),
        "File" | "" => Some(Entry::Optional(path))
            .filter(|_| volume.get("readOnly") == Some(&Value::Bool(true)) || volume.get("pathType").is_some_and(|kind| kind == "File")),
        _ => Some(Entry::Own(path)),
    }
}

pub fn node_metadata(moment: &Moment<'_>, kubeadm: &Kubeadm, machine: &MachineName) -> NodeMetadata {
    let is_control_plane = moment.migration.becomes_control_plane(machine);
    let flag =
        |name: &str| kubeadm.join.kubelet_flags(is_control_plane).get(name).into_iter().flat_map(|list| list.split(',')).map(str::to_owned);
    let labels = kubeadm.labels().iter().filter(|_| is_control_plane).map(|key| format!("{key}="));
    let is_tainted = is_control_plane && configuration::taints(moment, kubeadm, machine) != Value::Array(Vec::new());
    let taints = kubeadm.taints().iter().filter(|_| is_tainted).map(|key| format!("{key}:NoSchedule"));
    NodeMetadata {
        labels: labels.chain(flag("node-labels")).collect(),
        taints: taints.chain(flag("register-with-taints")).collect(),
        ..NodeMetadata::default()
    }
}
