#!/usr/bin/python3 -B
"""Watches who holds the virtual IP: follows the addresses of every host as the kernel reports them.

Arguments: the address, then the names of hosts. When its input closes, it prints as JSON each change: when (seconds since
1970), at which host, and whether that host holds the address from then on. What the kernel reports again is no change.
"""

import ipaddress
import json
import subprocess
import sys
import threading
import time

address = str(ipaddress.ip_address(sys.argv[1]))
changes: list[tuple[float, str, bool]] = []


def follow(name: str) -> None:
    monitor = subprocess.Popen(["ip", "-n", name, "-o", "monitor", "address"], stdout=subprocess.PIPE, text=True)
    holds = bool(subprocess.check_output(["ip", "-n", name, "-o", "address", "show", "to", address]))
    if holds:
        changes.append((time.time(), name, holds))
    for line in monitor.stdout or []:
        if f" {address}/" in line and line.startswith("Deleted") == holds:
            holds = not holds
            changes.append((time.time(), name, holds))


for host in sys.argv[2:]:
    threading.Thread(target=follow, args=(host,), daemon=True).start()
sys.stdin.read()
print(json.dumps([{"at": at, "host": name, "holds": holds} for at, name, holds in sorted(changes)]))
