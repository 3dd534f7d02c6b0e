"""Kubeconfigs: whom they lead to, and with which certificate. Does not know what is asked there.

Models k8s.io/client-go tools/clientcmd: clusters, contexts and users are lists of names; data counts before files.
"""

import base64
import os
import ssl
import tempfile
from typing import Any, Optional

import yaml

from cluster import machine

LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
Config = dict[str, Any]


class Broken(Exception):
    pass


def read(path: str) -> Config:
    with open(path, encoding="utf-8") as file:
        return yaml.load(file, LOADER) or {}


def write(path: str, config: Config) -> None:
    """Keeps the mode of a file that is there: a kubeconfig is a secret."""
    mode = os.stat(path).st_mode & 0o777 if os.path.exists(path) else 0o600
    machine.write(path, yaml.safe_dump(config, width=1000000), mode)


def new(server: str, authority: str, cluster: str, user: str, credentials: Config, context: str = "") -> Config:
    """`credentials` are what stands under the user's name. Plain HTTP needs no authority."""
    context = context or f"{user}@{cluster}"
    trusted = {"certificate-authority-data": encoded(authority)} if authority else {}
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "preferences": {},
        "current-context": context,
        "clusters": [{"name": cluster, "cluster": trusted | {"server": server}}],
        "contexts": [{"name": context, "context": {"cluster": cluster, "user": user}}],
        "users": [{"name": user, "user": credentials}],
    }


def certified(certificate: str, key: str) -> Config:
    """A user with a certificate."""
    return {"client-certificate-data": encoded(certificate), "client-key-data": encoded(key)}


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def named(config: Config, kind: str, name: str) -> Config:
    for each in config.get(kind) or []:
        if each["name"] == name:
            found: Config = each[kind.removesuffix("s")]
            return found
    raise Broken(f'error: {kind.removesuffix("s")} "{name}" does not exist')


def change(config: Config, kind: str, name: str, values: Config) -> None:
    """As `kubectl config set-cluster` and its like: one that is not there is made, and what is not named stays."""
    content = config.setdefault(kind, [])
    for each in content:
        if each["name"] == name:
            each[kind.removesuffix("s")].update(values)
            return
    content.append({"name": name, kind.removesuffix("s"): values})


def current(config: Config) -> tuple[Config, Config]:
    """(cluster, user) of the current context. A user that has no name is nobody."""
    if not config.get("current-context"):
        raise Broken("error: current-context must exist in order to minify")
    context = named(config, "contexts", config["current-context"])
    return named(config, "clusters", context["cluster"]), named(config, "users", context["user"]) if context.get("user") else {}


def text(holder: Config, key: str) -> Optional[str]:
    """What lies in `KEY-data`, or in the file that `KEY` names."""
    if holder.get(f"{key}-data"):
        return base64.b64decode(holder[f"{key}-data"]).decode()
    if holder.get(key):
        with open(holder[key], encoding="utf-8") as file:
            return file.read()
    return None


def tls(cluster: Config, user: Config) -> ssl.SSLContext:
    """Trusts the cluster's authority alone, and shows the user's certificate."""
    context = ssl.create_default_context(cadata=text(cluster, "certificate-authority"))
    certificate, key = text(user, "client-certificate"), text(user, "client-key")
    if certificate:
        with tempfile.NamedTemporaryFile("w") as file:
            file.write(certificate + (key or ""))
            file.flush()
            context.load_cert_chain(file.name)
    return context
