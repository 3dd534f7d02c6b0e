"""How k3s takes its settings: flags of the unit, then config.yaml, then K3S_* of the environment.

Models pkg/configfilearg and pkg/cli/cmds of k3s-io/k3s: an unknown key or flag ends the program, so does a key of servers
on an agent; flags count before the files, later files (config.yaml.d) before earlier ones, files before the environment. Known are the keys that
plans and installers write, and those of the spec, which the compiler has held against the release.
"""

import glob
import os
import socket
import sys
from typing import Any, NoReturn

import yaml

from cluster.machine import own_address, read

Values = dict[str, Any]
CONFIG = "/etc/rancher/k3s/config.yaml"
BOTH = "token token-file node-name node-ip docker server data-dir node-label kubelet-arg kube-proxy-arg private-registry flannel-iface selinux"
SERVER = """datastore-endpoint datastore-cafile datastore-certfile datastore-keyfile https-listen-port tls-san disable cluster-cidr service-cidr
cluster-domain flannel-backend write-kubeconfig-mode cluster-init etcd-arg"""
LISTS = {"tls-san", "disable", "node-label", "node-ip", "kubelet-arg", "kube-proxy-arg", "etcd-arg"}
VARIABLES = {"K3S_TOKEN": "token", "K3S_TOKEN_FILE": "token-file", "K3S_URL": "server", "K3S_NODE_NAME": "node-name",
             "K3S_DATASTORE_ENDPOINT": "datastore-endpoint", "K3S_DATASTORE_CAFILE": "datastore-cafile",
             "K3S_DATASTORE_CERTFILE": "datastore-certfile", "K3S_DATASTORE_KEYFILE": "datastore-keyfile",
             "K3S_KUBECONFIG_MODE": "write-kubeconfig-mode", "K3S_CLUSTER_INIT": "cluster-init"}


def fatal(message: str) -> NoReturn:
    sys.exit(f'level=fatal msg="{message}"')


def flags(arguments: list[str], known: set[str]) -> Values:
    found: Values = {}
    rest = list(arguments)
    while rest:
        word = rest.pop(0)
        key, equals, value = word.removeprefix("--").partition("=")
        if not word.startswith("--") or key not in known:
            fatal(f"flag provided but not defined: {word}")
        given = value if equals else rest.pop(0) if rest and not rest[0].startswith("--") else True
        found[key] = [*found.get(key, []), *str(given).split(",")] if key in LISTS else given
    return found


def settings(role: str, arguments: list[str], of_the_spec: str) -> Values:
    known = set(f"{BOTH} {SERVER if role == 'server' else ''} {of_the_spec}".split())
    content: Values = {}
    for path in [CONFIG, *sorted(glob.glob(f"{CONFIG}.d/*.yaml"))]:
        content |= yaml.safe_load(read(path)) or {}
    for key, value in content.items():
        if key not in known:
            fatal(f"flag provided but not defined: -{key}")
        if key in LISTS and not isinstance(value, list):
            content[key] = str(value).split(",")
    variables = {key: os.environ[name] for name, key in VARIABLES.items() if key in known and os.environ.get(name)}
    merged: Values = {"node-name": socket.gethostname(), "node-ip": [own_address()]} | variables | content | flags(arguments, known)
    # One source of the token silences the others, in the same order.
    if any("token-file" in place and "token" not in place for place in (flags(arguments, known), content)):
        merged.pop("token", None)
    # Of two addresses the first is the one that everybody knows.
    return merged | {"node-ip": merged["node-ip"][0]}


def full_token(values: Values) -> str:
    """The token as it was given: in its full form, which pins the authority, or in its short one."""
    return str(values.get("token") or read(values.get("token-file", "")).strip())


def token(values: Values) -> str:
    """The password alone."""
    return full_token(values).rpartition(":")[2]
