"""How a control plane and a worker join: whom kubeadm asks, what it takes along, and what runs afterwards.

Models kubespray roles/kubernetes/control-plane, roles/kubernetes/kubeadm and kubeadm's join: the key of the first of the list, the server
that cluster-info names, the endpoint that kubeadm-config names, etcd's member for a stacked control plane.
"""

import json
import shlex

import yaml

from cluster import machine
from kubean import etcd
from kubean.asks import kubectl
from kubean.hosts import Failed
from kubean.parts import (
    BIN, KUBE, KUBECTL, KUBELET_UNIT, PROGRAMS, SSL, access, api_manifest, client_url, controllers_manifest, etcd_manifest, peer_url, sign, signed)
from kubean.run import until

# Whoever has not joined by then has not joined: kubeadm gives it 4 to 5 minutes.
JOIN_SECONDS = 40


def has_run(host):
    return host.run("Kubeadm | Check if kubeadm has already run", "test -e /var/lib/kubelet/config.yaml")[0] == 0


def serves(host):
    return host.run("Wait for k8s apiserver", f"curl -sk --max-time 2 https://127.0.0.1:6443/readyz | grep -qx ok")[0] == 0


def first_control_plane(run):
    """Whom kubespray takes for the first: up to v2.29 the first by name that the cluster lists, afterwards the first of the list."""
    group = run.inventory.group("kube_control_plane")
    if run.version >= (2, 30, 0):
        return group[0]
    asked = run.hosts("kube_control_plane")[0]
    code, said, _ = asked.run("Check which kube-control nodes are already members of the cluster",
                              f"{BIN}/kubectl --kubeconfig={KUBE}/admin.conf --request-timeout=20s get nodes -l node-role.kubernetes.io/control-plane -o name")
    joined = sorted(line.removeprefix("node/") for line in said.splitlines()) if code == 0 else []
    by_name = {host.name: host for host in group}
    return next((by_name.get(name) for name in joined if name in by_name), group[0])


def endpoint(run):
    """Where kubeadm asks: the load balancer, or the first control plane itself."""
    balancer = run.balancer()
    if balancer:
        return machine.url(str(balancer["address"]), balancer.get("port", 6443))
    return None


def ask(host, server, config, namespace, name):
    """A ConfigMap of the cluster, asked for by a machine that has nothing of it yet."""
    question = (f"file=$(mktemp)\ncat >\"$file\"\n/stand-ins/workstation/kubectl --kubeconfig=\"$file\" --server={shlex.quote(server)} --request-timeout=5s "
                f"-n {namespace} get configmap {name} -o json\ncode=$?\nrm \"$file\"\nexit $code")
    task = "Joining to the cluster"
    code, said, complaint = host.run(task, question, config)
    if code:
        raise Failed(task, host.name, f"error execution phase preflight: couldn't validate the identity of the API Server: {complaint.strip()}")
    return json.loads(said)["data"]


def discover(run, host, at):
    """kubeadm's discovery: cluster-info at the address that kubespray gives, then kubeadm-config at the one that stands in it."""
    config = at.must("Create kubeadm token for joining nodes", f"cat {KUBE}/admin.conf")
    info = ask(host, endpoint(run) or machine.url(at.ip, 6443), config, "kube-public", "cluster-info")
    named = yaml.safe_load(info["kubeconfig"])["clusters"][0]["cluster"]["server"]
    settings = ask(host, named, config, "kube-system", "kubeadm-config")
    control_plane = yaml.safe_load(settings["ClusterConfiguration"])["controlPlaneEndpoint"]
    ask(host, f"https://{control_plane}", config, "kube-system", "kubeadm-config")


def control_plane(run, host):
    if has_run(host):
        return
    first, group = first_control_plane(run), run.inventory.group("kube_control_plane")
    if first is host:
        raise Failed("Kubeadm | Initialize first control plane node", host.name, "kubeadm init would make a second cluster here")
    if (2, 19, 0) <= run.version < (2, 28, 0) and first is not group[0]:
        raise Failed("Create kubeadm ControlPlane config", host.name,
                     f"'kubeadm_certificate_key' is undefined: {first.name} is the first by name, {group[0].name} the first of the list")
    until("Wait for k8s apiserver", first, 20, lambda: serves(first))
    discover(run, host, first)
    take_along(run, host, first)
    host.write("Write the unit of the kubelet", "/etc/systemd/system/kubelet.service", KUBELET_UNIT)
    # kubeadm writes it before anything has come of the join: whoever fails from here on looks as if it had joined.
    write_about(run, host)
    # A kubeadm that may not have its port free goes on all the same: kubespray ignores what it finds before a join.
    if run.etcd_is_kubeadm():
        stacked_member(run, host, first)
    write_manifests(run, host)
    start_kubelet(host)
    until("Joining control plane node to the cluster", host, JOIN_SECONDS, lambda: serves(host))
    until("Joining control plane node to the cluster", host, JOIN_SECONDS, lambda: is_ready(host, host.name))


def write_manifests(run, host):
    version = run.kube_version()
    host.write("Write the manifest", f"{KUBE}/manifests/kube-apiserver.yaml", api_manifest(host, version, *etcd.endpoints(run, host)), "0600")
    host.write("Write the manifest", f"{KUBE}/manifests/kube-controller-manager.yaml", controllers_manifest(version), "0600")


