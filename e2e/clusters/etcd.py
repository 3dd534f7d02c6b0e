"""An etcd under systemd, bootstrapped statically (etcd.io, Clustering Guide)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ..lab.machines import Machine, eventually

PKI = "/etc/etcd/pki"


def install_programs(machine: Machine) -> None:
    machine.run("install /opt/etcd/* /usr/local/bin/")


def issue_certificates(authority: Machine, machines: Sequence[Machine]) -> None:
    """One certificate for each machine, for clients and peers alike. The key of the CA stays on `authority`, in etcd-ca."""
    key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365"
    authority.run(f"mkdir -p etcd-ca; cd etcd-ca; openssl req -x509 {key} -subj /CN=etcd-ca -keyout ca.key -out ca.crt")
    for machine in machines:
        extensions = f"-addext subjectAltName=IP:{machine.address},IP:127.0.0.1 -addext basicConstraints=CA:FALSE"
        authority.run(f"cd etcd-ca; openssl req -x509 {key} -CA ca.crt -CAkey ca.key -subj /CN={machine.name} {extensions} -keyout member.key -out member.crt")
        for name in ("ca.crt", "member.crt", "member.key"):
            machine.write(f"{PKI}/{name}", authority.run(f"cat etcd-ca/{name}"), "0600" if name.endswith(".key") else "0644")


@dataclass
class Etcd:
    members: Mapping[str, Machine]
    data_dir: str = "/var/lib/etcd"
    token: str = "etcd-cluster"
    has_tls: bool = False

    def url(self, machine: Machine, port: int) -> str:
        return f"{'https' if self.has_tls else 'http'}://{machine.address}:{port}"

    @property
    def client_urls(self) -> list[str]:
        return [self.url(machine, 2379) for machine in self.members.values()]

    @property
    def etcdctl_options(self) -> str:
        return f"--cacert {PKI}/ca.crt --cert {PKI}/member.crt --key {PKI}/member.key" if self.has_tls else ""

    def _flags(self, name: str, machine: Machine) -> list[str]:
        client, peer = self.url(machine, 2379), self.url(machine, 2380)
        cluster = ",".join(f"{name}={self.url(member, 2380)}" for name, member in self.members.items())
        flags = [f"--name {name}", f"--data-dir {self.data_dir}", f"--listen-client-urls {client},{client.replace(machine.address, '127.0.0.1')}"]
        flags += [f"--advertise-client-urls {client}", f"--listen-peer-urls {peer}", f"--initial-advertise-peer-urls {peer}"]
        flags += [f"--initial-cluster {cluster}", "--initial-cluster-state new", f"--initial-cluster-token {self.token}"]
        for side in ("", "peer-") if self.has_tls else ():
            flags += [f"--{side}cert-file {PKI}/member.crt", f"--{side}key-file {PKI}/member.key"]
            flags += [f"--{side}trusted-ca-file {PKI}/ca.crt", f"--{side}client-cert-auth"]
        return flags

    def start(self) -> None:
        for name, machine in self.members.items():
            install_programs(machine)
            command = " \\\n  ".join(["/usr/local/bin/etcd", *self._flags(name, machine)])
            unit = f"[Service]\nType=notify\nExecStart={command}\nRestart=on-failure\nRestartSec=5\n[Install]\nWantedBy=multi-user.target\n"
            machine.write("/usr/lib/systemd/system/etcd.service", unit)
            machine.run("systemctl daemon-reload; systemctl enable -q etcd; systemctl start --no-block etcd")
        first = next(iter(self.members.values()))
        eventually(lambda: first.run(f"etcdctl {self.etcdctl_options} --endpoints {','.join(self.client_urls)} endpoint health"))
