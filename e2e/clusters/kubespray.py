"""Clusters that kubespray installs from a checkout, as in its getting started guide: an inventory with `group_vars`, and `cluster.yml`."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from ..checks import Topology
from ..lab import programs
from ..lab.machines import Lab, Machine, eventually
from . import endpoint, kubean_image
from .cluster import Cluster, deploy_workload, key_lines

CHECKOUT = "/opt/kubespray"
INVENTORY = "inventory/hosts.ini"
STACKED_ETCDCTL = "--cacert /etc/kubernetes/ssl/etcd/ca.crt --cert /etc/kubernetes/ssl/etcd/peer.crt --key /etc/kubernetes/ssl/etcd/peer.key"
HOST_ETCDCTL = "--cacert /etc/ssl/etcd/ssl/ca.pem --cert /etc/ssl/etcd/ssl/admin-$HOSTNAME.pem --key /etc/ssl/etcd/ssl/admin-$HOSTNAME-key.pem"


@dataclass
class Workstation:
    python: Path
    variables: dict[str, Any]


def workstation(lab: Lab) -> Workstation:
    """Has the checkout, its Python environment, and git. The programs of a conda environment work only at its own path."""
    checkout = programs.given("REPLANK_E2E_KUBESPRAY")
    (release, variables), python, git = kubean_image.site(), kubean_image.ansible(checkout), programs.conda("git")
    lab.add_workstation("10.8.0.2", release.image, release.registry, f"{checkout}:{CHECKOUT}", f"{python}:{python}", f"{git}:{git}")
    lab.workstation.run(f"systemctl disable -q --now kubelet containerd; ln -s {git}/bin/git /usr/local/bin/git")
    variables_of_login = ["PYTHONDONTWRITEBYTECODE=1", *kubean_image.ansible_variables(python)]
    lab.workstation.write("/etc/profile.d/ansible.sh", "".join(f"export {variable}\n" for variable in variables_of_login))
    return Workstation(python, variables)


def _inventory(lab: Lab, topology: Topology) -> str:
    """In the layout of kubespray's sample: variables on the lines of the groups, fixed member names, and `etcd` with a child group."""

    def line(name: str) -> str:
        return f"{name} ansible_host={lab[name].address} ip={lab[name].address}"

    control_planes = [f"{line(name)} etcd_member_name=etcd{number}" for number, name in enumerate(topology.control_planes, 1)]
    lines = ["# The cluster of the shop.", "[kube_control_plane]", *control_planes, "", "[etcd:children]", "kube_control_plane", ""]
    return "\n".join([*lines, "[kube_node]", *map(line, topology.workers), "", "[all:vars]", "ansible_user=root", ""])


def install(lab: Lab, station: Workstation, topology: Topology, client_of: Machine) -> Cluster:
    """Each control plane has an etcd member as a service. The inventory is beside the specs, and one of its files is in a vault."""
    first, directory = lab[topology.control_planes[0]], f"/plans/{Path(INVENTORY).parent}"
    variables = {"kube_version": kubean_image.KUBERNETES, "etcd_deployment_type": "host", **station.variables}
    lab.workstation.write(f"/plans/{INVENTORY}", _inventory(lab, topology))
    lab.workstation.write(f"{directory}/group_vars/all/all.yml", yaml.safe_dump(variables, sort_keys=False, width=1000))
    lab.workstation.write(f"{directory}/group_vars/all/vault.yml", "registry_password: s3cret\n")
    lab.workstation.write("/root/vault-password", "of the tests\n", "0600")
    vault = "--vault-password-file /root/vault-password"
    script = f"""
        PATH={station.python}/bin:$PATH
        cd {CHECKOUT}
        ansible-vault encrypt {vault} {directory}/group_vars/all/vault.yml
        ansible-playbook -i /plans/{INVENTORY} -b {vault} cluster.yml"""
    lab.workstation.run(f"bash -l -e -c '{script}' > /plans/install.log 2>&1 || {{ grep -A 5 ^fatal: /plans/install.log; exit 1; }}", seconds=3600)
    kubeconfig = re.sub(r"server: .*", f"server: https://{first.address}:6443", first.run("cat /etc/kubernetes/admin.conf"))
    lab.workstation.write("/root/.kube/config", kubeconfig, "0600")
    return with_workload(lab, topology, client_of)


def balance_client(lab: Lab, servers: dict[str, str]) -> None:
    """Puts HAProxy on the workstation between the client that writes and these API servers, by name and address. Their certificates cover 127.0.0.1."""
    # As docs/distributions/kubespray.md advises.
    configuration = endpoint.haproxy_configuration(servers, 8443).replace("defaults\n", "defaults\n  default-server inter 1s fastinter 200ms\n")
    lab.workstation.write("/etc/haproxy/haproxy.cfg", configuration)
    lab.workstation.run("systemctl restart haproxy; sleep 5; sed -i 's|server: .*|server: https://127.0.0.1:8443|' /root/.kube/client.yaml")


def with_workload(lab: Lab, topology: Topology, client_of: Machine) -> Cluster:
    """Adds the pod network, the workload, and a kubeconfig for the client that writes, which uses `client_of`."""
    first = lab[topology.control_planes[0]]
    is_stacked = not first.run("ls /etc/etcd.env 2> /dev/null || true") and topology.members == topology.control_planes
    # kubespray restarts API servers, and no load balancer is in front of them. One that starts denies all users but those of system:masters.
    privileged = re.sub(r"server: .*", f"server: https://{client_of.address}:6443", first.run("cat /etc/kubernetes/super-admin.conf"))
    lab.workstation.write("/root/.kube/client.yaml", privileged, "0600")
    eventually(lambda: lab.kubectl("apply -f /opt/lab/network.yaml"))
    deploy_workload(lab)
    keys = key_lines(first.run("cat /etc/kubernetes/ssl/ca.key"), first.run("cat /etc/kubernetes/ssl/sa.key"))
    kubectls = ["kubectl", "kubectl --kubeconfig /etc/kubernetes/admin.conf"]
    return Cluster(lab, STACKED_ETCDCTL if is_stacked else HOST_ETCDCTL, keys, kubectls, "/usr/local/bin/etcdctl", "/root/.kube/client.yaml")
