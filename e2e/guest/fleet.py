"""fleet.py create|run: nodes and pods that are only objects, in a real API server. It runs on the control plane, beside `kubectl proxy`.

`create` reads the nodes as JSON, and gives each of them 28 pods of Deployments; the DaemonSets add two. `run` does what their kubelets would do with
the objects: a pod that is bound becomes Ready, and one that is deleted disappears.
"""

from __future__ import annotations

import http.client
import json
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any

Object = dict[str, Any]
PODS_ON_A_NODE, REPLICAS, WORKLOADS_IN_A_NAMESPACE = 28, 5, 60
own = threading.local()


def call(method: str, path: str, body: Object) -> Object:
    if not hasattr(own, "connection"):
        own.connection = http.client.HTTPConnection("127.0.0.1", 8001)
    own.connection.request(method, path, json.dumps(body), {"Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"})
    response = own.connection.getresponse()
    result = dict(json.load(response))
    if response.status >= 300 and (method == "POST" or response.status != 404):
        raise RuntimeError(f"{method} {path}: {result}")
    return result


def create_node(node: Object) -> None:
    size = {"cpu": "16", "memory": "64Gi", "pods": "110"}
    images = [{"names": [f"registry.example/app-{number}:1", f"registry.example/app-{number}@sha256:{number:064}"], "sizeBytes": 1} for number in range(30)]
    status = {"addresses": [{"type": "InternalIP", "address": node["address"]}], "capacity": size, "allocatable": size, "images": images}
    status |= {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"machineID": node["id"], "kubeletVersion": node["version"]}}
    labels = {"kubernetes.io/hostname": node["name"], "kubernetes.io/os": "linux"}
    call("POST", "/api/v1/nodes", {"metadata": {"name": node["name"], "labels": labels}, "status": status})
    call("PATCH", f"/api/v1/nodes/{node['name']}", {"spec": {"taints": None}})


def start_pod(metadata: Object) -> None:
    conditions = [{"type": name, "status": "True"} for name in ("Initialized", "ContainersReady", "PodScheduled", "Ready")]
    call("PATCH", f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}/status", {"status": {"phase": "Running", "conditions": conditions}})


def owned_by(kind: str, owner: Object) -> Object:
    return {"ownerReferences": [{"apiVersion": "apps/v1", "kind": kind, "controller": True, **{key: owner["metadata"][key] for key in ("name", "uid")}}]}


def create_workload(number: int, nodes: list[Object]) -> None:
    """As the controllers would, which are stopped meanwhile: that takes a fifth of the requests."""
    name, namespace = f"app-{number}", f"namespaces/team-{number // WORKLOADS_IN_A_NAMESPACE}"
    container = {"name": "app", "image": "lab.test/tools:1", "resources": {"requests": {"cpu": "100m"}}}
    pod = {"containers": [{**container, "env": [{"name": f"SETTING_{index}", "value": "x" * 60} for index in range(10)]}]}

    def spec(labels: Object) -> Object:
        return {"replicas": REPLICAS, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}

    digest = f"5d8f{number:05}"
    labels = {"app": name, "pod-template-hash": digest}
    deployment = call("POST", f"/apis/apps/v1/{namespace}/deployments", {"metadata": {"name": name}, "spec": spec({"app": name})})
    metadata = {"name": f"{name}-{digest}", "labels": labels, **owned_by("Deployment", deployment)}
    replicas = call("POST", f"/apis/apps/v1/{namespace}/replicasets", {"metadata": metadata, "spec": spec(labels)})
    for index in range(REPLICAS):
        metadata = {"name": f"{name}-{digest}-{index}", "labels": labels, **owned_by("ReplicaSet", replicas)}
        node = nodes[(number + index * (len(nodes) // REPLICAS)) % len(nodes)]["name"]
        start_pod(call("POST", f"/api/v1/{namespace}/pods", {"metadata": metadata, "spec": {**pod, "nodeName": node}})["metadata"])


def create(nodes: list[Object]) -> None:
    workloads = len(nodes) * PODS_ON_A_NODE // REPLICAS
    for number in range(workloads // WORKLOADS_IN_A_NAMESPACE + 1):
        call("POST", "/api/v1/namespaces", {"metadata": {"name": f"team-{number}"}})
        call("POST", f"/api/v1/namespaces/team-{number}/serviceaccounts", {"metadata": {"name": "default"}})
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(create_node, nodes))
        list(pool.map(lambda number: create_workload(number, nodes), range(workloads)))


def persist(request: Callable[[], object]) -> None:
    """A kubelet repeats a request that has failed."""
    while True:
        try:
            request()
        except (OSError, RuntimeError, ValueError, http.client.HTTPException):
            own.connection.close()
            time.sleep(1)
        else:
            return


def run() -> None:
    connection = http.client.HTTPConnection("127.0.0.1", 8001)
    connection.request("GET", "/api/v1/pods?watch=1")
    pool = ThreadPoolExecutor(16)
    for line in connection.getresponse():
        event = json.loads(line)
        metadata, status = event["object"]["metadata"], event["object"]["status"]
        if event["type"] == "DELETED" or not event["object"]["spec"].get("nodeName", "").startswith("node-"):
            continue
        if "deletionTimestamp" in metadata:
            pool.submit(persist, partial(call, "DELETE", f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}", {"gracePeriodSeconds": 0}))
        elif status["phase"] == "Pending":
            pool.submit(persist, partial(start_pod, metadata))


if __name__ == "__main__":
    if sys.argv[1] == "create":
        create(json.load(sys.stdin))
    else:
        run()
