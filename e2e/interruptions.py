"""Interrupts every step of a plan, and rollbacks, at moments that a seed selects. Only `run.sh next` follows, and once `run.sh take-over`."""

from __future__ import annotations

import os
import random
import time
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from .lab.machines import Failure, Machine, eventually, require
from .migration import Plan

Step = dict[str, Any]
# Words in the names of commands that take seconds. These are interrupted more often, and later.
STOPPING = {"leave", "reset", "stop"}
LONG = {"drain", "join", "remove", "start", *STOPPING}
# Longer than --node-monitor-grace-period.
PAUSE_SECONDS = 70


def seed() -> int:
    return int(os.environ.get("REPLANK_E2E_SEED", "1"))


def _numbers(commands: list[dict[str, Any]], words: set[str]) -> list[int]:
    """Of the commands whose function has one of these words in its name."""
    return [number for number, command in enumerate(commands) if words & set(command.get("call", [""])[0].split("_"))]


@dataclass
class Moment:
    part: str
    number: int
    delay: float
    # kill, hang-up, cut or reboot.
    kind: str
    # Whether run.sh is killed after a cut or reboot that it survives.
    ends_run: bool = False
    pauses: bool = False
    # A shell command for the workstation, after which the interruption comes.
    until: str = ""

    def commands(self, step: Step) -> list[str]:
        """The names of its command, and of those that run.sh runs after it."""
        parts = ["run", "verify"] if self.part == "run" else [self.part]
        return [f"{part}.{number + 1}" for part in parts for number in range(len(step[part]))][self.number :]


