"""The cluster before the plan, as kubespray leaves it, and the objects beside the operator: from plan.json alone.

It is run once on the workstation, with `plan` and etcd's authority. The parts are those of joins, so that the source is
made of what the plan meets later; what kubeadm's first init does is here.
"""

import os
import sys

sys.path.insert(0, "/stand-ins")
PLACE = "/run/management-cluster/jobs/deployment"
os.environ["REHEARSAL_JOB"] = PLACE

import yaml

from cluster import kubeconfig, signing
from cluster.api import Api
from cluster.deployment import ORDER, on_each
from cluster.machine import url, write
from kubean import beside, etcd, join, parts, playbooks
from kubean.hosts import Host
from kubean.run import Run, until
from kubean.systems import give

plan, authority = ORDER["plan"], ORDER["authority"]


def copy_authority(hosts, paths, pair=authority):
    for host in hosts:
        for path, content in zip(paths, pair):
            host.write("Deploy", path, content, "0600")


def start_etcd(run):
    members = run.inventory.group("etcd")
    if run.etcd_is_kubeadm():
        copy_authority(members, [f"{parts.SSL}/etcd/ca.crt", f"{parts.SSL}/etcd/ca.key"])
        listed = [(host.name, parts.peer_url(host)) for host in members]
        for host in members:
            join.etcd_certificates(host)
            host.write("Deploy", f"{parts.KUBE}/manifests/etcd.yaml", parts.etcd_manifest(host, listed, "new"), "0600")
        return
    copy_authority(members, [f"{parts.ETCD_SSL}/ca.pem", f"{parts.ETCD_SSL}/ca-key.pem"])
    etcd.certificates(run)
    listed = [(f"etcd{position}", parts.peer_url(host)) for position, host in enumerate(members, 1)]
    for (name, _), host in zip(listed, members):
        etcd.install(host)
        host.write("Deploy", "/etc/etcd.env", parts.etcd_environment(host, name, listed, "new"), "0640")
        host.write("Deploy", "/etc/systemd/system/etcd.service", parts.ETCD_UNIT)
        host.must("Deploy", "systemctl daemon-reload\nsystemctl enable etcd 2>/dev/null\nsystemctl start --no-block etcd")
    until("Deploy", members[0], 60, lambda: etcd.is_healthy(run, members[0]))
    for (name, _), host in zip(listed, members):
        # As kubespray leaves it: the next start joins, and makes nothing anew.
        host.write("Deploy", "/etc/etcd.env", parts.etcd_environment(host, name, listed, "existing"), "0640")


def start_control_planes(run):
    group = run.inventory.group("kube_control_plane")
    first = group[0]
    copy_authority([first], [f"{parts.SSL}/ca.crt", f"{parts.SSL}/ca.key"], signing.new_authority("kubernetes"))
    for host in group:
        join.take_along(run, host, first)
        host.write("Deploy", "/etc/systemd/system/kubelet.service", parts.KUBELET_UNIT)
        join.write_manifests(run, host)
        join.write_about(run, host)
        join.start_kubelet(host)
    for host in group:
        until("Deploy", host, 90, lambda host=host: join.serves(host))


def tell(api, endpoint, authority):
    """What kubeadm's init leaves in the cluster for those that join."""
    cluster = {"cluster": {"certificate-authority-data": kubeconfig.encoded(authority), "server": endpoint}, "name": ""}
    info = {"apiVersion": "v1", "clusters": [cluster], "contexts": None, "current-context": "", "kind": "Config", "preferences": {}, "users": None}
    config = {"apiServer": {"extraArgs": {}}, "clusterName": "cluster.local", "controlPlaneEndpoint": endpoint.removeprefix("https://"), "kind": "ClusterConfiguration"}
    for namespace, name, data in (("kube-public", "cluster-info", {"kubeconfig": yaml.safe_dump(info, width=100000)}),
                                  ("kube-system", "kubeadm-config", {"ClusterConfiguration": yaml.safe_dump(config)})):
        api.create("ConfigMap", {"metadata": {"name": name, "namespace": namespace}, "data": data})


def mark(api, names):
    """What somebody gave a node, and no playbook gives back."""
    until("Deploy", Host("localhost", {}), 60, lambda: len(api.items("Node")) == len(names))
    for node in api.items("Node"):
        name, taint = node["metadata"]["name"], {"key": "site/upkeep", "value": "slow", "effect": "PreferNoSchedule"}
        change = {"metadata": {"labels": {"site/rack": f"of-{name}"}}, "spec": {"taints": [*node["spec"].get("taints", []), taint]}}
        api.patch("Node", None, name, change)


def install():
    write(f"{PLACE}/conf/hosts.yml", beside.hosts(plan))
    write(f"{PLACE}/conf/group_vars.yml", beside.variables(plan))
    version = beside.section(plan)["kubeVersion"]
    run = Run(["-i", "/conf/hosts.yml", "-e", "@/conf/group_vars.yml", "-e", f"kube_version={version}", "/kubespray/cluster.yml"])
    for host in run.inventory.hosts.values():
        give(host, plan["machines"][host.name].get("sourceOs"), run.settings.get("repository"))
    for name, machine in plan["machines"].items():
        # One that is new brings its own system along, and no repositories.
        if name not in run.inventory.hosts:
            give(Host(name, beside.variables_of(machine)), machine.get("targetOs"), None)
    playbooks.nodes(run, run.inventory.group("k8s_cluster"))
    start_etcd(run)
    start_control_planes(run)
    first = run.inventory.first("kube_control_plane")
    own = url(first.ip, 6443)
    kubeconfig.write("/root/.kube/config", yaml.safe_load(first.read(f"{parts.KUBE}/kubelet.conf").replace("https://127.0.0.1:6443", own)))
    api = Api.of("/root/.kube/config")
    tell(api, join.endpoint(run) or own, first.read(f"{parts.SSL}/ca.crt"))
    on_each(run.inventory.group("kube_node"), lambda host: join.worker(run, host))
    mark(api, run.inventory.group("k8s_cluster"))


if __name__ == "__main__":
    beside.build(plan)
    install()
