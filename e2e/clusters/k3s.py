"""k3s clusters, installed by install.sh with the flags in the unit, as the quick start of docs.k3s.io does it.

The install script is not left on any machine, and no machine has etcdctl.
"""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from ..lab import containers, programs
from ..lab.containers import Image, Layer
from ..lab.machines import Lab, Machine, eventually, execute
from .cluster import Cluster, deploy_workload, key_lines
from .etcd import Etcd

# flannel, CoreDNS, ServiceLB and local-path run. Traefik needs a chart from the internet.
DISABLED = ["metrics-server", "traefik"]
TLS = "/var/lib/rancher/k3s/server/tls"
EMBEDDED_ETCDCTL = f"--cacert {TLS}/etcd/server-ca.crt --cert {TLS}/etcd/client.crt --key {TLS}/etcd/client.key"
REGISTRIES = "mirrors:\n" + "".join(f"  {name}: {{endpoint: ['http://registry.test:5000']}}\n" for name in ("docker.io", "lab.test"))


@dataclass
class Release:
    binary: Path
    install_script: Path
    version: str
    image: Path
    registry: Path
    # The pause image and that of the workload, for `docker load`.
    archive: bytes


def release() -> Release:
    binary, script = programs.given("REPLANK_E2E_K3S"), programs.given("REPLANK_E2E_K3S_INSTALL")
    version, base = execute(binary, "--version").split()[2], programs.debian()
    pause = re.findall(r'--pause-image.*default: "([^"]+)"', execute(binary, "agent", "--help"))[0]
    images = [containers.pause(base, f"docker.io/{pause.removeprefix('docker.io/')}"), containers.tools(base)]

    def push(registry: Path) -> None:
        for image in [*images, *_add_ons(base)]:
            image.push(registry)

    programs.given("REPLANK_E2E_PROGRAMS")
    registry = programs.cached(f"registries/k3s-{version}-with-add-ons", push)
    return Release(binary, script, version, base, registry, containers.saved(images))


def _add_ons(root: Path) -> list[Image]:
    """With the names that the manifests of k3s v1.36 have."""
    balancer, rancher = Layer(root).with_busybox().with_iptables(), "docker.io/rancher/"
    balancer.files["/usr/bin/entry"] = programs.current("klipper-lb")
    # That script chooses the legacy program if nf_tables is built into the kernel.
    balancer.links["/usr/sbin/xtables-legacy-multi"] = "xtables-nft-multi"
    provisioner = Layer(root).with_go_program(programs.current("local-path-provisioner"), "/usr/bin/local-path-provisioner")
    return [
        Image(rancher + "klipper-lb:v0.4.17", balancer, ["sh", "/usr/bin/entry"]),
        Image(rancher + "local-path-provisioner:v0.0.37", provisioner),
        Image(rancher + "mirrored-library-busybox:1.37.0", Layer(root).with_busybox()),
        containers.program(root, rancher + "mirrored-coredns-coredns:1.14.6", programs.addons() / "bin/coredns", "/coredns"),
    ]


def set_name_server(machine: Machine) -> None:
    """Without one, k3s gives CoreDNS a public name server."""
    machine.write("/etc/resolv.conf", f"nameserver {machine.lab.workstation.address}\noptions timeout:1 attempts:1\n")


def add_workstation(lab: Lab, version: Release, address: str) -> None:
    lab.add_workstation(address, version.image, version.registry)
    lab.workstation.write("/usr/local/bin/kubectl", version.binary.read_bytes(), "0755")


def install(machine: Machine, version: Release, variables: str, arguments: str) -> None:
    set_name_server(machine)
    machine.write("/etc/rancher/k3s/registries.yaml", REGISTRIES)
    machine.write("/usr/local/bin/k3s", version.binary.read_bytes(), "0755")
    machine.run(f"INSTALL_K3S_SKIP_DOWNLOAD=true {variables} sh -s - {arguments}", stdin=version.install_script.read_bytes())


