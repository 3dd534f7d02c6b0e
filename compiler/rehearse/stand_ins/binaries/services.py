#!/usr/bin/python3 -B
"""The programs of a cluster of binaries besides its API server; `PROGRAM_NAME` says which one this is.

Models Kubernetes 1.2 to 1.19, coreos/flannel 0.5.5 and docker 1.10 in what a migration can notice. Whom a program uses is read at its start, and
counts until it ends. No packet goes through any of them.
"""

import contextlib
import ipaddress
import json
import os
import signal
import sys
import time
from typing import Callable

sys.path.insert(0, "/stand-ins")
from api_server.storage import Conflict
from binaries.store import EtcdV2
from cluster import flags
from cluster.api import Api
from cluster.controllers import MODERN, Controllers, work
from cluster.kubelet import STARTS, Kubelet, Node
from cluster.machine import become, log, own_address, read, write

# Five minutes in truth (`--pod-eviction-timeout`); a rehearsal is to see it.
EVICTION_SECONDS = 15
NAME, RELEASE = os.environ["PROGRAM_NAME"], os.environ["KUBERNETES_VERSION"]
HAS_LEASES = int(RELEASE.split(".")[1]) >= 14
Values = dict[str, str]


def master(values: Values) -> Api:
    if "master" not in values and "kubeconfig" not in values:
        flags.refuse("Neither --kubeconfig nor --master was specified")
    return Api([values["master"]]) if "master" in values else Api.of(values["kubeconfig"])


def for_ever(question: Callable[[], object]) -> None:
    while True:
        try:
            question()
            time.sleep(5)
        except OSError as error:
            log(error)
            time.sleep(1)


def controllers(values: Values) -> None:
    """`--leader-elect` is off: nothing keeps two from working at once. The controller manager does the work of the scheduler too."""
    api = master(values)
    try:
        api.items("Node")
    except OSError as error:
        flags.refuse(f"Failed to get supported resources from server: {error}")
    if NAME == "kube-controller-manager":
        work(Controllers(api, (*(MODERN if HAS_LEASES else ()), "ReplicationController"), EVICTION_SECONDS), "")


def proxy(values: Values) -> None:
    api = master(values)
    for_ever(lambda: api.items("Service"))


def kubelet(values: Values) -> None:
    """Of a list of `--api-servers` the first counts. Without any it runs, and nobody hears of the node."""
    if "kubeconfig" in values or "api-servers" in values:
        api = Api.of(values["kubeconfig"]) if "kubeconfig" in values else Api(values["api-servers"].split(",")[:1])
        Kubelet(api, Node(values.get("hostname-override") or os.uname().nodename, own_address(), RELEASE, has_lease=HAS_LEASES)).run()
    log("No api server defined - no node status update will be sent.")


def docker(values: Values) -> None:
    """Containers end with the daemon: its start is a new start for each of them."""
    if values.get("bip") == "":
        sys.exit("flannel gave no subnet: its file was not read")
    write(STARTS, str(int(read(STARTS) or 0) + 1))


def flannel(values: Values) -> None:
    store = EtcdV2(values.get("etcd-endpoints", "http://127.0.0.1:4001,http://127.0.0.1:2379").split(","))
    for_ever(lambda: lease_subnet(store, values.get("etcd-prefix", "/coreos.com/network")))


def lease_subnet(store: EtcdV2, prefix: str) -> None:
    """A machine that has a lease under its own address keeps its subnet."""
    network = json.loads(store.text(f"{prefix}/config") or "{}")
    if not network:
        raise OSError(f"Failed to retrieve network config: {prefix}/config: key not found")
    own = json.dumps({"PublicIP": own_address(), "BackendType": "vxlan"})
    held = [key for key, (holder, _) in store.texts(f"{prefix}/subnets").items() if holder == own]
    free = ipaddress.ip_network(network["Network"]).subnets(new_prefix=network["SubnetLen"])
    while not held:
        key = f"{prefix}/subnets/{str(next(free)).replace('/', '-')}"
        with contextlib.suppress(Conflict):
            store.write(key, own, ttl="86400", prevExist="false")
            held.append(key)
    subnet = ipaddress.ip_network(held[0].rpartition("/")[2].replace("-", "/"))
    text = f"FLANNEL_NETWORK={network['Network']}\nFLANNEL_SUBNET={subnet[1]}/{subnet.prefixlen}\nFLANNEL_MTU=1450\nFLANNEL_IPMASQ=false\n"
    write("/run/flannel/subnet.env", text, 0o644)


become(NAME)
# flannel has Go's own package flag: one dash or two.
words = [f"--{word.lstrip('-')}" if NAME == "flanneld" and word.startswith("-") else word for word in sys.argv[1:]]
{"kube-proxy": proxy, "kubelet": kubelet, "dockerd": docker, "flanneld": flannel}.get(NAME, controllers)(flags.read(words))
signal.pause()
