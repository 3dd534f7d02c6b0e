"""Where objects are kept: keys and revisions as in etcd, behind an interface that a store in memory can take the place of.

Knows nothing of Kubernetes: an object is what JSON can say.
"""

import copy
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Optional, Protocol

Object = dict[str, Any]


@dataclass(frozen=True)
class Stored:
    """A value, and the revision that wrote it."""

    value: Object
    revision: int


@dataclass(frozen=True)
class Change:
    """What one revision did. `value` is what was there last where the key is gone."""

    revision: int
    key: str
    value: Object
    is_new: bool
    is_gone: bool


class Conflict(Exception):
    """Somebody else has written the key since."""


class Unreachable(OSError):
    """No server answers, or no member of the store has a quorum."""


class Storage(Protocol):
    """What the API server needs of a store. Each call may raise `Unreachable`."""

    def get(self, key: str) -> Optional[Stored]: ...

    def below(self, prefix: str) -> tuple[list[Stored], int]:
        """In the order of the keys, and the revision of the whole store."""
        ...

    def put(self, key: str, value: Object, expected: Optional[int] = None) -> int:
        """The new revision. `expected` is the one that must be there, 0 for a key that must not."""
        ...

    def delete(self, key: str) -> bool: ...

    def changes(self, prefix: str, after: int, seconds: float) -> Iterator[Change]:
        """What changes from a revision on, for so long."""
        ...


class Memory:
    """A store that ends with its process. Values are copied on the way in and out."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        self._revision = 1
        self._values: dict[str, Stored] = {}
        self._history: list[Change] = []

    def get(self, key: str) -> Optional[Stored]:
        with self._changed:
            return copy.deepcopy(self._values.get(key))

    def below(self, prefix: str) -> tuple[list[Stored], int]:
        with self._changed:
            return [copy.deepcopy(self._values[key]) for key in sorted(self._values) if key.startswith(prefix)], self._revision

    def put(self, key: str, value: Object, expected: Optional[int] = None) -> int:
        with self._changed:
            before = self._values.get(key)
            if expected is not None and expected != (before.revision if before else 0):
                raise Conflict(key)
            self._revision += 1
            self._values[key] = Stored(copy.deepcopy(value), self._revision)
            self._note(key, value, is_new=before is None, is_gone=False)
            return self._revision

    def delete(self, key: str) -> bool:
        with self._changed:
            before = self._values.pop(key, None)
            if before is None:
                return False
            self._revision += 1
            self._note(key, before.value, is_new=False, is_gone=True)
            return True

    def changes(self, prefix: str, after: int, seconds: float) -> Iterator[Change]:
        until = time.monotonic() + seconds
        while found := self._next(prefix, after, until):
            yield from found
            after = found[-1].revision

    def _next(self, prefix: str, after: int, until: float) -> list[Change]:
        """Waits for the first change."""
        with self._changed:
            while True:
                found = [change for change in self._history if change.revision > after and change.key.startswith(prefix)]
                left = until - time.monotonic()
                if found or left <= 0:
                    return copy.deepcopy(found)
                self._changed.wait(left)

    def _note(self, key: str, value: Object, *, is_new: bool, is_gone: bool) -> None:
        self._history.append(Change(self._revision, key, copy.deepcopy(value), is_new, is_gone))
        self._changed.notify_all()

    def restore(self, values: dict[str, Object]) -> None:
        """Exactly these values, and no memory of others. They have the same revision each time, so one that was read earlier can be replaced."""
        with self._changed:
            self._revision += 1
            self._values = {key: Stored(copy.deepcopy(value), 1) for key, value in values.items()}
            self._history = []
            self._changed.notify_all()
