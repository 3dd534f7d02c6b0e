"""`./test e2e [SCENARIO]...`: runs scenarios, one cluster at a time. Without a name, all of them; a distribution's name stands for its scenarios."""

from __future__ import annotations

import fcntl
import os
import shutil
import signal
import sys
import time
import traceback
from collections import Counter

from . import results
from .lab.machines import Failure, Lab
from .lab.programs import CACHE, NotGiven
from .scenarios import SCENARIOS, Scenario


def select(words: list[str]) -> list[str]:
    for word in words:
        if not any(word in (name, name.split("-")[0]) for name in SCENARIOS):
            print(f"no scenario is called {word}; there are:", *SCENARIOS, sep="\n  ", file=sys.stderr)
            sys.exit(64)
    return [name for name in SCENARIOS if not words or name in words or name.split("-")[0] in words]


def run(name: str, scenario: Scenario) -> tuple[str, str]:
    """The outcome, and a line about it. The results of a scenario that has failed are kept; its machines are not."""
    lab = Lab(CACHE / "machines", CACHE / "results" / name)
    # What a run has left that was killed.
    lab.close()
    shutil.rmtree(lab.results, ignore_errors=True)
    lab.results.mkdir(parents=True)
    try:
        figures = scenario(lab)
    except NotGiven as reason:
        outcome = "skipped", str(reason)
    except Failure:
        traceback.print_exc()
        lab.save_logs()
        return "failed", f"plans, output and logs are in {lab.results}"
    else:
        results.save(name, lab, figures)
        summary = f"{figures.steps} steps in {figures.minutes:.1f} min, longest API gap {figures.longest_gap:.1f} s"
        summary += "".join(f", of the ingress at {address} {gap:.1f} s" for address, gap in figures.ingress_gaps.items())
        outcome = "passed", f"{summary}, {figures.failed} writes failed, 0 of {figures.acknowledged} acknowledged writes lost"
    finally:
        if not os.environ.get("REPLANK_E2E_KEEP"):
            lab.close()
    if not os.environ.get("REPLANK_E2E_KEEP"):
        shutil.rmtree(lab.results)
    return outcome


def main(words: list[str]) -> int:
    names = select(words)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    CACHE.mkdir(parents=True, exist_ok=True)
    lines, counts = [], Counter[str]()
    with open("/run/replank-e2e.lock", "w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit("another `./test e2e` is running on this machine: wait until it has ended")
        for name in names:
            print(f"\n{name}", flush=True)
            began = time.monotonic()
            outcome, detail = run(name, SCENARIOS[name])
            counts[outcome] += 1
            lines.append(f"{outcome:8}{name}: {detail}")
            print(f"{lines[-1]} (the scenario took {(time.monotonic() - began) / 60:.1f} min)", flush=True)
    print("", *lines, f"e2e: {counts['passed']} passed, {counts['failed']} failed, {counts['skipped']} skipped", sep="\n")
    if counts["skipped"] and os.environ.get("REPLANK_E2E_REQUIRE_ALL"):
        print("a release needs every scenario: set the variables that the skipped ones name (docs/development/testing.md)")
        return 1
    return 1 if counts["failed"] else 0


sys.exit(main(sys.argv[1:]))
