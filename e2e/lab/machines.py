"""The machines of one scenario, and commands on them."""

from __future__ import annotations

import os
import shlex
import subprocess
import time
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from ipaddress import ip_address
from pathlib import Path
from typing import Callable, TypeVar

HOSTS = Path(__file__).with_name("hosts")
# Programs and manifests for the machines, which see this directory as /opt/lab.
GUEST = Path(__file__).parent.parent / "guest"
Item = TypeVar("Item")
Result = TypeVar("Result")


class Failure(Exception):
    """A command or an assertion of a scenario has failed."""


def require(condition: bool, message: str) -> None:
    if not condition:
        raise Failure(message)


def require_equal(what: str, found: object, expected: object) -> None:
    require(found == expected, f"{what}: expected {expected}, found {found}")


def eventually(check: Callable[[], Result], seconds: int = 300) -> Result:
    """Repeats a check until it passes. The limit only ends a scenario that hangs."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            return check()
        except Failure:
            if time.monotonic() > deadline:
                raise
            time.sleep(3)


def in_parallel(function: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
    with ThreadPoolExecutor(max_workers=16) as pool:
        return list(pool.map(function, items))


def execute(*command: str | Path, stdin: bytes = b"", environment: dict[str, str] | None = None, seconds: int = 1800) -> str:
    """Runs a program outside of the machines, and returns its standard output."""
    shown = shlex.join(map(str, command))
    try:
        done = subprocess.run(command, input=stdin, capture_output=True, env={**os.environ, **(environment or {})}, timeout=seconds)
    except subprocess.TimeoutExpired as error:
        raise Failure(f"`{shown}` did not end within {seconds} s") from error
    output = done.stdout.decode(errors="replace")
    require(done.returncode == 0, f"`{shown}` exited with {done.returncode}:\n{output[-3000:]}{done.stderr.decode(errors='replace')[-3000:]}")
    return output


@dataclass
class Machine:
    lab: Lab
    name: str
    address: str
    is_on: bool = True

    def run(self, script: str, stdin: bytes = b"", seconds: int = 1800) -> str:
        """Runs bash as root, not through the network."""
        return self.lab.hosts("exec", self.name, "bash", "-euo", "pipefail", "-c", script, stdin=stdin, seconds=seconds)

    def write(self, path: str, content: str | bytes, mode: str = "0644") -> None:
        data = content.encode() if isinstance(content, str) else content
        self.run(f"mkdir -p {Path(path).parent}; cat > {path}; chmod {mode} {path}", stdin=data)

    def start_service(self, name: str, command: str) -> None:
        self.write(f"/etc/systemd/system/{name}.service", f"[Service]\nExecStart={command}\n[Install]\nWantedBy=multi-user.target\n")
        self.run(f"systemctl enable -q --now {name}")

    def power_off(self) -> None:
        self.lab.hosts("off", self.name)
        self.is_on = False

    def power_on(self) -> None:
        self.lab.hosts("on", self.name)
        self.is_on = True

    def reinstall(self, image: Path) -> None:
        """An empty disk and a new ssh host key."""
        self.lab.hosts("reinstall", self.name, image)
        self.add_names()

    def change_address(self, address: str) -> None:
        """In the network configuration and in /etc/hosts, without a reboot."""
        self.lab.hosts("readdress", self.name, address)
        self.run(f"sed -i 's/^{self.address} /{address} /' /etc/hosts")
        self.address = address

    def add_names(self) -> None:
        self.run("cat >> /etc/hosts", stdin="".join(f"{line}\n" for line in self.lab.names).encode())


class Lab:
    """`directory` holds the disks, and is removed by `close`. The workstation sees `results` as /plans."""

    def __init__(self, directory: Path, results: Path) -> None:
        self.directory, self.results = directory, results
        self.machines: dict[str, Machine] = {}
        # In place of DNS: these lines are added to /etc/hosts of every machine.
        self.names: list[str] = []
        # The plan.json of each plan that was compiled, by the ID of the plan.
        self.plans: dict[str, str] = {}
        self._workstation_image = Path()

    def __getitem__(self, name: str) -> Machine:
        return self.machines[name]

    def hosts(self, *arguments: str | Path, stdin: bytes = b"", seconds: int = 1800) -> str:
        return execute(HOSTS, *arguments, stdin=stdin, environment={"LAB": str(self.directory)}, seconds=seconds)

    @property
    def workstation(self) -> Machine:
        return self["workstation"]

    def add_workstation(self, address: str, image: Path, registry: Path, *shares: str) -> None:
        """The machine that carries plans out. It also serves container images, in place of the internet."""
        self.names.append(f"{address} registry.test")
        self._workstation_image = image
        machine = self._boot_workstation("workstation", address, [f"{registry}:/srv/registry", *shares])
        machine.start_service("registry", "/usr/bin/python3 -B /opt/lab/registry.py /srv/registry 5000")

    def add_second_workstation(self) -> Machine:
        """At the next address. It has the plans, ssh and kubectl with the kubeconfig, and no record."""
        machine = self._boot_workstation("colleague", str(ip_address(self.workstation.address) + 1), [])
        machine.run("systemctl disable -q --now containerd; systemctl disable -q --now kubelet || true")
        self.workstation.run("tar -cPf /plans/access.tar /root/.kube/config $(command -v kubectl)")
        machine.run("tar -xPf /plans/access.tar; rm /plans/access.tar")
        return machine

    def add_runner(self, image: Path, shares: list[str]) -> Machine:
        """For CI jobs, at the address after that of the workstation. The ssh key is /root/key."""
        machine = self._boot("runner", str(ip_address(self.workstation.address) + 1), image, "eth0", [f"{self.results}:/plans", *shares])
        machine.write("/root/key", (self.directory / "key").read_bytes(), "0600")
        return machine

    def _boot_workstation(self, name: str, address: str, shares: list[str]) -> Machine:
        machine = self._boot(name, address, self._workstation_image, "eth0", [f"{self.results}:/plans", *shares])
        machine.write("/root/.ssh/id_ed25519", (self.directory / "key").read_bytes(), "0600")
        machine.write("/root/.ssh/config", "StrictHostKeyChecking accept-new\nLogLevel ERROR\n")
        return machine

    def add(self, image: Path, addresses: dict[str, str], interface: str = "eth0") -> list[Machine]:
        return in_parallel(lambda name: self._boot(name, addresses[name], image, interface, []), addresses)

    def _boot(self, name: str, address: str, image: Path, interface: str, shares: list[str]) -> Machine:
        self.hosts("up", name, address, image, interface, f"{GUEST}:/opt/lab", *shares)
        machine = self.machines[name] = Machine(self, name, address)
        machine.add_names()
        return machine

    def kubectl(self, arguments: str, stdin: bytes = b"") -> str:
        return self.workstation.run(f"kubectl {arguments}", stdin=stdin, seconds=700)

    def save_logs(self) -> None:
        """Copies the journal and the pod logs of every machine to `results`."""
        logs = self.results / "logs"
        logs.mkdir(exist_ok=True)
        for machine in self.machines.values():
            if machine.is_on:
                script = "journalctl --no-pager -n 5000; tail -v -n 200 /var/log/pods/*/*/*.log 2> /dev/null || true"
                (logs / f"{machine.name}.log").write_text(machine.run(script, seconds=120))

    def close(self) -> None:
        self.hosts("down")
