"""What an operator does on the workstation: compiles specs, and carries their plans out."""

from __future__ import annotations

import hashlib
import json
import os
import re
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from . import checks, visits, writes
from .clusters.cluster import Cluster
from .lab.machines import Failure, Machine, eventually, execute, in_parallel, require, require_equal
from .lab.programs import REPOSITORY

REPLANK = Path(os.environ.get("REPLANK_E2E_BINARY", REPOSITORY / "target/debug/replank"))
Spec = dict[str, Any]
# Of keepalived, and of the bucket for snapshots.
SECRETS = ["auth_pass", "s3cret", "key-of-the-bucket"]


def load(path: Path) -> Spec:
    """PyYAML reads YAML 1.1, in which the key `on` of a hook is a Boolean unless it is quoted."""
    return dict(yaml.safe_load(re.sub(r"\bon: ", '"on": ', path.read_text())))


def example_spec(name: str) -> Spec:
    return load(REPOSITORY / "examples" / name / "migration.yaml")


@dataclass
class Figures:
    steps: int
    minutes: float
    longest_gap: float
    acknowledged: int
    failed: int
    # By the address of each ingress that a client has used.
    ingress_gaps: dict[str, float]


@dataclass
class Migration:
    """The plans of one scenario, on a cluster to which a client writes from now on."""

    cluster: Cluster
    # When plans were being carried out. A power cut that a scenario causes is outside of these periods.
    periods: list[tuple[float, float]] = field(default_factory=list)

    # The machine that runs the plans.
    workstation: Machine = field(init=False)

    def __post_init__(self) -> None:
        self.workstation = self.cluster.lab.workstation
        writes.start(self.cluster.lab, self.cluster.client_kubeconfig)

    def imported(self, edits: str, options: str = "") -> Spec:
        """The draft of `replank import` with these edits, from what collect.sh saves with these options."""
        lab = self.cluster.lab
        directory = lab.results / f"cluster-{len(list(lab.results.glob('cluster-*')))}"
        (lab.results / "collect.sh").write_text(execute(REPLANK, "collect"))
        print(lab.workstation.run(f"cd /plans; bash -l collect.sh {directory.name} {options} 2>&1 | sed 's/^/  /'"), end="", flush=True)
        draft = execute(REPLANK, "import", directory, *edits.split())
        saved = draft + "".join(path.read_text() for path in directory.rglob("*") if path.is_file())
        require_equal("secrets in the collected files or the draft", [secret for secret in [*self.cluster.key_lines, *SECRETS] if secret in saved], [])
        spec = dict(yaml.safe_load(draft))
        (lab.results / f"{spec['metadata']['name']}.yaml").write_text(draft)
        return spec

    def compile(self, spec: Spec, name: str = "") -> Plan:
        """A draft that the scenario has not changed is compiled as `replank import` has written it."""
        directory = self.cluster.lab.results / (name or spec["metadata"]["name"])
        file = directory.with_suffix(".yaml")
        if not file.exists() or load(file) != spec:
            file.write_text(yaml.safe_dump(spec, sort_keys=False, allow_unicode=True))
        execute(REPLANK, "compile", file, "-o", directory)
        identity = hashlib.sha256((directory / "SHA256SUMS").read_bytes()).hexdigest()[:12]
        self.cluster.lab.plans[identity] = execute(REPLANK, "expand", directory)
        return Plan(self, spec, directory)

    def lose_power(self, name: str) -> None:
        lab = self.cluster.lab
        lab[name].power_off()
        eventually(lambda: require("NotReady" in lab.kubectl(f"get node {name} --request-timeout=5s"), f"{name} is still Ready"))

    def check_end(self, spec: Spec, removed: list[str]) -> Figures:
        """The target and nothing else, every workload Ready, no acknowledged write lost; and all of that again after a power cut."""
        lab, target = self.cluster.lab, checks.Topology.of(spec, "target")
        writes.stop(lab)
        self._check(target, removed, 0)
        running = [machine for machine in lab.machines.values() if machine.is_on and machine not in (lab.workstation, self.workstation)]
        print("  power cut of all machines", flush=True)
        in_parallel(lambda machine: machine.power_off(), running)
        powered_on = checks.now()
        in_parallel(lambda machine: machine.power_on(), running)
        self._check(target, removed, powered_on)
        return self.figures()

    def figures(self) -> Figures:
        lab = self.cluster.lab
        attempts = writes.read(lab.results)
        writes.check_none_was_denied(attempts, self.periods)
        acknowledged = sum(attempt.is_acknowledged for attempt in attempts)
        steps = int(self.workstation.run("grep -Hs '^done ' replank-backups/*/steps-* | cut -d ' ' -f 1,2 | sort -u | wc -l || true"))
        minutes = sum(end - begin for begin, end in self.periods) / 60
        gap, ingress_gaps = writes.longest_gap(attempts, self.periods), visits.longest_gaps(lab, self.periods)
        return Figures(steps, minutes, gap, acknowledged, len(attempts) - acknowledged, ingress_gaps)

    def _check(self, target: checks.Topology, removed: list[str], started_after: float) -> None:
        checks.check_cluster(self.cluster, target, started_after)
        eventually(lambda: visits.check_addresses(self.cluster.lab, target.nodes, self.cluster.announced), seconds=60)
        for name in removed:
            checks.check_removed(self.cluster, self.cluster.lab[name])
        writes.check_none_is_lost(self.cluster.lab)


