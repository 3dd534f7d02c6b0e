"""Workers that change in parallel."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence

from .. import checks
from ..clusters import k3s, kubeadm
from ..clusters.kubeadm_image import newest
from ..lab.machines import Lab, eventually, require, require_equal
from ..migration import Figures, Migration, Plan, Spec
from .addresses import chores
from .k3s import SERVERS, provide_etcd_programs, provide_media, with_risk_of_release

WORKERS, NODES = ([f"{prefix}-{number}" for number in range(1, 7)] for prefix in ("worker", "node"))
REPLICAS, BUDGET = 8, 6
WATCH = """while :; do kubectl get deployment web --watch -o 'jsonpath={.status.readyReplicas}{"\\n"}' >> /plans/ready; sleep 1; done"""


def watch_budget(lab: Lab) -> None:
    """More pods than one wave may evict at once. /plans/ready gets each change of the number of Ready ones."""
    lab.kubectl(f"scale deployment web --replicas {REPLICAS}")
    lab.kubectl(f"""patch pdb web --type merge -p '{{"spec": {{"minAvailable": {BUDGET}}}}}'""")
    eventually(lambda: lab.kubectl(f"wait deployment web --for jsonpath={{.status.readyReplicas}}={REPLICAS} --timeout=60s"))
    lab.workstation.write("/root/watch", WATCH)
    lab.workstation.run("systemd-run -q --collect --unit watch --setenv HOME=/root bash /root/watch")


def check_budget(lab: Lab) -> None:
    lab.workstation.run("systemctl stop watch")
    ready = [int(line or 0) for line in (lab.results / "ready").read_text().splitlines()]
    print(f"  fewest Ready pods: {min(ready)} of {REPLICAS}, with a budget of {BUDGET}", flush=True)
    require(BUDGET <= min(ready) < REPLICAS, f"the numbers of Ready pods were {ready}")


def replacing(migration: Migration, name: str, ends: tuple[Sequence[str], Sequence[str]], size: int) -> Spec:
    lab = migration.cluster.lab
    spec = migration.imported(" ".join(f"--replace {old}={new}:{lab[new].address}" for old, new in zip(*ends)), "--user ops")
    spec["metadata"]["name"] = name
    spec["spec"]["policy"] = {"maxSurge": size, "maxUnavailable": size}
    return spec


def _replace(migration: Migration, name: str, ends: tuple[Sequence[str], Sequence[str]], size: int, carry_out: Callable[[Plan], None]) -> Spec:
    spec = replacing(migration, name, ends, size)
    carry_out(migration.compile(spec))
    checks.check_cluster(migration.cluster, checks.Topology.of(spec, "target"))
    return spec


def _run(plan: Plan) -> None:
    plan.run_until(plan.steps[-1])


def _run_with_a_failure(plan: Plan) -> None:
    """One machine of the second wave cannot join. It is rolled back and repeated alone."""
    lab, step = plan.migration.cluster.lab, "60-add-workers/node-3"
    plan.run_sh("check")
    plan.run_until("60-add-workers/node-1")
    lab["node-3"].run("systemctl stop containerd")
    plan.expect_stop(f"until {plan.steps[-1]} --yes", f"--except {step}")
    nodes = lab.kubectl("get nodes --no-headers -o custom-columns=NAME:.metadata.name").split()
    require_equal("the new nodes", [name for name in nodes if name in NODES], ["node-1", "node-2", "node-4"])
    lab["node-3"].run("systemctl start containerd")
    plan.run_sh(f"back {step}")
    plan.run_sh(step)
    _run(plan)


def _check_replicas(migration: Migration) -> None:
    """Longhorn does not run: the API server gets its kinds, and replicas on the nodes of the second wave."""
    lab = migration.cluster.lab
    version = {"name": "v1beta2", "served": True, "storage": True}
    version["schema"] = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}

    def create(api_version: str, kind: str, name: str, spec: object) -> None:
        lab.kubectl("create -f -", json.dumps({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}).encode())

    for kind, plural in (("Volume", "volumes"), ("Replica", "replicas")):
        definition = {"group": "longhorn.io", "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": [version]}
        create("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"{plural}.longhorn.io", definition)
    eventually(lambda: lab.kubectl("get volumes.longhorn.io,replicas.longhorn.io"))
    for volume, numbers in (("together", "235"), ("apart", "125")):
        for number in numbers:
            create("longhorn.io/v1beta2", "Replica", f"{volume}-{number}", {"volumeName": volume, "nodeID": f"node-{number}", "failedAt": ""})
    report = migration.compile(replacing(migration, "with-replicas", (NODES, WORKERS), 3)).failed_check()
    require("wave-replicas/together" in report and "wave-replicas/apart" not in report, f"expected one volume in the report:\n{report}")


def replace_workers(lab: Lab) -> Figures:
    """Six workers are replaced in waves of three: by Ansible, by run.sh, and with a machine that fails."""
    version = newest()
    migration = Migration(kubeadm.single(lab, version, WORKERS, {"controlPlaneEndpoint": "10.40.0.11:6443"}))
    lab.add(version.image, {name: f"10.40.0.3{name[-1]}" for name in NODES})
    watch_budget(lab)
    _replace(migration, "through-ansible", (WORKERS, NODES), 3, Plan.carry_out_with_ansible)
    _replace(migration, "in-waves", (NODES, WORKERS), 3, _run)
    spec = _replace(migration, "with-a-failure", (WORKERS, NODES), 3, _run_with_a_failure)
    check_budget(lab)
    figures = migration.check_end(spec, removed=WORKERS)
    _check_replicas(migration)
    return figures


def move_agents(lab: Lab) -> Figures:
    """Three of four agents move to another subnet: one, then two in parallel. The removals of those two are first rolled back one by one.
    One of them has joined with a bootstrap token that does not exist any more."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    server, *agents = lab.add(version.image, {"server-1": "10.0.0.11", **{f"agent-{number}": f"10.0.0.2{number}" for number in range(1, 5)}})
    for machine in [server, *agents]:
        provide_media(machine, version)
    provide_etcd_programs(server)
    migration = Migration(k3s.embedded(version, [server], [agent for agent in agents if agent.name != "agent-3"], server))
    k3s.join_with_bootstrap_token(version, server, lab["agent-3"], server.address)
    spec = with_risk_of_release(migration.imported(" ".join(f"--replace agent-{number}=agent-{number}:10.0.1.2{number}" for number in range(1, 4))))
    spec["spec"]["policy"] = {"maxUnavailable": "50%"}
    plan, removals = migration.compile(spec), [f"62-rebuild-workers/agent-{number}/remove" for number in (2, 3)]
    plan.run_sh("check")
    with plan.operator(chores(lab, plan)):
        plan.run_until(removals[-1])
        for step, cordoned in zip(removals, (["agent-2"], [])):
            plan.run_sh(f"back {step}")
            found = lab.kubectl("get nodes --field-selector spec.unschedulable=true -o jsonpath='{.items[*].metadata.name}'").split()
            require_equal("the cordoned nodes", found, cordoned)
        _run(plan)
    return migration.check_end(spec, removed=[])


