"""Wakes kubelets and controllers when an object was written, so that they need not ask all the time. What was written they learn from the API.

Real ones watch. A member of etcd with an open watch takes seconds longer to stop, so here all hosts share the time of one file.
"""

import contextlib
import os
import time

FILE, LOOK_SECONDS = "/stand-ins/api_server/wake_up.py", 0.2


def everybody() -> None:
    with contextlib.suppress(OSError):
        os.utime(FILE)


class Sleeper:
    def __init__(self, longest: float) -> None:
        self._longest, self._seen, self._due = longest, 0, 0.0

    def is_woken(self, seconds: float) -> bool:
        """Sleeps for at most so long. It is woken by a write, and when it was not for `longest` seconds."""
        until = time.monotonic() + seconds
        while time.monotonic() < until:
            time.sleep(LOOK_SECONDS)
            written = os.stat(FILE).st_mtime_ns
            if written != self._seen or time.monotonic() > self._due:
                self._seen, self._due = written, time.monotonic() + self._longest
                return True
        return False