@dataclass
class Interrupter:
    plan: Plan
    choices: random.Random
    counts: Counter[str] = field(default_factory=Counter)
    # Each start has its own unit: the ssh connections of a killed run.sh keep the last one loaded.
    unit: str = ""

    @property
    def workstation(self) -> Machine:
        return self.plan.migration.workstation

    def carry_out(self) -> None:
        """Every third step that can be rolled back is then rolled back, which is interrupted too, and so is the first join."""
        steps = self.plan.document["steps"]
        first_join = next(step for step in steps if step["rollback"] and _numbers(step["run"], {"join"}))
        taken_over = self.choices.choice(steps[len(steps) // 2 :])
        for step in steps:
            moments = self._moments(step)
            if step is taken_over:
                moments[-1].kind = "kill"
            for moment in moments:
                self._interrupt(step, moment, "next --yes")
            if step is taken_over:
                self._take_over()
            self._finish(step["id"])
            can_go_back = step["rollback"] and "noWayBack" not in step["words"] and step is not taken_over
            if can_go_back and (step is first_join or self.choices.random() < 1 / 3):
                self._interrupt(step, self._moment(step, "rollback"), f"back {step['id']}")
                self._finish(step["id"])
        print("  interruptions:", ", ".join(f"{count} {what}" for what, count in sorted(self.counts.items())), flush=True)
        require(self.counts["missed"] <= len(steps) // 10, "run.sh had ended before too many interruptions")

    def kill_in(self, step: Step, part: str, number: int, arguments: str, until: str = "") -> None:
        """Kills run.sh in one command: at a seeded moment, or as soon as the shell command `until` has ended."""
        self._interrupt(step, Moment(part, number, 0 if until else self.choices.uniform(0, 0.8), "kill", until=until), arguments)

    def _moments(self, step: Step) -> list[Moment]:
        """One for most steps. A removal has two more before the node stops, and a pause while it does."""
        if not _numbers(step["run"], {"drain"}):
            return [self._moment(step, "run" if step["run"] else "verify")]
        stop = _numbers(step["run"], STOPPING)[-1]
        earlier = sorted(self.choices.sample(range(_numbers(step["run"], {"drain"})[0], stop), 2))
        moments = [self._moment_in(step, "run", number, self.choices.uniform(0.1, 1)) for number in earlier]
        moments.append(self._moment_in(step, "run", stop, self.choices.uniform(0.8, 2)))
        for moment in moments:
            moment.ends_run, moment.pauses = True, moment is moments[-1]
        return moments

    def _moment(self, step: Step, part: str) -> Moment:
        long = _numbers(step[part], LONG)
        number = self.choices.choice(long if long and self.choices.random() < 0.8 else range(len(step[part])))
        return self._moment_in(step, part, number, self.choices.uniform(0, 5 if number in long else 0.25))

    def _moment_in(self, step: Step, part: str, number: int, delay: float) -> Moment:
        kinds = ["kill", "hang-up", *(["cut", "cut", "reboot"] if self._machine(step, step[part][number]["on"]) else [])]
        return Moment(part, number, delay, self.choices.choice(kinds))

    def _machine(self, step: Step, on: str) -> Machine | None:
        """The machine on which a command runs, or else the one that the step is about."""
        machines = self.plan.migration.cluster.lab.machines
        names = [on, step["id"].split("/")[-1].split(".")[0]]
        return next((machines[name] for name in names if name != "workstation" and name in machines), None)

    def _is_done(self, step: str) -> bool:
        return self.plan.states(step)[-1:] == ["done"]

    def _finish(self, step: str) -> None:
        """A second and a third `next` are for a machine that is still starting."""
        for attempts_left in (2, 1, 0):
            if self._is_done(step):
                return
            try:
                self.plan.run_sh("next --yes")
            except Failure as failure:
                if not attempts_left:
                    raise
                print(f"  {step}: `next` has failed, and is repeated:", *str(failure).splitlines()[-12:], sep="\n    ", flush=True)
                self.counts["with a repeated `next`"] += 1
                time.sleep(15)
        require(self._is_done(step), f"{step} is not done")

    def _take_over(self) -> None:
        """On a machine with only the plan. The lock of the run that was killed expires within 90 seconds."""
        self.plan.migration.workstation = self.plan.migration.cluster.lab.add_second_workstation()
        require("To go on here: bash run.sh take-over" in self.plan.run_sh("status"), "the status lacks the run on the machines")
        eventually(lambda: self.plan.run_sh("take-over"), seconds=150)

    def _interrupt(self, step: Step, moment: Moment, arguments: str) -> None:
        if moment.part != "rollback" and self._is_done(step["id"]):
            return
        began, states, commands = time.time(), self.plan.states(step["id"]), moment.commands(step)
        is_running = self._start(arguments, commands, moment.delay)
        if is_running:
            self._strike(step, moment)
            self.counts["in a rollback"] += moment.part == "rollback"
        self.counts[moment.kind if is_running else "missed"] += 1
        print(f"  {step['id']}: {moment.kind if is_running else 'missed'} up to {moment.delay:.1f} s into {commands[0]}", flush=True)
        self.workstation.run(f"while systemctl is-active -q {self.unit} && pgrep -f '^bash run.sh' > /dev/null; do sleep 0.2; done", seconds=1200)
        self.workstation.run(f"systemctl stop {self.unit} 2> /dev/null || true; systemctl reset-failed")
        self.plan.migration.periods.append((began, time.time()))
        require(self.plan.states(step["id"]) != states or states[-1:] == ["undoing"], f"`run.sh {arguments}` has not begun {step['id']}")

    def _start(self, arguments: str, commands: list[str], delay: float) -> bool:
        """Waits that long after the first command has started, at most for the last one. Returns whether run.sh still runs."""
        self.unit = f"replank-{time.time_ns()}"
        script = f"cd /plans/{self.plan.directory.name}; exec bash run.sh {arguments} >> /plans/output.log 2>&1"
        # With this KillMode, systemd ends none of the processes that run.sh has started.
        start = f"systemd-run -q --unit {self.unit} -p KillMode=process -p IgnoreSIGPIPE=no -E HOME=/root bash -l -c '{script}'"
        wait = f"bash /opt/lab/await-command {self.unit}"
        waits = f"{wait} '{'|'.join(commands)}'; timeout {delay + 0.01:.2f} {wait} {commands[-1]} || true"
        return "runs" in self.workstation.run(f"{start}; {waits}; if systemctl is-active -q {self.unit}; then echo runs; fi", seconds=1200)

    def _strike(self, step: Step, moment: Moment) -> None:
        machine = self._machine(step, step[moment.part][moment.number]["on"])
        if moment.until:
            self.workstation.run(f"{moment.until}; kill -KILL -- -$(systemctl show -p MainPID --value {self.unit}); pkill -KILL -f '^bash -c declare' || true")
        if machine and moment.kind == "cut":
            machine.run("pkill -KILL -x sshd-session || true")
        elif machine and moment.kind == "reboot":
            machine.power_off()
        if moment.ends_run or moment.kind in ("kill", "hang-up"):
            signal = "HUP" if moment.kind == "hang-up" else "KILL"
            self.workstation.run(f'pid=$(systemctl show -p MainPID --value {self.unit}); [ "$pid" = 0 ] || kill -{signal} -- "-$pid" || true')
        if moment.pauses:
            self._pause(step["id"].split("/")[-1])
        if machine and not machine.is_on:
            machine.power_on()

    def _pause(self, node: str) -> None:
        """Until the node is NotReady. It may also be deleted already, or still run."""
        deadline, lab = time.monotonic() + PAUSE_SECONDS, self.plan.migration.cluster.lab
        while time.monotonic() < deadline:
            line = eventually(lambda: lab.kubectl(f"get node {node} --ignore-not-found --no-headers --request-timeout=5s"))
            if not line or "NotReady" in line:
                self.counts["with a pause until the node was NotReady"] += bool(line)
                return
            time.sleep(3)
