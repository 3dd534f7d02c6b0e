"""kube-controller-manager and kube-scheduler in small: nodes that are silent, pods of workloads, and where pods run.

Models kubernetes/kubernetes in what a migration can notice: a node counts as silent by the clock of whoever watches it; a workload has as many pods as
it wants, and those of an older template are replaced one after the other; a pod that finds no node waits; a deletion takes along what belonged to
the object. The delays are shorter than the real ones, so that a rehearsal sees what they do.
"""

import datetime
import hashlib
import json
import os
import time
from typing import Callable

from api_server.parts import covers
from api_server.storage import Object
from api_server.wake_up import Sleeper
from cluster import volumes
from cluster.api import Api
from cluster.kubelet import MOMENT, is_ready, now
from cluster.machine import log

# 40 s, five minutes and 15 s in truth (`--node-monitor-grace-period`, DefaultTolerationSeconds, `--leader-elect-lease-duration`).
GRACE_SECONDS, EVICTION_SECONDS, LEASE_SECONDS = 15, 300, 4
# Between two questions who leads, and between two rounds while nothing is written.
PAUSE_SECONDS, ROUND_SECONDS = 1.5, 3
UNREACHABLE, CLOSED = "node.kubernetes.io/unreachable", "node.kubernetes.io/unschedulable"
# What owns the pods of each kind, as they say themselves.
OWNERS = {
    "DaemonSet": "DaemonSet",
    "Deployment": "ReplicaSet",
    "StatefulSet": "StatefulSet",
    "ReplicationController": "ReplicationController",
}
MODERN = tuple(kind for kind in OWNERS if kind != "ReplicationController")


