//! The files that the cluster's configuration and the flags of the kubelet name, and the labels and taints of a node that joins.

use std::collections::BTreeSet;

use serde_json::Value;

use super::flags::{self, PARTS};
use super::{configuration, files};
use crate::distribution::kubeadm::model::Kubeadm;
use crate::lower::moment::Moment;
use crate::lower::shared::recipe::{Entry, Recipe, plain_path};
use crate::model::{EtcdSettings, MachineName, NodeMetadata};

pub fn of(kubeadm: &Kubeadm, etcd: &EtcdSettings) -> Recipe {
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
    generated.retain(|_| !control_plane.is_empty());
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
