"""Machines of kubeadm clusters that get other addresses."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from .. import checks
from ..clusters import endpoint, kubeadm
from ..clusters.kubeadm_image import newest
from ..lab.machines import Lab, Machine, require
from ..migration import Figures, Migration, Plan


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
    migration = Migration(kubeadm.behind_load_balancer(lab, newest(), ["worker-1", "worker-2"]))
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
    lab.add(newest().image, {new: lab[old].address})
    lab.workstation.run(f"ssh-keygen -R {lab[old].address}")


def only_control_plane(lab: Lab) -> Figures:
    """A cluster without an endpoint moves from control-1 to control-2, and worker-3 takes over the address of worker-1. Then Ansible carries
    out a second plan, in which control-2 gets another address while control-1 stands in."""
    version = newest()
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


SECOND_RUNTIME = "/run/other/containerd.sock"


def _change_runtime(machine: Machine) -> None:
    """A second containerd, with a socket and directories of its own, replaces the first."""
    options = f"--address {SECOND_RUNTIME} --root /var/lib/other --state /run/other"
    machine.run(f"sed 's|^ExecStart=.*|& {options}|' /usr/lib/systemd/system/containerd.service > /etc/systemd/system/other.service")
    machine.run("systemctl disable -q --now containerd; rm -f /run/containerd/containerd.sock; systemctl daemon-reload; systemctl enable -q --now other")


def _change_name(lab: Lab, old: str, new: str) -> None:
    for machine in lab.machines.values():
        machine.run(f"sed -i 's/^{old} /{new} /' /etc/hosts")


def virtual_ip_and_runtime(lab: Lab) -> Figures:
    """The control planes move to another subnet, with HAProxy and the virtual IP, whose name stays. The worker and one control plane get
    another container runtime."""
    migration = Migration(kubeadm.stacked(lab, newest(), ["worker-1", "worker-2"]))
    old = {name: lab[name].address for name in ["control-1", "control-2", "control-3"]}
    spec = migration.imported(" ".join(f"--replace {name}={name}:{address.replace('.40.', '.41.')}" for name, address in old.items()))
    cluster, changed = spec["spec"]["cluster"], {"62-rebuild-workers": "worker-1", "68-rebuild-control-plane": "control-2"}
    # A virtual IP that moves to another network gets the files of the plan.
    del cluster["virtualIp"]["configuration"], cluster["loadBalancer"]["configuration"]
    cluster["virtualIp"]["password"] = {"file": "/etc/keepalived/vrrp-password"}
    cluster["virtualIp"]["target"] = {"address": "10.41.0.100/24", "routerId": 52}
    cluster["distribution"]["kubeadm"]["target"] = {"controlPlaneEndpoint": f"{kubeadm.API_NAME}:8443"}
    for name in changed.values():
        spec["spec"]["machines"][name]["criSocket"] = {"source": "/run/containerd/containerd.sock", "target": SECOND_RUNTIME}
    risks = ["etcd-no-tolerance", "virtual-ip-no-candidate"]
    spec["spec"]["accept"] = [{"risk": risk, "at": "68-rebuild-control-plane", "reason": "There is no spare machine."} for risk in risks]
    plan = migration.compile(spec)
    others: dict[str, Callable[[], None]] = {f"{phase}/{name}/prepare": partial(_change_runtime, lab[name]) for phase, name in changed.items()}
    others["68-rebuild-control-plane/control-1.withdraw/endpoint/cluster"] = partial(_change_name, lab, kubeadm.VIRTUAL_IP, "10.41.0.100")
    with plan.operator(chores(lab, plan) | others):
        plan.carry_out()
    checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), [*old.values(), kubeadm.VIRTUAL_IP])
    for name in changed.values():
        require("kube-proxy" in lab[name].run(f"ctr --address {SECOND_RUNTIME} -n k8s.io containers list"), f"the new runtime of {name} has no pods")
    cluster["virtualIp"].update(cluster["virtualIp"].pop("target"))
    return migration.check_end(spec, removed=[])
