"""Machines of kubeadm clusters that get other addresses."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from .. import checks
from ..clusters import endpoint, kubeadm
from ..clusters.kubeadm_image import release
from ..lab.machines import Lab, require
from ..migration import Figures, Migration, Plan
from .kubeadm import NEWEST


def chores(lab: Lab, plan: Plan) -> dict[str, Callable[[], None]]:
    """What the steps of the plan leave to the operator."""
    found: dict[str, Callable[[], None]] = {}
    for step in plan.document["steps"]:
        verb, names = step["action"].rstrip(")").split("(")
        if verb == "machine.change-address":
            found[step["id"]] = partial(lab[names].change_address, plan.spec["spec"]["machines"][names]["address"]["target"])
        elif verb == "load-balancer.await":
            found[step["id"]] = partial(endpoint.haproxy, [lab[name] for name in names.split(", ")], 8443, [lab.workstation])
    return found


def new_subnet(lab: Lab) -> Figures:
    """All three control planes and one of two workers move to another subnet, behind a load balancer that the operator changes."""
    migration = Migration(kubeadm.behind_load_balancer(lab, release(NEWEST), ["worker-1", "worker-2"]))
    old = {name: lab[name].address for name in ["control-1", "control-2", "control-3", "worker-1"]}
    spec = migration.imported(" ".join(f"--replace {name}={name}:{address.replace('.40.', '.41.')}" for name, address in old.items()))
    spec["spec"]["accept"] = [{"risk": "etcd-no-tolerance", "at": "68-rebuild-control-plane", "reason": "There is no spare machine."}]
    lab.kubectl("create configmap backup-job --from-literal server=10.40.0.21:2049")
    plan = migration.compile(spec)
    require("10.40.0.21, the address of worker-1" in plan.failed_check(), "the check has not found the object with an old address")
    lab.kubectl("delete configmap backup-job")
    with plan.operator(chores(lab, plan)):
        plan.carry_out()
    checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), list(old.values()))
    return migration.check_end(spec, removed=[])


def _replace_at_address(lab: Lab, old: str, new: str) -> None:
    lab[old].power_off()
    lab.add(release(NEWEST).image, {new: lab[old].address})
    lab.workstation.run(f"ssh-keygen -R {lab[old].address}")


def only_control_plane(lab: Lab) -> Figures:
    """A cluster without an endpoint moves from control-1 to control-2, and worker-3 takes over the address of worker-1. Then Ansible carries
    out a second plan, in which control-2 gets another address while control-1 stands in."""
    version = release(NEWEST)
    migration = Migration(kubeadm.single(lab, version, ["worker-1", "worker-2"], {}))
    kubeadm.boot(lab, version, "control-2")
    spec = migration.imported("--replace control-1=control-2:10.40.0.12 --replace worker-1=worker-3:10.40.0.21")
    plan = migration.compile(spec)
    with plan.operator({"62-rebuild-workers/worker-3/address": partial(_replace_at_address, lab, "worker-1", "worker-3")}):
        plan.carry_out()
    checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), ["10.40.0.11"])
    spec = plan.continued(after=plan.steps[-1])
    spec["metadata"]["name"] = "new-address"
    spec["spec"]["temporary"] = {"controlPlane": ["control-1"]}
    spec["spec"]["machines"]["control-2"]["address"] = {"source": "10.40.0.12", "target": "10.41.0.12"}
    plan = migration.compile(spec)
    plan.run_sh("check")
    with plan.operator(chores(lab, plan)):
        plan.carry_out_with_ansible()
    checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), ["10.40.0.11", "10.40.0.12"])
    return migration.check_end(spec, removed=["control-1"])
