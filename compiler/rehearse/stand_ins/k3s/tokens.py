"""`k3s token create`, and the test of such a token. Models pkg/cli/token and pkg/kubeadm/token.go of k3s-io/k3s."""

import argparse
import re
import secrets

from api_server.kinds import of
from api_server.storage import Storage
from cluster import kubeconfig
from cluster.api import Api

FORM = re.compile(r"([a-z0-9]{6})\.([a-z0-9]{16})")


def create(arguments: list[str]) -> None:
    parser = argparse.ArgumentParser("k3s token create")
    for flag in ("--data-dir", "--ttl", "--description"):
        parser.add_argument(flag, default="")
    identifier, secret = secrets.token_hex(3), secrets.token_hex(8)
    given = {"token-id": identifier, "token-secret": secret, "description": parser.parse_args(arguments).description}
    metadata = {"name": f"bootstrap-token-{identifier}", "namespace": "kube-system"}
    data = {key: kubeconfig.encoded(value) for key, value in given.items()}
    Api.of("/etc/rancher/k3s/k3s.yaml").create("Secret", {"metadata": metadata, "type": "bootstrap.kubernetes.io/token", "data": data})
    print(f"{identifier}.{secret}")


def is_valid(storage: Storage, token: str) -> bool:
    parts = FORM.fullmatch(token)
    found = storage.get(of("Secret").key("kube-system", f"bootstrap-token-{parts[1]}")) if parts else None
    return bool(parts and found and found.value["data"]["token-secret"] == kubeconfig.encoded(parts[2]))
