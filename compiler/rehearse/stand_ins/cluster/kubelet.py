"""A kubelet in small: its node, its lease, the pods that were given to it, and a record of each static pod.

Models kubernetes/kubernetes in what a migration can notice: a node is silent when its kubelet is; a pod reads its ConfigMaps when it starts, and
what it read counts until it starts anew; a pod of Calico that reaches no member of etcd does not come up. Stricter than the real one: a node
that was deleted is registered again for as long as its kubelet runs.
"""

import datetime
import hashlib
import re
import socket
import time
from dataclasses import dataclass, field
from typing import Any, Callable, Optional

import yaml

from api_server.storage import Object
from api_server.wake_up import Sleeper
from cluster.api import Api
from cluster.machine import log, read, variables

BEAT_SECONDS, LOOK_SECONDS = 2.0, 4.0
# Whom a program goes by that was told when it started: URLs, with blanks between them. Only the rehearsal reads it.
USES = "rehearsal/uses"
MIRROR = "kubernetes.io/config.mirror"
# How often docker has started (`binaries/services.py`): its containers start anew with it.
STARTS = "/run/docker-of-the-rehearsal.starts"
MOMENT = "%Y-%m-%dT%H:%M:%S.%fZ"


def now() -> str:
    return datetime.datetime.now(datetime.timezone.utc).strftime(MOMENT)


@dataclass
class Node:
    """What a kubelet says of its node when it registers it."""

    name: str
    address: str
    release: str
    labels: dict[str, str] = field(default_factory=dict)
    annotations: dict[str, str] = field(default_factory=dict)
    taints: list[dict[str, str]] = field(default_factory=list)
    finalizers: list[str] = field(default_factory=list)
    pods: int = 110
    # Before v1.14 a node's own record says when it was heard of.
    has_lease: bool = True

    def status(self) -> Object:
        system = variables("/etc/os-release").get("PRETTY_NAME", "")
        return {
            "addresses": [{"type": "InternalIP", "address": self.address}, {"type": "Hostname", "address": self.name}],
            "allocatable": {"cpu": "4", "pods": str(self.pods)},
            "capacity": {"cpu": "4", "pods": str(self.pods)},
            "nodeInfo": {"kubeletVersion": self.release, "osImage": system, "containerRuntimeVersion": "none://of-the-rehearsal"},
        }

    def item(self) -> Object:
        own = {"kubernetes.io/hostname": self.name, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}
        metadata = {"name": self.name, "labels": own | self.labels, "annotations": self.annotations, "finalizers": self.finalizers}
        spec: Object = {"taints": self.taints} if self.taints else {}
        return {"metadata": metadata, "spec": spec, "status": self.status() | {"conditions": [ready()]}}


def ready() -> dict[str, str]:
    return {"type": "Ready", "status": "True", "reason": "KubeletReady", "lastHeartbeatTime": now(), "lastTransitionTime": now()}


def is_ready(item: Object) -> bool:
    """A node or a pod."""
    return any(each["type"] == "Ready" and each["status"] == "True" for each in item.get("status", {}).get("conditions", []))


def is_static(pod: Object) -> bool:
    return MIRROR in pod["metadata"].get("annotations", {})


