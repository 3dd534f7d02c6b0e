"""Interrupts every step of a plan, and rollbacks, at moments that a seed selects. Only `run.sh next` follows, and once `run.sh take-over`."""

from __future__ import annotations

import os
import random
import time
from dataclasses import dataclass, field
from typing import Any

from .lab.machines import Failure, Machine, eventually, require
from .migration import Plan

# Commands that change the membership take seconds, so they are hit more often, and later.
LONG_COMMANDS = ("join", "drain", "reset", "leave", "stop", "remove", "start")
# Longer than --node-monitor-grace-period.
PAUSE_SECONDS = 65


def seed() -> int:
    return int(os.environ.get("REPLANK_E2E_SEED", "1"))


def _is_long(command: dict[str, Any]) -> bool:
    return any(word in command.get("call", [""])[0].split("_") for word in LONG_COMMANDS)


@dataclass
class Interrupter:
    plan: Plan
    choices: random.Random
    record: str = "/root/replank-backups"
    interruptions: list[str] = field(default_factory=list)
    # Each start has its own unit: the ssh connections of a killed run.sh keep the last one loaded.
    unit: str = ""

    @property
    def workstation(self) -> Machine:
        return self.plan.migration.cluster.lab.workstation

    def carry_out(self) -> None:
        """Each step is interrupted once. Every third one that can be rolled back is then rolled back, which is interrupted too."""
        steps = self.plan.document["steps"]
        joins = [step["id"] for step in steps if step["rollback"] and any(_is_long(command) for command in step["run"])]
        colleague_takes = self.choices.choice(steps[len(steps) // 2 :])["id"]
        for step in steps:
            is_taken_over = step["id"] == colleague_takes
            self._interrupt(step, "run", "next --yes", "kill" if is_taken_over else None)
            if is_taken_over:
                self._take_over()
            self._finish(step["id"])
            can_go_back = step["rollback"] and "noWayBack" not in step["words"] and not is_taken_over
            if can_go_back and (step["id"] == joins[0] or self.choices.random() < 1 / 3):
                self._interrupt(step, "rollback", f"back {step['id']}", None)
                self._finish(step["id"])
        counts = ", ".join(f"{self.interruptions.count(kind)} {kind}" for kind in sorted(set(self.interruptions)))
        print(f"  {len(self.interruptions)} interruptions: {counts}")
        require(len(self.interruptions) >= len(steps) // 2, "most commands had ended before their interruption")

    def _run_sh(self, arguments: str) -> str:
        return self.plan.run_sh(arguments, f"REPLANK_RECORD={self.record} ")

    def _state(self, step: str) -> str:
        lines = self.workstation.run(f"cat {self.record}/*/steps-* 2> /dev/null || true").splitlines()
        return next((line.split()[0] for line in reversed(lines) if line.split()[1] == step), "")

    def _finish(self, step: str) -> None:
        """A second and a third `next` are for a machine that is still starting."""
        for attempts_left in (2, 1, 0):
            if self._state(step) == "done":
                return
            try:
                self._run_sh("next --yes")
            except Failure:
                if not attempts_left:
                    raise
                print(f"  {step}: `next` has failed, and is repeated", flush=True)
                time.sleep(15)
        require(self._state(step) == "done", f"{step} is not done")

    def _take_over(self) -> None:
        """A workstation with only the plan. The lock of the run that was killed expires within 90 seconds."""
        self.record = "/root/colleague"
        require("To go on here: bash run.sh take-over" in self._run_sh("status"), "the status lacks the run on the machines")
        eventually(lambda: self._run_sh("take-over"), seconds=150)

    def _interrupt(self, step: dict[str, Any], part: str, arguments: str, kind: str | None) -> None:
        commands = step[part] or step["verify"]
        long = [number for number, command in enumerate(commands) if _is_long(command)]
        number = self.choices.choice(long if long and self.choices.random() < 0.8 else range(len(commands)))
        delay = self.choices.uniform(0, 5 if number in long else 0.25)
        target = self._machine(step, commands[number])
        kind = kind or self.choices.choice(["kill", "hang-up", *(["cut", "cut", "reboot"] if target else [])])
        pauses = part == "run" and step["destructive"] and self.choices.random() < 0.6
        began = time.time()
        name = f"{part if step[part] else 'verify'}.{number + 1}"
        if self._start(arguments, name, delay):
            print(f"  {step['id']}: {kind} {delay:.1f} s into {name}{', then a pause' if pauses else ''}", flush=True)
            self._strike(kind, target)
            self.interruptions.append(kind)
            time.sleep(PAUSE_SECONDS if pauses else 0)
        self.workstation.run(f"while systemctl is-active -q {self.unit} && pgrep -f '^bash run.sh' > /dev/null; do sleep 0.2; done", seconds=1200)
        self.workstation.run(f"systemctl stop {self.unit} 2> /dev/null || true; systemctl reset-failed")
        self.plan.migration.periods.append((began, time.time()))

    def _machine(self, step: dict[str, Any], command: dict[str, Any]) -> Machine | None:
        """The machine on which the command runs, or else the one that the step is about."""
        machines = self.plan.migration.cluster.lab.machines
        names = [command["on"], step["id"].split("/")[-1].split(".")[0]]
        return next((machines[name] for name in names if name != "workstation" and name in machines), None)

    def _start(self, arguments: str, command: str, delay: float) -> bool:
        """Returns whether run.sh still runs, that long after the command has started. systemd ends none of its processes."""
        self.unit = f"replank-{time.time_ns()}"
        script = f"cd /plans/{self.plan.directory.name}; export REPLANK_RECORD={self.record}; exec bash run.sh {arguments} >> /plans/output.log 2>&1"
        pattern = f"(step[.]sh|bash) attached {command.replace('.', '[.]')} "
        wait = f"until pgrep -f '{pattern}' > /dev/null; do systemctl is-active -q {self.unit} || exit 0; sleep 0.02; done"
        start = f"systemd-run -q --unit {self.unit} -p KillMode=process -p IgnoreSIGPIPE=no -E HOME=/root bash -l -c '{script}'"
        return "runs" in self.workstation.run(f"{start}; {wait}; sleep {delay:.2f}; if systemctl is-active -q {self.unit}; then echo runs; fi", seconds=1200)

    def _strike(self, kind: str, machine: Machine | None) -> None:
        if kind in ("kill", "hang-up"):
            signal = "KILL" if kind == "kill" else "HUP"
            self.workstation.run(f'pid=$(systemctl show -p MainPID --value {self.unit}); [ "$pid" = 0 ] || kill -{signal} -- "-$pid" || true')
        elif machine and kind == "cut":
            machine.run("pkill -KILL -x sshd-session || true")
        elif machine:
            machine.power_off()
            machine.power_on()
