"""Which part of the API server answers a path."""

import json
import time
from collections.abc import Iterator
from typing import Any, Optional

from api_server import discovery, parts, wake_up
from api_server.kinds import KINDS, Kind
from api_server.messages import Answer, Refused, Request
from api_server.objects import Admission, Objects, Place, as_it_is
from api_server.storage import Storage

HEALTH = ("/readyz", "/livez", "/healthz")
PROTOBUF = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
# For the witness of a rehearsal that listens to a stream: it must hear something all the time.
EVENTS, EVENT_SECONDS = "/events-of-the-rehearsal", 0.05
# The option with which the rehearsal itself asks for the health of a server that refuses anonymous requests.
WITNESS = "of-the-rehearsal"


class Routes:
    """`address` is where this server says that it is."""

    def __init__(self, storage: Storage, release: str, kinds: tuple[Kind, ...] = KINDS, address: str = "", admission: Admission = as_it_is) -> None:
        self.objects = Objects(storage, admission)
        self.storage, self.release, self.kinds, self.address = storage, release, kinds, address

    def is_open(self, request: Request) -> bool:
        """Whether anybody may ask ("API health endpoints"; a single check wants a login)."""
        return request.path in (*HEALTH, "/version", EVENTS)

    def answer(self, request: Request) -> Answer:
        path = request.path.rstrip("/")
        if path in HEALTH or path.startswith(tuple(f"{each}/" for each in HEALTH)):
            # The real one asks for a key that is not there.
            self.storage.get("/registry/health")
            return Answer("ok", content_type="text/plain; charset=utf-8")
        if path == EVENTS:
            return Answer(_events())
        if path == "/version":
            # A line for each field, which is what people search in it.
            return Answer(json.dumps(discovery.version(self.release), indent=2))
        if path == "/api":
            return Answer(discovery.core_versions(self.address))
        if path == "/apis":
            return Answer(discovery.groups(self.kinds))
        if path == "/openapi/v2":
            return Answer(discovery.schemas(self.release), content_type=PROTOBUF)
        return self._of_group(path, request)

    def _of_group(self, path: str, request: Request) -> Answer:
        """`/api/v1/...` or `/apis/GROUP/VERSION/...`."""
        _, root, *rest = path.split("/")
        if root == "api" and rest:
            group, version, rest = "", rest[0], rest[1:]
        elif root == "apis" and len(rest) > 1:
            group, version, rest = rest[0], rest[1], rest[2:]
        else:
            raise unknown()
        if rest:
            place = self._placed(group, version, rest)
            answer = parts.answer(self.objects, place, request) if place.part else self.objects.answer(place, request)
            is_heartbeat = place.kind.name == "Lease" or (request.method == "PATCH" and b"lastHeartbeatTime" in request.body)
            if request.method != "GET" and not is_heartbeat:
                wake_up.after_write(_concerned(place, answer))
            return answer
        found = discovery.resources(self.kinds, group, version)
        if found is None:
            raise unknown()
        return Answer(found)

    def _placed(self, group: str, version: str, rest: list[str]) -> Place:
        namespace = None
        if rest[0] == "namespaces" and len(rest) > 2:
            namespace, rest = rest[1], rest[2:]
        kind = next((kind for kind in self.kinds if (kind.group, kind.version, kind.plural) == (group, version, rest[0])), None)
        if kind is None or len(rest) > 3:
            raise unknown()
        return Place(kind, namespace, *rest[1:])


def _concerned(place: Place, answer: Answer) -> Optional[str]:
    """The node of the written object, if the answer shows it. A pod without a node concerns only the controllers."""
    item = answer.body if isinstance(answer.body, dict) else {}
    if item.get("kind") == "Pod":
        return str(item["spec"].get("nodeName", wake_up.CONTROLLERS))
    return place.name if place.kind.name == "Node" else None


def _events() -> Iterator[dict[str, Any]]:
    while True:
        yield {"at": time.time()}
        time.sleep(EVENT_SECONDS)


def unknown() -> Refused:
    return Refused(404, "NotFound", "the server could not find the requested resource")
