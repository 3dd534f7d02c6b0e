#!/usr/bin/python3
"""The subcommands of crictl that kubeadm and plans call. Neither Debian nor conda-forge has the real one; REPLANK_E2E_PROGRAMS names its directory.

It calls the real containerd through the CRI. Field numbers are those of kubernetes/cri-api, pkg/apis/runtime/v1/api.proto.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
from typing import Any

SOCKET = "/run/containerd/containerd.sock"
RUNNING = 1


def varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def encode(field: int, value: int | str | bytes) -> bytes:
    if isinstance(value, int):
        return varint(field << 3) + varint(value)
    data = value.encode() if isinstance(value, str) else value
    return varint(field << 3 | 2) + varint(len(data)) + data


def read_varint(data: bytes) -> tuple[int, bytes]:
    length = next(index for index, byte in enumerate(data) if byte < 128) + 1
    return sum((byte & 127) << 7 * index for index, byte in enumerate(data[:length])), data[length:]


def decode(message: bytes, field: int) -> list[Any]:
    """The values of one field. The CRI has only varints and fields with a length."""
    values: list[Any] = []
    while message:
        key, message = read_varint(message)
        number, message = read_varint(message)
        value: Any = number
        if key & 7 == 2:
            value, message = message[:number], message[number:]
        if key >> 3 == field:
            values.append(value)
    return values


def call(method: str, request: bytes = b"") -> bytes:
    command = ["curl", "-sS", "--http2-prior-knowledge", "--unix-socket", SOCKET, "-D", "/dev/stderr", "-H", "content-type: application/grpc"]
    command += ["--data-binary", "@-", f"http://localhost/runtime.v1.{method}"]
    done = subprocess.run(command, input=b"\0" + len(request).to_bytes(4, "big") + request, capture_output=True)
    if not re.search(rb"^grpc-status: 0\b", done.stderr, re.MULTILINE):
        sys.exit(f"crictl: {method}: {done.stderr.decode()}")
    return done.stdout[5:]


def print_containers(pattern: str) -> None:
    for container in decode(call("RuntimeService/ListContainers"), 1):
        name = decode(decode(container, 3)[0], 1)[0].decode()
        if decode(container, 6) == [RUNNING] and re.search(pattern, name):
            print(decode(container, 1)[0].decode())


def main(words: list[str]) -> None:
    while words[:1] in (["-r"], ["-i"]):
        words = words[2:]
    command, last = words[0], words[-1]
    if command == "info":
        call("RuntimeService/Status")
    elif command == "images":
        images = decode(call("ImageService/ListImages"), 1)
        print(json.dumps({"images": [{"repoTags": [tag.decode() for tag in decode(image, 2)]} for image in images]}))
    elif command == "inspecti":
        sys.exit(not decode(call("ImageService/ImageStatus", encode(1, encode(1, last))), 1))
    elif command == "pull":
        call("ImageService/PullImage", encode(1, encode(1, last)))
    elif words[:3] == ["ps", "-q", "--name"]:
        print_containers(last)
    elif words[:2] == ["stop", "--timeout"]:
        call("RuntimeService/StopContainer", encode(1, last) + encode(2, int(words[2])))
    elif words == ["pods", "-q"]:
        for sandbox in decode(call("RuntimeService/ListPodSandbox"), 1):
            print(decode(sandbox, 1)[0].decode())
    elif command in ("stopp", "rmp"):
        call("RuntimeService/StopPodSandbox" if command == "stopp" else "RuntimeService/RemovePodSandbox", encode(1, last))
    else:
        sys.exit(f"crictl {' '.join(words)}: the crictl of the end-to-end tests lacks this; put the real one into REPLANK_E2E_PROGRAMS")


if __name__ == "__main__":
    main(sys.argv[1:])
