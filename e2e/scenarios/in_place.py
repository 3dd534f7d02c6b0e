"""The only control plane gets another address, without a spare machine."""

from __future__ import annotations

import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from copy import deepcopy
from typing import Any

from .. import checks, writes
from ..clusters import k3s, kubeadm
from ..clusters.kubeadm_image import newest
from ..lab.machines import Lab, eventually, require, require_equal
from ..migration import Figures, Migration, Plan, Spec

OUTAGE = {"risk": "api-outage", "at": "22-change-endpoint", "reason": "There is no spare machine."}


def _change(lab: Lab, addresses: Mapping[str, str]) -> None:
    """Only in the network configuration."""
    for name, address in addresses.items():
        lab.hosts("readdress", name, address)
        lab[name].address = address


def _run_and_change(plan: Plan, arguments: str, addresses: Mapping[str, str]) -> None:
    """Changes the addresses when run.sh asks for that."""
    lab, log = plan.migration.cluster.lab, plan.directory.parent / "output.log"
    request = "Change these addresses now"
    before = log.read_text().count(request)
    with ThreadPoolExecutor(1) as pool:
        run = pool.submit(plan.run_sh, arguments)
        while log.read_text().count(request) == before and not run.done():
            time.sleep(1)
        if not run.done():
            _change(lab, addresses)
        run.result()


def _move_and_roll_back(migration: Migration, addresses: Mapping[str, str]) -> Plan:
    lab = migration.cluster.lab
    old = {name: lab[name].address for name in addresses}
    spec = migration.imported(" ".join(f"--replace {name}={name}:{address}" for name, address in addresses.items()))
    spec["spec"]["accept"] = [OUTAGE]
    plan, nodes = migration.compile(spec), lab.kubectl("get nodes -o jsonpath='{.items[*].metadata.uid}'")
    lab.kubectl(f"create configmap backup-job --from-literal server={next(iter(old.values()))}:2049")
    require("reference/configmap/default/backup-job" in plan.run_sh("check"), "the check has not found the object with an old address")
    lab.kubectl("delete configmap backup-job")
    for arguments, after, before in ((f"until {plan.steps[-1]} --yes", addresses, old), (f"back {plan.steps[-1]} --yes", old, addresses)):
        _run_and_change(plan, arguments, after)
        checks.check_cluster(migration.cluster, checks.Topology.of(spec, "target"))
        checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), list(before.values()))
        writes.check_none_is_lost(lab)
    require_equal("the Node objects", lab.kubectl("get nodes -o jsonpath='{.items[*].metadata.uid}'"), nodes)
    return plan


def _repair(migration: Migration, roles: dict[str, list[str]], distribution: dict[str, Any], addresses: Mapping[str, str]) -> Spec:
    """The machines boot with other addresses. The spec is the one of docs/guides/addresses.md: without the API, no draft can be imported."""
    lab = migration.cluster.lab
    old = {name: lab[name].address for name in addresses}
    machines: dict[str, Any] = {name: {"address": lab[name].address} for names in roles.values() for name in names}
    machines |= {name: {"address": {"source": old[name], "target": address, "changed": True}} for name, address in addresses.items()}
    _change(lab, addresses)
    for name in addresses:
        lab[name].power_off()
        lab[name].power_on()
    body = {"cluster": {"name": "shop", "distribution": distribution}, "machines": machines, "source": roles, "target": deepcopy(roles)}
    spec = {"apiVersion": "replank/v1", "kind": "Migration", "metadata": {"name": "repair"}, "spec": body}
    plan = migration.compile(spec)
    eventually(lambda: plan.run_sh("check"), seconds=30)
    plan.run_until(plan.steps[-1])
    checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), list(old.values()))
    return spec


def kubeadm_cluster(lab: Lab) -> Figures:
    """The control plane gets another address while its worker keeps its own, and that is rolled back. Then both boot in another subnet."""
    version = newest()
    migration = Migration(kubeadm.single(lab, version, ["worker-1"], {"controlPlaneEndpoint": "10.40.0.11:6443"}))
    _move_and_roll_back(migration, {"control-1": "10.40.0.111"})
    roles, addresses = {"controlPlane": ["control-1"], "workers": ["worker-1"]}, {"control-1": "10.41.0.11", "worker-1": "10.41.0.21"}
    return migration.check_end(_repair(migration, roles, {"kubeadm": {"version": f"v{version.version}"}}, addresses), removed=[])


def k3s_cluster(lab: Lab) -> Figures:
    """A server with embedded etcd and its agent move to another subnet, and back. Then the server boots with another address."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    server, agent = lab.add(version.image, {"server-1": "10.0.0.11", "agent-1": "10.0.0.21"})
    server.write("/etc/rancher/k3s/config.yaml", f"node-ip: {server.address}\ntls-san: [{server.address}]\n")
    migration = Migration(k3s.embedded(version, [server], [agent], server))
    _move_and_roll_back(migration, {"server-1": "10.0.1.11", "agent-1": "10.0.1.21"})
    settings = {"version": version.version, "datastore": "embedded", "token": {"file": "/var/lib/rancher/k3s/server/token"}}
    roles = {"controlPlane": ["server-1"], "workers": ["agent-1"]}
    return migration.check_end(_repair(migration, roles, {"k3s": settings}, {"server-1": "10.0.0.111"}), removed=[])


def k3s_single_node(lab: Lab) -> Figures:
    """One machine with SQLite moves to another subnet, and back. Then it boots with another address."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    cluster = k3s.sqlite(version, lab.add(version.image, {"server-1": "10.0.0.11"})[0], [])
    cluster.has_etcd = False
    migration = Migration(cluster)
    _move_and_roll_back(migration, {"server-1": "10.0.1.11"})
    settings = {"version": version.version, "datastore": "sqlite", "token": {"file": "/var/lib/rancher/k3s/server/token"}}
    return migration.check_end(_repair(migration, {"controlPlane": ["server-1"]}, {"k3s": settings}, {"server-1": "10.0.0.111"}), removed=[])
