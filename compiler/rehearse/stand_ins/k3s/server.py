"""`k3s server` of the rehearsal: see the program `k3s` for what it models."""

import contextlib
import hashlib
import ipaddress
import os
import signal
import subprocess
import time
from typing import Optional

from api_server.endpoints import Published
from api_server.etcd import Etcd
from api_server.first import make_namespaces
from api_server.kinds import served
from api_server.messages import Answer, Refused, Request
from api_server.routes import EVENTS, WITNESS, Routes
from api_server.server import certified, listen
from api_server.storage import Conflict, Unreachable
from cluster import controllers, kubeconfig, signing, static_pods
from cluster.api import Api
from cluster.kubelet import Kubelet
from cluster.machine import aside, log, place, read, url, wait_until, write
from k3s import etcd, nodes, tokens
from k3s.settings import Values, fatal, full_token, token

DATA = f"{os.environ['K3S_DATA_DIR']}/server"
KUBECONFIG, SERVING = "/etc/rancher/k3s/k3s.yaml", f"{DATA}/tls/serving"
# A real server needs 8 s and more from its start to its first answer; a plan must not live on being served at once.
STARTUP_SECONDS = 2
# k3s starts the kubelet when the API server is ready (pkg/executor/embed/embed.go), so a new node registers some seconds after that.
REGISTRATION_SECONDS = 4


def bootstrap(store: Etcd, password: str) -> tuple[str, str]:
    """The cluster's authority out of the datastore; the first server puts it there."""
    own = "/bootstrap/" + hashlib.sha256(password.encode()).hexdigest()[:12]
    found = store.under("/bootstrap/")
    if found and (not password or own not in found):
        fatal("starting kubernetes: preparing server: bootstrap data already found and encrypted with different token")
    if not found:
        with contextlib.suppress(Conflict):
            store.put(own, {"authority": signing.new_authority("k3s-server-ca")}, expected=0)
    certificate, key = store.under("/bootstrap/")[own]["authority"]
    signing.save(f"{DATA}/tls/server-ca", (certificate, key))
    write(f"{DATA}/cred/passwd", "rehearsal\n")
    write(f"{DATA}/token", f"K10{hashlib.sha256(certificate.encode()).hexdigest()}::server:{password}\n")
    return certificate, key


class Supervisor(Routes):
    """What k3s serves at the port of the API besides the API itself (pkg/server/router.go)."""

    store: Etcd
    values: Values
    # In place of the client certificate of an agent.
    credential: str

    def is_open(self, request: Request) -> bool:
        """`anonymous-auth=false` (pkg/daemons/control/server.go): not even /readyz."""
        return request.path in ("/ping", "/cacerts", EVENTS) or WITNESS in request.options

    def answer(self, request: Request) -> Answer:
        if request.path == "/ping":
            return Answer("pong", content_type="text/plain")
        if request.path == "/cacerts":
            return Answer(read(f"{DATA}/tls/server-ca.crt"), content_type="text/plain")
        if request.path == "/v1-k3s/server-bootstrap":
            return Answer(etcd.given_to_servers(self.values))
        if request.path == "/db/info":
            return Answer({"members": nodes.members(self.store)})
        if request.path == "/v1-k3s/serving-kubelet.crt":
            refusal = nodes.refused(self.storage, request.options["name"], request.options["password"])
            if refusal:
                raise Refused(403, "Forbidden", refusal)
            return Answer({"credential": self.credential})
        return super().answer(request)


def is_embedded(values: Values) -> bool:
    """Data on disk count before every flag (pkg/cluster/managed.go); then an endpoint; without one, `cluster-init` or `server`."""
    if etcd.is_initialized():
        return True
    if "datastore-endpoint" in values:
        if os.path.exists(f"{DATA}/db/etcd"):
            fatal("the stand-in refuses: with server/db/etcd on disk, k3s ignores its datastore endpoint")
        if values.get("cluster-init"):
            fatal("the stand-in refuses: k3s ignores cluster-init beside a datastore endpoint")
        return False
    return bool(values.get("cluster-init") or values.get("server"))


