"""Each scenario that passes saves its figures. `python3 -m e2e.results` writes them into the evidence, and into the step times of the page."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from datetime import datetime
from typing import Any

from .lab.machines import Lab
from .lab.programs import CACHE, REPOSITORY
from .migration import Figures
from .scenarios import SCENARIOS

SAVED = CACHE / "figures"
EVIDENCE = REPOSITORY / "docs/development/evidence.md"
TABLE = REPOSITORY / "compiler/page/step-times.tsv"
# Their time is that of the user's commands or data.
LEFT_OUT = ("hook.", "volume.")
# These scenarios have another load than a cluster of their size, or interrupt steps.
NOT_TYPICAL = ("kubeadm-large", "kubeadm-interrupted", "k3s-interrupted")


def _seconds(record: str) -> dict[str, float]:
    """Of the steps that were done in their first attempt."""
    events = defaultdict[str, list[tuple[str, datetime]]](list)
    for words in map(str.split, record.splitlines()):
        events[words[1]].append((words[0], datetime.fromisoformat(words[2].replace("Z", "+00:00"))))
    return {step: (own[1][1] - own[0][1]).total_seconds() for step, own in events.items() if [state for state, _ in own[:2]] == ["begun", "done"]}


def _step_times(lab: Lab) -> list[tuple[str, int]]:
    times = []
    for identity, text in lab.plans.items():
        plan = json.loads(text)
        installer = next(iter(plan["cluster"]["distribution"])).replace("kubean", "kubespray")
        seconds = _seconds(lab.workstation.run(f"cat replank-backups/*/steps-{identity} 2> /dev/null || true"))
        for step in plan["steps"]:
            if step["id"] in seconds and not step["action"].startswith(LEFT_OUT):
                kind = "operation" if "operation" in step else "commands"
                times.append((f"{installer}\t{step['action'].split('(')[0]}\t{kind}", int(seconds[step["id"]])))
    return times


def save(name: str, lab: Lab, figures: Figures) -> None:
    cells = f"{figures.steps} | {figures.longest_gap:.1f} s | 0 of {figures.acknowledged:,}"
    SAVED.mkdir(exist_ok=True)
    (SAVED / name).write_text(json.dumps({"cells": cells, "times": [] if name in NOT_TYPICAL else _step_times(lab)}))


def _write_step_times(saved: dict[str, Any]) -> None:
    """A kind of step that no saved scenario has keeps its line. Until all scenarios are saved, so does one whose line has more samples."""
    samples = defaultdict[str, list[int]](list)
    for key, seconds in (pair for result in saved.values() for pair in result["times"]):
        samples[key].append(max(seconds, 1))
    head, *old = TABLE.read_text().splitlines()
    rows = {"\t".join(line.split("\t")[:3]): line for line in old}
    is_partial = not SCENARIOS.keys() <= saved.keys()
    for key, values in samples.items():
        if is_partial and key in rows and int(rows[key].split("\t")[3]) > len(values):
            continue
        values.sort()
        tenth = len(values) // 10
        rows[key] = f"{key}\t{len(values)}\t{values[tenth]}\t{values[-1 - tenth]}"
    TABLE.write_text("".join(f"{line}\n" for line in [head, *sorted(rows.values())]))


def _write_evidence(saved: dict[str, Any]) -> None:
    text = EVIDENCE.read_text()
    for name, result in saved.items():
        text, count = re.subn(rf"^(\| `{name}` \|[^|]*\|).*", rf"\1 {result['cells']} |", text, flags=re.MULTILINE)
        if count != 1:
            raise SystemExit(f"expected one row for {name} in {EVIDENCE}, found {count}: add it")
    EVIDENCE.write_text(text)


if __name__ == "__main__":
    results = {file.name: json.loads(file.read_text()) for file in sorted(SAVED.iterdir())}
    _write_step_times(results)
    _write_evidence(results)