def wait_until_ready(server: Machine, node: Machine) -> None:
    eventually(lambda: server.run(f"k3s kubectl wait --for=condition=Ready node/{node.name} --timeout=10s"))


def join_with_bootstrap_token(version: Release, server: Machine, agent: Machine, address: str) -> None:
    """The token is deleted afterwards, as when it has expired."""
    token = server.run("k3s token create").strip()
    install(agent, version, f"K3S_URL=https://{address}:6443 K3S_TOKEN={token}", "")
    wait_until_ready(server, agent)
    server.run(f"k3s token delete {token.split('::')[-1]}")


def finish(first: Machine, url: str, token: str, etcdctl_options: str, tls: str = TLS) -> Cluster:
    lab = first.lab
    lab.workstation.write("/root/.kube/config", re.sub(r"https://127\.0\.0\.1:\d+", url, first.run("cat /etc/rancher/k3s/k3s.yaml")), "0600")
    deploy_workload(lab)
    eventually(lambda: lab.kubectl("-n kube-system wait --for=condition=Available deployments --all --timeout=30s"))
    return Cluster(lab, etcdctl_options, [token, *key_lines(first.run(f"cat {tls}/server-ca.key"))], ["k3s kubectl"])


def embedded(version: Release, servers: Sequence[Machine], agents: Sequence[Machine], client_of: Machine) -> Cluster:
    """All nodes join through the first server. The workstation uses the server `client_of`."""
    first, token = servers[0], secrets.token_hex(16)
    flags, url = " ".join(f"--disable {name}" for name in DISABLED), f"https://{first.address}:6443"
    for server in servers:
        install(server, version, f"K3S_TOKEN={token}", f"server {'--cluster-init' if server is first else f'--server {url}'} {flags}")
        wait_until_ready(first, server)
    for agent in agents:
        install(agent, version, f"K3S_URL={url} K3S_TOKEN={token}", "")
        wait_until_ready(first, agent)
    return finish(first, f"https://{client_of.address}:6443", token, EMBEDDED_ETCDCTL)


def behind_address(version: Release, servers: Sequence[Machine], address: str, announce: Callable[[], None]) -> Cluster:
    """The other servers join through an address that `announce` gives to the first one."""
    first, token, url = servers[0], secrets.token_hex(16), f"https://{address}:6443"
    flags = " ".join([f"--tls-san {address}", *(f"--disable {name}" for name in DISABLED)])
    for server in servers:
        install(server, version, f"K3S_TOKEN={token}", f"server {'--cluster-init' if server is first else f'--server {url}'} {flags}")
        wait_until_ready(first, server)
        if server is first:
            announce()
            eventually(lambda: first.run(f"curl -ksS --max-time 3 {url}/ping"))
    return finish(first, url, token, EMBEDDED_ETCDCTL)


def sqlite(version: Release, server: Machine, agents: Sequence[Machine]) -> Cluster:
    """The default: one server without etcd."""
    token, url = secrets.token_hex(16), f"https://{server.address}:6443"
    install(server, version, f"K3S_TOKEN={token}", "server " + " ".join(f"--disable {name}" for name in DISABLED))
    wait_until_ready(server, server)
    for agent in agents:
        install(agent, version, f"K3S_URL={url} K3S_TOKEN={token}", "")
        wait_until_ready(server, agent)
    return finish(server, url, token, EMBEDDED_ETCDCTL)


def external(version: Release, datastore: Etcd, flags: str, url: str, servers: Sequence[Machine] = ()) -> Cluster:
    """Without `servers`, a server beside each etcd member. The workstation uses `url`."""
    servers, token = servers or list(datastore.members.values()), secrets.token_hex(16)
    for server in servers:
        disabled = " ".join(f"--disable {name}" for name in DISABLED)
        install(server, version, f"K3S_TOKEN={token} K3S_DATASTORE_ENDPOINT={','.join(datastore.client_urls)}", f"server {disabled} {flags}")
        wait_until_ready(servers[0], server)
    return finish(servers[0], url, token, datastore.etcdctl_options)
