"""kube-vip in ARP mode, with the manifests that it prints itself."""

from __future__ import annotations

import json
import re
from pathlib import Path

from ..lab import containers, programs
from ..lab.machines import Lab, execute

IMAGE = "lab.test/kube-vip:1"
STATIC_POD = "/etc/kubernetes/manifests/kube-vip.yaml"
# ServiceLB of k3s starts no pods for a Service with a class. It does clear its status (pkg/cloudprovider/servicelb.go, updateStatus), so
# kube-proxy also gets the address from `externalIPs`.
CLASS = "kube-vip.io/kube-vip-class"


def push(registry: Path) -> None:
    containers.program(programs.debian(), IMAGE, programs.current("kube-vip"), "/kube-vip").push(registry)


def manifest(kind: str, options: str) -> str:
    printed = execute(programs.current("kube-vip"), "manifest", kind, "--interface", "eth0", "--arp", "--leaderElection", *options.split())
    return re.sub(r"image: \S+", f"image: {IMAGE}", printed)


def api_manifest(address: str) -> str:
    return manifest("pod", f"--controlplane --address {address}")


def daemon_set(options: str) -> str:
    """On the control planes, with its role."""
    role = execute(programs.current("kube-vip"), "manifest", "rbac")
    return f"{role}\n---\n{manifest('daemonset', f'--inCluster --taint --services --lbClassOnly {options}')}"


def expose(lab: Lab, name: str, port: int, address: str = "") -> None:
    """The workload behind a Service of type LoadBalancer. With an address, kube-vip announces it."""
    metadata = {"name": name, "annotations": {"kube-vip.io/loadbalancerIPs": address} if address else {}}
    spec = {"type": "LoadBalancer", "selector": {"app": "web"}, "ports": [{"port": port, "targetPort": 8080}]}
    spec |= {"loadBalancerClass": CLASS, "externalIPs": [address]} if address else {}
    lab.kubectl("apply -f -", json.dumps({"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}).encode())
