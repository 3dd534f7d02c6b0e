"""Serves /lab/objects.json to a real kubectl: discovery, get, list, merge patch, create and delete."""

import datetime
import http.server
import json
import os
import re
import threading
import urllib.parse

GROUPS = {
    "v1": "Node! Namespace! PersistentVolume! Pod Service ConfigMap Secret Endpoints Event PersistentVolumeClaim ReplicationController",
    "apps/v1": "Deployment StatefulSet DaemonSet ReplicaSet",
    "batch/v1": "Job",
    "policy/v1": "PodDisruptionBudget",
    "coordination.k8s.io/v1": "Lease",
    "admissionregistration.k8s.io/v1": "ValidatingWebhookConfiguration! MutatingWebhookConfiguration!",
    "longhorn.io/v1beta2": "Volume Replica Node",
    "kubean.io/v1alpha1": "ClusterOperation!",
}
SHORT = {"PersistentVolume": ["pv"], "PersistentVolumeClaim": ["pvc"]}
FILE, lock, cache = "/lab/objects.json", threading.Lock(), {}
def plural(kind):
    return kind.rstrip("!s").lower() + "s"


def load():
    stamp = os.stat(FILE)
    if cache.get("stamp") != (stamp.st_ino, stamp.st_mtime_ns):
        with open(FILE) as file:
            cache.update(stamp=(stamp.st_ino, stamp.st_mtime_ns), objects=json.load(file))
    return cache["objects"]


def save(objects):
    with open(FILE + ".api", "w") as file:
        file.write(json.dumps(objects))
    os.rename(FILE + ".api", FILE)


def merge(into, patch):
    for key, value in patch.items():
        if value is None:
            into.pop(key, None)
        elif isinstance(value, dict):
            merge(into.setdefault(key, {}), value)
        else:
            into[key] = value


def selected(item, query):
    for rule in filter(None, query.get("fieldSelector", "").split(",")):
        path, wanted = rule.split("=")
        value = item
        for key in path.rstrip("!").split("."):
            value = (value or {}).get(key)
        if (value == wanted) == path.endswith("!"):
            return False
    labels = item["metadata"].get("labels", {})
    keys = re.findall(r"(?:^|,)(!?)([\w./-]+)", re.sub(r"\(.*?\)", "", query.get("labelSelector", "")))
    return all((key in labels) != bool(negated) for negated, key in keys)


def answer(method, path, query, body, wants_table):
    if "readyz" in path or "healthz" in path:
        return "ok"
    if path == "/version":
        return json.dumps({"major": "1", "minor": "32", "gitVersion": open("/lab/version").read().strip()}, indent=1)
    if path == "/api":
        return {"kind": "APIVersions", "versions": ["v1"]}
    if path == "/apis":
        def version(g):
            return {"groupVersion": g, "version": g.split("/")[1]}
        return {
            "kind": "APIGroupList",
            "groups": [{"name": g.split("/")[0], "versions": [version(g)], "preferredVersion": version(g)} for g in GROUPS if "/" in g],
        }
    words = path.split("/")[2:]
    cut = 1 if path.startswith("/api/") else 2
    group, words, namespace = "/".join(words[:cut]), words[cut:], None
    if group not in GROUPS:
        return None
    if not words:
        return {
            "kind": "APIResourceList",
            "groupVersion": group,
            "resources": [
                {
                    "name": plural(k),
                    "singularName": k.rstrip("!").lower(),
                    "kind": k.rstrip("!"),
                    "namespaced": "!" not in k,
                    "shortNames": SHORT.get(k.rstrip("!"), []),
                    "verbs": ["get", "list"],
                }
                for k in GROUPS[group].split()
            ],
        }
    if words[0] == "namespaces" and len(words) > 2:
        namespace, words = words[1], words[2:]
    kind, objects = next(k.rstrip("!") for k in GROUPS[group].split() if plural(k) == words[0]), load()
    if method == "POST":
        item = dict(json.loads(body), status={"phase": "Running", "podIP": "192.0.2.9"})
        item["metadata"]["namespace"] = namespace
        save([o for o in objects if (o["kind"], o["metadata"]) != (kind, item["metadata"])] + [item])
        return item
    items = [
        o
        for o in objects
        if o["kind"] == kind and namespace in (None, o["metadata"].get("namespace")) and words[1:] in ([], [o["metadata"]["name"]]) and selected(o, query)
    ]
    # Kubernetes and Longhorn both have the kind Node.
    items = [o for o in items if kind != "Node" or o.get("apiVersion", "v1") == group]
    for item in items:
        item["apiVersion"] = group
    if words[1:] and not items:
        return None
    if method == "PATCH":
        merge(items[0], json.loads(body))
        save(objects)
    if method == "DELETE":
        save([o for o in objects if o is not items[0]])
    if wants_table and kind == "Node":
        def state(o):
            ready = "Ready" if o["status"]["conditions"][0]["status"] == "True" else "NotReady"
            return ready + (",SchedulingDisabled" if o["spec"].get("unschedulable") else "")
        return {
            "kind": "Table",
            "apiVersion": "meta.k8s.io/v1",
            "columnDefinitions": [
                {"name": n, "type": "string", "priority": int(i > 4)} for i, n in enumerate("Name Status Roles Age Version Internal-IP".split())
            ],
            "rows": [
                {
                    "object": o,
                    "cells": [
                        o["metadata"]["name"],
                        state(o),
                        "<none>",
                        "1d",
                        o["status"]["nodeInfo"]["kubeletVersion"],
                        o["status"]["addresses"][0]["address"],
                    ],
                }
                for o in items
            ],
        }
    if words[1:]:
        return items[0]
    start = int(query.get("continue", 0))
    end = start + int(query.get("limit", len(items)))
    with open("/lab/listed", "a") as file:
        print(kind, len(items[start:end]), file=file)
    return {"kind": kind + "List", "apiVersion": group, "metadata": {"continue": str(end)} if end < len(items) else {}, "items": items[start:end]}


class Handler(http.server.BaseHTTPRequestHandler):
    def serve(self):
        url = urllib.parse.urlparse(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        with lock:
            found = answer(self.command, url.path, dict(urllib.parse.parse_qsl(url.query)), body, "as=Table" in self.headers.get("Accept", ""))
        text = (
            found
            if isinstance(found, str)
            else json.dumps(found or {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404})
        )
        text = text.replace('"NOW"', f'"{datetime.datetime.now().isoformat()}Z"').encode()
        self.send_response(200 if found else 404)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(text))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_POST = do_PATCH = do_DELETE = serve


http.server.ThreadingHTTPServer.request_queue_size = 128
server = http.server.ThreadingHTTPServer(("127.0.0.1", 8001), Handler)
open("/lab/listening", "w").close()
server.serve_forever()