class Controllers:
    def __init__(self, api: Api, kinds: tuple[str, ...] = MODERN, eviction: float = EVICTION_SECONDS) -> None:
        self.api, self.kinds, self.eviction = api, kinds, eviction
        # Node to its last sign of life and when that was news; node to when it was found silent.
        self._heard: dict[str, tuple[str, float]] = {}
        self._silent: dict[str, float] = {}

    def round(self) -> None:
        nodes, pods = self.api.items("Node"), self.api.items("Pod")
        self._judge(nodes, pods)
        if "Deployment" in self.kinds:
            volumes.release(self.api, pods, [node["metadata"]["name"] for node in nodes if is_ready(node)])
        workloads = [workload for kind in self.kinds for workload in self.api.items(kind)]
        self._operate(workloads)
        self._clear(nodes, pods, {workload["metadata"]["uid"] for workload in workloads})
        for workload in workloads:
            self._replicate(workload, pods, nodes)
        self._schedule(pods, nodes)
        if "Deployment" in self.kinds:
            self._allow_disruptions(pods)
        self._connect(pods)

    def _judge(self, nodes: list[Object], pods: list[Object]) -> None:
        leases = self.api.items("Lease", "kube-node-lease") if "Deployment" in self.kinds else []
        renewed = {lease["metadata"]["name"]: lease["spec"]["renewTime"] for lease in leases}
        for node in nodes:
            name, condition = node["metadata"]["name"], next(each for each in node["status"]["conditions"] if each["type"] == "Ready")
            sign = renewed.get(name, "") + condition.get("lastHeartbeatTime", "")
            if self._heard.get(name, ("", 0.0))[0] != sign:
                self._heard[name] = (sign, time.monotonic())
            is_silent = time.monotonic() > self._heard[name][1] + GRACE_SECONDS
            if is_silent and condition["status"] == "True":
                self.api.patch("Node", None, name, {"status": {"conditions": [condition | {"status": "Unknown", "reason": "NodeStatusUnknown"}]}})
                for pod in (pod for pod in pods if pod["spec"].get("nodeName") == name and is_ready(pod)):
                    change = {"status": {"conditions": [{"type": "Ready", "status": "False"}]}}
                    self.api.patch("Pod", pod["metadata"]["namespace"], pod["metadata"]["name"], change)
            self._taint(node, is_unreachable=condition["status"] == "Unknown")
            if condition["status"] == "True":
                self._silent.pop(name, None)
            elif time.monotonic() > self._silent.setdefault(name, time.monotonic()) + self.eviction:
                self._remove([pod for pod in pods if pod["spec"].get("nodeName") == name and owner(pod) not in ("DaemonSet", "Node")])

    def _taint(self, node: Object, *, is_unreachable: bool) -> None:
        """Since v1.12 a node's state shows in its taints."""
        if "Deployment" not in self.kinds:
            return
        given = node["spec"].get("taints", [])
        wanted = [taint for taint in given if taint["key"] not in (UNREACHABLE, CLOSED)]
        if node["spec"].get("unschedulable"):
            wanted.append({"key": CLOSED, "effect": "NoSchedule"})
        if is_unreachable:
            wanted += [{"key": UNREACHABLE, "effect": effect} for effect in ("NoSchedule", "NoExecute")]
        if wanted != given:
            version = {"resourceVersion": node["metadata"]["resourceVersion"]}
            self.api.patch("Node", None, node["metadata"]["name"], {"metadata": version, "spec": {"taints": wanted or None}})

    def _remove(self, pods: list[Object]) -> None:
        for pod in pods:
            self.api.delete("Pod", pod["metadata"]["namespace"], pod["metadata"]["name"])

    def _clear(self, nodes: list[Object], pods: list[Object], owners: set[str]) -> None:
        """Pods of nodes and of workloads that are gone go as well."""
        names = {node["metadata"]["name"] for node in nodes}
        gone = [pod for pod in pods if pod["spec"].get("nodeName", "") not in names | {""}]
        gone += [pod for pod in pods if owner(pod) in OWNERS.values() and uid(pod) not in owners and pod not in gone]
        self._remove(gone)
        pods[:] = [pod for pod in pods if pod not in gone]

    def _operate(self, workloads: list[Object]) -> None:
        """An operator that runs makes again what it looks after and does not find."""
        for workload in workloads:
            annotations = workload["metadata"].get("annotations", {}) if workload.get("status", {}).get("readyReplicas") else {}
            for kind, item in (each for key, text in annotations.items() if key.startswith(OPERATES) for each in json.loads(text)):
                if self.api.find(kind, item["metadata"]["namespace"], item["metadata"]["name"]) is None:
                    self.api.create(kind, item)

    def _replicate(self, workload: Object, pods: list[Object], nodes: list[Object]) -> None:
        own = [pod for pod in pods if belongs(pod, workload)]
        old = [pod for pod in own if is_old(pod, workload)]
        missing = wanted(workload, own, nodes)
        pods += [self._start(workload, name, node) for name, node in missing.items()]
        away = [pod for pod in own if not is_ready(pod)]
        if workload["kind"] == "Deployment":
            self._remove(old if not missing and all(pod in old for pod in away) else [])
        elif workload["spec"].get("updateStrategy", {}).get("type") != "OnDelete":
            # One is away at a time; one that never came up in its old form is replaced at once.
            self._remove([pod for pod in old if pod in away] or (old[:1] if not away and not missing else []))
        if workload["kind"] != "DaemonSet" and not old:
            self._remove(own[replicas(workload) :])
        self._tell(workload, own, [pod for pod in own if pod not in old], len(missing))

    def _start(self, workload: Object, name: str, node: str) -> Object:
        """Each pod of a StatefulSet has claims of its own, which are made with it where they are missing."""
        pod = new_pod(workload, name, node)
        for template in workload["spec"].get("volumeClaimTemplates", []):
            own, namespace = f"{template['metadata']['name']}-{name}", workload["metadata"]["namespace"]
            if self.api.find("PersistentVolumeClaim", namespace, own) is None:
                self.api.create("PersistentVolumeClaim", volumes.new_claim(own, namespace))
            mounted = {"name": template["metadata"]["name"], "persistentVolumeClaim": {"claimName": own}}
            pod["spec"] = pod["spec"] | {"volumes": [*pod["spec"].get("volumes", []), mounted]}
        return self.api.create("Pod", pod)

    def _tell(self, workload: Object, own: list[Object], new: list[Object], missing: int) -> None:
        ready, seen = sum(map(is_ready, own)), {"observedGeneration": workload["metadata"].get("generation", 1)}
        if workload["kind"] == "DaemonSet":
            counts = {"desiredNumberScheduled": len(own) + missing, "currentNumberScheduled": len(own), "updatedNumberScheduled": len(new)}
            status = seen | counts | {"numberReady": ready, "numberAvailable": ready, "numberMisscheduled": 0}
        else:
            status = seen | {"replicas": len(own), "readyReplicas": ready, "availableReplicas": ready, "updatedReplicas": len(new)}
        if any(workload.get("status", {}).get(key) != value for key, value in status.items()):
            metadata = workload["metadata"]
            self.api.patch(workload["kind"], metadata["namespace"], metadata["name"], {"status": status})

    def _schedule(self, pods: list[Object], nodes: list[Object]) -> None:
        waiting = [pod for pod in pods if not pod["spec"].get("nodeName")]
        if not waiting:
            return
        loads = {node["metadata"]["name"]: 0 for node in nodes if takes_pods(node)}
        for pod in pods:
            if pod["spec"].get("nodeName") in loads:
                loads[pod["spec"]["nodeName"]] += 1
        for pod in waiting:
            possible = volumes.reachable(self.api, pod, list(loads)) if "Deployment" in self.kinds else list(loads)
            if possible:
                node = min(sorted(possible), key=loads.__getitem__)
                loads[node] += 1
                volumes.provide(self.api, pod, node)
                self.api.patch("Pod", pod["metadata"]["namespace"], pod["metadata"]["name"], {"spec": {"nodeName": node}})

    def _allow_disruptions(self, pods: list[Object]) -> None:
        for budget in self.api.items("PodDisruptionBudget"):
            metadata, spec = budget["metadata"], budget["spec"]
            covered = [pod for pod in pods if pod["metadata"]["namespace"] == metadata["namespace"] and covers(budget, pod)]
            least = spec["minAvailable"] if "minAvailable" in spec else len(covered) - spec["maxUnavailable"]
            healthy = sum(map(is_ready, covered))
            status = {"disruptionsAllowed": max(0, healthy - least), "currentHealthy": healthy, "desiredHealthy": least, "expectedPods": len(covered)}
            if budget.get("status") != status:
                self.api.patch("PodDisruptionBudget", metadata["namespace"], metadata["name"], {"status": status})

    def _connect(self, pods: list[Object]) -> None:
        """A service without a selector has endpoints of somebody else's."""
        for service in self.api.items("Service"):
            metadata, selector = service["metadata"], service["spec"].get("selector")
            if not selector:
                continue
            behind = [pod for pod in pods if pod["metadata"]["namespace"] == metadata["namespace"] and selects(selector, pod) and is_ready(pod)]
            addresses = [{"ip": address} for address in sorted(pod["status"]["podIP"] for pod in behind)]
            subsets = [{"addresses": addresses, "ports": service["spec"].get("ports", [])}] if addresses else []
            known = self.api.find("Endpoints", metadata["namespace"], metadata["name"])
            if known is None:
                own = {"name": metadata["name"], "namespace": metadata["namespace"]}
                self.api.create("Endpoints", {"metadata": own, "subsets": subsets})
            elif known.get("subsets") != subsets:
                self.api.replace("Endpoints", known | {"subsets": subsets})


