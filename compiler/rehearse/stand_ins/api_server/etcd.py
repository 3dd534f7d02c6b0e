"""Real etcd as a store, by its JSON gateway (etcd, "gRPC gateway"). One member after the other is asked until one answers.

Models the order of an etcd client in front of several endpoints, which must be client URLs; the 2 s for each are the stand-in's.
"""

import base64
import http.client
import json
import ssl
import time
from collections.abc import Iterator, Sequence
from typing import Any, Optional

from api_server.connections import Servers
from api_server.storage import Change, Conflict, Object, Stored

ONE_TRY_SECONDS = 2


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def decoded(text: str) -> str:
    return base64.b64decode(text).decode()


def below(prefix: str) -> dict[str, str]:
    """The keys that begin so, as a range."""
    return {"key": encoded(prefix), "range_end": encoded(prefix[:-1] + chr(ord(prefix[-1]) + 1))}


def _value(pair: dict[str, str]) -> Object:
    value: Object = json.loads(decoded(pair["value"]))
    return value


class Etcd:
    def __init__(self, endpoints: list[str], files: Sequence[Optional[str]] = (None, None, None), seconds: float = ONE_TRY_SECONDS) -> None:
        """`files`: authority, certificate and key."""
        authority, certificate, key = files
        tls = ssl.create_default_context(cafile=authority) if authority else None
        if tls and certificate:
            tls.load_cert_chain(certificate, key)
        self.members = Servers(endpoints, seconds, tls, [200])

    def call(self, path: str, body: Object) -> Any:
        return json.loads(self.members.ask("POST", path, json.dumps(body))[1])

    def get(self, key: str) -> Optional[Stored]:
        found = self.call("/v3/kv/range", {"key": encoded(key)}).get("kvs")
        return Stored(_value(found[0]), int(found[0]["mod_revision"])) if found else None

    def below(self, prefix: str) -> tuple[list[Stored], int]:
        """Read through a quorum, which is the default."""
        answer = self.call("/v3/kv/range", below(prefix))
        return [Stored(_value(pair), int(pair["mod_revision"])) for pair in answer.get("kvs", [])], int(answer["header"]["revision"])

    def under(self, prefix: str) -> dict[str, Object]:
        """The same by key, for whoever keeps something of his own there."""
        return {decoded(pair["key"]): _value(pair) for pair in self.call("/v3/kv/range", below(prefix)).get("kvs", [])}

    def put(self, key: str, value: Object, expected: Optional[int] = None) -> int:
        put = {"key": encoded(key), "value": encoded(json.dumps(value))}
        if expected is None:
            return int(self.call("/v3/kv/put", put)["header"]["revision"])
        unchanged = {"key": encoded(key), "target": "MOD", "result": "EQUAL", "mod_revision": str(expected)}
        answer = self.call("/v3/kv/txn", {"compare": [unchanged], "success": [{"request_put": put}]})
        if not answer.get("succeeded"):
            raise Conflict(key)
        return int(answer["header"]["revision"])

    def delete(self, key: str) -> bool:
        return int(self.call("/v3/kv/deleterange", {"key": encoded(key)}).get("deleted", 0)) > 0

    def changes(self, prefix: str, after: int, seconds: float) -> Iterator[Change]:
        """Ends early when its member does: clients then list, and watch again."""
        wanted = below(prefix) | {"prev_kv": True} | ({"start_revision": str(after + 1)} if after else {})
        until = time.monotonic() + seconds
        try:
            for line in self.members.lines("POST", "/v3/watch", json.dumps({"create_request": wanted}), seconds):
                yield from _changes(json.loads(line))
                if time.monotonic() > until:
                    return
        except (OSError, ValueError, http.client.HTTPException):
            return


def _changes(message: Any) -> Iterator[Change]:
    for event in message.get("result", {}).get("events", []):
        pair, is_gone = event["kv"], event.get("type") == "DELETE"
        # What was compacted away is not told any more.
        if is_gone and "prev_kv" not in event:
            continue
        is_new = not is_gone and pair["create_revision"] == pair["mod_revision"]
        yield Change(int(pair["mod_revision"]), decoded(pair["key"]), _value(event["prev_kv"] if is_gone else pair), is_new, is_gone)