def _move_server_before_an_agent_leaves(migration: Migration) -> Spec:
    spec = with_risk_of_release(migration.imported("--replace server-4=server-4:10.0.1.14 --remove node-3"))
    spec["metadata"]["name"] = "move-server"
    spec["spec"]["target"]["joinAddress"] = "server-2"
    risk = {"risk": "etcd-no-tolerance", "at": "68-rebuild-control-plane", "reason": "There is no spare machine."}
    spec["spec"].setdefault("accept", []).append(risk)
    plan = migration.compile(spec)
    require_equal("the steps aside", [step for step in plan.steps if ".aside/" in step], ["68-rebuild-control-plane/server-4.aside/node-3"])
    plan.run_sh("check")
    with plan.operator(chores(migration.cluster.lab, plan)):
        _run(plan)
    return spec


def replace_agents_and_their_server(lab: Lab) -> Figures:
    """All agents are replaced in waves, and so is the server at which the old ones joined. No new agent is restarted. The next plan moves
    the new server to another subnet, while an agent that leaves later still uses it."""
    version, old, new = k3s.release(), WORKERS[:3], NODES[:3]
    k3s.add_workstation(lab, version, "10.0.0.2")
    addresses = SERVERS | {name: f"10.0.0.{number}" for number, name in enumerate(old + new, start=21)}
    machines = lab.add(version.image, addresses)
    migration = Migration(k3s.embedded(version, machines[:3], [lab[name] for name in old], lab["server-2"]))
    successors = {"server-1": "server-4"} | dict(zip(old, new))
    for name in successors.values():
        provide_media(lab[name], version)
    provide_etcd_programs(lab["server-4"])
    spec = with_risk_of_release(migration.imported(" ".join(f"--replace {name}={by}:{addresses[by]}" for name, by in successors.items())))
    spec["spec"]["policy"] = {"maxSurge": 2, "maxUnavailable": 2}
    spec["spec"]["target"]["joinAddress"] = "server-4"
    require_equal("the server of the old agents", spec["spec"]["source"]["joinAddress"], "server-1")
    plan = migration.compile(spec)
    require_equal("the steps of node-2", [step for step in plan.steps if step.endswith("/node-2")], ["10-prepare/node-2", "60-add-workers/node-2"])
    plan.carry_out()
    checks.check_cluster(migration.cluster, checks.Topology.of(spec, "target"))
    return migration.check_end(_move_server_before_an_agent_leaves(migration), removed=[*successors, "node-3"])
