"""The time of a plan, beside that of the bare commands of kubeadm's guides on the same cluster. No time is asserted."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Callable, Sequence

from .. import checks, writes
from ..clusters import kube_vip, kubeadm
from ..clusters.kubeadm_image import newest
from ..lab.machines import Lab, Machine, eventually, in_parallel
from ..migration import Figures, Migration, Spec
from .waves import NODES, REPLICAS, WORKERS, replacing

Period = tuple[float, float]


def _timed(work: Callable[[], object]) -> Period:
    began = time.time()
    work()
    return began, time.time()


def _report(lab: Lab, name: str, period: Period, guide: Period) -> None:
    seconds, gap = period[1] - period[0], writes.longest_gap(writes.read(lab.results), [period])
    print(f"  {name}: {seconds:.0f} s, {seconds / (guide[1] - guide[0]):.2f} times the guide, longest API gap {gap:.1f} s", flush=True)


def _print_slowest_commands(lab: Lab, name: str) -> None:
    seconds = Counter[str]()
    for note, count in re.findall(r"^\S.* on \S+ \((.*)\): done in (\d+) s", lab.workstation.run(f"cat replank-backups/{name}/log"), re.MULTILINE):
        seconds[note] += int(count)
    for note, total in seconds.most_common(12):
        print(f"    {total:4} s  {note}", flush=True)


def _pull_images(model: Machine, machines: Sequence[Machine]) -> None:
    """So that no candidate is the one that fills the caches."""
    images = [name for name in model.run("ctr -n k8s.io images ls -q").split() if "sha256:" not in name]
    in_parallel(lambda machine: machine.run(f"for image in {' '.join(images)}; do crictl pull $image; done"), machines)


def _by_a_plan(migration: Migration, spec: Spec) -> Period:
    plan = migration.compile(spec)
    period = _timed(lambda: plan.run_until(plan.steps[-1]))
    checks.check_cluster(migration.cluster, checks.Topology.of(spec, "target"))
    return period


def _join(lab: Lab, name: str, command: str) -> None:
    lab.workstation.run(f"ssh {lab[name].address} 'systemctl enable kubelet; {command}'")
    lab.kubectl(f"wait node {name} --for create --timeout=180s")
    lab.kubectl(f"wait node {name} --for condition=Ready --timeout=180s")


def _remove(lab: Lab, name: str) -> None:
    lab.kubectl(f"drain {name} --delete-emptydir-data --force --ignore-daemonsets")
    lab.workstation.run(f"ssh {lab[name].address} kubeadm reset --force")
    eventually(lambda: lab.kubectl(f"delete node {name} --ignore-not-found"))


def _workers_by_the_guide(lab: Lab) -> None:
    """Only the commands of "Adding Linux worker nodes" and of "Remove the node", one machine at a time."""
    join = lab["control-1"].run("kubeadm token create --print-join-command").strip()
    for name in NODES:
        _join(lab, name, join)
    for name in WORKERS:
        _remove(lab, name)


def workers(lab: Lab) -> Figures:
    """Six workers are replaced three times: in waves of three, one at a time, and by the guide."""
    version = newest()
    migration = Migration(kubeadm.single(lab, version, WORKERS, {"controlPlaneEndpoint": "10.40.0.11:6443"}))
    spare = lab.add(version.image, {name: f"10.40.0.3{name[-1]}" for name in NODES})
    lab.kubectl(f"scale deployment web --replicas {REPLICAS}")
    lab.kubectl("rollout status deployment web")
    _pull_images(lab[WORKERS[0]], spare)
    in_waves = _by_a_plan(migration, replacing(migration, "in-waves", (WORKERS, NODES), 3))
    spec = replacing(migration, "one-at-a-time", (NODES, WORKERS), 1)
    one_at_a_time = _by_a_plan(migration, spec)
    figures = migration.check_end(spec, removed=NODES)
    writes.start(lab, migration.cluster.client_kubeconfig)
    guide = _timed(lambda: _workers_by_the_guide(lab))
    for name, period in (("by the guide", guide), ("in waves", in_waves), ("one at a time", one_at_a_time)):
        _report(lab, name, period, guide)
    _print_slowest_commands(lab, "one-at-a-time")
    return figures


def _holder(lab: Lab) -> str:
    return eventually(lambda: lab.kubectl("-n kube-system get lease plndr-cp-lock -o jsonpath={.spec.holderIdentity}"))


def _control_plane_by_the_guide(lab: Lab, old: str, new: str) -> None:
    """The same for "Steps for the rest of the control plane nodes", with the manifest that kube-vip's guide adds after the join."""
    key = lab[old].run("kubeadm init phase upload-certs --upload-certs").split()[-1]
    join = lab[old].run(f"kubeadm token create --print-join-command --certificate-key {key}").strip()
    _join(lab, new, f"{join} --apiserver-advertise-address {lab[new].address}")
    lab[new].write(kube_vip.STATIC_POD, kube_vip.api_manifest(kubeadm.VIRTUAL_IP))
    _remove(lab, old)
    eventually(lambda: lab.kubectl("get --raw /readyz --request-timeout=2s"))


def control_plane(lab: Lab) -> Figures:
    """The control plane that holds the address of kube-vip is replaced twice: by a plan, and by the guide."""
    cluster = kubeadm.behind_kube_vip(lab, newest())
    spare, old = kubeadm.boot(lab, newest(), "control-4", "control-5"), _holder(lab)
    _pull_images(lab[old], spare)
    migration = Migration(cluster)
    spec = migration.imported(f"--replace {old}=control-4:{spare[0].address}")
    by_a_plan = _by_a_plan(migration, spec)
    figures = migration.check_end(spec, removed=[old])
    writes.start(lab, cluster.client_kubeconfig)
    guide = _timed(lambda: _control_plane_by_the_guide(lab, _holder(lab), "control-5"))
    _report(lab, "by the guide", guide, guide)
    _report(lab, "by a plan", by_a_plan, guide)
    _print_slowest_commands(lab, spec["metadata"]["name"])
    return figures
