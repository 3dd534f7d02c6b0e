"""etcd loses its quorum while a plan runs."""

from __future__ import annotations

import subprocess

import yaml

from ..clusters import kubeadm
from ..clusters.kubeadm_image import newest, release
from ..lab.machines import Lab, eventually, require, require_equal
from ..migration import REPLANK, Figures, Migration, Plan
from . import k3s
from .deaths import continue_as_printed, with_listed_risks
from .kubeadm import RECENT, REPLACE_CONTROL_1, add_control_plane_machines


def _lose_quorum_and_recover(plan: Plan, after: str, lost: list[str]) -> None:
    plan.confirm_every_power_off()
    plan.run_until(after)
    require("needs no recovery" in plan.run_sh("recover"), "recover has not recognized a healthy cluster")
    before = len(plan.migration.periods)
    for name in lost:
        plan.migration.cluster.lab[name].power_off()
    plan.expect_stop("next --yes", "bash run.sh recover")
    plan.run_sh("recover --yes")
    # The outage is not the plan's: an API server that starts without etcd denies every request.
    del plan.migration.periods[before:]


def _lose_all_data(plan: Plan, lost: list[str], last: str) -> None:
    """The snapshot is older than the second ConfigMap."""
    lab = plan.migration.cluster.lab
    lab.kubectl("create configmap after-the-snapshot")
    for name in lost:
        lab[name].power_off()
    lab[last].run("pkill -KILL -x etcd; dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=64k count=4 conv=notrunc")
    plan.expect_stop("recover --yes", "recover --from-snapshot")
    plan.run_sh("recover --yes --from-snapshot")
    eventually(lambda: lab.kubectl("get namespace writes"))
    require_equal("ConfigMaps that are newer than the snapshot", lab.kubectl("get configmap after-the-snapshot --ignore-not-found"), "")
    continue_as_printed(plan, lost).carry_out()
    require_equal("the nodes", sorted(lab.kubectl("get nodes -o name").split()), [f"node/{last}", "node/worker-1"])


def stacked(lab: Lab) -> Figures:
    """Two of four members are lost just after a join. When the target is reached, two of three are lost, and the database of the last."""
    version = newest()
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4", "control-5")
    plan = migration.compile(migration.imported(REPLACE_CONTROL_1))
    _lose_quorum_and_recover(plan, "40-add-control-plane/control-4", ["control-1", "control-2"])
    plan = continue_as_printed(plan, ["control-1", "control-2"], "--replace control-2=control-5:10.40.0.15")
    plan.carry_out()
    figures = migration.check_end(plan.spec, removed=[])
    _lose_all_data(plan, ["control-4", "control-5"], "control-3")
    return figures


def external(lab: Lab) -> Figures:
    """Two of three control planes are lost, each with its etcd.service."""
    version = release(RECENT)
    migration = Migration(kubeadm.external(lab, version))
    add_control_plane_machines(lab, version, "nginx", "control-4")
    plan = migration.compile(migration.imported(REPLACE_CONTROL_1))
    _lose_quorum_and_recover(plan, "20-back-up/control-plane", ["control-1", "control-3"])
    plan = continue_as_printed(plan, ["control-1", "control-3"])
    plan.carry_out()
    return migration.check_end(plan.spec, removed=[])


def embedded(lab: Lab) -> Figures:
    """Two of three servers are lost, among them the one through which the last has joined. The next plan comes from `collect` and `import`."""
    migration = k3s.embedded_cluster(lab, client_of="server-2")
    plan = migration.compile(k3s.with_risk_of_release(migration.imported("--replace server-3=server-4:10.0.0.14")))
    _lose_quorum_and_recover(plan, "20-back-up/control-plane", ["server-1", "server-3"])
    eventually(lambda: require(lab.kubectl("get nodes").count("NotReady") == 2, "the lost servers are still Ready"))
    spec = migration.imported("--failed server-1 --failed server-3 --replace server-1=server-4:10.0.0.14 --remove server-3")
    require_equal("the members in the draft", spec["spec"]["source"]["etcd"], ["server-2"])
    findings = subprocess.run([REPLANK, "check", "-"], input=yaml.safe_dump(spec), capture_output=True, text=True, check=False).stderr
    migration.compile(with_listed_risks(spec, findings)).carry_out()
    return migration.check_end(spec, removed=[])
