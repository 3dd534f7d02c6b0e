"""What every stand-in needs of its own machine: its files, its address, its name among the processes, and patience."""

import contextlib
import os
import signal
import socket
import sys
import threading
import time
from typing import Callable

# Of the bridge of a rehearsal; nothing is sent there.
SOMEBODY = ((socket.AF_INET, "192.0.2.254"), (socket.AF_INET6, "2001:db8:ffff::254"))


def read(path: str) -> str:
    """Nothing where there is no such file."""
    with contextlib.suppress(FileNotFoundError, NotADirectoryError, IsADirectoryError, ProcessLookupError), open(path, encoding="utf-8") as file:
        return file.read()
    return ""


def write(path: str, text: str, mode: int = 0o600) -> None:
    """Nobody reads half of it: until it is whole its name begins with a dot, which a kubelet passes over too."""
    directory, name = os.path.split(os.path.abspath(path))
    os.makedirs(directory, exist_ok=True)
    with open(f"{directory}/.{name}", "w", encoding="utf-8") as file:
        os.fchmod(file.fileno(), mode)
        file.write(text)
    os.rename(file.name, path)


def variables(path: str) -> dict[str, str]:
    return {name: value.strip('"') for name, _, value in (line.partition("=") for line in read(path).splitlines())}


def place(address: str, port: object) -> str:
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def url(address: str, port: object, scheme: str = "https") -> str:
    return f"{scheme}://{place(address, port)}"


def own_address() -> str:
    """From which it reaches the others."""
    for family, address in SOMEBODY:
        with contextlib.suppress(OSError), socket.socket(family, socket.SOCK_DGRAM) as probe:
            probe.connect((address, 9))
            return str(probe.getsockname()[0])
    return "127.0.0.1"


def become(name: str) -> None:
    """A service that `pgrep` finds by this name, and that ends when it is told to."""
    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    with open("/proc/self/comm", "w", encoding="utf-8") as file:
        file.write(name[:15])


def aside(work: Callable[..., object], *given: object) -> None:
    threading.Thread(target=work, args=given, daemon=True).start()


def log(what: object) -> None:
    print(f"{type(what).__name__}: {what}" if isinstance(what, Exception) else what, file=sys.stderr, flush=True)


def wait_until(done: Callable[[], object], otherwise: str, seconds: float = 60) -> None:
    """Ends the program with these words where it does not happen in time. A server that does not answer is asked again."""
    until, reason = time.monotonic() + seconds, f"not within {seconds} s"
    while time.monotonic() < until:
        try:
            if done():
                return
        except OSError as error:
            reason = str(error)
        time.sleep(0.2)
    sys.exit(f"{otherwise}: {reason}")
