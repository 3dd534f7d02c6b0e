"""Objects as the API would hold them, made from the little that matters of each."""

from typing import Any, Optional

from api_server import kinds
from api_server.storage import Object

RELEASE = "v1.27.16"
MOMENT = "2026-01-02T03:04:05Z"
OWNERS = {"ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "DaemonSet": "apps/v1", "Job": "batch/v1", "Node": "v1", "ReplicationController": "v1"}


def made(kind: str, namespace: Optional[str], name: str, **fields: Any) -> tuple[str, Object]:
    """The key of an object, and the object."""
    own, metadata = kinds.of(kind), dict(fields.pop("metadata", {}))
    metadata |= {"name": name, "uid": f"{kind.lower()}-{name}", "creationTimestamp": MOMENT} | ({"namespace": namespace} if namespace else {})
    return own.key(namespace, name), {"apiVersion": own.api_version, "kind": own.name, "metadata": metadata} | fields


def node(number: int, labels: dict[str, str], taints: list[dict[str, str]], *, closed: bool = False) -> tuple[str, Object]:
    name = f"node-{number}"
    given = {"kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"} | labels
    spec = {"podCIDR": f"10.244.{number}.0/24"} | ({"taints": taints} if taints else {}) | ({"unschedulable": True} if closed else {})
    ready = {"type": "Ready", "status": "True", "lastHeartbeatTime": MOMENT, "lastTransitionTime": MOMENT, "reason": "KubeletReady"}
    status = {
        "addresses": [{"type": "InternalIP", "address": f"192.0.2.{number}"}, {"type": "Hostname", "address": name}],
        "allocatable": {"cpu": "4", "pods": "110"},
        "conditions": [{"type": "MemoryPressure", "status": "False", "lastHeartbeatTime": MOMENT}, ready],
        "nodeInfo": {"kubeletVersion": RELEASE, "osImage": "Debian GNU/Linux 12 (bookworm)"},
    }
    annotations = {"k3s.io/node-args": '["server","--cluster-cidr","10.42.0.0/16"]'}
    return made("Node", None, name, metadata={"labels": given, "annotations": annotations}, spec=spec, status=status)


def pod(namespace: str, name: str, owner: str, on: Optional[int], phase: str = "Running", **more: Any) -> tuple[str, Object]:
    belongs = {"apiVersion": OWNERS[owner], "kind": owner, "name": f"owner-of-{name}", "uid": f"owner-of-{name}", "controller": True}
    container = {"name": "main", "image": "registry.example/main:1", "command": ["kube-apiserver", "--etcd-servers=https://192.0.2.1:2379"]}
    volumes = [{"name": "cache", "emptyDir": {}}] + [
        {"name": "data", "persistentVolumeClaim": {"claimName": claim}} for claim in more.get("claims", [])
    ]
    spec = {"containers": [container], "volumes": volumes} | ({"nodeName": f"node-{on}"} if on else {})
    spec |= {"hostNetwork": True} if owner == "DaemonSet" else {}
    status = {"phase": phase, "conditions": [{"type": "Ready", "status": "True" if phase == "Running" else "False"}]}
    metadata = {"labels": more.get("labels", {}), "ownerReferences": [belongs]}
    if owner == "Node":
        metadata["annotations"] = {"kubernetes.io/config.mirror": "made-by-a-kubelet", "kubernetes.io/config.source": "file"}
    return made("Pod", namespace, name, metadata=metadata, spec=spec, status=status)


def workload(kind: str, namespace: str, name: str, **more: Any) -> tuple[str, Object]:
    labels, replicas = {"app": name}, more.get("replicas", 1)
    container = {"name": "main", "image": more.get("image", "registry.example/main:1"), "env": more.get("env", [])}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    spec = {"selector": {"matchLabels": labels}, "template": template, "replicas": replicas}
    status = {"observedGeneration": 1} | dict.fromkeys(("replicas", "readyReplicas", "availableReplicas", "updatedReplicas"), replicas)
    if kind == "DaemonSet":
        spec = {"selector": spec["selector"], "template": template, "updateStrategy": {"type": "RollingUpdate"}}
        counts = ("currentNumberScheduled", "desiredNumberScheduled", "numberAvailable", "numberReady", "updatedNumberScheduled")
        status = {"observedGeneration": 1, "numberMisscheduled": 0} | dict.fromkeys(counts, 3)
    return made(kind, namespace, name, metadata={"generation": 1}, spec=spec, status=status)


def volume(name: str, namespace: str, claim: str, on: int) -> list[tuple[str, Object]]:
    """A claim, and the volume that it has on one machine."""
    expression = {"key": "kubernetes.io/hostname", "operator": "In", "values": [f"node-{on}"]}
    affinity = {"required": {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}}
    spec = {"claimRef": {"namespace": namespace, "name": claim}, "persistentVolumeReclaimPolicy": "Delete", "nodeAffinity": affinity}
    spec["local"] = {"path": f"/srv/{name}"}
    return [
        made("PersistentVolume", None, name, spec=spec, status={"phase": "Bound"}),
        made("PersistentVolumeClaim", namespace, claim, spec={"volumeName": name}, status={"phase": "Bound"}),
    ]


def config_map(namespace: str, name: str, data: dict[str, str]) -> tuple[str, Object]:
    return made("ConfigMap", namespace, name, data=data)
