"""Clusters that kubean installs, as in its quick start: the chart in a management cluster, then an inventory, variables, and `cluster.yml`."""

from __future__ import annotations

import base64
import shutil
import time
from pathlib import Path
from typing import Any

import yaml

from ..checks import Topology
from ..lab import programs
from ..lab.machines import Lab, Machine, eventually, execute, require
from . import kubeadm, kubespray
from .cluster import Cluster
from .kubean_image import JOB_IMAGE, KUBERNETES, VERSION, Release

NAMESPACE = "kubean-system"


def _chart(release: Release, directory: Path) -> str:
    """The chart in a checkout has no version. The admission webhook is left out."""
    helm, chart = programs.conda("kubernetes-helm") / "bin/helm", directory / "chart"
    shutil.copytree(release.checkout / "charts/kubean", chart)
    metadata = yaml.safe_load((chart / "Chart.yaml").read_text())
    (chart / "Chart.yaml").write_text(yaml.safe_dump({**metadata, "version": VERSION, "appVersion": VERSION}))
    values = "kubeanOperator.operationsBackendLimit=50,kubeanAdmission.replicaCount=0"
    return execute(helm, "template", "kubean", chart, "-n", NAMESPACE, "--include-crds", "--no-hooks", "--set", values)


def management_cluster(lab: Lab, release: Release) -> Machine:
    """One node with the operator, which runs the Jobs too. The workstation has its kubeconfig as /root/.kube/management.yaml."""
    version = release.kubeadm
    lab.add_workstation("10.8.0.2", version.image, version.registry)
    lab.workstation.run("systemctl disable -q --now kubelet containerd")
    (manager,) = lab.add(version.image, {"manager": "10.8.0.3"})
    configuration = {"etcd": {"local": {"imageTag": version.etcd_tag}}, "networking": {"podSubnet": "10.245.0.0/16"}}
    kubeadm.init(version, manager, configuration, "--skip-phases addon/coredns")
    manager.start_service("masquerade", "/usr/sbin/iptables -t nat -A POSTROUTING -s 10.245.0.0/16 -o eth0 -j MASQUERADE")
    manager.run("kubectl taint nodes --all node-role.kubernetes.io/control-plane-; kubectl apply -f /opt/lab/network.yaml")
    chart = _chart(release, lab.directory)
    manager.run(f"kubectl create namespace {NAMESPACE}")
    # The chart has an object of one of its own CRDs.
    eventually(lambda: manager.run("kubectl apply --server-side -f -", stdin=chart.encode()))
    eventually(lambda: manager.run(f"kubectl -n {NAMESPACE} rollout status deployment kubean --timeout=60s"))
    lab.workstation.write("/root/.kube/management.yaml", manager.run("cat /etc/kubernetes/admin.conf"), "0600")
    return manager


def _inventory(lab: Lab, topology: Topology) -> dict[str, Any]:
    def host(address: str) -> dict[str, str]:
        return {"ip": address, "access_ip": address, "ansible_host": address, "ansible_connection": "ssh", "ansible_user": "root"}

    groups = {"kube_control_plane": topology.control_planes, "kube_node": topology.workers, "etcd": topology.members, "calico_rr": []}
    children: dict[str, Any] = {group: {"hosts": dict.fromkeys(names)} for group, names in groups.items()}
    children["k8s_cluster"] = {"children": {"kube_control_plane": None, "kube_node": None}}
    return {"all": {"hosts": {name: host(lab[name].address) for name in topology.nodes + topology.members}, "children": children}}


def _objects(lab: Lab, name: str, topology: Topology, variables: dict[str, Any]) -> list[dict[str, Any]]:
    def reference(suffix: str) -> dict[str, str]:
        return {"namespace": NAMESPACE, "name": f"{name}-{suffix}"}

    def playbooks(*names: str) -> list[dict[str, str]]:
        return [{"actionType": "playbook", "action": playbook} for playbook in names]

    def text(value: object) -> str:
        return str(yaml.safe_dump(value, sort_keys=False, width=1000))

    key = base64.b64encode((lab.directory / "key").read_bytes()).decode()
    cluster = {"hostsConfRef": reference("hosts-conf"), "varsConfRef": reference("vars-conf"), "sshAuthRef": reference("ssh-auth")}
    hooks = {"preHook": playbooks("ping.yml"), "postHook": playbooks("kubeconfig.yml")}
    operation = {"cluster": name, "image": JOB_IMAGE, **playbooks("cluster.yml")[0], **hooks}
    return [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": reference("hosts-conf"), "data": {"hosts.yml": text(_inventory(lab, topology))}},
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": reference("vars-conf"), "data": {"group_vars.yml": text(variables)}},
        {"apiVersion": "v1", "kind": "Secret", "metadata": reference("ssh-auth"), "data": {"ssh-privatekey": key}},
        {"apiVersion": "kubean.io/v1alpha1", "kind": "Cluster", "metadata": {"name": name}, "spec": cluster},
        {"apiVersion": "kubean.io/v1alpha1", "kind": "ClusterOperation", "metadata": {"name": "install"}, "spec": operation},
    ]


def _wait_for_installation(manager: Machine) -> None:
    deadline = time.monotonic() + 3600
    while (status := manager.run("kubectl get clusteroperation install -o jsonpath='{.status.status}' || true")) not in ("Succeeded", "Failed"):
        require(time.monotonic() < deadline, "the operation `install` has not ended within an hour")
        time.sleep(10)
    log = manager.run(f"kubectl -n {NAMESPACE} logs job/kubean-install-job")
    (manager.lab.results / "install.log").write_text(log)
    require(status == "Succeeded", "the operation `install` has failed:\n" + "\n".join(line[:2000] for line in log.splitlines() if line.startswith("fatal:")))


def install(manager: Machine, name: str, topology: Topology, variables: dict[str, Any], client_of: Machine) -> Cluster:
    """The workstation uses the first control plane, as kubean's kubeconfig does. The client that writes uses `client_of`."""
    lab = manager.lab
    is_stacked = topology.members == topology.control_planes
    variables = {"kube_version": KUBERNETES, "etcd_deployment_type": "kubeadm" if is_stacked else "host", **variables}
    manager.run("kubectl create -f -", stdin=yaml.safe_dump_all(_objects(lab, name, topology, variables)).encode())
    _wait_for_installation(manager)
    lab.workstation.write("/root/.kube/config", manager.run(f"kubectl -n {NAMESPACE} get configmap {name}-kubeconf -o jsonpath='{{.data.config}}'"), "0600")
    return kubespray.with_workload(lab, topology, client_of)
