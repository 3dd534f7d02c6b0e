"""The member of etcd that kubeadm runs on a control plane: its manifest, and how it joins.

Models cmd/kubeadm/app/phases/etcd/local.go, the harm included: one member that is down fails the join, a join that fails leaves its member registered,
and `init phase etcd` founds a cluster of its own.
"""

import json
import os
import subprocess
import sys
from typing import Any

import yaml

from cluster.api import Api
from cluster.machine import url, wait_until, write
from kubeadm import manifests
from kubeadm.settings import Settings, extra, minor

ADVERTISED = "kubeadm.kubernetes.io/etcd.advertise-client-urls"
# Two minutes with the real one.
PATIENCE_SECONDS = 30


def local(settings: Settings) -> dict[str, Any]:
    return {"dataDir": "/var/lib/etcd", **((settings.cluster.get("etcd") or {}).get("local") or {})}


def write_manifest(settings: Settings, cluster: dict[str, str]) -> None:
    pki, data = f"{settings.directory()}/etcd", local(settings)["dataDir"]
    client, peer = url(settings.address(), 2379), url(settings.address(), 2380)
    flags = {
        "name": settings.name(), "data-dir": data, "snapshot-count": "10000", "listen-metrics-urls": url(settings.loopback(), 2381, "http"),
        "listen-client-urls": f"{url(settings.loopback(), 2379)},{client}", "advertise-client-urls": client,
        "listen-peer-urls": peer, "initial-advertise-peer-urls": peer, "initial-cluster": f"{settings.name()}={peer}",
    }
    for side, name in (("", "server"), ("peer-", "peer")):
        flags |= {f"{side}cert-file": f"{pki}/{name}.crt", f"{side}key-file": f"{pki}/{name}.key"}
        flags |= {f"{side}trusted-ca-file": f"{pki}/ca.crt", f"{side}client-cert-auth": "true"}
    pod = yaml.safe_load(manifests.pod("etcd", "registry.k8s.io/etcd:3.5.12-0", manifests.command("etcd", flags | cluster, extra(local(settings)))))
    pod["metadata"]["annotations"] = {ADVERTISED: client}
    pod["spec"]["volumes"] = [{"name": "etcd-data", "hostPath": {"path": data, "type": "DirectoryOrCreate"}}]
    os.makedirs(data, 0o700, exist_ok=True)
    write("/etc/kubernetes/manifests/etcd.yaml", yaml.safe_dump(pod, width=1000000))


def found(_name: str, settings: Settings, _words: list[str]) -> None:
    write_manifest(settings, {})


class Members:
    """etcd as a machine that joins finds it: by the annotations of its pods."""

    def __init__(self, settings: Settings, api: Api) -> None:
        self.settings, self.peer = settings, url(settings.address(), 2380)
        annotations = [pod["metadata"].get("annotations", {}) for pod in api.items("Pod", "kube-system")]
        self.endpoints = [each[ADVERTISED] for each in annotations if ADVERTISED in each]

    def ask(self, *words: str) -> str:
        pki = f"{self.settings.directory()}/etcd"
        files = [f"--cacert={pki}/ca.crt", f"--cert={pki}/healthcheck-client.crt", f"--key={pki}/healthcheck-client.key"]
        command = ["/stand-ins/programs/etcdctl", *files, f"--endpoints={','.join(self.endpoints)}", *words]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode:
            raise OSError(done.stderr)
        return done.stdout + done.stderr

    def listed(self) -> list[dict[str, Any]]:
        return list(json.JSONDecoder().raw_decode(self.ask("member", "list", "-w", "json"))[0]["members"])

    def check(self) -> None:
        try:
            self.endpoints = [each for member in self.listed() for each in member.get("clientURLs", [])]
            self.ask("endpoint", "status")
        except OSError as error:
            sys.exit(f"error execution phase check-etcd: etcd cluster is not healthy: {error}")

    def join(self) -> None:
        name, gates = self.settings.name(), self.settings.cluster.get("featureGates") or {}
        learner = ["--learner"] if gates.get("EtcdLearnerMode", minor(self.settings.version) >= 29) else []
        members = [f"{member.get('name', '')}={member['peerURLs'][0]}" for member in self.listed()] + [f"{name}={self.peer}"]
        failure = "error execution phase etcd-join"
        wait_until(lambda: self.ask("member", "add", name, f"--peer-urls={self.peer}", *learner, "-w", "json"), failure, PATIENCE_SECONDS)
        write_manifest(self.settings, {"initial-cluster": ",".join(members), "initial-cluster-state": "existing"})
        wait_until(self.votes, failure, PATIENCE_SECONDS)

    def votes(self) -> bool:
        own = next((member for member in self.listed() if self.peer in member["peerURLs"] and member.get("name")), None)
        if own and own.get("isLearner"):
            self.ask("member", "promote", f"{own['ID']:x}")
        return own is not None
