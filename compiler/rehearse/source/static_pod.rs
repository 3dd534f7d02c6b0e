//! keepalived or HAProxy of the source as a static pod, in the way of kubeadm's guide: each file of its configuration is mounted by itself.

use serde_json::{Value, json};

use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;

/// The kubelet starts it when it comes. `mounts` are paths on the machine and in the pod.
pub fn place(stage: &Stage<'_>, machine: &str, manifest: &str, image: &str, mounts: &[(&str, &str)]) -> Result<()> {
    let name = image.split(['/', ':']).nth_back(1);
    let numbered = || mounts.iter().enumerate().map(|(number, paths)| (format!("file-{number}"), paths));
    let volumes: Value = numbered().map(|(name, (path, _))| json!({ "name": name, "hostPath": { "path": path } })).collect();
    let mounted: Value = numbered().map(|(name, (_, path))| json!({ "name": name, "mountPath": path })).collect();
    let pod = json!({
        "apiVersion": "v1", "kind": "Pod", "metadata": { "name": name, "namespace": "kube-system" },
        "spec": { "hostNetwork": true, "containers": [{ "name": name, "image": image, "volumeMounts": mounted }], "volumes": volumes },
    });
    stage.world.write(machine, manifest, "0600", &format!("{pod:#}\n"))
}