TEMPLATE = "controller-revision-hash"
# On the Deployment of an operator: the kinds and objects that it makes again, as JSON. Only the rehearsal reads it.
OPERATES = "rehearsal/operates"


def owner(pod: Object) -> str:
    """The kind of what owns it; nothing for nobody."""
    owners = pod["metadata"].get("ownerReferences")
    return str(owners[0]["kind"]) if owners else ""


def uid(pod: Object) -> str:
    return str(pod["metadata"]["ownerReferences"][0]["uid"])


def selects(selector: dict[str, str], pod: Object) -> bool:
    labels: dict[str, str] = pod["metadata"].get("labels") or {}
    return bool(selector) and selector.items() <= labels.items()


def belongs(pod: Object, workload: Object) -> bool:
    """A ReplicationController takes whatever it selects."""
    if workload["kind"] == "ReplicationController":
        return pod["metadata"]["namespace"] == workload["metadata"]["namespace"] and selects(workload["spec"]["selector"], pod)
    return owner(pod) == OWNERS[workload["kind"]] and uid(pod) == workload["metadata"]["uid"]


def takes_pods(node: Object) -> bool:
    closed = any(taint["effect"] in ("NoSchedule", "NoExecute") for taint in node["spec"].get("taints", []))
    return is_ready(node) and not closed and not node["spec"].get("unschedulable", False)


