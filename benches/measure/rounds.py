"""Runs replank and its peers in turns, in one directory."""

from __future__ import annotations

import json
import os
import shlex
import statistics
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass, field
from pathlib import Path

from .specs import REPOSITORY, Spec

CHECK, FIRST, UNCHANGED, CHANGED = "`check`", "`compile`, first plan", "`compile`, unchanged", "`compile`, one address changed"
PAGE, COPY, SYNCED_COPY, JINJA, ANSIBLE = "`page`", "`cp -r`", "`cp -r`, then `sync -f`", "Jinja2", "Ansible's template module"
PEERS = shlex.quote(str(REPOSITORY / "benches/peers"))
# One round, in this order. Each command finds what the earlier ones have written.
COMMANDS = {
    CHECK: "replank check spec.yaml",
    FIRST: "replank compile spec.yaml -o plan",
    COPY: "cp -r plan copy",
    SYNCED_COPY: "sh -c 'cp -r plan synced && sync -f synced'",
    JINJA: f"python {PEERS}/jinja2/render.py workers.json jinja2",
    UNCHANGED: "replank compile spec.yaml -o plan",
    CHANGED: "replank compile changed.yaml -o copy",
    "`diff` of these two plans": "replank diff plan copy",
    "`verify`": "replank verify plan",
    PAGE: "replank page plan -o plan.html",
}
# Ansible takes some tenths of a second for each file.
MOST_FOR_ANSIBLE = 100


@dataclass
class Results:
    # The seconds and megabytes of each run of a command.
    runs: dict[str, list[tuple[float, float]]] = field(default_factory=dict)
    files: int = 0
    megabytes: float = 0

    def seconds(self, name: str) -> float:
        return statistics.median(seconds for seconds, _ in self.runs[name])

    def memory(self, name: str) -> float:
        return statistics.median(megabytes for _, megabytes in self.runs[name])

    def run(self, name: str, command: str, directory: Path) -> None:
        os.sync()
        began = time.perf_counter()
        done = subprocess.run(["time", "-f", "%M", *shlex.split(command)], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True, text=True)
        seconds = time.perf_counter() - began
        if done.returncode != 0:
            sys.exit(f"expected `{command}` to succeed, found:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
        self.runs.setdefault(name, []).append((seconds, int(done.stderr.split()[-1]) * 1024 / 1e6))


def _values_for_peers(spec: Spec, directory: Path) -> str:
    def entries(prefix: str) -> list[dict[str, object]]:
        names = [name for name in spec.machines if name.startswith(prefix)]
        return [{"name": name, "index": index, **spec.machines[name]} for index, name in enumerate(names)]

    release = subprocess.check_output(["replank", "--version"], text=True).split()[1]
    settings = {"release": release, "token": "/etc/rancher/k3s/join-token", "server": "https://10.20.0.100:10443", "output": str(directory / "ansible")}
    return json.dumps({**settings, "ansible_python_interpreter": sys.executable, "known": entries("phy-") + entries("vm-"), "machines": entries("w-")})


def _files(directory: Path) -> list[Path]:
    return [path.relative_to(directory) for path in directory.rglob("*") if path.is_file()]


def _assert_as_in_the_plan(written: Path, spec: Spec) -> None:
    same = [path for path in _files(written) if (written / path).read_bytes() == (written.with_name("plan") / path).read_bytes()]
    if len(same) != 3 * len(spec.document["spec"]["target"]["workers"]):
        sys.exit(f"expected three files of the plan for each worker from {written.name}, found {len(same)} in all: update benches/peers/templates")


def _compare_peers(spec: Spec, directory: Path, results: Results) -> None:
    _assert_as_in_the_plan(directory / "jinja2", spec)
    if len(spec.machines) <= MOST_FOR_ANSIBLE:
        for path in _files(directory / "jinja2"):
            (directory / "ansible" / path).parent.mkdir(parents=True, exist_ok=True)
        results.run(ANSIBLE, f"ansible-playbook -i localhost, -e @workers.json {PEERS}/ansible/fleet.yml", directory)
        _assert_as_in_the_plan(directory / "ansible", spec)


def measure(spec: Spec, names: list[str], rounds: int) -> Results:
    print(f"measuring {spec.document['metadata']['name']} with {len(spec.machines)} machines", file=sys.stderr)
    results, text = Results(), spec.text()
    for number in range(rounds):
        with tempfile.TemporaryDirectory() as temporary:
            directory = Path(temporary)
            (directory / "spec.yaml").write_text(text)
            (directory / "changed.yaml").write_text(text.replace("10.150.0.2\n", "10.200.0.2\n"))
            (directory / "workers.json").write_text(_values_for_peers(spec, directory))
            for name in names:
                results.run(name, COMMANDS[name], directory)
            if number == 0:
                sizes = [(directory / "plan" / path).stat().st_size for path in _files(directory / "plan")]
                results.files, results.megabytes = len(sizes), sum(sizes) / 1e6
                if JINJA in names:
                    _compare_peers(spec, directory, results)
    return results
