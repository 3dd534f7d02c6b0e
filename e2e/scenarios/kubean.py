"""Plans for kubean clusters."""

from __future__ import annotations

from ..checks import Topology, check_is_forgotten
from ..clusters import kubean, kubean_image, kubespray
from ..lab.machines import Lab, require, require_equal
from ..migration import Figures, Migration
from .addresses import chores
from .waves import check_budget, watch_budget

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
    kubespray.balance_client(lab, {name: _address(name) for name in [*source.control_planes, "master-4"]})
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


def waves(lab: Lab) -> Figures:
    """Three of four workers move to another subnet, and keep their labels: one, then two with one operation to leave and one to join."""
    moving = ["worker-1", "worker-2", "worker-3"]
    migration = _installed(lab, Topology(["master-3"], [*moving, "worker-4"], ["master-3"], [], None), [])
    watch_budget(lab)
    spec = migration.imported(" ".join(f"--replace {name}={name}:10.8.1.3{name[-1]}" for name in moving), MANAGEMENT)
    spec["spec"]["policy"] = {"maxUnavailable": 2}
    lab.kubectl("label node worker-3 rack=c")
    plan = migration.compile(spec)
    with plan.operator(chores(lab, plan)):
        plan.carry_out()
    operations = lab.kubectl("--kubeconfig /root/.kube/management.yaml get clusteroperations -o name").split()
    require_equal("the number of operations for workers", sum("worker" in name for name in operations), 4)
    require_equal("the nodes with the label", lab.kubectl("get nodes -l rack=c -o name").split(), ["node/worker-3"])
    check_budget(lab)
    return migration.check_end(spec, removed=[])
