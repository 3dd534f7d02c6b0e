"""Wakes kubelets and controllers when an object was written, so that they need not ask all the time. What was written they learn from the API.

Real ones watch. A member of etcd with an open watch takes seconds longer to stop, so here all hosts share the times of some files.
"""

import contextlib
import time
from pathlib import Path
from typing import Optional

LOOK_SECONDS = 0.2
# Neither is a possible name of a node.
CONTROLLERS, ALL = "CONTROLLERS", "ALL"


def _file(name: str) -> Path:
    return Path(f"/stand-ins/api_server/woken.{name}")


def after_write(node: Optional[str]) -> None:
    """A write for one node wakes no other kubelet. Each kubelet lists the pods when it wakes, and fifty at once overload the API server."""
    for name in (CONTROLLERS, node) if node else (ALL,):
        with contextlib.suppress(OSError):
            _file(name).touch()


class Sleeper:
    def __init__(self, longest: float, name: str = CONTROLLERS) -> None:
        self._longest, self._due, self._files = longest, 0.0, [_file(ALL), _file(name)]
        self._seen: list[int] = []

    def is_woken(self, seconds: float) -> bool:
        """Sleeps for at most so long. It is woken by a write, and when it was not for `longest` seconds."""
        until = time.monotonic() + seconds
        while time.monotonic() < until:
            time.sleep(LOOK_SECONDS)
            written = [file.stat().st_mtime_ns for file in self._files if file.exists()]
            if written != self._seen or time.monotonic() > self._due:
                self._seen, self._due = written, time.monotonic() + self._longest
                return True
        return False
