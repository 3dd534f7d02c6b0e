"""What must be true of a cluster after a plan. The expected state comes from the spec, never from the plan."""

from __future__ import annotations

import json
import shlex
import time
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from urllib.parse import urlsplit

from .clusters.cluster import Cluster
from .lab.machines import Lab, Machine, eventually, require, require_equal

# The value of the Secret in guest/workload.yaml.
CANARY = "canary-of-the-cluster-data"
PROCESSES = "etcd|kube-apiserver|kube-proxy|kubelet|k3s.*|keepalived"


@dataclass
class Topology:
    control_planes: list[str]
    workers: list[str]
    members: list[str]
    candidates: list[str]
    virtual_ip: str | None

    @staticmethod
    def of(spec: dict[str, Any], end: str) -> Topology:
        roles, virtual_ip = spec["spec"][end], spec["spec"]["cluster"].get("virtualIp")
        address = virtual_ip["address"].split("/")[0] if virtual_ip else None
        return Topology(roles["controlPlane"], roles.get("workers", []), roles.get("etcd", roles["controlPlane"]), roles.get("virtualIp", []), address)

    @property
    def nodes(self) -> list[str]:
        return self.control_planes + self.workers


def _items(lab: Lab, arguments: str) -> list[Any]:
    return list(json.loads(lab.kubectl(f"get {arguments} --request-timeout=20s -o json"))["items"])


def _is_ready(item: Any) -> bool:
    return any(condition["type"] == "Ready" and condition["status"] == "True" for condition in item["status"].get("conditions", []))


def _addresses(lab: Lab, names: list[str]) -> list[str]:
    return sorted(lab[name].address for name in names)


def check_nodes(lab: Lab, topology: Topology) -> None:
    nodes = {node["metadata"]["name"]: node for node in _items(lab, "nodes")}
    require_equal("nodes", sorted(nodes), sorted(topology.nodes))
    for name, node in nodes.items():
        # After a power cut, the status from before it still says Ready.
        require_equal(f"boot ID of node {name}", node["status"]["nodeInfo"]["bootID"], lab[name].run("cat /proc/sys/kernel/random/boot_id").strip())
        require(_is_ready(node), f"node {name} is not Ready")
        require(not node["spec"].get("unschedulable"), f"node {name} is cordoned")
        is_labelled = "node-role.kubernetes.io/control-plane" in node["metadata"]["labels"]
        require_equal(f"control plane label of {name}", is_labelled, name in topology.control_planes)


def check_etcd(cluster: Cluster, topology: Topology) -> None:
    member = cluster.lab[topology.members[0]]
    scheme = "https" if cluster.etcdctl_options else "http"
    etcdctl = f"{cluster.etcdctl} {cluster.etcdctl_options} --endpoints {scheme}://{member.address}:2379"
    members = json.loads(member.run(f"{etcdctl} member list -w json"))["members"]
    require_equal("etcd members", sorted(urlsplit(entry["peerURLs"][0]).hostname for entry in members), _addresses(cluster.lab, topology.members))
    require(not any(entry.get("isLearner") for entry in members), "etcd has a learner")
    member.run(f"{etcdctl} endpoint health --cluster")


def check_api(cluster: Cluster, topology: Topology) -> None:
    lab = cluster.lab
    published = lab.kubectl("get endpoints kubernetes --request-timeout=20s -o jsonpath='{.subsets[*].addresses[*].ip}'").split()
    require_equal("endpoints of the Service kubernetes", sorted(published), _addresses(lab, topology.control_planes))
    for name in topology.control_planes:
        for kubectl in cluster.local_kubectls:
            lab[name].run(f"{kubectl} --request-timeout=20s get --raw /readyz")
    if topology.virtual_ip and topology.candidates:
        holders = [name for name, machine in lab.machines.items() if machine.is_on and machine.run(f"ip -o address show to {topology.virtual_ip}")]
        require(len(holders) == 1 and holders[0] in topology.candidates, f"the virtual IP is on {holders}; the candidates are {topology.candidates}")


