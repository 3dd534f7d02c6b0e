"""A node of k3s: what it says of itself, its password, and what its deletion takes along.

Models k3s-io/k3s pkg/nodepassword (the hash of a node's password lies in the secret `NODE.node-password.k3s`), pkg/node/controller.go and
pkg/etcd/member_controller.go: each holds a node by a finalizer until it has removed what belongs to the node.
"""

import hashlib
import json
import os
import socket
import time
from typing import Optional

from api_server.etcd import Etcd
from api_server.kinds import of
from api_server.storage import Object, Storage, Unreachable
from cluster.api import Api
from cluster.kubelet import Node
from cluster.machine import log, read, write
from k3s.settings import Values

PASSWORD, FINALIZER = "/etc/rancher/node/password", "wrangler.cattle.io/"
MEMBER = "etcd.k3s.cattle.io/node-name"
# A real controller may lag behind for longer; nothing may live on being served at once.
A_MOMENT_SECONDS, TICK_SECONDS = 0.5, 1


def notify_ready() -> None:
    address = os.environ.get("NOTIFY_SOCKET")
    if address:
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as channel:
            channel.sendto(b"READY=1", address)


def own_password() -> str:
    if not os.path.exists(PASSWORD):
        write(PASSWORD, os.urandom(16).hex())
    return read(PASSWORD).strip()


def arguments(role: str, values: Values) -> str:
    """As pkg/nodeconfig notes them: each value behind its option, and no secret."""
    found = [role]
    for key, value in values.items():
        for each in value if isinstance(value, list) else [value]:
            found += [f"--{key}"] + ([] if each is True else ["********" if key == "token" else str(each)])
    return json.dumps(found, separators=(",", ":"))


def node(role: str, values: Values, release: str, member: Optional[str] = None) -> Node:
    """`member` is the name of its etcd, where it has one."""
    roles = [] if role == "agent" else ["control-plane", "master"] + (["etcd"] if member else [])
    annotations = {"k3s.io/node-args": arguments(role, values)}
    if member:
        annotations |= {MEMBER: member, "etcd.k3s.cattle.io/node-address": values["node-ip"]}
    finalizers = [f"{FINALIZER}node"] + ([f"{FINALIZER}managed-etcd-controller"] if member else [])
    labels = {f"node-role.kubernetes.io/{each}": "true" for each in roles} | dict(label.partition("=")[::2] for label in values.get("node-label", []))
    return Node(values["node-name"], values["node-ip"], release, labels, annotations, finalizers=finalizers)


def secret(name: str) -> str:
    return of("Secret").key("kube-system", f"{name}.node-password.k3s")


def refused(storage: Storage, name: str, password: str) -> Optional[str]:
    """Why a machine may not be the node of this name. The first that comes sets the password."""
    digest = hashlib.sha256(password.encode()).hexdigest()
    known = storage.get(secret(name))
    if known and known.value["data"]["hash"] != digest:
        return (
            "Node password rejected, duplicate hostname or contents of '/etc/rancher/node/password' may not match server node-passwd entry, "
            f"try enabling a unique node name with the --with-node-id flag (unable to verify password for node {name}: hash does not match)"
        )
    if not known:
        metadata = {"name": f"{name}.node-password.k3s", "namespace": "kube-system", "uid": f"password-of-{name}"}
        storage.put(secret(name), {"metadata": metadata, "type": "Opaque", "data": {"hash": digest}})
    return None


def members(etcd: Etcd) -> list[Object]:
    found: list[Object] = etcd.call("/v3/cluster/member/list", {})["members"]
    return found


def promote(etcd: Etcd) -> None:
    """For ever, on each server: learners that have caught up get a vote. etcd refuses the others, and is asked again."""
    while True:
        time.sleep(TICK_SECONDS)
        try:
            for member in members(etcd):
                if member.get("isLearner") and member.get("name"):
                    etcd.call("/v3/cluster/member/promote", {"ID": member["ID"]})
        except Unreachable as error:
            log(f"Failed to promote: {error}")


def release(api: Api, etcd: Etcd) -> None:
    """Removes what belongs to nodes that are deleted, and lets go of them."""
    for item in api.items("Node"):
        metadata = item["metadata"]
        if not metadata.get("deletionTimestamp"):
            continue
        time.sleep(A_MOMENT_SECONDS)
        own = metadata.get("annotations", {}).get(MEMBER)
        for member in members(etcd) if own else []:
            if member.get("name") == own:
                log(f"Removing etcd member {own} from cluster due to node delete")
                etcd.call("/v3/cluster/member/remove", {"ID": member["ID"]})
        etcd.delete(secret(metadata["name"]))
        others = [each for each in metadata["finalizers"] if not each.startswith(FINALIZER)]
        api.patch("Node", None, metadata["name"], {"metadata": {"finalizers": others or None}})