class Kubelet:
    """`running` answers name and manifest of each static pod."""

    def __init__(self, api: Api, node: Node, running: Callable[[], dict[str, str]] = dict) -> None:
        self.api, self.node, self._running = api, node, running
        self._ports: dict[int, socket.socket] = {}

    def run(self, is_taken: Callable[[], None] = lambda: None, admit: Callable[[], None] = lambda: None) -> None:
        """For ever. `is_taken` hears when the node has been registered for the first time; `admit` raises where it may not be."""
        sleeper, next_beat, was_taken, is_due = Sleeper(LOOK_SECONDS, self.node.name), 0.0, False, True
        while True:
            try:
                if is_due:
                    admit()
                is_beat = time.monotonic() > next_beat
                if is_due or (is_beat and not self.node.has_lease):
                    self._report()
                if is_beat:
                    self._renew()
                    next_beat = time.monotonic() + BEAT_SECONDS
                if not was_taken:
                    was_taken = True
                    is_taken()
                if is_due:
                    pods = self.api.items("Pod", fieldSelector=f"spec.nodeName={self.node.name}")
                    self._mirror(self._running(), [pod for pod in pods if is_static(pod)])
                    self._start([pod for pod in pods if not is_static(pod)])
                is_due = sleeper.is_woken(next_beat - time.monotonic())
            except (OSError, KeyError, ValueError) as error:
                log(error)
                time.sleep(0.5)

    def _report(self) -> None:
        known = self.api.find("Node", None, self.node.name)
        if known is None:
            self.api.create("Node", self.node.item())
        elif not self.node.has_lease or not is_ready(known) or self._differs(known):
            change = {"metadata": {"annotations": self.node.annotations}, "status": self.node.status() | {"conditions": [ready()]}}
            self.api.patch("Node", None, self.node.name, change)

    def _renew(self) -> None:
        spec = {"holderIdentity": self.node.name, "leaseDurationSeconds": 40, "renewTime": now()}
        if self.node.has_lease:
            self.api.apply("Lease", {"metadata": {"name": self.node.name, "namespace": "kube-node-lease"}, "spec": spec})

    def _differs(self, known: Object) -> bool:
        """Whether the kubelet has something new to say of its node, as after a start with other settings."""
        annotations = known["metadata"].get("annotations", {})
        return not self.node.annotations.items() <= annotations.items() or any(known["status"].get(key) != value for key, value in self.node.status().items())

    def _mirror(self, running: dict[str, str], pods: list[Object]) -> None:
        """Each static pod has a record in the API, which goes when the pod goes."""
        records = {f"{name}-{self.node.name}": manifest for name, manifest in running.items()}
        for pod in pods:
            manifest = records.pop(pod["metadata"]["name"], None)
            if manifest is None or pod["metadata"]["annotations"][MIRROR] != digest(manifest):
                self.api.delete("Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])
        for name, manifest in records.items():
            self.api.create("Pod", self._record(name, manifest))

    def _record(self, name: str, manifest: str) -> Object:
        item: Object = yaml.safe_load(manifest)
        given = item["metadata"]
        owner = {"apiVersion": "v1", "kind": "Node", "name": self.node.name, "uid": self.node.name, "controller": True}
        annotations = given.get("annotations", {}) | {MIRROR: digest(manifest), "kubernetes.io/config.source": "file"}
        metadata = {"name": name, "namespace": "kube-system", "labels": given.get("labels", {}), "annotations": annotations}
        metadata["ownerReferences"] = [owner]
        return {"metadata": metadata, "spec": item["spec"] | {"nodeName": self.node.name}, "status": self._pod_status(item, 0)}

    def _start(self, pods: list[Object]) -> None:
        starts = int(read(STARTS) or 0)
        # A connection to the `hostPort` of a pod is accepted, and that is all.
        ports = {port["hostPort"] for pod in pods for each in pod["spec"]["containers"] for port in each.get("ports", []) if "hostPort" in port}
        self._ports = {port: self._ports.get(port) or socket.create_server(("", port)) for port in ports}
        for pod in pods:
            metadata = pod["metadata"]
            known = metadata.get("annotations", {})
            first = int(known.get("rehearsal/starts", starts))
            status = self._pod_status(pod, starts - first)
            if all(pod.get("status", {}).get(key) == value for key, value in status.items()):
                continue
            uses = known.get(USES) if starts == first and USES in known else self._told(pod)
            if uses is not None:
                annotations = {USES: uses, "rehearsal/starts": str(first)}
                self.api.patch("Pod", metadata["namespace"], metadata["name"], {"metadata": {"annotations": annotations}, "status": status})

    def _pod_status(self, pod: Object, restarts: int) -> Object:
        own = f"{self.node.name}/{pod['metadata']['name']}"
        statuses = [{"name": each["name"], "ready": True, "restartCount": restarts} for each in pod["spec"]["containers"]]
        address = self.node.address if pod["spec"].get("hostNetwork") else pod_address(own)
        return {"phase": "Running", "podIP": address, "conditions": [{"type": "Ready", "status": "True"}], "containerStatuses": statuses}

    def _told(self, pod: Object) -> Optional[str]:
        """What the pod reads of a ConfigMap at this moment; None when it does not come up with it."""
        namespace = pod["metadata"]["namespace"]
        for variable in (each for container in pod["spec"]["containers"] for each in container.get("env", [])):
            reference = variable.get("valueFrom", {}).get("configMapKeyRef")
            if variable["name"] == "ETCD_ENDPOINTS" and reference:
                members = self._data(namespace, reference["name"]).get(reference["key"], "").split(",")
                return " ".join(members) if any(answers(member) for member in members) else None
        for volume in pod["spec"].get("volumes", []):
            if "configMap" in volume:
                text = self._data(namespace, volume["configMap"]["name"]).get("kubeconfig.conf", "")
                return " ".join(re.findall(r"^ *server: *(\S+)$", text, re.MULTILINE))
        return ""

    def _data(self, namespace: str, name: str) -> dict[str, Any]:
        found: dict[str, Any] = (self.api.find("ConfigMap", namespace, name) or {}).get("data", {})
        return found


def digest(manifest: str) -> str:
    return hashlib.sha256(manifest.encode()).hexdigest()[:32]


def pod_address(own: str) -> str:
    """Of the subnet that flannel gave this machine, where there is one; the same for as long as the pod is there."""
    last = 2 + int(hashlib.sha256(own.encode()).hexdigest()[:6], 16) % 250
    if settings := variables("/run/flannel/subnet.env"):
        return ".".join([*settings["FLANNEL_SUBNET"].split("/")[0].split(".")[:3], str(last)])
    return f"10.42.{int(hashlib.sha256(own.partition('/')[0].encode()).hexdigest()[:2], 16)}.{last}"


def answers(url: str) -> bool:
    host, _, port = url.rpartition("//")[2].rpartition(":")
    try:
        with socket.create_connection((host.strip("[]"), int(port)), timeout=1):
            return True
    except (OSError, ValueError) as error:
        log(f"{url}: {error}")
        return False
