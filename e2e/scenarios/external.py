"""Machines of a cluster with an external etcd that leave and join again."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from pathlib import Path

from .. import checks
from ..clusters import endpoint, etcd, k3s, kubeadm
from ..clusters.kubeadm_image import release
from ..lab.machines import Lab, Machine, require
from ..migration import Figures, Migration, Spec
from .addresses import chores
from .k3s import provide_media
from .kubeadm import RECENT, add_control_plane_machines


def _reinstall(machine: Machine, image: Path, address: str, install: Callable[[Machine], None]) -> None:
    """The workstation accepts the new host key only when the installation is complete."""
    machine.reinstall(image)
    install(machine)
    if address != machine.address:
        machine.change_address(address)
    machine.lab.workstation.run(f"ssh-keygen -R {address} || true")


def _add_temporary(lab: Lab, spec: Spec, lists: dict[str, list[str]]) -> None:
    spec["spec"]["temporary"] = lists
    spec["spec"]["machines"] |= {name: {"address": lab[name].address} for names in lists.values() for name in names}


def kubeadm_rebuild(lab: Lab) -> Figures:
    """control-1 and its etcd member, which has TLS, are reinstalled at another address, and worker-1 gets another address. control-4 and
    worker-2 stand in."""
    version = release(RECENT)
    migration = Migration(kubeadm.external(lab, version))
    add_control_plane_machines(lab, version, "nginx", "control-4")
    kubeadm.boot(lab, version, "worker-2")
    spec = migration.imported("--replace control-1=control-1:10.40.0.15 --replace worker-1=worker-1:10.40.0.25")
    spec["spec"]["machines"]["control-1"].update(os="debian-13", reinstall=True)
    _add_temporary(lab, spec, {"controlPlane": ["control-4"], "etcd": ["control-4"], "workers": ["worker-2"]})
    plan = migration.compile(spec)
    lab["control-2"].run("mv /etc/etcd/pki/ca.key /root/")
    require("etcd-ca-key/control-1" in plan.failed_check(), "the check has not found that no member can issue the next certificate")
    lab["control-2"].run("mv /root/ca.key /etc/etcd/pki/")
    reinstall = partial(_reinstall, lab["control-1"], version.image, "10.40.0.15", lambda machine: endpoint.install_packages(machine, "nginx", "keepalived"))
    with plan.operator(chores(lab, plan) | {"68-rebuild-control-plane/control-1/reinstall": reinstall}):
        plan.carry_out()
    checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), ["10.40.0.11", "10.40.0.14", "10.40.0.21"])
    return migration.check_end(spec, removed=["control-4", "worker-2"])


def k3s_rebuild(lab: Lab) -> Figures:
    """Three servers behind keepalived, and three dedicated etcd members with TLS. etcd-1 gets another address, and server-1 is reinstalled."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    servers = lab.add(version.image, {f"server-{number}": f"10.0.0.1{number}" for number in (1, 2, 3)})
    members = lab.add(version.image, {f"etcd-{number}": f"10.0.0.3{number}" for number in (1, 2, 3)})
    etcd.issue_certificates(lab.workstation, [*servers, *members])
    members[1].write(f"{etcd.PKI}/ca.key", lab.workstation.run("cat etcd-ca/ca.key"), "0600")
    datastore = etcd.Etcd({member.name: member for member in members}, has_tls=True)
    datastore.start()
    endpoint.keepalived_without_check(servers, "10.0.0.100", "eth0", 51)
    files = f"--datastore-cafile {etcd.PKI}/ca.crt --datastore-certfile {etcd.PKI}/member.crt --datastore-keyfile {etcd.PKI}/member.key"
    migration = Migration(k3s.external(version, datastore, f"--tls-san 10.0.0.100 {files}", "https://10.0.0.100:6443", servers))
    provide_media(lab["server-2"], version)
    spec = migration.imported("--replace etcd-1=etcd-1:10.0.0.35")
    spec["spec"]["machines"]["server-1"].update(os="debian-13", reinstall=True)
    spec["spec"]["accept"] = [{"risk": "etcd-no-tolerance", "at": "68-rebuild-control-plane", "reason": "There is no spare machine."}]
    plan = migration.compile(spec)
    reinstall = partial(_reinstall, lab["server-1"], version.image, "10.0.0.11", lambda machine: provide_media(machine, version))
    with plan.operator(chores(lab, plan) | {"68-rebuild-control-plane/server-1/reinstall": reinstall}):
        plan.carry_out()
    checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), ["10.0.0.31"])
    return migration.check_end(spec, removed=[])
