"""The memory of the workstation with a large cluster. Its API server, controllers and scheduler are real; e2e/guest/fleet.py acts for the kubelets."""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Callable
from pathlib import Path

from .. import writes
from ..clusters import kubeadm
from ..clusters.kubeadm_image import Release, newest
from ..lab.machines import Lab, eventually, in_parallel, require, require_equal
from ..migration import Figures, Migration, Plan

# The first wave of a plan has one worker.
NODES, WAVE, MOST_MEGABYTES = 500, 50, 1000
ADDRESSES = {f"node-{number}": f"10.40.0.{101 + number}" if number <= WAVE else f"10.41.{number // 250}.{number % 250 + 1}" for number in range(NODES - 2)}
LEAVING = list(ADDRESSES)[: WAVE + 1]
# One machine responds to ssh for all nodes that stay.
STAYING, CROWD = list(ADDRESSES)[WAVE + 1 :], "10.40.0.99"
# Each of its addresses has its own directory for backups.
AS_A_NODE = """#!/bin/sh
set -- $SSH_CONNECTION
exec sudo -n unshare -m sh -c 'mkdir -p /srv/$0 && mount --bind /srv/$0 /var/backups && exec sh -c "$1"' "$3" "$SSH_ORIGINAL_COMMAND"
"""
MANIFESTS = "/etc/kubernetes/manifests"


def _anonymous_megabytes(namespace: str) -> float:
    """Of the processes of a machine, without the files of programs, which they share. A page that several have counts once."""
    total = 0
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if str((process / "ns/pid").readlink()) == namespace:
                total += sum(int(line.split()[1]) for line in (process / "smaps_rollup").read_text().splitlines() if line.startswith("Pss_Anon:"))
        except (FileNotFoundError, ProcessLookupError, PermissionError):
            continue
    return total * 1024 / 1e6


def _measure(lab: Lab, name: str, work: Callable[[], object]) -> None:
    namespace, ended, began = lab.workstation.run("readlink /proc/self/ns/pid").strip(), threading.Event(), time.monotonic()
    samples = [_anonymous_megabytes(namespace)]

    def sample() -> None:
        while not ended.wait(2):
            samples.append(_anonymous_megabytes(namespace))

    threading.Thread(target=sample, daemon=True).start()
    try:
        work()
    finally:
        ended.set()
        print(f"  {name}: {time.monotonic() - began:.0f} s, at most {max(samples) - samples[0]:.0f} MB", flush=True)
    require(max(samples) - samples[0] <= MOST_MEGABYTES, f"{name} has used more than {MOST_MEGABYTES} MB")


def _boot_workers(lab: Lab, version: Release) -> dict[str, str]:
    """They have sshd and kubeadm, and no kubelet. Returns the machine IDs of those that leave."""
    ids = {}
    for first in range(0, len(LEAVING), 6):
        machines = lab.add(version.image, {name: ADDRESSES[name] for name in LEAVING[first : first + 6]})
        found = in_parallel(lambda machine: machine.run("systemctl disable -q --now kubelet; cat /etc/machine-id").strip(), machines)
        ids.update({machine.name: identity for machine, identity in zip(machines, found)})
    return ids


def _boot_crowd(lab: Lab, version: Release) -> None:
    (crowd,) = lab.add(version.image, {"crowd": CROWD})
    crowd.run("systemctl disable -q --now kubelet; ip -batch -", stdin="".join(f"addr add {ADDRESSES[name]}/32 dev lo\n" for name in STAYING).encode())
    crowd.write("/usr/local/bin/as-a-node", AS_A_NODE, "0755")
    crowd.run("printf 'ForceCommand as-a-node\\nMaxStartups 100\\n' > /etc/ssh/sshd_config.d/crowd.conf; systemctl restart ssh")
    lab.workstation.run(f"ip route add 10.41.0.0/16 via {CROWD}")


def _fill(lab: Lab, version: Release) -> None:
    """No node reports, so the controller for that is off. The others get the request rates of a large cluster."""
    server, ids = lab["control-1"], _boot_workers(lab, version)
    _boot_crowd(lab, version)
    nodes = [{"name": name, "address": address, "id": ids.get(name, ""), "version": f"v{version.version}"} for name, address in ADDRESSES.items()]
    server.run(f"mv {MANIFESTS}/kube-controller-manager.yaml /root/")
    # flannel would add routes for every node.
    for machine in (server, lab["worker-1"]):
        machine.run("pkill -STOP -x flanneld || true")
    server.start_service("proxy", "/usr/bin/kubectl --kubeconfig /etc/kubernetes/super-admin.conf proxy")
    eventually(lambda: server.run("curl -sSf localhost:8001/readyz; ! pgrep -f '^kube-controller-manager'"))
    server.run("python3 -B /opt/lab/fleet.py create", stdin=json.dumps(nodes).encode())
    server.start_service("fleet", "/bin/sh -c 'while :; do python3 -B /opt/lab/fleet.py run; done'")
    flags = r"s/--controllers=\*/--kube-api-qps=200\n    - --leader-elect=false\n    - &,-node-lifecycle-controller,-node-ipam-controller/"
    server.run(f"sed '/--leader-elect=/d; {flags}' /root/kube-controller-manager.yaml > /root/new; mv /root/new {MANIFESTS}/kube-controller-manager.yaml")
    eventually(lambda: _assert_settled(lab), seconds=900)


def _assert_settled(lab: Lab) -> None:
    time.sleep(10)
    sets = lab.kubectl("-n kube-system get daemonset kube-proxy -o jsonpath='{.status.numberReady}'")
    require(int(sets) > NODES - WAVE - 2, f"only {sets} pods of kube-proxy are Ready")
    unready = [line for line in lab.kubectl("get deployments -A --no-headers").splitlines() if line.startswith("team-") and " 5/5 " not in line]
    require_equal("the Deployments that are not ready", unready[:3], [])


def _run(migration: Migration, plan: Plan) -> Figures:
    lab = migration.cluster.lab
    _measure(lab, "check", lambda: plan.run_sh("check"))
    removals = [step for step in plan.steps if step.startswith("70-remove-nodes/")]
    plan.run_until(removals[0])
    _measure(lab, f"a wave of {WAVE}", lambda: plan.run_until(removals[-1]))
    require_equal("the number of nodes", len(lab.kubectl("get nodes -o name").split()), NODES - len(LEAVING))
    _assert_settled(lab)
    writes.stop(lab)
    writes.check_none_is_lost(lab)
    return migration.figures()


def wave_of_fifty(lab: Lab) -> Figures:
    """A cluster has 500 nodes and 15,000 pods. `run.sh check` runs, and then a wave removes 50 workers."""
    version = newest()
    migration = Migration(kubeadm.single(lab, version, ["worker-1"], {"controlPlaneEndpoint": "10.40.0.11:6443"}))
    spec = migration.imported("")
    _fill(lab, version)
    spec["spec"]["machines"].update({name: {"address": address} for name, address in ADDRESSES.items()})
    spec["spec"]["source"]["workers"] = ["worker-1", *ADDRESSES]
    spec["spec"]["target"]["workers"] = ["worker-1", *STAYING]
    spec["spec"]["policy"] = {"maxUnavailable": WAVE}
    return _run(migration, migration.compile(spec))