def revision(workload: Object) -> str:
    """What makes pods of a workload new: its template, and nothing else."""
    return hashlib.sha256(json.dumps(workload["spec"]["template"], sort_keys=True).encode()).hexdigest()[:10]


def replicas(workload: Object) -> int:
    return int(workload["spec"].get("replicas", 1))


def is_old(pod: Object, workload: Object) -> bool:
    """Whether the pod is to be replaced, which those of a ReplicationController never are."""
    labels: dict[str, str] = pod["metadata"].get("labels", {})
    return workload["kind"] != "ReplicationController" and labels.get(TEMPLATE) != revision(workload)


def wanted(workload: Object, own: list[Object], nodes: list[Object]) -> dict[str, str]:
    """Name and node of each pod that is to come; no node where the scheduler is to find one."""
    base = workload["metadata"]["name"]
    there = {pod["metadata"]["name"] for pod in own}
    if workload["kind"] == "DaemonSet":
        names = [str(node["metadata"]["name"]) for node in nodes if not node["metadata"].get("deletionTimestamp")]
        return {f"{base}-{name}": name for name in names if f"{base}-{name}" not in there}
    if workload["kind"] == "StatefulSet":
        return {f"{base}-{index}": "" for index in range(replicas(workload)) if f"{base}-{index}" not in there}
    new = [pod for pod in own if not is_old(pod, workload)]
    return {f"{base}-{os.urandom(3).hex()}": "" for _ in range(replicas(workload) - len(new))}


def new_pod(workload: Object, name: str, node: str) -> Object:
    metadata, given = workload["metadata"], workload["spec"]["template"]
    kind = OWNERS[workload["kind"]]
    version = "v1" if kind == "ReplicationController" else "apps/v1"
    owned = {"apiVersion": version, "kind": kind, "name": metadata["name"], "uid": metadata["uid"], "controller": True}
    labels = given["metadata"].get("labels", {}) | ({} if kind == "ReplicationController" else {TEMPLATE: revision(workload)})
    own = {"name": name, "namespace": metadata["namespace"], "labels": labels, "ownerReferences": [owned]}
    return {"metadata": own, "spec": given["spec"] | ({"nodeName": node} if node else {}), "status": {"phase": "Pending"}}


def leads(api: Api, name: str) -> bool:
    """Whether this program works, of those that must not work at once: the one that asked first, until it is silent for too long."""
    own = f"{os.uname().nodename}_{os.getpid()}"
    known = api.find("Lease", "kube-system", name)
    spec = {"holderIdentity": own, "leaseDurationSeconds": LEASE_SECONDS, "renewTime": now()}
    if known is None:
        api.create("Lease", {"metadata": {"name": name, "namespace": "kube-system"}, "spec": spec})
        return True
    until = datetime.datetime.strptime(known["spec"]["renewTime"], MOMENT) + datetime.timedelta(seconds=LEASE_SECONDS)
    if known["spec"]["holderIdentity"] != own and until > datetime.datetime.strptime(now(), MOMENT):
        return False
    api.replace("Lease", known | {"spec": spec})
    return True


def work(controllers: Controllers, name: str = "kube-controller-manager", also: Callable[[], None] = lambda: None) -> None:
    """For ever. `also` is what the controllers of a distribution do besides; without a name nobody asks who leads."""
    sleeper, is_due = Sleeper(ROUND_SECONDS), True
    while True:
        try:
            if name and not leads(controllers.api, name):
                time.sleep(PAUSE_SECONDS)
                continue
            if is_due:
                controllers.round()
                also()
            is_due = sleeper.is_woken(PAUSE_SECONDS)
        except (OSError, KeyError, ValueError) as error:
            log(error)
            time.sleep(0.5)
