"""The files of the etcd inside `k3s server`: its certificates, and its settings. Who it talks to is decided elsewhere.

Models pkg/daemons/control/deps and pkg/etcd of k3s-io/k3s in names and in what the certificates hold.
"""

import os

import yaml

from cluster import signing
from cluster.machine import url

DATA = f"{os.environ['K3S_DATA_DIR']}/server"
TLS, DB = f"{DATA}/tls/etcd", f"{DATA}/db/etcd"
AUTHORITIES = [f"{name}.{kind}" for name in ("server-ca", "peer-ca") for kind in ("crt", "key")]


def client_files():
    return [f"{TLS}/{name}" for name in ("server-ca.crt", "client.crt", "client.key")]


def make_authorities():
    """Those that somebody put there before the first start are used as they are."""
    for name in ("server-ca", "peer-ca"):
        if not os.path.exists(f"{TLS}/{name}.crt"):
            signing.save(f"{TLS}/{name}", signing.new_authority(f"etcd-{name}"))


def make_certificates(address):
    names = ["localhost", "127.0.0.1", "::1", address]
    for name, authority in (("server-client", "server-ca"), ("client", "server-ca"), ("peer-server-client", "peer-ca")):
        signing.save(f"{TLS}/{name}", signing.signed(f"/CN=etcd-{name}", signing.load(f"{TLS}/{authority}"), "serverAuth,clientAuth", names))


def configuration(values, name, cluster, state):
    address = values["node-ip"]
    listen = lambda port: ",".join([url("127.0.0.1", port), url(address, port)])
    files = lambda name, authority: {"cert-file": f"{TLS}/{name}.crt", "key-file": f"{TLS}/{name}.key", "client-cert-auth": True, "trusted-ca-file": f"{TLS}/{authority}.crt"}
    own = {"name": name, "data-dir": DB, "listen-client-urls": listen(2379), "advertise-client-urls": url(address, 2379), "listen-peer-urls": listen(2380),
           "initial-advertise-peer-urls": url(address, 2380), "initial-cluster": cluster, "initial-cluster-state": state, "initial-cluster-token": "etcd-cluster",
           "client-transport-security": files("server-client", "server-ca"), "peer-transport-security": files("peer-server-client", "peer-ca"),
           # Half of k3s's own, so that the world is not slower than it need be.
           "heartbeat-interval": 250, "election-timeout": 2500, "listen-metrics-urls": "http://127.0.0.1:2381",
           # With a file of settings it is off, unlike with flags (etcd 3.4).
           "enable-grpc-gateway": True}
    for argument in values.get("etcd-arg", []):
        key, _, value = argument.partition("=")
        own[key] = yaml.safe_load(value)
    return own
