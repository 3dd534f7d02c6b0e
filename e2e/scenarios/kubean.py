"""Plans for kubean clusters."""

from __future__ import annotations

from ..checks import Topology, check_is_forgotten
from ..clusters import kubean, kubean_image
from ..lab.machines import Lab, require
from ..migration import Figures, Migration
from .addresses import chores

MANAGEMENT = "--management-kubeconfig /root/.kube/management.yaml"
NETWORKS = {"master": "10.8.0.1", "etcd": "10.8.0.2", "worker": "10.8.0.3"}


def _address(name: str) -> str:
    role, number = name.split("-")
    return NETWORKS[role] + number


def _installed(lab: Lab, source: Topology, new: list[str]) -> Migration:
    """All machines have Debian 12. The client that writes uses the API server of master-3."""
    release = kubean_image.release()
    manager = kubean.management_cluster(lab, release)
    lab.add(kubean_image.system("bookworm"), {name: _address(name) for name in source.nodes + source.members + new})
    return Migration(kubean.install(manager, "shop", source, release.variables, lab["master-3"]))


def first_in_place(lab: Lab) -> Figures:
    """The first control plane, which has an etcd member, is reinstalled with Debian 13."""
    masters = ["master-1", "master-2", "master-3"]
    migration = _installed(lab, Topology(masters, ["worker-1"], masters, [], None), [])
    spec = migration.imported("", MANAGEMENT)
    spec["spec"]["machines"]["master-1"]["os"] = {"source": "debian-12", "target": "debian-13"}
    spec["spec"]["accept"] = [{"risk": "etcd-no-tolerance", "at": "68-rebuild-control-plane/master-1", "reason": "There is no spare machine."}]
    plan, machine = migration.compile(spec), lab["master-1"]
    plan.run_sh("check")
    plan.run_until("68-rebuild-control-plane/master-1/remove")
    machine.reinstall(kubean_image.system("trixie"))
    lab.workstation.run(f"ssh-keygen -R {machine.address}")
    plan.run_until(plan.steps[-1])
    require("trixie" in lab.kubectl("get node master-1 -o jsonpath='{.status.nodeInfo.osImage}'"), "the node master-1 does not run Debian 13")
    return migration.check_end(spec, removed=[])


def new_address(lab: Lab) -> Figures:
    """One of two workers moves to another subnet."""
    migration = _installed(lab, Topology(["master-3"], ["worker-1", "worker-2"], ["master-3"], [], None), [])
    spec = migration.imported("--replace worker-1=worker-1:10.8.1.31", MANAGEMENT)
    plan = migration.compile(spec)
    with plan.operator(chores(lab, plan)):
        plan.carry_out()
    check_is_forgotten(lab, Topology.of(spec, "target"), [_address("worker-1")])
    return migration.check_end(spec, removed=[])


def replace_nodes(lab: Lab) -> Figures:
    """The first control plane, the first etcd member and a worker are replaced, and a dead worker is removed."""
    source = Topology(["master-1", "master-3"], ["worker-1", "worker-2"], ["etcd-1", "etcd-2", "etcd-3"], [], None)
    successors = {"master-1": "master-4", "etcd-1": "etcd-4", "worker-1": "worker-4"}
    migration = _installed(lab, source, list(successors.values()))
    migration.lose_power("worker-2")
    edits = " ".join(f"--replace {old}={new}:{_address(new)}" for old, new in successors.items())
    spec = migration.imported(f"{edits} --failed worker-2 --remove worker-2", MANAGEMENT)
    with_four_members = ["40-add-control-plane/master-4", "45-repoint-control-plane/inventory", "75-swap-control-plane/master-1.aside/apply"]
    risks = [("etcd-no-tolerance", "30-grow-etcd/etcd-4"), *(("etcd-restart", step) for step in ["30-grow-etcd/etcd-4", *with_four_members])]
    spec["spec"]["accept"] = [{"risk": risk, "at": step, "reason": "No fifth member joins."} for risk, step in risks]
    plan = migration.compile(spec)
    plan.confirm_power_off("worker-2")
    plan.carry_out()
    return migration.check_end(spec, removed=list(successors))
