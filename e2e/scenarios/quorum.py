"""etcd loses its quorum while a plan runs."""

from __future__ import annotations

from ..clusters import kubeadm
from ..clusters.kubeadm_image import newest, release
from ..lab.machines import Lab, eventually, require, require_equal
from ..migration import Figures, Migration, Plan
from . import k3s
from .deaths import continue_as_printed, with_its_risks
from .kubeadm import RECENT, REPLACE_CONTROL_1, add_control_plane_machines


def _interrupt_recovery(plan: Plan) -> None:
    """Kills `run.sh recover` when the members are stopped."""
    station = plan.migration.workstation
    session = "echo $$ > /root/session; bash run.sh recover --yes"
    station.run(f"cd /plans/{plan.directory.name}; setsid bash -l -c '{session}' >> /plans/output.log 2>&1 < /dev/null &")
    station.run("until grep -q '^Restoring the data' /plans/output.log; do sleep 0.1; done; pkill -KILL -s $(cat /root/session)", seconds=600)
    require("work again" not in station.run("cat /plans/output.log"), "the recovery has ended before its interruption")


def _recover_by_hand(plan: Plan, lost: str, last: str) -> None:
    """As V201 describes for etcd under systemd."""
    lab, drop_in = plan.migration.cluster.lab, "/etc/systemd/system/etcd.service.d/force.conf"
    lab[lost].power_off()
    lab[last].write(drop_in, "[Service]\nEnvironment=ETCD_FORCE_NEW_CLUSTER=true\n")
    lab[last].run(f"systemctl daemon-reload; systemctl restart etcd; rm {drop_in}; systemctl daemon-reload")
    require("has its quorum again" in plan.run_sh("recover --yes"), "recover has not recognized the recovery by hand")
    rest = continue_as_printed(plan, [lost])
    # The scheduler has lost its lease, and the kubelet delays its restart.
    eventually(lambda: rest.run_sh("check"), seconds=400)
    rest.carry_out()
    require_equal("the nodes", sorted(lab.kubectl("get nodes -o name").split()), [f"node/{last}", "node/worker-1"])


def lose_quorum_and_recover(plan: Plan, after: str, lost: list[str], interrupts: bool = False) -> None:
    plan.confirm_every_power_off()
    plan.run_until(after)
    require("needs no recovery" in plan.run_sh("recover"), "recover has not recognized a healthy cluster")
    before = len(plan.migration.periods)
    for name in lost:
        plan.migration.cluster.lab[name].power_off()
    plan.expect_stop("next --yes", "bash run.sh recover")
    if interrupts:
        _interrupt_recovery(plan)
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
    lose_quorum_and_recover(plan, "40-add-control-plane/control-4", ["control-1", "control-2"])
    plan = continue_as_printed(plan, ["control-1", "control-2"], "--replace control-2=control-5:10.40.0.15")
    plan.carry_out()
    figures = migration.check_end(plan.spec, removed=[])
    _lose_all_data(plan, ["control-4", "control-5"], "control-3")
    return figures


def external(lab: Lab) -> Figures:
    """Two of three control planes are lost, each with its etcd.service, and the recovery is interrupted. When the target is reached, one of two is
    lost, and the team restores the quorum by hand."""
    version = release(RECENT)
    migration = Migration(kubeadm.external(lab, version))
    add_control_plane_machines(lab, version, "nginx", "control-4")
    plan = migration.compile(migration.imported(REPLACE_CONTROL_1))
    lose_quorum_and_recover(plan, "20-back-up/control-plane", ["control-1", "control-3"], interrupts=True)
    plan = continue_as_printed(plan, ["control-1", "control-3"])
    plan.carry_out()
    figures = migration.check_end(plan.spec, removed=[])
    _recover_by_hand(plan, "control-4", "control-2")
    return figures


def embedded(lab: Lab) -> Figures:
    """Two of three servers are lost, among them the one through which the last has joined. The next plan comes from `collect` and `import`."""
    migration = k3s.embedded_cluster(lab, client_of="server-2")
    plan = migration.compile(k3s.with_risk_of_release(migration.imported("--replace server-3=server-4:10.0.0.14")))
    lose_quorum_and_recover(plan, "20-back-up/control-plane", ["server-1", "server-3"])
    eventually(lambda: require(lab.kubectl("get nodes").count("NotReady") == 2, "the lost servers are still Ready"))
    spec = migration.imported("--failed server-1 --failed server-3 --replace server-1=server-4:10.0.0.14 --remove server-3")
    require_equal("the members in the draft", spec["spec"]["source"]["etcd"], ["server-2"])
    migration.compile(with_its_risks(spec, lab.results)).carry_out()
    return migration.check_end(spec, removed=[])
