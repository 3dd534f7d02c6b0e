#!/usr/bin/python3 -B
"""The management cluster of the rehearsal, on the workstation: an API server with objects of its own, kubean's admission and its operator.

Models k8s.io API machinery as `api_server` does, and kubean's webhook and schema: a second operation of a cluster is refused while one runs, and so is
a field that no release knows. What people make is also written to files below /var/lib, so that a rollback is held to it.
"""

import json
import os
import shutil
import sys
from typing import Optional

sys.path.insert(0, "/stand-ins")
from api_server.first import make_namespaces
from api_server.kinds import Kind, of, served
from api_server.messages import Refused
from api_server.routes import Routes
from api_server.server import listen
from api_server.storage import Memory, Object
from cluster.machine import aside, write
from kubean.operations import perform

PORT, MADE = 18080, "/var/lib/management-cluster"
URL = f"http://127.0.0.1:{PORT}"
# Kinds that come and go with operations.
OPERATORS = ("kubean.io/clusteroperations", "jobs", "pods", "logs", "leases")
# Fields of an operation that a plan may write.
CALL = {"actionType", "action", "actionSource", "actionSourceRef", "extraArgs"}
OPERATION = CALL | {"cluster", "image", "preHook", "postHook", "resources", "activeDeadlineSeconds"}
VOLATILE = ("uid", "creationTimestamp", "managedFields", "generation")
# The key says both.
TYPE = ("apiVersion", "kind")


class Kept(Memory):
    """Files hold what a person would miss, and nothing that differs each time."""

    def put(self, key: str, value: Object, expected: Optional[int] = None) -> int:
        revision = super().put(key, value, expected)
        if not key.startswith(tuple(f"/registry/{kind}/" for kind in OPERATORS)):
            metadata = {name: each for name, each in value["metadata"].items() if name not in VOLATILE}
            kept = {name: each for name, each in value.items() if name not in TYPE}
            write(f"{MADE}{key}.json", json.dumps(kept | {"metadata": metadata}, indent=1, sort_keys=True), 0o644)
        return revision

    def delete(self, key: str) -> bool:
        if os.path.exists(f"{MADE}{key}.json"):
            os.unlink(f"{MADE}{key}.json")
        return super().delete(key)


class Admission:
    def __init__(self, storage: Memory) -> None:
        self.storage = storage

    def __call__(self, kind: Kind, item: Object, before: Optional[Object]) -> Object:
        if kind.name != "ClusterOperation" or before is not None:
            return item
        spec = item["spec"]
        unknown = set(spec) - OPERATION
        for hook in [*spec.get("preHook", []), *spec.get("postHook", [])]:
            unknown |= set(hook) - CALL
        if unknown:
            raise Refused(400, "BadRequest", f'strict decoding error: unknown field "spec.{sorted(unknown)[0]}"')
        others, _ = self.storage.below(kind.prefix())
        busy = [each.value["metadata"]["name"] for each in others if each.value["spec"]["cluster"] == spec["cluster"] and is_unfinished(each.value)]
        if busy:
            raise Refused(403, "Forbidden", f'admission webhook "vclusteroperation.kubean.io" denied the request: {busy[0]} is running')
        return item


def is_unfinished(operation: Object) -> bool:
    return operation.get("status", {}).get("status", "") in ("", "Running")


def operate(storage: Memory) -> None:
    """The operator: each new operation is performed beside the others."""
    for change in storage.changes(of("ClusterOperation").prefix(), 1, 1e8):
        if change.is_new and is_unfinished(change.value):
            aside(perform, URL, storage, change.value["metadata"]["name"])


def main() -> None:
    shutil.rmtree(MADE, ignore_errors=True)
    storage = Kept()
    make_namespaces(storage)
    # It is another cluster.
    key = of("Namespace").key(None, "kube-system")
    found = storage.get(key)
    if found:
        storage.put(key, found.value | {"metadata": found.value["metadata"] | {"uid": "the-management-cluster"}})
    listen(PORT, Routes(storage, "v1.27.16", served(["kubean.io"]), admission=Admission(storage)))
    operate(storage)


if __name__ == "__main__":
    main()
