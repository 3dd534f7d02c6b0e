"""Plans for kubean clusters."""

from __future__ import annotations

from ..checks import Topology
from ..clusters import kubean, kubean_image
from ..lab.machines import Lab, require
from ..migration import Figures, Migration, Spec, example_spec, own_spec


def _installed(lab: Lab, spec: Spec, client_of: str) -> Migration:
    """Installs the source of the spec on machines with Debian 12, and adds the variables of that installation to the spec."""
    release = kubean_image.release()
    manager = kubean.management_cluster(lab, release)
    lab.add(kubean_image.system("bookworm"), {name: machine["address"] for name, machine in spec["spec"]["machines"].items()})
    cluster = spec["spec"]["cluster"]
    cluster["distribution"]["kubean"] |= {"kubernetes": f"v{kubean_image.KUBERNETES}", "variables": release.variables}
    return Migration(kubean.install(manager, cluster["name"], Topology.of(spec, "source"), release.variables, lab[client_of]))


def first_in_place(lab: Lab) -> Figures:
    """The first control plane, which has an etcd member, is reinstalled with Debian 13."""
    spec = own_spec("kubean-first-in-place")
    migration = _installed(lab, spec, client_of="master-3")
    plan, machine = migration.compile(spec), lab["master-1"]
    plan.run_sh("check")
    plan.run_until("68-rebuild-control-plane/master-1/remove")
    machine.reinstall(kubean_image.system("trixie"))
    lab.workstation.run(f"ssh-keygen -R {machine.address}")
    plan.run_until(plan.steps[-1])
    require("trixie" in lab.kubectl("get node master-1 -o jsonpath='{.status.nodeInfo.osImage}'"), "the node master-1 does not run Debian 13")
    return migration.check_end(spec, removed=[])


def replace_nodes(lab: Lab) -> Figures:
    """examples/kubean-replace-nodes with fewer machines: the first control plane, the first etcd member and both workers, one of them dead."""
    spec = example_spec("kubean-replace-nodes")
    body = spec["spec"]
    body["source"] = {"os": "debian-12", "controlPlane": ["master-1", "master-3"], "etcd": ["etcd-1", "etcd-2", "etcd-3"], "workers": ["worker-1", "worker-2"]}
    body["target"] = {"os": "debian-12", "controlPlane": ["master-3", "master-4"], "etcd": ["etcd-2", "etcd-3", "etcd-4"], "workers": ["worker-4"]}
    body["machines"] = {name: machine for name, machine in body["machines"].items() if name not in ("master-2", "master-5", "etcd-5", "worker-3", "worker-5")}
    with_four_members = ["40-add-control-plane/master-4", "45-repoint-control-plane/inventory", "75-swap-control-plane/master-1.aside/apply"]
    body["accept"] += [{"risk": "etcd-restart", "at": step, "reason": "No fifth member joins."} for step in with_four_members]
    migration = _installed(lab, spec, client_of="master-3")
    migration.lose_power("worker-2")
    plan = migration.compile(spec)
    plan.confirm_power_off("worker-2")
    plan.carry_out()
    return migration.check_end(spec, removed=["master-1", "etcd-1", "worker-1"])
