"""Plans for k3s on SQLite."""

from __future__ import annotations

from .. import checks, writes
from ..clusters import k3s
from ..lab.machines import Lab, eventually, require_equal
from ..migration import Figures, Migration, Plan, Spec
from .addresses import chores
from .k3s import provide_etcd_programs, provide_media, with_risk_of_release

SERVER, NEW_SERVER, AGENT, OLD_AGENT, NEW_AGENT = (f"{name}.home.arpa" for name in ("server-1", "server-2", "agent-1", "agent-2", "agent-3"))
CONVERSION = f"15-convert-datastore/{SERVER}"


def _datastore_files(lab: Lab) -> list[str]:
    return lab[SERVER].run("cd /var/lib/rancher/k3s/server/db; ls -d state.db state.db.migrated etcd/member 2> /dev/null || true").split()


def _replace_agent(migration: Migration) -> None:
    """The server is not restarted."""
    lab, started = migration.cluster.lab, "systemctl show -p ExecMainStartTimestampMonotonic k3s"
    before = lab[SERVER].run(started)
    migration.compile(migration.imported(f"--replace {OLD_AGENT}={NEW_AGENT}:10.0.0.23")).carry_out()
    require_equal("the start of the server", lab[SERVER].run(started), before)
    require_equal("the datastore", _datastore_files(lab), ["state.db"])


def _fail_and_roll_back(lab: Lab, plan: Plan) -> None:
    """A copy that does not happen, and a rollback, each leave the cluster on SQLite. The rollback drops later writes, so the client pauses."""
    lab[SERVER].write("/etc/rancher/k3s/config.yaml", "cluster-init: false\n")
    plan.expect_stop(f"until {CONVERSION} --yes", "k3s runs on SQLite again")
    require_equal("the datastore", _datastore_files(lab), ["state.db"])
    lab[SERVER].run("rm /etc/rancher/k3s/config.yaml")
    writes.stop(lab)
    plan.run_until(CONVERSION)
    require_equal("the datastore", _datastore_files(lab), ["etcd/member", "state.db.migrated"])
    plan.run_sh(f"back {CONVERSION} --yes")
    require_equal("the datastore", _datastore_files(lab), ["state.db"])
    writes.check_none_is_lost(lab)
    writes.start(lab, plan.migration.cluster.client_kubeconfig)


def _three_servers(migration: Migration) -> Spec:
    spec = migration.imported(f"--add control-plane={NEW_SERVER}:10.0.0.12 --replace {SERVER}={SERVER}:10.0.1.11")
    spec["spec"]["target"].update(controlPlane=[SERVER, NEW_SERVER, AGENT], workers=[NEW_AGENT])
    accepted = with_risk_of_release(spec)["spec"].get("accept", [])
    spec["spec"]["accept"] = [*accepted, {"risk": "api-outage", "at": CONVERSION, "reason": "SQLite has one server."}]
    return spec


def to_three_servers(lab: Lab) -> Figures:
    """Nodes have names with dots. One plan replaces an agent. The next one converts SQLite, adds a server, makes an agent the third, and moves
    the first server to another subnet."""
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    addresses = {SERVER: "10.0.0.11", NEW_SERVER: "10.0.0.12", AGENT: "10.0.0.21", OLD_AGENT: "10.0.0.22", NEW_AGENT: "10.0.0.23"}
    for machine in lab.add(version.image, addresses):
        provide_media(machine, version)
    for name in (NEW_SERVER, AGENT):
        provide_etcd_programs(lab[name])
    migration = Migration(k3s.sqlite(version, lab[SERVER], [lab[AGENT], lab[OLD_AGENT]]))
    _replace_agent(migration)
    spec = _three_servers(migration)
    plan = migration.compile(spec)
    plan.run_sh("check")
    _fail_and_roll_back(lab, plan)
    with plan.operator(chores(lab, plan)):
        plan.run_until(plan.steps[-1])
    figures = migration.check_end(spec, removed=[OLD_AGENT])
    # After the power cut: the annotation k3s.io/node-args has the arguments of the last start, and the plan restarts no server for a new `server`.
    eventually(lambda: checks.check_is_forgotten(lab, checks.Topology.of(spec, "target"), ["10.0.0.11"]), seconds=60)
    return figures
