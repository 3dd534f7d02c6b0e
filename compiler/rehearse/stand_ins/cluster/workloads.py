"""What a team runs in its cluster: pods that may move, pods that keep data, one on every node, a tool that is called by `kubectl exec`, and volumes.

Run once on the workstation, with JSON on standard input: `nodes` that get a volume each, and `applications`, which are the `storage` of plan.json.
Ends when every pod runs, if a node takes any.
"""

import json
import os
import sys
from collections.abc import Iterator

sys.path.insert(0, "/stand-ins")
from api_server.storage import Object
from cluster.api import Api
from cluster.controllers import OPERATES, takes_pods
from cluster.machine import wait_until
from cluster.volumes import bind, new_claim

NAMESPACE = "uap"
# A backup that is listed once it was made.
TOOL = """case ${1-} in
  backup-and-save) echo "saved tidb-backup-$(date +%s).tar" ;;
  ls-tar) sed -n 's/^saved //p' <<< "$SAID" ;;
  *) echo "unknown command: ${1-}" >&2; exit 64 ;;
esac
"""


def workload(name: str, replicas: int, pod: Object, namespace: str = NAMESPACE) -> Object:
    """A DaemonSet has no `replicas`."""
    labels = {"app": name, "k8s-app": name}
    container = {"name": "main", "image": f"registry.example/{name}:1"} | pod.pop("container", {})
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]} | pod}
    spec: Object = {"selector": {"matchLabels": labels}, "template": template}
    spec |= {"replicas": replicas} if replicas else {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1}}}
    return {"metadata": {"name": name, "namespace": namespace}, "spec": spec}


def objects(nodes: int) -> Iterator[tuple[str, Object]]:
    own = {"namespace": NAMESPACE}
    mount = {"name": "tool", "mountPath": "/tidb-ctl.sh", "subPath": "tidb-ctl.sh"}
    tool = {"container": {"volumeMounts": [mount]}, "volumes": [{"name": "tool", "configMap": {"name": "backup-ctl"}}]}
    yield "Namespace", {"metadata": {"name": NAMESPACE}}
    yield "ConfigMap", {"metadata": own | {"name": "backup-ctl"}, "data": {"tidb-ctl.sh": TOOL}}
    yield "Deployment", workload("backup-ctl", 1, tool)
    yield "Deployment", workload("web", nodes, {"volumes": [{"name": "cache", "emptyDir": {}}]})
    # Its budget would never let an only replica be evicted.
    yield "StatefulSet", workload("store", max(nodes, 2), {})
    yield "DaemonSet", workload("node-exporter", 0, {}, "kube-system")
    budget = {"minAvailable": 1, "selector": {"matchLabels": {"app": "store"}}}
    yield "PodDisruptionBudget", {"metadata": own | {"name": "store"}, "spec": budget}


def application(given: Object) -> Iterator[tuple[str, Object]]:
    """Who makes the pods of an application, and with an operator whoever makes that again."""
    namespace, claims, owner = given["namespace"], [volume["claim"] for volume in given["volumes"]], given["owner"]
    if name := owner.get("statefulSet"):
        made = workload(name, len(claims), {}, namespace)
        # The claim of a pod is called `<template>-<set>-<number>`.
        made["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": claims[0].rpartition(f"-{name}-")[0]}}]
        yield "StatefulSet", made
        return
    operator_namespace, _, operator = owner["deployment"]["recreatedBy"].partition("/")
    mounted = [{"name": claim, "persistentVolumeClaim": {"claimName": claim}} for claim in claims]
    deployment = workload(owner["deployment"]["name"], 1, {"volumes": mounted}, namespace)
    looked_after = [("PersistentVolumeClaim", new_claim(claim, namespace)) for claim in claims] + [("Deployment", deployment)]
    made = workload(operator, 1, {}, operator_namespace)
    made["metadata"]["annotations"] = {f"{OPERATES}.{given['name']}": json.dumps(looked_after)}
    yield "Deployment", made
    yield "Deployment", deployment


def runs(item: Object) -> bool:
    return bool(item.get("status", {}).get("readyReplicas") == item["spec"]["replicas"])


def main() -> None:
    api, given = Api.of(os.path.expanduser("~/.kube/config")), json.load(sys.stdin)
    for kind, item in objects(max(1, sum(map(takes_pods, api.items("Node"))))):
        api.create(kind, item)
    volumes = [(NAMESPACE, f"data-{node}", node) for node in given["nodes"]]
    volumes += [(each["namespace"], volume["claim"], volume["on"]) for each in given["applications"] for volume in each["volumes"]]
    for namespace, claim, node in volumes:
        bind(api, api.create("PersistentVolumeClaim", new_claim(claim, namespace)), f"pvc-{namespace}-{claim}", node)
    for each in given["applications"]:
        for kind, item in application(each):
            api.apply(kind, item)
    if any(map(takes_pods, api.items("Node"))):
        wait_until(lambda: all(map(runs, api.items("Deployment") + api.items("StatefulSet"))), "the pods of the source run")


if __name__ == "__main__":
    main()
