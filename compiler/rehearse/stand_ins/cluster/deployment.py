"""What the installers of all distributions share, on the workstation: plan.json, and the way onto its machines."""

import json
import shlex
import subprocess
import sys
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import Callable

from cluster.machine import read

# `plan`, and what else the rehearsal tells an installer.
ORDER = json.loads(read("/run/deployment.json"))
PLAN = ORDER["plan"]
CLUSTER, SOURCE, TARGET = PLAN["cluster"], PLAN["topology"]["source"], PLAN["topology"]["target"]
INITS = {host["name"]: str(host["pid"]) for host in json.loads(read("/run/world.json"))["hosts"]}


def address(machine: str) -> str:
    return str(PLAN["machines"][machine]["address"])


def run(machine: str, script: str) -> None:
    enter = [] if machine == "workstation" else ["/stand-ins/keeper/enter", INITS[machine], "machine"]
    done = subprocess.run([*enter, "bash", "-euc", script], capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"{machine}: {script}\n{done.stdout}{done.stderr}")


def put(machine: str, files: dict[str, str], mode: str = "0644") -> None:
    run(machine, "".join(f"printf %s {shlex.quote(text)} | install -D -m {mode} /dev/stdin {shlex.quote(path)}\n" for path, text in files.items()))


def on_each(machines: Iterable[str], work: Callable[[str], None]) -> None:
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(work, machines))