def take_along(run, host, first):
    """The authorities of the first, and certificates of its own for every address at which it is asked."""
    task = "Joining control plane node to the cluster"
    for path in [f"{SSL}/ca.crt", f"{SSL}/ca.key"]:
        content = first.read(path)
        if content is None:
            raise Failed("Upload certificates so they are fresh and not expired", first.name, f"no {path}")
        host.write(task, path, content, "0600")
    addresses = [each.ip for each in run.inventory.group("kube_control_plane")] + ([str(run.balancer()["address"])] if run.balancer() else [])
    sign(host, task, "kube-apiserver", f"{SSL}/apiserver.crt", f"{SSL}/apiserver.key", f"{SSL}/ca.crt", f"{SSL}/ca.key", [host.ip, *addresses])
    host.must("Install kubectl", f"install -D -m 0755 /dev/stdin {BIN}/kubectl", KUBECTL)
    local = "https://127.0.0.1:6443"
    own = credentials(host, host, "kubernetes-admin", local)
    for name in ("controller-manager.conf", "kubelet.conf"):
        host.write("Write the kubeconfigs", f"{KUBE}/{name}", own, "0600")
    # Since kubernetes-sigs/kubespray#12870, admin.conf keeps the endpoint that kubeadm wrote.
    server = (endpoint(run) or machine.url(first.ip, 6443)) if run.version >= (2, 31, 0) else local
    host.write("Write the kubeconfigs", f"{KUBE}/admin.conf", own.replace(local, server), "0600")


def credentials(host, at, name, server):
    """A kubeconfig for a host, with a certificate that was signed where the authority's key is."""
    return access(server, at.read(f"{SSL}/ca.crt"), *signed(at, "Sign a client's certificate", name, f"{SSL}/ca.crt", f"{SSL}/ca.key", [host.ip]))


def stacked_member(run, host, first):
    """kubeadm: certificates of etcd's authority, the member registered, and its pod; a learner is promoted when it has caught up."""
    own = f"{SSL}/etcd"
    for name in ("ca.crt", "ca.key"):
        host.write("Joining control plane node to the cluster", f"{own}/{name}", first.read(f"{own}/{name}") or "", "0600")
    etcd_certificates(host)
    ctl = etcd.etcdctl(run, host, client_url(first))
    learns = run.kube_version() >= "v1.29"
    known = next((name for name, url in members(host, ctl) if url == peer_url(host)), None)
    task = "Joining control plane node to the cluster"
    if known is None:
        add = f"{ctl} member add {host.name} --peer-urls={peer_url(host)}{' --learner' if learns else ''}"
        until(task, host, JOIN_SECONDS, lambda: host.run(task, add)[0] == 0)
    listed = [(name or host.name, url) for name, url in members(host, ctl)]
    host.write("Write the manifest", f"{KUBE}/manifests/etcd.yaml", etcd_manifest(host, listed, "existing"), "0600")
    start_kubelet(host)
    if learns:
        promote = f"id=$({ctl} member list | awk -F', ' '$4 == \"{peer_url(host)}\" && $6 == \"true\" {{ print $1 }}')\n[ -z \"$id\" ] || {ctl} member promote \"$id\""
        until(task, host, JOIN_SECONDS, lambda: host.run(task, promote)[0] == 0)
    until(task, host, JOIN_SECONDS, lambda: host.run(task, f"{etcd.etcdctl(run, host, client_url(host))} endpoint health")[0] == 0)


def etcd_certificates(host):
    own, task = f"{SSL}/etcd", "Joining control plane node to the cluster"
    for name, path in (("server", own), ("peer", own), ("healthcheck-client", own), ("apiserver-etcd-client", SSL)):
        sign(host, task, host.name, f"{path}/{name}.crt", f"{path}/{name}.key", f"{own}/ca.crt", f"{own}/ca.key", [host.ip])
    host.must("Install etcdctl", f"install -D -m 0755 {PROGRAMS}/etcdctl {BIN}/etcdctl")


def members(host, ctl):
    said = host.must("Joining control plane node to the cluster", f"{ctl} member list")
    return [(columns[2], columns[3]) for columns in (line.split(", ") for line in said.splitlines())]


def worker(run, host):
    """A machine that is a control plane has joined already."""
    if host in run.inventory.group("kube_control_plane") or host.run("Check if kubelet.conf exists", f"test -e {KUBE}/kubelet.conf")[0] == 0:
        return
    first = run.inventory.first("kube_control_plane")
    discover(run, host, first)
    host.write("Write the unit of the kubelet", "/etc/systemd/system/kubelet.service", KUBELET_UNIT)
    host.write("Joining to the cluster", f"{SSL}/ca.crt", first.read(f"{SSL}/ca.crt"))
    own = credentials(host, first, f"system:node:{host.name}", endpoint(run) or "https://127.0.0.1:6443")
    host.write("Update server field in kubelet kubeconfig", f"{KUBE}/kubelet.conf", own, "0600")
    write_about(run, host)
    start_kubelet(host)
    until("Joining to the cluster", host, JOIN_SECONDS, lambda: is_ready(first, host.name))


def write_about(run, host):
    """What the kubelet says of its node."""
    is_control_plane = host in run.inventory.group("kube_control_plane")
    labels = {"node-role.kubernetes.io/control-plane": ""} if is_control_plane else {}
    taints = [{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}] if host not in run.inventory.group("kube_node") else []
    about = {"kind": "KubeletConfiguration", "addressOfTheRehearsal": host.ip, "labelsOfTheRehearsal": labels, "registerWithTaints": taints,
             "maxPods": int(run.variables.get("kubelet_max_pods", 110))}
    host.write("Write kubelet config file", "/var/lib/kubelet/config.yaml", yaml.safe_dump(about), "0600")


def start_kubelet(host):
    host.must("Enable kubelet", "systemctl daemon-reload\nsystemctl enable kubelet 2>/dev/null\nsystemctl start --no-block kubelet")


def is_ready(host, name):
    try:
        return "True" in kubectl(host, "Wait for the node", f"get nodes {name} --ignore-not-found -o jsonpath='{{.status.conditions[0].status}}'")
    except Failed:
        return False
