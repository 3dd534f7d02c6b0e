"""Local volumes move with their pods."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from random import Random

from ..clusters import k3s, kubeadm
from ..clusters.kubeadm_image import newest
from ..database import CLAIMS, Database, push_image
from ..interruptions import Interrupter, seed
from ..lab.machines import Lab, Machine, eventually, require, require_equal
from ..migration import Figures, Migration, Plan, Spec
from .k3s import provide_media

STORAGE = "/var/lib/rancher/k3s/storage"


def _moves(plan: Plan) -> list[str]:
    return [step["id"] for step in plan.document["steps"] if step["action"].startswith("volume.move(")]


def _run_before(plan: Plan, step: str) -> None:
    plan.run_until(plan.steps[plan.steps.index(step) - 1])


def _identities(lab: Lab) -> str:
    """What a move must not change."""
    workload = lab.kubectl("get statefulset/postgres -o jsonpath='{.metadata.uid} {.metadata.generation}'")
    volumes = lab.kubectl("get pv -o jsonpath='{.items[*].metadata.name} {.items[*].spec.persistentVolumeReclaimPolicy}'")
    return workload + volumes + lab.kubectl("get pvc -o jsonpath='{.items[*].metadata.uid} {.items[*].spec}'")


def _with_full_disk(plan: Plan, database: Database, target: Machine) -> None:
    """The check finds it. If that finding is accepted, the copy fails while the pod still runs."""
    step, record = _moves(plan)[0], f"replank-backups/{plan.spec['metadata']['name']}"
    target.run(f"mkdir -p {STORAGE}; mount -t tmpfs -o size=8m tmpfs {STORAGE}")
    plan.expect_stop("next --yes", f"volume-space/{target.name}")
    database.lab.workstation.write(f"{record}/accepted-findings", "volume-space\n")
    began = time.time()
    plan.expect_stop("next --yes", "No space left on device")
    plan.run_sh(f"back {step} --yes")
    require(database.longest_gap(began) < 5, "the database has stopped")
    target.run(f'test -z "$(ls -A {STORAGE})"; umount {STORAGE}; rmdir {STORAGE}')
    database.lab.workstation.run(f"rm {record}/accepted-findings")


def _with_interruptions(plan: Plan, database: Database, nodes: tuple[str, str]) -> None:
    """In every command of the move, and of its rollback after new writes; and in both while a PersistentVolume does not exist."""
    step, interrupter = next(step for step in plan.document["steps"] if step["id"] == _moves(plan)[0]), Interrupter(plan, Random(seed()))
    while_deleted = f"kubectl wait --for=delete pv/{database.volume(CLAIMS[1])} --timeout=60s"
    for part, arguments, node in (("run", "next --yes", nodes[1]), ("rollback", f"back {step['id']} --yes", nodes[0])):
        for number, command in enumerate(step[part]):
            is_switch = command["call"][0] == "local_volume_switch"
            interrupter.kill_in(step, part, number, arguments, while_deleted if is_switch else "")
            if is_switch:
                require_equal("the volumes in the middle of the switch", len(database.lab.kubectl("get pv -o name").split()), 1)
        if plan.states(step["id"])[-1] not in ("done", "undone"):
            plan.run_sh(arguments)
        database.check(node)
    print("  interruptions:", dict(interrupter.counts), flush=True)
    require(interrupter.counts["missed"] <= 2, "run.sh had ended before too many interruptions")


def _replace(plan: Plan, database: Database, nodes: tuple[str, str]) -> None:
    """From the move on. The old copy exists until its step."""
    paths, began = " ".join(f"'{database.path(claim)}'" for claim in CLAIMS), time.time()
    plan.run_until(_moves(plan)[0])
    database.check(nodes[1])
    print(f"  the database took no write for {database.longest_gap(began):.1f} s", flush=True)
    deletion = next(step for step in plan.steps if ".old-volumes/" in step)
    _run_before(plan, deletion)
    database.lab[nodes[0]].run(f"ls -d {paths}")
    plan.run_until(plan.steps[-1])
    database.lab[nodes[0]].run(f'for path in {paths}; do test ! -e "$path"; done')


def _reinstall(migration: Migration, spec: Spec, database: Database, nodes: tuple[str, str], install: Callable[[], None]) -> Spec:
    """The first node is reinstalled, and the second has the database meanwhile."""
    lab, name = database.lab, nodes[0]
    spec["metadata"]["name"] = "reinstall"
    spec["spec"]["machines"][name].update(os="debian-13", reinstall=True)
    plan, path = migration.compile(spec), database.path()

    def reinstall() -> None:
        database.check(nodes[1])
        install()
        lab.workstation.run(f"ssh-keygen -R {lab[name].address}")

    with plan.operator({f"62-rebuild-workers/{name}/reinstall": reinstall}):
        plan.carry_out()
    database.check(name)
    lab[nodes[1]].run(f"test ! -e '{path}'")
    return spec


def k3s_cluster(lab: Lab) -> Figures:
    """PostgreSQL on two volumes of local-path. Its agent is replaced, with a full disk, interruptions and a rollback; then the new one is reinstalled."""
    version = k3s.release()
    push_image(version.registry)
    k3s.add_workstation(lab, version, "10.0.0.2")
    server, old, new = lab.add(version.image, {"server-1": "10.0.0.11", "agent-1": "10.0.0.21", "agent-2": "10.0.0.22"})
    migration, database = Migration(k3s.sqlite(version, server, [old])), Database(lab, server)
    migration.cluster.has_etcd = False
    provide_media(new, version)
    database.start(old.name)
    identities, plan = _identities(lab), migration.compile(migration.imported("--replace agent-1=agent-2:10.0.0.22"))
    require("statefulset/postgres" in (plan.directory / "REVIEW.md").read_text(), "the review does not name the workload")
    plan.run_sh("check")
    _run_before(plan, _moves(plan)[0])
    _with_full_disk(plan, database, new)
    _with_interruptions(plan, database, (old.name, new.name))
    _replace(plan, database, (old.name, new.name))
    require_equal("the mode of the parent directory", new.run(f"stat -c %a {STORAGE}").strip(), "700")

    def install() -> None:
        new.reinstall(version.image)
        provide_media(new, version)

    spec = _reinstall(migration, plan.continued(after=plan.steps[-1]), database, (new.name, server.name), install)
    require_equal("the workload, its claims and its volumes", _identities(lab), identities)
    figures = migration.check_end(spec, removed=[old.name])
    database.check(new.name)
    lab.kubectl("delete statefulset/postgres; kubectl delete pvc --all")
    eventually(lambda: require_equal("directories that the provisioner has not deleted", new.run(f"ls {STORAGE}"), ""))
    return figures


def _create_volumes(lab: Lab, node: Machine) -> None:
    """One `local` volume with a label of its own, as OpenEBS writes it, and one `hostPath` with the name of the node, as local-path v0.0.29 does."""
    lab.kubectl(f"label node {node.name} openebs.io/nodeid=id-of-{node.name}")
    by_label = {"matchExpressions": [{"key": "openebs.io/nodeid", "operator": "In", "values": [f"id-of-{node.name}"]}]}
    by_name = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node.name]}]}
    for claim, kind, path, term in ((CLAIMS[0], "local", "/var/openebs/local/my data", by_label), (CLAIMS[1], "hostPath", "/var/wal", by_name)):
        node.run(f"install -d -o 65534 -g 65534 -m 0750 '{path}'")
        spec = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "claimRef": {"namespace": "default", "name": claim}}
        spec |= {kind: {"path": path}, "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}
        lab.kubectl("create -f -", json.dumps({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim}, "spec": spec}).encode())


def _pretend_longhorn(lab: Lab, node: str) -> None:
    """Longhorn does not run. The API server gets its kinds and one replica, which is deleted some seconds after its eviction is requested."""
    version = {"name": "v1beta2", "served": True, "storage": True}
    version["schema"] = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}

    def create(api_version: str, kind: str, name: str, spec: object) -> None:
        lab.kubectl("create -f -", json.dumps({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}).encode())

    for kind in ("Volume", "Replica", "Node"):
        definition = {"group": "longhorn.io", "scope": "Namespaced", "names": {"kind": kind, "plural": f"{kind.lower()}s"}, "versions": [version]}
        create("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{kind.lower()}s.longhorn.io", definition)
    eventually(lambda: lab.kubectl("get volumes.longhorn.io,replicas.longhorn.io,nodes.longhorn.io"))
    create("longhorn.io/v1beta2", "Node", node, {"allowScheduling": True})
    create("longhorn.io/v1beta2", "Replica", "replica", {"volumeName": "volume", "nodeID": node, "failedAt": ""})
    wait = f"kubectl wait nodes.longhorn.io/{node} --for=jsonpath={{.spec.evictionRequested}}=true --timeout=1h; sleep 8"
    script = f"{wait}; kubectl get node {node} && kubectl delete replicas.longhorn.io replica"
    lab.workstation.run(f"systemd-run -q --collect -p User=root bash -l -c '{script}'")


def kubeadm_cluster(lab: Lab) -> Figures:
    """PostgreSQL on volumes without a provisioner. Its worker is replaced by one without rsync, which is then reinstalled."""
    version = newest()
    push_image(version.registry)
    migration = Migration(kubeadm.single(lab, version, ["worker-1", "worker-2"], {"controlPlaneEndpoint": "10.40.0.11:6443"}))
    database, new = Database(lab, lab["control-1"]), kubeadm.boot(lab, version, "worker-3")[0]
    new.run("rm /usr/bin/rsync")
    _create_volumes(lab, lab["worker-1"])
    database.start("worker-1")
    identities, spec = _identities(lab), migration.imported("--replace worker-1=worker-3:10.40.0.23")
    without = {**spec, "spec": {key: value for key, value in spec["spec"].items() if key != "localVolumes"}}
    require("local-volume/default/wal-postgres-0" in migration.compile(without, "undeclared").failed_check(), "the check has missed a volume")
    spec["spec"]["machines"]["worker-3"]["node"] = {"labels": {"openebs.io/nodeid": "id-of-worker-3"}}
    plan = migration.compile(spec)
    require("volume-rsync/worker-1/worker-3" in plan.run_sh("check"), "the check has not noted the missing rsync")
    _pretend_longhorn(lab, "worker-1")
    _replace(plan, database, ("worker-1", "worker-3"))
    require_equal("the replicas of Longhorn", lab.kubectl("get replicas.longhorn.io -o name"), "")
    lab.kubectl("label node worker-2 openebs.io/nodeid=id-of-worker-2")
    spec = _reinstall(migration, plan.continued(after=plan.steps[-1]), database, ("worker-3", "worker-2"), lambda: new.reinstall(version.image))
    require_equal("the workload, its claims and its volumes", _identities(lab), identities)
    figures = migration.check_end(spec, removed=["worker-1"])
    database.check("worker-3")
    return figures
