"""Specs with any number of machines, for the clusters of the examples. `python -m benches.measure.specs NAME MACHINES` prints one."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

REPOSITORY = Path(__file__).resolve().parents[2]


class Spec:
    def __init__(self, example: str, network: str) -> None:
        self.document = yaml.safe_load((REPOSITORY / "examples" / example / "migration.yaml").read_text())
        self.network = network
        self.machines: dict[str, dict[str, str]] = {}
        self.document["spec"] = {"planFormat": "compact", "cluster": self.document["spec"]["cluster"], "machines": self.machines}

    def add(self, prefix: str, count: int, first: int) -> list[str]:
        added = {f"{prefix}-{index + 1}": {"address": f"{self.network}.{first + index}"} for index in range(count)}
        self.machines.update(added)
        return list(added)

    def fill(self, total: int) -> list[str]:
        """Adds workers until the spec has so many machines."""
        added = {f"w-{index + 1}": {"address": f"10.150.{index // 250}.{index % 250 + 1}"} for index in range(total - len(self.machines))}
        self.machines.update(added)
        return list(added)

    def having(self, **keys: Any) -> Spec:
        self.document["spec"].update(keys)
        return self

    def text(self) -> str:
        # Through JSON, so that a list with two roles does not become an alias.
        return yaml.safe_dump(json.loads(json.dumps(self.document)), sort_keys=False)


def k3s(total: int) -> Spec:
    """k3s with external etcd: three servers are replaced by five, and all workers join"""
    spec = Spec("k3s-external-etcd", "10.20.0")
    old, new, roles = spec.add("vm", 3, 11), spec.add("phy", 5, 21), ["controlPlane", "etcd", "virtualIp"]
    return spec.having(source=dict.fromkeys(roles, old), target={**dict.fromkeys(roles, new), "workers": spec.fill(total)})


def _replace_workers(spec: Spec, total: int, roles: list[str]) -> Spec:
    servers, workers = dict.fromkeys(roles, spec.add("control", 3, 11)), spec.fill(total)
    old, new = workers[: len(workers) // 2], workers[len(workers) // 2 :]
    return spec.having(source={**servers, "workers": old}, target={**servers, "workers": new}, policy={"maxSurge": 25, "maxUnavailable": 25})


def k3s_agents(total: int) -> Spec:
    """k3s: all agents are replaced in waves of 25, and so is their server"""
    spec = _replace_workers(Spec("k3s-embedded-grow", "10.30.0"), total - 1, ["controlPlane"])
    del spec.document["spec"]["cluster"]["virtualIp"]
    target = spec.document["spec"]["target"]
    target["controlPlane"] = [*spec.add("new", 1, 21), *target["controlPlane"][1:]]
    return spec


def kubeadm(total: int) -> Spec:
    """kubeadm: all workers are replaced, in waves of 25"""
    return _replace_workers(Spec("kubeadm-workers", "10.40.0"), total, ["controlPlane"])


def kubean(total: int) -> Spec:
    """kubean: all workers are replaced, in waves of 25"""
    return _replace_workers(Spec("kubean-replace-nodes", "10.8.0"), total, ["controlPlane", "etcd"])


SPECS: dict[str, Callable[[int], Spec]] = {"k3s": k3s, "k3s-agents": k3s_agents, "kubeadm": kubeadm, "kubean": kubean}

if __name__ == "__main__":
    print(SPECS[sys.argv[1]](int(sys.argv[2])).text(), end="")
