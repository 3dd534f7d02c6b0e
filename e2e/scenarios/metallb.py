"""A small kubeadm cluster on machines with two networks, whose control planes run all pods and announce the ingress with MetalLB."""

from __future__ import annotations

import json
import re
from pathlib import Path

from .. import visits
from ..clusters import endpoint, kube_vip, kubeadm
from ..clusters.cluster import Cluster
from ..clusters.kubeadm_image import Release, newest
from ..lab import containers, programs
from ..lab.machines import Lab, Machine, eventually, require_equal
from ..migration import Figures, Migration, Spec

INGRESS, POLICIES = "10.40.0.101", "/etc/kubernetes/policies"
SECURITY = {"defaults": {"enforce": "restricted"}, "exemptions": {"namespaces": ["kube-system", "default"]}}


def _push(registry: Path) -> str:
    """Returns the manifest whose images these are."""
    manifest = programs.current("metallb-native.yaml").read_text()
    for image, name in re.findall(r"image: (\S+/(\w+):\S+)", manifest):
        containers.program(programs.debian(), image, programs.current(f"metallb-{name}"), f"/{name}").push(registry)
    return manifest


def _add_uplink(machine: Machine) -> None:
    """A second interface, which has the default route."""
    commands = ["link add wan0 type veth peer name wan0-peer", f"address add 192.168.7.{machine.address.split('.')[3]}/24 dev wan0"]
    commands += ["link set wan0-peer up", "link set wan0 up", "route replace default via 192.168.7.254"]
    machine.write("/etc/uplink", "\n".join(commands) + "\n")
    machine.start_service("uplink", "ip -batch /etc/uplink")


def _install(lab: Lab, version: Release) -> Cluster:
    servers = kubeadm.boot(lab, version, "control-1", "control-2", "control-3")
    for server in servers:
        _add_uplink(server)
        server.run(f"cp -r /opt/lab/hardened/kubeadm/policies {POLICIES}")
        kind = {"apiVersion": "pod-security.admission.config.k8s.io/v1", "kind": "PodSecurityConfiguration"}
        server.write(f"{POLICIES}/pod-security.yaml", json.dumps(kind | SECURITY))
    endpoint.haproxy(servers, 8443)
    endpoint.keepalived(servers, kubeadm.VIRTUAL_IP, 8443)
    volume = {"name": "policies", "mountPath": POLICIES, "hostPath": POLICIES, "readOnly": True}
    api_server = {"extraArgs": [{"name": "admission-control-config-file", "value": f"{POLICIES}/admission.yaml"}], "extraVolumes": [volume]}
    configuration = {"controlPlaneEndpoint": f"{kubeadm.API_NAME}:8443", "etcd": {"local": {"imageTag": version.etcd_tag}}, "apiServer": api_server}
    return kubeadm.install(version, servers, [], configuration, kubeadm.STACKED_ETCDCTL)


def _apply(lab: Lab, kind: str, spec: dict[str, object]) -> None:
    """The webhook of MetalLB refuses connections until its controller has made a certificate."""
    document = {"apiVersion": "metallb.io/v1beta1", "kind": kind, "metadata": {"name": "ingress", "namespace": "metallb-system"}, "spec": spec}
    eventually(lambda: lab.kubectl("apply -f -", json.dumps(document).encode()))


def _announcing_node(lab: Lab) -> str:
    return lab.kubectl("-n metallb-system get servicel2statuses -o jsonpath='{.items[*].status.node}' | grep .").strip()


def prepare(lab: Lab) -> tuple[Migration, Spec]:
    version = newest()
    manifest = _push(version.registry)
    cluster = _install(lab, version)
    cluster.announced.append(INGRESS)
    lab.kubectl("label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-")
    lab.kubectl("apply -f -", manifest.encode())
    _apply(lab, "IPAddressPool", {"addresses": [f"{INGRESS}/32"]})
    _apply(lab, "L2Advertisement", {})
    kube_vip.expose(lab, "ingress", 80)
    lab.kubectl("-n metallb-system rollout status daemonset speaker --timeout=300s")
    visits.start(lab, f"{INGRESS}:80")
    (new,) = kubeadm.boot(lab, version, "control-4")
    _add_uplink(new)
    endpoint.install_packages(new, "haproxy", "keepalived")
    migration = Migration(cluster)
    return migration, migration.imported(f"--replace {eventually(lambda: _announcing_node(lab))}={new.name}:{new.address}")


def finish(migration: Migration, spec: Spec) -> Figures:
    lab = migration.cluster.lab
    migration.compile(spec).carry_out()
    _apply(lab, "L2Advertisement", {"nodeSelectors": [{"matchLabels": {"kubernetes.io/hostname": "control-4"}}]})
    eventually(lambda: require_equal("the node that announces the ingress", _announcing_node(lab), "control-4"), seconds=60)
    return migration.check_end(spec, removed=[spec["spec"]["machines"]["control-4"]["replaces"]])


def replace_announcing_node(lab: Lab) -> Figures:
    """The control plane that announces the ingress is replaced, and the new one can announce it. Pod Security is `restricted`."""
    return finish(*prepare(lab))
