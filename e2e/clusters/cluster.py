"""What every source cluster has: a kubeconfig on the workstation, a workload, and a way to query its etcd."""

from __future__ import annotations

from dataclasses import dataclass, field

from ..lab.machines import Lab, eventually


@dataclass
class Cluster:
    lab: Lab
    # The TLS options of etcdctl on a member.
    etcdctl_options: str
    # A line of each private key that no removed machine may keep.
    key_lines: list[str]
    # kubectl with each kubeconfig that the installer has written on a control plane.
    local_kubectls: list[str]
    etcdctl: str = "/opt/etcd/etcdctl"
    # On the workstation, for the client that writes.
    client_kubeconfig: str = "/root/.kube/config"
    # The addresses for which a node responds to ARP without having them, as with MetalLB.
    announced: list[str] = field(default_factory=list)
    has_etcd: bool = True


def key_lines(*pems: str) -> list[str]:
    return [pem.splitlines()[2] for pem in pems]


def deploy_workload(lab: Lab) -> None:
    eventually(lambda: lab.kubectl("wait --for=condition=Ready nodes --all --timeout=60s"))
    eventually(lambda: lab.kubectl("apply -f /opt/lab/workload.yaml"))
    eventually(lambda: lab.kubectl("rollout status deployment web --timeout=60s"))
