"""Endpoints that fail, move or are new, and machines that join with what is on their disks."""

from __future__ import annotations

from .. import checks
from ..clusters import endpoint, etcd, k3s, kubeadm
from ..clusters.kubeadm_image import newest, release
from ..lab.machines import Lab, Machine, eventually, require
from ..migration import Figures, Migration, Plan, Spec
from .addresses import chores
from .k3s import provide_etcd_programs, provide_media
from .kubeadm import RECENT

PASSWORD = "/etc/keepalived/vrrp-password"


def _add_virtual_ip(spec: Spec, address: str, candidates: list[str], machines: list[Machine]) -> None:
    """With HAProxy. `machines` have both packages, and the password."""
    for machine in machines:
        endpoint.install_packages(machine, "haproxy", "keepalived")
        machine.write(PASSWORD, "s3cret42\n", "0600")
    spec["spec"]["cluster"]["loadBalancer"] = {"program": "haproxy", "port": 8443}
    spec["spec"]["cluster"]["virtualIp"] = {"address": f"{address}/24", "interface": "eth0", "routerId": 52, "password": {"file": PASSWORD}}
    spec["spec"]["target"]["virtualIp"] = candidates


def _rejoin(plan: Plan, name: str, address: str) -> Plan:
    """The machine gets another address outside of a plan, so that its node drops out."""
    migration, spec = plan.migration, plan.continued(after=plan.steps[-1])
    lab = migration.cluster.lab
    spec["metadata"]["name"] = "rejoin"
    spec["spec"].pop("accept", None)
    spec["spec"]["machines"][name].update(address={"source": lab[name].address, "target": address}, state="failed", leftovers="remove")
    lab[name].change_address(address)
    eventually(lambda: require("NotReady" in lab.kubectl(f"get node {name} --request-timeout=5s"), f"{name} is still Ready"))
    plan = migration.compile(spec)
    plan.carry_out()
    return plan


def dead_endpoint(lab: Lab) -> Figures:
    """control-1, whose address is the endpoint, dies. Its replacement still runs a cluster of its own. Then control-3 drops out, and joins again."""
    version, local = newest(), {"etcd": {"local": {"imageTag": newest().etcd_tag}}}
    *servers, worker = kubeadm.boot(lab, version, "control-1", "control-2", "control-3", "worker-1")
    migration = Migration(kubeadm.install(version, servers, [worker], {"controlPlaneEndpoint": "10.40.0.11:6443", **local}, kubeadm.STACKED_ETCDCTL))
    spec = migration.imported("--replace control-1=control-4:10.40.0.14")
    lab["control-1"].power_off()
    kubeadm.init(version, kubeadm.boot(lab, version, "control-4")[0], local)
    spec["spec"]["machines"]["control-1"]["state"] = "failed"
    spec["spec"]["machines"]["control-4"]["leftovers"] = "remove"
    spec["spec"]["target"]["controlPlane"] = ["control-2", "control-3", "control-4"]
    eventually(lambda: lab.kubectl("--server https://10.40.0.12:6443 get node worker-1 | grep NotReady"))
    plan = migration.compile(spec)
    plan.confirm_every_power_off()
    plan.carry_out()
    plan = _rejoin(plan, "control-3", "10.40.0.113")
    checks.check_is_forgotten(lab, checks.Topology.of(plan.spec, "target"), ["10.40.0.11", "10.40.0.13"])
    return migration.check_end(plan.spec, removed=[])


