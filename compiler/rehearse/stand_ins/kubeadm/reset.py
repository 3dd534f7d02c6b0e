"""`kubeadm reset`: its phases, and what each takes away from a machine.

Models cmd/kubeadm/app/cmd/reset.go and cmd/phases/reset of kubernetes/kubernetes by release, the harm included: it knows nothing of a member
of an external etcd that runs beside it.
"""

import os
import shutil
import subprocess
import sys

import yaml

from cluster import static_pods
from cluster.machine import read

KUBE = "/etc/kubernetes"
# The default of `etcd.local.dataDir`, and of `--cert-dir`: where the cluster says that its certificates lie does not count.
ETCD_DATA, CERTIFICATES = "/var/lib/etcd", f"{KUBE}/pki"
# Directory: the first release that leaves it (kubernetes/kubernetes#83950, #110022).
LEFT_SINCE = {"/etc/cni/net.d": 17, "/var/lib/cni": 25, "/var/run/kubernetes": 25, "/var/lib/dockershim": 25}


def run(flags: dict[str, str], release: int) -> None:
    """`release` is the minor number of kubeadm's own."""
    phases = {"preflight": preflight, "remove-etcd-member": remove_etcd_member, "cleanup-node": clean_up_node}
    skipped = [name for name in flags.get("skip-phases", "").split(",") if name]
    for name in skipped:
        # #105888 took this one away, which changes nothing that a plan can notice.
        if name not in phases and not (name == "update-cluster-status" and release < 23):
            sys.exit(f"invalid phase name: {name}")
    for name, phase in phases.items():
        if name not in skipped:
            phase(flags, release)


def preflight(flags: dict[str, str], _: int) -> None:
    if "force" not in flags:
        print("[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.", file=sys.stderr)
        print("[reset] Are you sure you want to proceed? [y/N]: ", end="", flush=True)
        if sys.stdin.readline().strip().lower() not in ("y", "yes"):
            sys.exit("error execution phase preflight: aborted reset operation")
    print("[preflight] Running pre-flight checks")


def remove_etcd_member(_: dict[str, str], release: int) -> None:
    """Where etcd is external, the configuration has no directory, and the manifest is asked. Since v1.26 (#110972) a machine without one is taken
    for a machine with a member in the default directory."""
    manifest = read(f"{KUBE}/manifests/etcd.yaml")
    directory = ETCD_DATA if release >= 26 else None
    if manifest:
        volumes = yaml.safe_load(manifest)["spec"].get("volumes", [])
        directory = next((volume["hostPath"]["path"] for volume in volumes if volume["name"] == "etcd-data"), None)
    if directory is None:
        print("[reset] No etcd config found. Assuming external etcd\n[reset] Please, manually reset etcd to prevent further issues")
    elif os.path.isdir(directory) and os.listdir(directory):
        empty(directory)
        print(f"[reset] Deleted contents of the etcd data directory: {directory}")


def clean_up_node(flags: dict[str, str], release: int) -> None:
    print("[reset] Stopping the kubelet service")
    subprocess.run(["systemctl", "stop", "kubelet"], check=False)
    for pod in static_pods.running().values():
        static_pods.stop(pod)
    directories = [f"{KUBE}/manifests", "/var/lib/kubelet", flags.get("cert-dir", CERTIFICATES), *(path for path, left in LEFT_SINCE.items() if release < left)]
    if "cleanup-tmp-dir" in flags:
        directories.append(f"{KUBE}/tmp")
    print(f"[reset] Deleting contents of directories: [{' '.join(directories)}]")
    for directory in directories:
        empty(directory)
    names = ["admin", *(["super-admin"] if release >= 29 else []), "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler"]
    files = [f"{KUBE}/{name}.conf" for name in names]
    print(f"[reset] Deleting files: [{' '.join(files)}]")
    for file in files:
        if os.path.lexists(file):
            os.unlink(file)


def empty(directory: str) -> None:
    """Everything in it goes, whoever made it; the directory stays."""
    if not os.path.isdir(directory):
        return
    for entry in os.scandir(directory):
        if entry.is_dir(follow_symlinks=False):
            shutil.rmtree(entry.path)
        else:
            os.unlink(entry.path)
