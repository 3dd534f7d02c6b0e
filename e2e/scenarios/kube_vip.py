"""Clusters whose API and ingress have addresses of kube-vip."""

from __future__ import annotations

from .. import visits
from ..clusters import k3s, kube_vip, kubeadm
from ..clusters.kubeadm_image import newest
from ..lab.machines import Lab, Machine, require, require_equal
from ..migration import Figures, Migration, Spec
from .k3s import provide_etcd_programs, provide_media

K3S = "/var/lib/rancher/k3s"
DROP_IN = f"{K3S}/agent/etc/kubelet.conf.d/10-team.conf"


def _join_agent(version: k3s.Release, server: Machine, agent: Machine, address: str) -> None:
    """With a bootstrap token, and a drop-in for its kubelet."""
    agent.write(DROP_IN, "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: 250\n")
    k3s.join_with_bootstrap_token(version, server, agent, address)


def prepare_k3s(lab: Lab) -> tuple[Migration, Spec]:
    version, address = k3s.release(), "10.0.0.100"
    kube_vip.push(version.registry)
    k3s.add_workstation(lab, version, "10.0.0.2")
    *servers, agent = lab.add(version.image, {**{f"server-{number}": f"10.0.0.1{number}" for number in (1, 2, 3)}, "agent-1": "10.0.0.21"})
    manifest = kube_vip.daemon_set(f"--controlplane --address {address}")
    cluster = k3s.behind_address(version, servers, address, lambda: servers[0].write(f"{K3S}/server/manifests/kube-vip.yaml", manifest))
    _join_agent(version, servers[0], agent, address)
    kube_vip.expose(lab, "by-servicelb", 80)
    kube_vip.expose(lab, "by-kube-vip", 8000, "10.0.0.101")
    new = lab.add(version.image, {**{f"server-{number}": f"10.0.0.1{number}" for number in (4, 5, 6)}, "agent-2": "10.0.0.22"})
    for machine in new:
        provide_media(machine, version)
    for machine in new[:3]:
        provide_etcd_programs(machine)
    visits.start(lab, f"{address}:80")
    visits.start(lab, "10.0.0.101:8000")
    migration = Migration(cluster)
    return migration, migration.imported(" ".join(f"--replace {old.name}={by.name}:{by.address}" for old, by in zip([*servers, agent], new)))


def finish_k3s(migration: Migration, spec: Spec) -> Figures:
    lab, plan = migration.cluster.lab, migration.compile(spec)
    print(plan.run_sh("check"), flush=True)
    plan.run_until(plan.steps[-1])
    require_equal("pods of the new agent", lab.kubectl("get node agent-2 -o jsonpath='{.status.capacity.pods}'"), "250")
    require_equal("the server token on the agent", lab["agent-2"].run(f"grep -rlF {migration.cluster.key_lines[0]} /etc {K3S}/agent/etc || true"), "")
    lab["server-4"].run(f"test -s {K3S}/server/manifests/kube-vip.yaml")
    require(DROP_IN[1:] in lab.workstation.run("tar -tzf replank-backups/*/configuration/agent-1.tar.gz"), "the archive of agent-1 lacks its drop-in")
    return migration.check_end(spec, removed=["server-1", "server-2", "server-3", "agent-1"])


def k3s_replace_all(lab: Lab) -> Figures:
    """All servers and the agent are replaced. One ingress is served by ServiceLB at the address of the API, and one has an address of its own."""
    return finish_k3s(*prepare_k3s(lab))


def prepare_kubeadm(lab: Lab) -> tuple[Migration, Spec]:
    version = newest()
    cluster = kubeadm.behind_kube_vip(lab, version)
    lab.kubectl("apply -f -", kube_vip.daemon_set("--prometheusHTTPServer :2113").encode())
    kube_vip.expose(lab, "ingress", 80, "10.40.0.101")
    visits.start(lab, "10.40.0.101:80")
    holders = lab.kubectl("-n kube-system get leases plndr-cp-lock plndr-svcs-lock -o jsonpath='{.items[*].spec.holderIdentity}'").split()
    successors = {name: kubeadm.boot(lab, version, f"control-{number}")[0] for number, name in enumerate(sorted(set(holders)), 4)}
    migration = Migration(cluster)
    return migration, migration.imported(" ".join(f"--replace {name}={by.name}:{by.address}" for name, by in successors.items()))


def finish_kubeadm(migration: Migration, spec: Spec) -> Figures:
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=sorted(set(spec["spec"]["source"]["controlPlane"]) - set(spec["spec"]["target"]["controlPlane"])))


def kubeadm_replace_holders(lab: Lab) -> Figures:
    """A static pod announces the API, and a DaemonSet the ingress. The control planes that hold these addresses are replaced."""
    return finish_kubeadm(*prepare_kubeadm(lab))
