"""Static pods, for the stand-ins for kubelet, k3s and crictl: a pod is one process.

Models kubernetes/kubernetes in what a migration can notice: every file whose name begins with no dot is a manifest; pods run on when the kubelet
stops; a pod whose manifest changes is started anew; one that ends comes back; one whose `hostPath` of type `Directory` is missing does not start.
"""

import contextlib
import glob
import json
import os
import signal
import subprocess
import time
from typing import Any, Callable, NamedTuple

import yaml

from cluster.machine import aside, log, read, write
from keeper.processes import session_of

STATE = "/run/stand-in/pods"
# A pod that ended comes back after so many seconds (a real one after 10 and more).
BACKOFF_SECONDS, LOOK_SECONDS = 1, 0.4
# What stands for the command of each image.
PROGRAMS = {
    "kube-apiserver": "/stand-ins/images/kube-apiserver",
    "kube-controller-manager": "/stand-ins/images/kube-controller-manager",
    "kube-scheduler": "/stand-ins/images/kube-controller-manager",
    "/container/tool/run": "/stand-ins/images/keepalived",
    "etcd": "/stand-ins/programs/etcd",
    "/kube-vip": "/stand-ins/images/kube-vip",
    "nginx": "/usr/sbin/nginx",
    "with-mounts": "/stand-ins/images/with-mounts",
}
# What images run whose manifest has no command (osixia/docker-keepalived v2.0.20, process.sh; docker-library/haproxy, docker-entrypoint.sh).
ENTRY_POINTS = {
    "osixia/keepalived": "keepalived -f /usr/local/etc/keepalived/keepalived.conf --dont-fork --log-console",
    "haproxy": "haproxy -W -db -f /usr/local/etc/haproxy/haproxy.cfg",
}


class Pod(NamedTuple):
    pid: int
    container: str
    manifest: str


def running() -> dict[str, Pod]:
    """What was started here, by this kubelet or the one before, by the name of its file."""
    pods = {os.path.basename(path).removesuffix(".json"): Pod(*json.loads(read(path))) for path in glob.glob(f"{STATE}/*.json")}
    return {name: pod for name, pod in pods.items() if session_of(pod.pid) == pod.pid}


def stop(pod: Pod) -> None:
    for number in (signal.SIGTERM, signal.SIGKILL):
        with contextlib.suppress(ProcessLookupError):
            (os.kill if number == signal.SIGTERM else os.killpg)(pod.pid, number)
        until = time.monotonic() + 5
        while session_of(pod.pid) == pod.pid and time.monotonic() < until:
            time.sleep(0.05)


def called(command: list[str]) -> tuple[str, list[str]]:
    """What to execute, and the command line under which it is seen: a script's begins with the name of what it stands for."""
    program = PROGRAMS[command[0]]
    with open(program, "rb") as file:
        first = file.readline(100)
    if not first.startswith(b"#!"):
        return program, [program, *command[1:]]
    interpreter, *options = first.decode().removeprefix("#!").split()
    return interpreter, [command[0], *options, program, *command[1:]]


def entry_point(spec: dict[str, Any]) -> list[str]:
    container, paths = spec["containers"][0], {volume["name"]: volume["hostPath"]["path"] for volume in spec["volumes"]}
    mounts = [f"{paths[each['name']]}:{each['mountPath']}" for each in container["volumeMounts"]]
    return ["with-mounts", *mounts, "--", *ENTRY_POINTS[container["image"].rpartition(":")[0]].split()]


def start(name: str, manifest: str) -> None:
    spec = yaml.safe_load(manifest)["spec"]
    container = spec["containers"][0]
    for mounted in (volume.get("hostPath", {}) for volume in spec.get("volumes", [])):
        if mounted.get("type") == "Directory" and not os.path.isdir(mounted["path"]):
            raise OSError(f"hostPath type check failed: {mounted['path']} is not a directory")
    command = container.get("command") or entry_point(spec)
    executable, arguments = called(command)
    own = {"IMAGE_TAG": container["image"].rpartition(":")[2], "PROGRAM_NAME": command[0], "PATH": os.environ["PATH"], "GOMAXPROCS": "1"}
    own |= {each["name"]: each["value"] for each in container.get("env", [])}
    os.makedirs(STATE, exist_ok=True)
    with open(f"{STATE}/{name}.log", "ab") as said:
        child = subprocess.Popen(arguments, executable=executable, stdin=subprocess.DEVNULL, stdout=said, stderr=said, start_new_session=True, env=own)
    aside(child.wait)
    write(f"{STATE}/{name}.json", json.dumps(Pod(child.pid, container["name"], manifest)))


def look(directories: set[str], last_seen: dict[str, float]) -> None:
    """Starts and stops what there is to start and stop."""
    wanted = {os.path.basename(path).removesuffix(".yaml"): read(path) for directory in directories for path in glob.glob(f"{directory}/*")}
    for name, pod in running().items():
        last_seen[name] = time.monotonic()
        if wanted.get(name) == pod.manifest:
            del wanted[name]
        else:
            stop(pod)
            del last_seen[name]
    for name, manifest in wanted.items():
        if manifest and time.monotonic() > last_seen.get(name, 0) + BACKOFF_SECONDS:
            last_seen[name] = time.monotonic()
            try:
                start(name, manifest)
            except (OSError, LookupError, TypeError, yaml.YAMLError) as error:
                log(f"the pod {name} does not start: {error!r}")


def watched(directories: set[str]) -> Callable[[], dict[str, str]]:
    """Looks for ever, beside whoever asks which manifests run: a kubelet that waits for its API server starts what that server needs all the same."""

    def watch(last_seen: dict[str, float]) -> None:
        while directories:
            look(directories, last_seen)
            time.sleep(LOOK_SECONDS)

    aside(watch, {})
    return lambda: {name: pod.manifest for name, pod in running().items()}
