"""Plans for k3s clusters."""

from __future__ import annotations

import re
from random import Random

from .. import checks
from ..clusters import endpoint, etcd, k3s
from ..interruptions import Interrupter, seed
from ..lab import programs
from ..lab.machines import Lab, Machine, require_equal
from ..migration import Figures, Migration, Spec, example_spec

SERVERS = {f"server-{number}": f"10.0.0.1{number}" for number in (1, 2, 3, 4)}


def with_risk_of_release(spec: Spec) -> Spec:
    """Adds the entry that `replank check` asks for with some releases."""
    settings = spec["spec"]["cluster"]["distribution"]["k3s"]
    if settings["datastore"] != "external" and re.match(r"v1\.(22\.[0-5]|23\.[01])\+", settings["version"]):
        spec["spec"]["accept"] = [{"risk": "etcd-revives-members", "at": "20-back-up/etcd", "reason": "A test cluster with this release."}]
    return spec


def provide_media(machine: Machine, version: k3s.Release) -> None:
    """What docs/guides/prepare-machines.md has a user put on a machine that joins."""
    k3s.set_name_server(machine)
    machine.write("/opt/k3s/vendor/k3s", version.binary.read_bytes(), "0755")
    machine.write("/opt/k3s/vendor/install-k3s.sh", version.install_script.read_bytes())


def provide_etcd_programs(machine: Machine) -> None:
    for name in ("etcdctl", "etcdutl"):
        machine.write(f"/usr/local/bin/{name}", programs.current(name).read_bytes(), "0755")


def embedded_cluster(lab: Lab, client_of: str) -> Migration:
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    *servers, new, agent = lab.add(version.image, {**SERVERS, "agent-1": "10.0.0.21"})
    cluster = k3s.embedded(version, servers, [agent], lab[client_of])
    provide_media(new, version)
    provide_etcd_programs(new)
    return Migration(cluster)


def embedded_replace(lab: Lab) -> Figures:
    """The commands of docs/start/first-migration.md. The new server joins, is rolled back, and joins again."""
    migration = embedded_cluster(lab, client_of="server-1")
    spec = with_risk_of_release(migration.imported("--replace server-3=server-4:10.0.0.14"))
    plan = migration.compile(spec)
    plan.run_sh("check")
    plan.run_until("40-add-control-plane/server-4")
    plan.run_sh("back 40-add-control-plane/server-4")
    checks.check_cluster(migration.cluster, checks.Topology.of(spec, "source"))
    plan.run_until(plan.steps[-1])
    return migration.check_end(spec, removed=["server-3"])


def interrupted(lab: Lab) -> Figures:
    """A server and the agent are replaced, and every step is interrupted. REPLANK_E2E_SEED selects the moments."""
    migration, version = embedded_cluster(lab, client_of="server-1"), k3s.release()
    provide_media(lab.add(version.image, {"agent-2": "10.0.0.22"})[0], version)
    spec = with_risk_of_release(migration.imported("--replace server-3=server-4:10.0.0.14 --replace agent-1=agent-2:10.0.0.22"))
    Interrupter(migration.compile(spec), Random(seed())).carry_out()
    return migration.check_end(spec, removed=["server-3", "agent-1"])


def dead_server(lab: Lab) -> Figures:
    """The server through which all others have joined loses power, and is replaced."""
    migration = embedded_cluster(lab, client_of="server-2")
    migration.lose_power("server-1")
    spec = with_risk_of_release(migration.imported("--failed server-1 --replace server-1=server-4:10.0.0.14"))
    plan = migration.compile(spec)
    plan.confirm_power_off("server-1")
    plan.carry_out()
    return migration.check_end(spec, removed=[])


def _older_installation(machine: Machine, version: k3s.Release, spec: Spec) -> None:
    """The physical machines of the example: ssh on another port, the media, and a k3s that is not needed any more."""
    machine.write("/etc/ssh/sshd_config.d/port.conf", "Port 2222\n")
    machine.run("systemctl restart ssh")
    provide_media(machine, version)
    for path in spec["spec"]["cluster"]["distribution"]["k3s"]["media"]["images"]:
        machine.write(path, version.archive)
    k3s.install(machine, version, "INSTALL_K3S_SKIP_START=true K3S_URL=https://10.20.0.21:10443 K3S_TOKEN=old", "")


def _deploy_backup_tool(lab: Lab) -> None:
    """What the hook of the example calls."""
    lab.kubectl("create namespace uap")
    script = "printf '#!/bin/sh\\necho tidb-backup-1.tar.gz\\n' > /tidb-ctl.sh; chmod +x /tidb-ctl.sh; trap exit TERM; sleep 1000000 & wait"
    lab.workstation.run('kubectl -n uap create deployment backup-ctl --image lab.test/tools:1 -- sh -c "$(cat)"', stdin=script.encode())
    lab.kubectl("-n uap rollout status deployment backup-ctl --timeout=600s")


def _with_decisions_of(example: Spec, migration: Migration) -> Spec:
    """The draft, with what no file of the running cluster has: the access to the new machines, their media, the policy and the hook."""
    machines = example["spec"]["machines"]
    edits = [f"--replace vm-{number}=phy-{number}:{machines[f'phy-{number}']['address']}" for number in (1, 2, 3)]
    added = {"phy-4": "worker,etcd", "phy-5": "worker,etcd", "phy-6": "worker"}
    edits += [f"--add {roles}={name}:{machines[name]['address']}" for name, roles in added.items()]
    spec = migration.imported(" ".join(edits))
    require_equal("the target", checks.Topology.of(spec, "target"), checks.Topology.of(example, "target"))
    spec["spec"] |= {key: example["spec"][key] for key in ("machines", "policy", "hooks")}
    spec["spec"]["cluster"]["distribution"]["k3s"]["media"] = example["spec"]["cluster"]["distribution"]["k3s"]["media"]
    return spec


def external_etcd(lab: Lab) -> Figures:
    """The migration of examples/k3s-external-etcd, with containerd in place of Docker."""
    version, example = k3s.release(), example_spec("k3s-external-etcd")
    k3s.add_workstation(lab, version, "10.20.0.2")
    machines = lab.add(version.image, {name: machine["address"] for name, machine in example["spec"]["machines"].items()}, interface="LAN1")
    old, new = machines[:3], machines[3:]
    for machine in new:
        _older_installation(machine, version, example)
    etcd.Etcd({"etcd-node-1": new[0]}, "/mnt/disks/etcd", "an-older-cluster").start()
    datastore = etcd.Etcd({f"etcd-node-{number}": machine for number, machine in enumerate(old, 1)}, "/mnt/disks/etcd", "etcd-cluster-token-e3b0c44298fc")
    datastore.start()
    endpoint.keepalived_without_check(old, "10.20.0.100", "LAN1", 224)
    migration = Migration(k3s.external(version, datastore, "--https-listen-port 10443 --tls-san 10.20.0.100", "https://10.20.0.100:10443"))
    _deploy_backup_tool(lab)
    spec = _with_decisions_of(example, migration)
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=[machine.name for machine in old])
