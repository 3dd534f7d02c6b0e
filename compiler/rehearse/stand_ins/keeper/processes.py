"""Processes as the kernel shows them: who lives, in which session, and how they are told to end.

A session stands for a control group: a service begins one, and a daemon that forks begins another, in which its children stay.
"""

import os
import signal

from cluster.machine import read


def signal_named(name):
    return getattr(signal, "SIG" + name.removeprefix("SIG"))


def pid_in(path):
    """The number in a PID file; none while it is missing or empty."""
    text = read(path).strip()
    return int(text) if text.isdigit() else 0


def session_of(pid):
    """The session of a process that runs."""
    fields = read(f"/proc/{pid}/stat").rpartition(")")[2].split()
    return int(fields[3]) if fields and fields[0] not in "ZX" else None


def processes_of(session):
    return [int(each) for each in os.listdir("/proc") if each.isdigit() and session and session_of(each) == session]


def kill_all(pids, number):
    for pid in pids:
        try:
            os.kill(pid, number)
        except ProcessLookupError:
            pass