def external_only_control_plane(lab: Lab) -> Figures:
    """The only control plane over an external etcd is replaced, and its address is the endpoint. Then a worker dies, and one plan replaces the
    control plane again and starts a virtual IP, which the old control plane holds meanwhile."""
    version = release(RECENT)
    server, *workers = kubeadm.boot(lab, version, "control-1", "worker-1", "worker-2")
    member = lab.add(version.image, {"etcd-1": "10.40.0.31"})[0]
    member.run("systemctl disable -q --now kubelet containerd")
    datastore = etcd.Etcd({member.name: member})
    datastore.start()
    configuration = {"controlPlaneEndpoint": "10.40.0.11:6443", "etcd": {"external": {"endpoints": datastore.client_urls}}}
    migration = Migration(kubeadm.install(version, [server], workers, configuration, ""))
    kubeadm.boot(lab, version, "control-2", "control-3")
    plan = migration.compile(migration.imported("--replace control-1=control-2:10.40.0.12"))
    plan.carry_out()
    checks.check_is_forgotten(lab, checks.Topology.of(plan.spec, "target"), ["10.40.0.11"])
    spec = migration.imported("--replace control-2=control-3:10.40.0.13 --remove worker-2")
    migration.lose_power("worker-2")
    spec["metadata"]["name"] = "virtual-ip"
    spec["spec"]["machines"]["worker-2"]["state"] = "failed"
    spec["spec"]["cluster"]["distribution"]["kubeadm"]["target"] = {"controlPlaneEndpoint": f"{kubeadm.VIRTUAL_IP}:8443"}
    _add_virtual_ip(spec, kubeadm.VIRTUAL_IP, ["control-3"], [lab["control-2"], lab["control-3"]])
    plan = migration.compile(spec)
    plan.confirm_every_power_off()
    plan.carry_out()
    return migration.check_end(spec, removed=["control-1", "control-2"])


def k3s_spare_holds_virtual_ip(lab: Lab) -> Figures:
    """The only server gets another address behind keepalived. The spare holds the virtual IP, which moves twice while etcd has two members. Then
    the agent drops out, and joins again."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    server, spare, agent = lab.add(version.image, {"server-1": "10.0.0.11", "server-2": "10.0.0.12", "agent-1": "10.0.0.21"})
    for machine in (server, spare, agent):
        provide_media(machine, version)
    provide_etcd_programs(spare)
    cluster = k3s.behind_address(version, [server], "10.0.0.100", lambda: endpoint.keepalived_without_check([server], "10.0.0.100", "eth0", 51))
    k3s.install(agent, version, f"K3S_URL=https://10.0.0.100:6443 K3S_TOKEN={cluster.key_lines[0]}", "")
    k3s.wait_until_ready(server, agent)
    migration = Migration(cluster)
    spec = migration.imported("--replace server-1=server-1:10.0.0.111")
    spec["spec"]["machines"]["server-2"] = {"address": spare.address}
    spec["spec"]["temporary"] = {"controlPlane": ["server-2"]}
    plan = migration.compile(spec)
    with plan.operator(chores(lab, plan)):
        plan.carry_out()
    agent.run("systemctl stop k3s-agent")
    return migration.check_end(_rejoin(plan, "agent-1", "10.0.0.121").spec, removed=["server-2"])


def k3s_roles_and_load_balancer(lab: Lab) -> Figures:
    """Over an external etcd, a server and the agent exchange their roles, and the cluster gets HAProxy on a machine of its own."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    addresses = {"server-1": "10.0.0.11", "server-2": "10.0.0.12", "agent-1": "10.0.0.21", "etcd-1": "10.0.0.31", "balancer-1": "10.0.0.41"}
    *servers, agent, member, balancer = lab.add(version.image, addresses)
    for machine in (*servers, agent):
        provide_media(machine, version)
    datastore = etcd.Etcd({member.name: member})
    datastore.start()
    cluster = k3s.external(version, datastore, "", "https://10.0.0.11:6443", servers)
    k3s.install(agent, version, f"K3S_URL=https://10.0.0.11:6443 K3S_TOKEN={cluster.key_lines[0]}", "")
    k3s.wait_until_ready(servers[0], agent)
    migration = Migration(cluster)
    spec = migration.imported("")
    spec["spec"]["machines"]["balancer-1"] = {"address": balancer.address}
    spec["spec"]["target"].update(controlPlane=["server-2", "agent-1"], workers=["server-1"], joinAddress="virtualIp")
    _add_virtual_ip(spec, "10.0.0.100", ["balancer-1"], [balancer])
    migration.compile(spec).carry_out()
    lab["server-1"].run("test ! -e /var/lib/rancher/k3s/server")
    return migration.check_end(spec, removed=[])
