"""A PostgreSQL client without a library (postgresql.org/docs, "Frontend/Backend Protocol"). The server trusts it.

rows.py ADDRESS write LOG   inserts rows until it is stopped, and logs the time and the number of each committed one
rows.py ADDRESS read        prints the numbers of all rows
"""

from __future__ import annotations

import socket
import struct
import sys
import time
from itertools import count

PORT = 30432


class Connection:
    def __init__(self, address: str, seconds: float) -> None:
        self.socket = socket.create_connection((address, PORT), timeout=0.5)
        self.socket.settimeout(seconds)
        self.reader = self.socket.makefile("rb")
        startup = struct.pack("!I", 3 << 16) + b"user\0postgres\0\0"
        self.socket.sendall(struct.pack("!I", len(startup) + 4) + startup)
        self._rows()

    def query(self, text: str) -> list[str]:
        self.socket.sendall(b"Q" + struct.pack("!I", len(text) + 5) + text.encode() + b"\0")
        return self._rows()

    def _rows(self) -> list[str]:
        """Reads up to ReadyForQuery. Each row has one column."""
        rows: list[str] = []
        while len(header := self.reader.read(5)) == 5:
            kind, body = header[:1], self.reader.read(struct.unpack("!I", header[1:])[0] - 4)
            if kind == b"Z":
                return rows
            if kind == b"E":
                raise ConnectionError(body)
            if kind == b"D":
                rows.append(body[6:].decode())
        raise ConnectionError("the server has closed the connection")


def write(address: str, path: str) -> None:
    numbers = count()
    with open(path, "a", buffering=1) as log:
        while True:
            try:
                connection = Connection(address, 5)
                connection.query("create table if not exists rows (number int primary key, filler text)")
                for number in numbers:
                    connection.query(f"insert into rows values ({number}, repeat('x', 500))")
                    print(time.time(), number, file=log)
                    time.sleep(0.05)
            except OSError:
                time.sleep(0.2)


if sys.argv[2] == "write":
    write(sys.argv[1], sys.argv[3])
else:
    print(*Connection(sys.argv[1], 60).query("select number from rows"), sep="\n")
