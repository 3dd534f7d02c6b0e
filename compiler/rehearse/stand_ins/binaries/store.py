"""etcd's API of version 2 as a store: one member after the other until one answers. Does not know what is kept there.

Models coreos/etcd client (v2): a member that refuses or fails is passed over; a key that is not there is no failure; `prevIndex` and
`prevExist` are conditions.
"""

import json
from collections.abc import Iterator
from typing import Any, Optional
from urllib.parse import quote, urlencode

from api_server.connections import Servers
from api_server.storage import Change, Conflict, Object, Stored, Unreachable

ONE_TRY_SECONDS = 3
FORM = {"Content-Type": "application/x-www-form-urlencoded"}


class EtcdV2:
    def __init__(self, endpoints: list[str], seconds: float = ONE_TRY_SECONDS) -> None:
        self.members = Servers(endpoints, seconds, answers=range(500))

    def call(self, method: str, key: str, query: Optional[dict[str, str]] = None, form: Optional[dict[str, str]] = None) -> tuple[int, Any]:
        status, text = self.members.ask(method, f"/v2/keys{quote(key)}?{urlencode(query or {})}", urlencode(form) if form else None, FORM)
        if not text.startswith("{"):
            raise Unreachable(f"the v2 API is not served: {status} {text}")
        return status, json.loads(text)

    def text(self, key: str) -> Optional[str]:
        status, content = self.call("GET", key)
        return None if status == 404 else str(content["node"].get("value", ""))

    def texts(self, prefix: str, **options: str) -> dict[str, tuple[str, int]]:
        """{key: (value, index)} of everything below."""
        status, content = self.call("GET", prefix.rstrip("/"), {"recursive": "true"} | options)
        return dict(_leaves(content["node"])) if status == 200 else {}

    def write(self, key: str, text: str, **conditions: str) -> int:
        status, content = self.call("PUT", key, form={"value": text} | conditions)
        if status == 412 or (status == 404 and conditions):
            raise Conflict(content.get("message", ""))
        if status not in (200, 201):
            raise Unreachable(f"{status} {content}")
        return int(content["node"]["modifiedIndex"])

    def get(self, key: str) -> Optional[Stored]:
        status, content = self.call("GET", key)
        return None if status == 404 else Stored(json.loads(content["node"]["value"]), int(content["node"]["modifiedIndex"]))

    def below(self, prefix: str) -> tuple[list[Stored], int]:
        found = [Stored(json.loads(text), index) for _, (text, index) in sorted(self.texts(prefix).items())]
        return found, max((each.revision for each in found), default=1)

    def put(self, key: str, value: Object, expected: Optional[int] = None) -> int:
        conditions = {} if expected is None else {"prevExist": "false"} if expected == 0 else {"prevIndex": str(expected)}
        return self.write(key, json.dumps(value, sort_keys=True), **conditions)

    def delete(self, key: str) -> bool:
        return self.call("DELETE", key)[0] == 200

    def changes(self, prefix: str, after: int, seconds: float) -> Iterator[Change]:
        """Nobody watches a cluster of that age here."""
        return iter(())


def _leaves(node: Any) -> Iterator[tuple[str, tuple[str, int]]]:
    if not node.get("dir"):
        yield node["key"], (node["value"], int(node["modifiedIndex"]))
    for each in node.get("nodes", []):
        yield from _leaves(each)
