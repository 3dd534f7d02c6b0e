"""visitor.py LOG URL: requests the page four times a second, each time on a new connection, for at most three hours. LOG has the time of each response."""

from __future__ import annotations

import http.client
import sys
import threading
import time
import urllib.request
from typing import TextIO

TIMEOUT, PAUSE, LIFETIME = 1, 0.25, 3 * 3600


def visit(url: str, log: TextIO) -> None:
    try:
        with urllib.request.urlopen(url, timeout=TIMEOUT) as response:
            response.read()
    except (OSError, http.client.HTTPException):
        return
    log.write(f"{time.time():.2f}\n")


def main(log_path: str, url: str) -> None:
    end = time.time() + LIFETIME
    with open(log_path, "a", buffering=1) as log:
        while time.time() < end:
            threading.Thread(target=visit, args=(url, log)).start()
            time.sleep(PAUSE)


if __name__ == "__main__":
    main(*sys.argv[1:])
