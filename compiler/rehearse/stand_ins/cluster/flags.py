"""Flags of Kubernetes' programs (spf13/pflag): two dashes, the value behind `=` or as the next word. Does not know what a flag means.

A cluster may have any flag of its release, and none is refused for its name.
"""

import os
import sys
from typing import NoReturn


def refuse(complaint: str) -> NoReturn:
    print(f"Error: {complaint}", file=sys.stderr)
    sys.exit(2)


def is_file(key: str, value: str) -> bool:
    return value.startswith("/") and key.endswith(("file", "kubeconfig", "key", "cert"))


def read(words: list[str]) -> dict[str, str]:
    """A word that is no flag ends the program, and so does a file that is not there."""
    found, rest = {}, list(words)
    while rest:
        word = rest.pop(0)
        key, equals, value = word.removeprefix("--").partition("=")
        if not word.startswith("--") or not key:
            refuse(f"unknown command {word!r}")
        if not equals:
            value = "true" if not rest or rest[0].startswith("--") else rest.pop(0)
        if is_file(key, value) and not os.path.exists(value):
            refuse(f"--{key}: open {value}: no such file or directory")
        found[key] = value
    return found
