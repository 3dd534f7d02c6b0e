"""The cluster before the plan, as the scripts of 2016 leave it: from plan.json alone. It is run once on the workstation.

etcd's programs lie on its machines already. Texts are in `parts.py`.
"""

import json
import os
import shlex
import sys

sys.path.insert(0, "/stand-ins")
from binaries import domeos, parts
from binaries.store import EtcdV2
from cluster import kubeconfig
from cluster.api import Api
from cluster.deployment import CLUSTER, SOURCE, address, on_each, put, run
from cluster.kubelet import STARTS, is_ready
from cluster.machine import url, wait_until

settings, etcd = CLUSTER["distribution"]["systemd"], CLUSTER["etcd"]
MEMBERS = [url(address(machine), etcd["clientPort"], "http") for machine in SOURCE["etcd"]]
SERVER = url(address(SOURCE["controlPlane"][0]), settings["apiServerPort"], "http")
NETWORK = {"Network": "172.24.0.0/13", "SubnetLen": 22, "Backend": {"Type": "vxlan", "VNI": 1}}


def programs(machine: str, names: list[str]) -> None:
    files = {f"{settings['binaryDirectory']}/{name}": parts.program(name, settings["version"], etcd["api"]) for name in names}
    if settings.get("flannel"):
        files[settings["flannel"]["binary"]] = parts.program("flanneld", settings["version"], etcd["api"])
    if "kubelet" in names:
        files["/usr/bin/dockerd"] = parts.program("dockerd", settings["version"], etcd["api"])
    put(machine, files, "0755")


def start_etcd() -> None:
    names = {machine: etcd["memberNames"].get(machine, machine) for machine in SOURCE["etcd"]}
    members = ",".join(f"{names[machine]}={url(address(machine), etcd['peerPort'], 'http')}" for machine in SOURCE["etcd"])
    for machine in SOURCE["etcd"]:
        put(machine, parts.etcd(f"{etcd['binaryDirectory']}/etcd", names[machine], address(machine), etcd, members))
        run(machine, f"mkdir -p {shlex.quote(etcd['dataDir'])}\nsystemctl daemon-reload\nsystemctl start --no-block etcd")
    if settings.get("flannel"):
        store, key = EtcdV2(list(MEMBERS)), f"{settings['flannel']['prefix']}/config"
        wait_until(lambda: store.write(key, json.dumps(NETWORK)), "etcd takes a write")


def start_flannel(machine: str) -> None:
    if settings.get("flannel"):
        name = settings["flannel"]["unit"]
        put(machine, parts.flannel(settings, MEMBERS))
        run(machine, f"systemctl daemon-reload\nsystemctl enable {name} 2>/dev/null\nsystemctl start --no-block {name}")


def start_master(machine: str) -> None:
    has_proxy = bool(settings.get("proxy"))
    programs(machine, ["kube-apiserver", "kube-controller-manager", "kube-scheduler", *(["kube-proxy"] if has_proxy else [])])
    start_flannel(machine)
    put(machine, parts.named(settings, SERVER) | parts.master(settings, MEMBERS, SERVER))
    run(machine, f"systemctl daemon-reload\nsystemctl start --no-block {settings['apiServer']['unit']}")
    # Who finds no API at its start ends, and systemd gives up after some starts.
    wait_until(lambda: Api([SERVER]).items("Namespace"), "the API serves")
    for part in ["controllerManager", "scheduler", *(["proxy"] if has_proxy else [])]:
        run(machine, f"systemctl start {settings[part]['unit']}")


def start_node(machine: str) -> None:
    programs(machine, ["kubelet", "kube-proxy"])
    start_flannel(machine)
    put(machine, parts.node(settings, machine, SERVER))
    if settings.get("flannel"):
        run(machine, "until [ -s /run/flannel/subnet.env ]; do sleep 0.2; done")
    units = f"{settings['kubelet']['unit']} {settings['nodeProxy']['unit']}"
    run(machine, f"systemctl daemon-reload\nsystemctl start docker\nuntil [ -s {STARTS} ]; do sleep 0.2; done\nsystemctl start --no-block {units}")


def fill(api: Api) -> None:
    """A pod on each node, by the name of its node: whoever takes its place has another name."""
    labels, container = {"app": "web"}, {"name": "web", "image": "web:1"}
    for node in SOURCE["workers"]:
        metadata = {"name": f"web-{node}", "namespace": "default", "labels": labels}
        api.create("Pod", {"metadata": metadata, "spec": {"nodeName": node, "containers": [container]}, "status": {"phase": "Pending"}})
    api.create("ReplicationController", parts.controller("web", "default", labels, len(SOURCE["workers"]), container))
    # DomeOS itself: its server beside a node's pods, and what it runs in the cluster.
    api.create("ReplicationController", domeos.watcher(SERVER))
    containers = json.dumps({"containers": {"4f1c0de0a5e1": "domeos-server"}, "images": []})
    put(SOURCE["workers"][0], {"/var/lib/docker-of-the-rehearsal.json": containers})
    for kind, item in parts.dns(settings, MEMBERS, SERVER) if settings.get("dns") else []:
        api.create(kind, item)


def main() -> None:
    start_etcd()
    for machine in SOURCE["controlPlane"]:
        start_master(machine)
    kubeconfig.write(os.path.expanduser("~/.kube/config"), kubeconfig.new(SERVER, "", "the-cluster", "operator", {}, "operator"))
    api = Api([SERVER])
    on_each(SOURCE["workers"], start_node)
    wait_until(lambda: len(api.items("Node")) == len(SOURCE["workers"]), "every node reports")
    if SOURCE["workers"]:
        fill(api)
        wait_until(lambda: len(api.items("Pod")) > len(SOURCE["workers"]) and all(map(is_ready, api.items("Pod"))), "every pod runs")


main()