def check_workloads(lab: Lab, topology: Topology, started_after: float) -> None:
    for item in _items(lab, "deployments,daemonsets -A"):
        status = item["status"]
        wanted = item["spec"].get("replicas", status.get("desiredNumberScheduled"))
        require_equal(f"ready pods of {item['metadata']['name']}", status.get("readyReplicas", status.get("numberReady", 0)), wanted)
    for pod in _items(lab, "pods -A"):
        name = pod["metadata"]["name"]
        require("ownerReferences" in pod["metadata"], f"pod {name} has no controller")
        require(_is_ready(pod), f"pod {name} is not Ready")
        for container in pod["status"]["containerStatuses"]:
            started = container["state"].get("running", {}).get("startedAt", "1970-01-01T00:00:00Z")
            require(datetime.fromisoformat(started.replace("Z", "+00:00")).timestamp() >= started_after, f"pod {name} has not started again")
    for name in topology.nodes:
        lab.workstation.run(f"curl -sSf --max-time 5 http://{lab[name].address}:30080/")


def check_no_token_is_left(lab: Lab) -> None:
    tokens = _items(lab, "-n kube-system secrets --field-selector type=bootstrap.kubernetes.io/token")
    # "replank" in base64.
    require(not any(token["data"].get("description", "").startswith("cmVwbGFua") for token in tokens), "a bootstrap token of the plan is still valid")


def check_removed(cluster: Cluster, machine: Machine) -> None:
    """A machine without a role runs nothing of the cluster, has no pod network, and keeps none of its data and keys."""
    require_equal(f"processes on {machine.name}", machine.run(f"pgrep -lx '{PROCESSES}' || true"), "")
    leftovers = "ls /etc/cni/net.d/* 2> /dev/null; ip -o link show cni0 2> /dev/null; iptables-save | grep -m 1 -e '-A KUBE-S'"
    require_equal(f"pod network on {machine.name}", machine.run(f"{{ {leftovers}; }} || true"), "")
    check_has_no_keys(cluster, machine)


def check_has_no_keys(cluster: Cluster, machine: Machine) -> None:
    """No file has the data of etcd, or a private key of the control plane."""
    patterns = " ".join(f"-e {shlex.quote(line)}" for line in [CANARY, *cluster.key_lines])
    files = "find /etc /home /mnt /root /tmp /var -path /var/lib/containerd -prune -o -type f"
    search = f"{files} -print0 | xargs -0 grep -lF {patterns}; {files} -name '*.gz*' -print0 | xargs -0 -r zgrep -lF {patterns}"
    require_equal(f"data and keys of the cluster on {machine.name}", machine.run(f"set +e; {search}; true"), "")


def check_is_forgotten(lab: Lab, topology: Topology, addresses: list[str]) -> None:
    """No object, kubeconfig or certificate of the cluster has one of these addresses. etcd reads `--initial-cluster` only at its first start."""
    search = "grep -wF " + " ".join(f"-e {address}" for address in addresses)
    require_equal("old addresses in objects", lab.kubectl(f"get configmaps,endpoints,nodes -A -o yaml | {{ {search} || true; }}"), "")
    certificates = "find /etc/kubernetes/pki -name '*.crt' -exec openssl x509 -noout -text -in {} ';'"
    # `kubeadm upgrade` keeps the manifests that it has replaced in /etc/kubernetes/tmp.
    files = "grep -r --exclude-dir=tmp -v -e --initial-cluster= /etc/kubernetes /var/lib/kubelet/kubeadm-flags.env /etc/rancher/k3s"
    for name in topology.nodes:
        require_equal(f"old addresses on {name}", lab[name].run(f"set +e; {{ {certificates}; {files}; }} 2> /dev/null | {search}; true"), "")


def check_cluster(cluster: Cluster, topology: Topology, started_after: float = 0) -> None:
    """The cluster is `topology` and nothing else, and every workload is Ready."""
    lab = cluster.lab
    eventually(lambda: check_nodes(lab, topology))
    if cluster.has_etcd:
        eventually(lambda: check_etcd(cluster, topology))
    eventually(lambda: check_api(cluster, topology))
    eventually(lambda: check_workloads(lab, topology, started_after))
    eventually(lambda: check_no_token_is_left(lab), seconds=30)


def now() -> float:
    """The time in whole seconds, as Kubernetes records it."""
    return float(int(time.time()))