def connect(values: Values) -> Etcd:
    endpoints = values.get("datastore-endpoint", "").split(",")
    for endpoint in endpoints:
        if not endpoint.startswith(("http://", "https://")):
            fatal(f"the stand-in refuses the datastore {endpoint!r}: k3s would silently use sqlite")
    return Etcd(endpoints, [values.get(f"datastore-{file}") for file in ("cafile", "certfile", "keyfile")])


def open_datastore(values: Values) -> tuple[Etcd, Optional[str]]:
    """The datastore, and the name of this server's own member of it. An etcd of its own is waited for as long as it runs."""
    if is_embedded(values):
        member, child, store = etcd.begin(values, full_token(values))
        signal.signal(signal.SIGTERM, lambda *_: etcd.end(child))
    else:
        member, store = None, connect(values)
    wait_until(lambda: store.below("/bootstrap/"), "starting kubernetes: preparing server", float("inf") if member else 10)
    return store, member


def service_addresses(values: Values) -> list[str]:
    """Where kube-proxy uses IPVS, the address of the Service `kubernetes` is one of each node's own. Here it leads to that node's server."""
    if "proxy-mode=ipvs" not in values.get("kube-proxy-arg", []):
        return []
    networks = values.get("service-cidr", "10.43.0.0/16")
    address = str(ipaddress.ip_network((networks if isinstance(networks, list) else networks.split(","))[0])[1])
    subprocess.run(["ip", "route", "replace", "local", address, "dev", "lo"], check=True)
    return [address]


def serve(release: str, values: Values, store: Etcd, not_before: float) -> None:
    authority = bootstrap(store, token(values))
    administrator = hashlib.sha256(authority[1].encode()).hexdigest()[:32]
    port, address, services = int(values.get("https-listen-port", 6443)), values["node-ip"], service_addresses(values)
    kubeconfig.write(KUBECONFIG, kubeconfig.new(url("127.0.0.1", port), authority[0], "default", "default", {"token": administrator}, "default"))
    make_namespaces(store, authority[0])
    routes = Supervisor(store, release, served(extensions(values)), place(address, port))
    routes.store, routes.values, routes.credential = store, values, administrator
    signing.save(SERVING, signing.signed("/CN=k3s", authority, "serverAuth", [address, "127.0.0.1", *services, *values.get("tls-san", [])]))
    signing.save(f"{DATA}/tls/client-admin", signing.signed("/O=system:masters/CN=system:admin", authority, "clientAuth"))
    static, tls = (token(values), administrator), certified(f"{SERVING}.crt", f"{SERVING}.key", f"{DATA}/tls/server-ca.crt")
    time.sleep(max(0, not_before - time.monotonic()))
    for each in {port, 443} if services else {port}:
        listen(each, routes, lambda request: request.token in static or request.is_certified or tokens.is_valid(store, request.token), tls)
    aside(Published(store, address, port).keep)


def own_refusal(store: Etcd, name: str) -> Optional[str]:
    """A member that is removed meanwhile stops responding. The thread that follows it ends the server, with the reason."""
    try:
        return nodes.refused(store, name, nodes.own_password())
    except Unreachable as error:
        return f"waiting for etcd: {error}"


def run(release: str, values: Values) -> None:
    not_before = time.monotonic() - time.process_time() + STARTUP_SECONDS
    store, member = open_datastore(values)
    serve(release, values, store, not_before)
    api = Api.of(KUBECONFIG)
    aside(controllers.work, controllers.Controllers(api), "k3s", lambda: nodes.release(api, store))
    if member:
        aside(nodes.promote, store)
    while refusal := own_refusal(store, values["node-name"]):
        log(refusal)
        time.sleep(1)
    if api.find("Node", None, values["node-name"]) is None:
        time.sleep(REGISTRATION_SECONDS)
    manifests = {each.partition("=")[2] for each in values.get("kubelet-arg", []) if each.startswith("pod-manifest-path=")}
    Kubelet(api, nodes.node("server", values, release, member), static_pods.watched(manifests)).run(nodes.notify_ready)


def extensions(values: Values) -> list[str]:
    """ocboot installs Calico and its own operator."""
    return ["crd.projectcalico.org", "onecloud.yunion.io"] if values.get("flannel-backend") == "none" else []
