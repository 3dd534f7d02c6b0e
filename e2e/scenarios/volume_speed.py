"""A benchmark: how long a pod is down while its volume moves, beside `tar | ssh tar` of the same data. It asserts no time."""

from __future__ import annotations

import json
import subprocess
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from ..clusters import k3s
from ..lab.machines import Lab, Machine, eventually
from ..migration import Figures, Migration

# The number of files, and the bytes of each.
SHAPES = {"a-tenth": (4, 50_000_000), "few-files": (4, 500_000_000), "many-files": (100_000, 20_000)}
FILL = """import os, sys
for number in range(int(sys.argv[1])):
    os.makedirs(str(number // 1000), exist_ok=True)
    with open(f"{number // 1000}/{number}", "wb") as file:
        file.write(os.urandom(int(sys.argv[2])))
"""
HEARTBEAT = "trap exit TERM; while true; do cut -d ' ' -f 1 /proc/uptime >> /data/beats; usleep 100000; done"


@dataclass
class Workload:
    lab: Lab
    name: str
    path: str = ""

    def create(self, node: Machine) -> None:
        container = {"name": "main", "image": "lab.test/tools:1", "command": ["sh", "-c", HEARTBEAT], "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
        claim = {"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "3Gi"}}}}
        labels = {"app": self.name}
        template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
        spec = {"serviceName": self.name, "selector": {"matchLabels": labels}, "template": template, "volumeClaimTemplates": [claim]}
        self.lab.kubectl("create -f -", json.dumps({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": self.name}, "spec": spec}).encode())
        self.wait()
        self.path = node.run(f"ls -d /var/lib/rancher/k3s/storage/*_data-{self.name}-0").strip()
        node.run(f"cd {self.path}; python3 - {SHAPES[self.name][0]} {SHAPES[self.name][1]}; sync -f .", stdin=FILL.encode())

    def wait(self) -> None:
        eventually(lambda: self.lab.kubectl(f"wait --for=condition=Ready pod/{self.name}-0 --timeout=60s"))

    def downtime(self, before: Machine, action: Callable[[], object], after: Machine) -> float:
        """The longest pause of the heartbeat."""
        known = len(before.run(f"cat {self.path}/beats").split())
        action()
        self.wait()
        time.sleep(1)
        beats = [float(beat) for beat in after.run(f"cat {self.path}/beats").split()[known - 1 :]]
        return max(later - earlier for earlier, later in zip(beats, beats[1:]))


def _with_memory(measure: Callable[[], float]) -> tuple[float, int]:
    """The result, and the most MiB that the programs of a copy had together, on all machines."""
    ended, peaks = threading.Event(), [0]

    def sample() -> None:
        while not ended.wait(1):
            sizes = subprocess.run(["ps", "-C", "rsync,tar,dd,cat,ssh,find,sort,sha256sum", "-o", "rss="], capture_output=True, text=True).stdout
            peaks.append(sum(map(int, sizes.split())) // 1024)

    threading.Thread(target=sample, daemon=True).start()
    try:
        return measure(), max(peaks)
    finally:
        ended.set()


def _tar_over_ssh(source: Machine, target: Machine, path: str) -> float:
    began = time.monotonic()
    ssh = f"ssh -i /root/key -o StrictHostKeyChecking=no {target.address}"
    source.run(f"tar -C {path} --exclude beats -cf - . | {ssh} 'mkdir /var/copy; tar -C /var/copy -xf -'")
    seconds = time.monotonic() - began
    target.run("rm -r /var/copy; sync -f /var")
    return seconds


def move_and_return(lab: Lab) -> Figures:
    """Each volume moves with rsync, and returns with tar."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    server, agent = lab.add(version.image, {"server-1": "10.0.0.11", "agent-1": "10.0.0.21"})
    migration, workloads = Migration(k3s.sqlite(version, server, [agent])), [Workload(lab, name) for name in SHAPES]
    migration.cluster.has_etcd = False
    lab.kubectl("cordon agent-1")
    for workload in workloads:
        workload.create(server)
    lab.kubectl("uncordon agent-1")
    server.write("/root/key", (lab.directory / "key").read_bytes(), "0600")
    spec = migration.imported("")
    for entry in spec["spec"]["localVolumes"].values():
        entry["to"] = agent.name
    plan = migration.compile(spec)
    steps = {workload.name: f"61-recover-volumes/agent-1.new-volumes/data-{workload.name}-0" for workload in workloads}
    plan.run_until(plan.steps[plan.steps.index(steps["a-tenth"]) - 1])
    for workload in workloads:
        own = workload.downtime(server, partial(lab.kubectl, f"delete pod {workload.name}-0"), server)
        plain = _tar_over_ssh(server, agent, workload.path)
        down, memory = _with_memory(partial(workload.downtime, server, partial(plan.run_until, steps[workload.name]), agent))
        print(f"  {workload.name}: its own restart {own:.1f} s, tar over ssh {plain:.1f} s; with rsync down {down:.1f} s, {memory} MiB", flush=True)
    agent.run("rm /usr/bin/rsync")
    for workload in reversed(workloads):
        server.run(f"rm -r {workload.path}; sync -f /var")
        down, memory = _with_memory(partial(workload.downtime, agent, partial(plan.run_sh, f"back {steps[workload.name]} --yes"), server))
        print(f"  {workload.name}: without rsync down {down:.1f} s, {memory} MiB", flush=True)
    return migration.check_end(spec, removed=[])
