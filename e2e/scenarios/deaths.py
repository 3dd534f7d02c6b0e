"""Control planes die while plans run. The operator uses only the commands that run.sh and replank print."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import yaml

from ..clusters import kubeadm
from ..clusters.kubeadm_image import newest
from ..lab.machines import Lab, eventually, require, require_equal
from ..migration import REPLANK, Figures, Migration, Plan, Spec, load
from .kubeadm import REPLACE_CONTROL_1, add_control_plane_machines


def continue_as_printed(plan: Plan, failed: list[str], edits: str = "") -> Plan:
    """Runs the printed `replank continue` with a copy of the record, then the commands that it prints, and accepts the risks that it lists."""
    lab = plan.migration.cluster.lab
    printed = re.findall(r"^  replank (continue .*)$", (lab.results / "output.log").read_text(), re.MULTILINE)[-1]
    require_equal("the failed machines in the printed command", re.findall(r"--failed (\S+)", printed), failed)
    lab.workstation.run("rm -rf /plans/records; cp -r replank-backups /plans/records")
    arguments = shlex.split(f"{printed} {edits}".replace("/plans/", f"{lab.results}/"))
    print(f"  replank {printed} {edits}", flush=True)
    environment = os.environ | {"REPLANK_RECORD": str(lab.results / "records")}
    ran = subprocess.run([REPLANK, *arguments], env=environment, capture_output=True, text=True, check=False)
    require(ran.returncode == 0 or "accept these risks" in ran.stderr, ran.stderr)
    for command in re.findall(r"^  bash \S+/run\.sh (.*)$", ran.stderr, re.MULTILINE):
        plan.run_sh(f"{command} --yes")
    for nodes in re.findall(r"^  kubectl uncordon (.*)$", ran.stderr, re.MULTILINE):
        lab.kubectl(f"uncordon {nodes}")
    file = lab.results / arguments[arguments.index("-o") + 1]
    return plan.migration.compile(with_listed_risks(load(file), ran.stderr), file.stem)


def with_listed_risks(spec: Spec, findings: str) -> Spec:
    risks = dict.fromkeys(re.findall(r"risk: ([\w-]+), at: ([\w./-]+)", findings))
    if risks:
        spec["spec"].setdefault("accept", []).extend({"risk": risk, "at": step, "reason": "A machine has failed."} for risk, step in risks)
    return spec


def with_its_risks(spec: Spec, directory: Path) -> Spec:
    """Accepts all that `replank check` lists. `directory` has the files that the spec names."""
    checked = subprocess.run([REPLANK, "check", "-"], input=yaml.safe_dump(spec), cwd=directory, capture_output=True, text=True, check=False)
    return with_listed_risks(spec, checked.stderr)


def _lose_power_during_the_join(plan: Plan, name: str) -> None:
    """When etcd lists its member."""
    lab = plan.migration.cluster.lab

    def wait_and_cut() -> None:
        eventually(lambda: lab[name].run("test -e /etc/kubernetes/manifests/etcd.yaml"), seconds=600)
        lab[name].power_off()

    with ThreadPoolExecutor(1) as pool:
        cut = pool.submit(wait_and_cut)
        plan.expect_stop("next --yes", f"--failed {name}")
        cut.result()


def three_control_planes(lab: Lab) -> Figures:
    """control-1, which is being replaced, dies just after the join of control-4. Then control-2 is replaced: control-5 dies in its own join, and
    control-2 before its removal, when control-6 has taken the place of control-5."""
    version = newest()
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4", "control-5", "control-6")
    plan = migration.compile(migration.imported(REPLACE_CONTROL_1))
    plan.confirm_every_power_off()
    plan.run_until(plan.steps[plan.steps.index("40-add-control-plane/control-4") + 1])
    migration.lose_power("control-1")
    plan.expect_stop("next --yes", "--failed control-1")
    plan = continue_as_printed(plan, ["control-1"], "--replace control-2=control-5:10.40.0.15")
    plan.run_sh("check")
    plan.run_until(plan.steps[plan.steps.index("40-add-control-plane/control-5") - 1])
    _lose_power_during_the_join(plan, "control-5")
    plan = continue_as_printed(plan, ["control-5"], "--replace control-5=control-6:10.40.0.16")
    plan.run_until(plan.steps[plan.steps.index("75-swap-control-plane/control-2") - 1])
    migration.lose_power("control-2")
    plan.expect_stop("next --yes", "--failed control-2")
    plan = continue_as_printed(plan, ["control-2"])
    plan.carry_out()
    return migration.check_end(plan.spec, removed=[])
