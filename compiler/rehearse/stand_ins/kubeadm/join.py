"""`kubeadm token create` and `kubeadm join` of a node or of a control plane with stacked etcd: a token, a kubeconfig with it, and a kubelet that
gets its own certificate.

Models cmd/kubeadm/app/cmd/{token,join}.go, preflight/checks.go, discovery/file and cmd/phases/join/kubelet.go. The server that the kubelet goes
by is the one of the discovery file, whatever `cluster-info` says (kubernetes/kubeadm#2781).
"""

import os
import random
import re
import string
import subprocess
import sys
import time
from typing import Any, NoReturn

import yaml

from cluster import kubeconfig
from cluster.api import Api
from cluster.kubelet import is_ready
from cluster.machine import read, wait_until, write
from kubeadm import parts, phases, stacked
from kubeadm.settings import Settings, minor

KUBE = "/etc/kubernetes"
BOOTSTRAP, OWN, AUTHORITY = f"{KUBE}/bootstrap-kubelet.conf", f"{KUBE}/kubelet.conf", f"{KUBE}/pki/ca.crt"
# 5 minutes with the real one.
BOOTSTRAP_SECONDS = 60


def create_token(flags: dict[str, str]) -> None:
    duration = re.fullmatch(r"(\d+)([smh])(?:0m)?(?:0s)?", flags.get("ttl", "24h"))
    if not duration:
        sys.exit(f'invalid argument "{flags["ttl"]}" for "--ttl" flag')
    identifier, secret = ("".join(random.choices(string.ascii_lowercase + string.digits, k=length)) for length in (6, 16))
    until = time.time() + int(duration[1]) * {"s": 1, "m": 60, "h": 3600}[duration[2]]
    expiration = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(until))
    given = {"token-id": identifier, "token-secret": secret, "expiration": expiration, "description": flags.get("description", "")}
    metadata = {"name": f"bootstrap-token-{identifier}", "namespace": "kube-system"}
    data = {key: kubeconfig.encoded(value) for key, value in given.items()}
    # Without the flag, the user's own kubeconfig is preferred (cmd/kubeadm/app/cmd/util, `GetKubeConfigPath`).
    own = os.path.expanduser("~/.kube/config")
    api = Api.of(flags.get("kubeconfig") or (own if os.path.exists(own) else f"{KUBE}/admin.conf"))
    api.create("Secret", {"metadata": metadata, "type": "bootstrap.kubernetes.io/token", "data": data})
    print(f"{identifier}.{secret}")


def failed(phase: str, why: str) -> NoReturn:
    sys.exit(f"error execution phase {phase}: {why}")


def preflight(files: list[str], directory: str) -> None:
    """What another cluster or an attempt before this one has left."""
    print("[preflight] Running pre-flight checks")
    found = [f"FileAvailable-{path.replace('/', '-')}]: {path} already exists" for path in files if os.path.exists(path)]
    if os.path.isdir(directory) and os.listdir(directory):
        found.append(f"DirAvailable-{directory.replace('/', '-')}]: {directory} is not empty")
    # The stand-in for the kubelet has no port: one that runs has the real one's.
    if subprocess.run(["systemctl", "is-active", "--quiet", "kubelet"], check=False).returncode == 0:
        found.append("Port-10250]: Port 10250 is in use")
    if found:
        failed("preflight", "[preflight] Some fatal errors occurred:\n" + "\n".join(f"\t[ERROR {each}" for each in found))


def join(settings: Settings) -> None:
    given = settings.documents.get("JoinConfiguration", {})
    preflight([OWN, BOOTSTRAP, *([] if "controlPlane" in given else [given.get("caCertPath", AUTHORITY)])], f"{KUBE}/manifests")
    path = ((given.get("discovery") or {}).get("file") or {}).get("kubeConfigPath")
    if not path:
        sys.exit("the stand-in for kubeadm joins with a kubeconfig for the discovery alone")
    cluster, _ = kubeconfig.current(kubeconfig.read(path))
    members = prepare_control_plane(settings, Api.of(path)) if "controlPlane" in given else None
    start_kubelet(path, cluster, settings, (given.get("nodeRegistration") or {}).get("taints") or [])
    # What the DaemonSet of a network plugin writes on a new node, and `kubeadm reset` leaves.
    write("/etc/cni/net.d/10-flannel.conflist", "{}\n", 0o644)
    if members:
        members.join()
        finish_control_plane(settings)
    print("\nThis node has joined the cluster:\n* Certificate signing request was sent to apiserver and a response was received.")


def prepare_control_plane(settings: Settings, api: Api) -> stacked.Members:
    """From the cluster's own configuration, and authorities that somebody has copied."""
    settings.cluster = yaml.safe_load((api.find("ConfigMap", "kube-system", "kubeadm-config") or {})["data"]["ClusterConfiguration"])
    if not settings.cluster.get("controlPlaneEndpoint"):
        failed("preflight", "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address")
    for name in ("ca.key", "sa.key", "front-proxy-ca.key", "etcd/ca.key"):
        if not os.path.exists(f"{settings.directory()}/{name}"):
            failed("preflight", f"failure loading {name}")
    preflight([], stacked.local(settings)["dataDir"])
    for phase in ("certs all", "kubeconfig admin", "kubeconfig controller-manager", "kubeconfig scheduler", "control-plane all"):
        phases.run(phase.split(), settings)
    members = stacked.Members(settings, api)
    members.check()
    return members


def finish_control_plane(settings: Settings) -> None:
    labels = parts.marks({"version": settings.version, "controlPlaneTakesPods": "always"})["labelsOfTheRehearsal"]
    api = Api.of(f"{KUBE}/admin.conf")
    wait_until(lambda: api.patch("Node", None, settings.name(), {"metadata": {"labels": labels}}), "error execution phase mark-control-plane")
    if minor(settings.version) >= 33:
        # The gate ControlPlaneKubeletLocalMode.
        write(OWN, re.sub("server: .*", f"server: {settings.local_server()}", read(OWN)))
        subprocess.run(["systemctl", "restart", "kubelet"], check=False)


def start_kubelet(path: str, cluster: dict[str, Any], settings: Settings, taints: list[dict[str, str]]) -> None:
    """Its first kubeconfig has the token and goes when it has one of its own."""
    try:
        node = Api.of(path).find("Node", None, settings.name())
    except OSError as error:
        failed("preflight", f"couldn't validate the identity of the API Server: {error}")
    if node and is_ready(node):
        failed("kubelet-start", f'a Node with name "{settings.name()}" and status "Ready" already exists in the cluster.')
    kubeconfig.write(BOOTSTRAP, kubeconfig.read(path))
    write(settings.machine.get("caCertPath", AUTHORITY), kubeconfig.text(cluster, "certificate-authority") or "", 0o644)
    write("/var/lib/kubelet/config.yaml", parts.kubelet_settings(settings.address(), registerWithTaints=taints), 0o644)
    print("[kubelet-start] Starting the kubelet", flush=True)
    subprocess.run(["systemctl", "restart", "kubelet"], check=False)
    try:
        wait_until(lambda: os.path.exists(OWN), "error execution phase kubelet-start: timed out waiting for the condition", BOOTSTRAP_SECONDS)
    finally:
        os.unlink(BOOTSTRAP)
