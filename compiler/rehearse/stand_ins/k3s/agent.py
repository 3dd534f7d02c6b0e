"""`k3s agent` of the rehearsal: see the program `k3s` for what it models.

Models pkg/agent/loadbalancer: the configured address counts for the first contact; afterwards the agent knows every server that is published, keeps
them in k3s-agent-load-balancer.json, and tries the configured address last.
"""

import json
import os
import ssl
import time
import urllib.parse

from cluster.api import Api
from cluster.kubelet import Kubelet
from cluster.machine import log, read, url, write
from k3s import tokens
from k3s.nodes import node, notify_ready, own_password
from k3s.settings import Values, fatal, token

KNOWN = f"{os.environ['K3S_DATA_DIR']}/agent/etc/k3s-agent-load-balancer.json"
# An agent that has joined with a bootstrap token uses this from then on.
CREDENTIAL = f"{os.environ['K3S_DATA_DIR']}/agent/client-kubelet.key"


def admitted(servers: list[str], values: Values) -> Api:
    """Believes the first server that answers about the authority, and shows its password."""
    question = urllib.parse.urlencode({"name": values["node-name"], "password": own_password()})
    while True:
        try:
            authority = Api(servers, ssl._create_unverified_context()).ask("GET", "/cacerts")
            context = ssl.create_default_context(cadata=authority)
            answer = Api(servers, context, read(CREDENTIAL) or token(values)).ask("GET", f"/v1-k3s/serving-kubelet.crt?{question}")
            if tokens.FORM.fullmatch(token(values)):
                write(CREDENTIAL, answer["credential"])
            return Api(servers, context, read(CREDENTIAL) or token(values))
        except OSError as error:
            log(error)
            time.sleep(0.5)


def learn_servers(api: Api, configured: str) -> None:
    published = api.find("Endpoints", "default", "kubernetes") or {}
    known = [url(address["ip"], subset["ports"][0]["port"]) for subset in published.get("subsets", []) for address in subset["addresses"]]
    write(KNOWN, json.dumps(known))
    api.servers.urls = sorted([*known, configured], key=api.servers.urls[0].__ne__)


def run(release: str, values: Values) -> None:
    if not values.get("server", "").startswith("https://") or not token(values):
        fatal("--server and --token are required")
    api = admitted([*json.loads(read(KNOWN) or "[]"), values["server"]], values)
    Kubelet(api, node("agent", values, release)).run(notify_ready, lambda: learn_servers(api, values["server"]))
