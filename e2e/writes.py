"""The client that writes during a scenario, and what its log shows."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from .lab.machines import Lab, eventually, require

LOG = "writes.log"


@dataclass
class Attempt:
    time: float
    name: str
    # The HTTP status, or the name of an error.
    result: str

    @property
    def is_acknowledged(self) -> bool:
        return self.result == "201"


def read(results: Path) -> list[Attempt]:
    log = results / LOG
    lines = [line.split() for line in (log.read_text() if log.exists() else "").splitlines(keepends=True) if line.endswith("\n")]
    return [Attempt(float(time), name, result) for time, name, result in lines]


def start(lab: Lab, kubeconfig: str) -> None:
    lab.workstation.run(f"systemd-run -q --collect --unit client python3 -B /opt/lab/client.py /plans/{LOG} {kubeconfig}")
    eventually(lambda: require(any(attempt.is_acknowledged for attempt in read(lab.results)), "the client cannot write"))


def stop(lab: Lab) -> None:
    lab.workstation.run("systemctl stop client")


def longest_gap(attempts: list[Attempt], periods: list[tuple[float, float]]) -> float:
    """The longest time within one of the periods in which one of the client's two connections had no write acknowledged."""
    gaps = [0.0]
    for begin, end in periods:
        for kind in ("new-", "kept-"):
            times = [attempt.time for attempt in attempts if attempt.is_acknowledged and attempt.name.startswith(kind) and begin < attempt.time < end]
            gaps += [later - earlier for earlier, later in zip([begin, *times], [*times, end])]
    return max(gaps)


def check_none_is_lost(lab: Lab) -> None:
    acknowledged = {attempt.name for attempt in read(lab.results) if attempt.is_acknowledged}
    stored = eventually(lambda: lab.kubectl("-n writes get configmaps --no-headers -o custom-columns=NAME:.metadata.name"))
    lost = acknowledged - set(stored.split())
    require(not lost, f"{len(lost)} of {len(acknowledged)} acknowledged writes are lost: {sorted(lost)[:5]}")


def check_none_was_denied(attempts: list[Attempt], periods: list[tuple[float, float]]) -> None:
    """An API server that gets requests before it is ready answers 403, and clients do not repeat such a request."""
    denied = [attempt for attempt in attempts if attempt.result in ("401", "403") and any(begin < attempt.time < end for begin, end in periods)]
    require(not denied, f"an API server denied {len(denied)} writes of the administrator: {denied[:3]}")
