"""The servers before the plan, as an earlier run of ocboot left them, and ocboot itself where the spec says that it is unpacked."""

import sys

import yaml

sys.path.insert(0, "/stand-ins")
from api_server.storage import Object
from cluster import kubeconfig
from cluster.api import Api
from cluster.deployment import CLUSTER, ORDER, PLAN, SOURCE, address, put, run
from cluster.machine import url, wait_until
from cluster.workloads import workload
from ocboot.run import APPLIED, TOKEN, install, on, set_up_cloud

K3S = CLUSTER["distribution"]["k3s"]
OCBOOT, VIRTUAL_IP = K3S["ocboot"], CLUSTER["virtualIp"]["address"].partition("/")[0]
# Keys of ocboot's configuration, and those of plan.json.
KEYS = """onecloud_version:onecloudVersion image_repository:imageRepository db_host:databaseHost db_port:databasePort db_user:databaseUser as_host:asHost
enable_minio:enableMinio pod_network_cidr:pods service_cidr:services service_dns_domain:domain region:region zone:zone"""
ROLES = "onecloud/roles/primary-master-node"
# What plans look for in its files: its k3s, its token, whether it follows `enable_ipip`, whether it quotes the password.
UNPACKED = {
    "ocboot.sh": '#!/bin/sh\nexec /stand-ins/ocboot/run.py "$@"\n',
    "run.py": "# See compiler/rehearse/notes/ocboot.md.\n",
    "lib/k3s.py": f'RELEASE = "{K3S["version"]}"\n',
    "lib/ocboot.py": f'TOKEN = "{TOKEN}"\n',
    f"{ROLES}/setup_k3s/templates/calico.yaml.j2": "calico_backend: as enable_ipip is defined\n",
    f"{ROLES}/setup_cloud/templates/onecloud-manifests.yaml.j2": ' password: "quoted"\n',
}


def server(machine: str) -> Object:
    own = {"hostname": machine, "port": PLAN["machines"][machine]["ssh"]["port"], "node_ip": address(machine), "db_password": ORDER["password"]}
    shared = {"controlplane_host": VIRTUAL_IP, "controlplane_port": 6443, "high_availability": True}
    return own | shared | {key: OCBOOT[name] for key, name in (pair.split(":") for pair in KEYS.split())}


def main() -> None:
    site = OCBOOT.get("runsOn", "workstation")
    put(site, {f"{OCBOOT['directory']}/{path}": text for path, text in UNPACKED.items()}, "0755")
    if path := OCBOOT["databasePassword"].get("file"):
        put(site, {path: f"{ORDER['password']}\n"}, "0600")
    primary = server(ORDER["primary"])
    install(primary, primary, primary)
    api = Api([url(VIRTUAL_IP, 6443)], kubeconfig.tls(*kubeconfig.current(yaml.safe_load(on(primary, "cat /etc/rancher/k3s/k3s.yaml")))), TOKEN)
    wait_until(lambda: api.items("Node"), "the API serves at the virtual IP")
    for machine in SOURCE["controlPlane"]:
        if machine != ORDER["primary"]:
            install(server(machine), primary, primary)
        # Somebody has given it swap since, which the next run takes away.
        run(machine, "echo '/swap.img none swap sw 0 0' >>/etc/fstab")
    api.create("Namespace", {"metadata": {"name": "onecloud"}})
    set_up_cloud(primary, OCBOOT["productVersion"])
    on(primary, f"rm {APPLIED}")
    api.create("IPPool", {"metadata": {"name": "default-ipv4-ippool"}, "spec": {"cidr": OCBOOT["pods"], "ipipMode": "Always", "vxlanMode": "Never"}})
    api.create("ConfigMap", {"metadata": {"name": "calico-config", "namespace": "kube-system"}, "data": {"calico_backend": "bird"}})
    api.create("DaemonSet", workload("calico-node", 0, {}, "kube-system"))
    api.create("Deployment", workload("kube-dns", 1, {"hostNetwork": True, "container": {"ports": [{"hostPort": 53}]}}, "kube-system"))


main()