@dataclass
class Plan:
    migration: Migration
    spec: Spec
    directory: Path

    @property
    def document(self) -> dict[str, Any]:
        return dict(json.loads(execute(REPLANK, "expand", self.directory)))

    @property
    def steps(self) -> list[str]:
        return [step["id"] for step in json.loads((self.directory / "plan.json").read_text())["steps"]]

    def _on_workstation(self, command: str) -> str:
        print(f"  {self.directory.name}: {command}", flush=True)
        began = time.time()
        try:
            script = f"cd /plans/{self.directory.name}; {command} 2>&1 | tee -a /plans/output.log"
            return self.migration.workstation.run(f"bash -l -o pipefail -c '{script}'", seconds=3 * 3600)
        finally:
            self.migration.periods.append((began, time.time()))

    def run_sh(self, arguments: str) -> str:
        return self._on_workstation(f"bash run.sh {arguments}")

    def failed_check(self) -> str:
        """The report of a `run.sh check` that must fail."""
        self.expect_stop("check > /plans/report", "")
        return (self.directory.parent / "report").read_text()

    def expect_stop(self, arguments: str, message: str) -> None:
        """`run.sh` must fail, and print this."""
        try:
            self.run_sh(arguments)
        except Failure:
            output = (self.directory.parent / "output.log").read_text()
            require(message in output[-20000:], f"`run.sh {arguments}` stopped without `{message}`:\n{output[-3000:]}")
        else:
            raise Failure(f"`run.sh {arguments}` passed; expected a stop with `{message}`")

    def confirm_power_off(self, name: str) -> None:
        """Runs the command for the confirmation as soon as a step prints it, as an operator would in another terminal."""
        script = f'until line=$(grep -so "echo {name} > /.*" /plans/output.log); do sleep 1; done; eval "$line"'
        self.migration.cluster.lab.workstation.write("/root/confirm", script)
        self.migration.cluster.lab.workstation.run("systemd-run -q --collect bash /root/confirm")

    def confirm_every_power_off(self) -> None:
        """The same for all machines, and all later plans."""
        script = 'tail -n 0 -F /plans/output.log | grep --line-buffered -o "echo [a-z0-9-]* > /.*[.]is-off" | while read -r line; do eval "$line"; done'
        self.migration.cluster.lab.workstation.write("/root/confirm-all", f"touch /plans/output.log; {script}")
        self.migration.cluster.lab.workstation.run("systemd-run -q --collect bash /root/confirm-all")

    @contextmanager
    def operator(self, chores: dict[str, Callable[[], None]]) -> Iterator[None]:
        """While the block runs, does the chore for each of these steps some seconds after it has begun. The step must still be waiting then."""
        ended = threading.Event()

        def work() -> None:
            for step in [step for step in self.steps if step in chores]:
                while "begun" not in self.states(step):
                    if ended.wait(2):
                        return
                time.sleep(8)
                require("done" not in self.states(step), f"{step} has not waited for the operator")
                chores[step]()

        with ThreadPoolExecutor(1) as pool:
            worker = pool.submit(work)
            try:
                yield
            finally:
                ended.set()
            worker.result()

    def states(self, step: str) -> list[str]:
        """Those that the record has for the step, the oldest first."""
        record = self.migration.workstation.run(f"cat replank-backups/{self.spec['metadata']['name']}/steps-* 2> /dev/null || true")
        return [words[0] for words in map(str.split, record.splitlines()) if words[1:2] == [step]]

    def run_until(self, step: str) -> None:
        self.run_sh(f"until {step} --yes")

    def carry_out(self) -> None:
        self.run_sh("check")
        self.run_until(self.steps[-1])

    def carry_out_with_ansible(self) -> None:
        self._on_workstation("ansible-playbook -i ansible/inventory.yml ansible/plan.yml -e approve=all")

    def continued(self, after: str) -> Spec:
        """The spec that `replank continue` prints."""
        return dict(yaml.safe_load(execute(REPLANK, "continue", self.directory.with_suffix(".yaml"), "--plan", self.directory, "--after", after)))
