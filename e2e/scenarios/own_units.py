"""k3s as Ansible roles install it: units with other names, another data directory, and none of the scripts that install.sh writes."""

from __future__ import annotations

import secrets

from .. import checks
from ..clusters import k3s
from ..lab.machines import Lab, Machine, require_equal
from ..migration import Figures, Migration, Spec
from . import k3s as k3s_plans

DATA = "/var/kube"
UNIT = """[Unit]
After=network-online.target
[Service]
Type={kind}
EnvironmentFile=/etc/cluster.env
ExecStart=/usr/local/bin/k3s {command} \\
  --data-dir {data} {flags}
KillMode=process
Delegate=yes
Restart=always
RestartSec=5
[Install]
WantedBy=multi-user.target
"""


def _install(machine: Machine, version: k3s.Release, unit: str, command: str, flags: str, token: str) -> None:
    k3s.set_name_server(machine)
    machine.write("/etc/rancher/k3s/registries.yaml", k3s.REGISTRIES)
    machine.write("/usr/local/bin/k3s", version.binary.read_bytes(), "0755")
    machine.write("/etc/cluster.env", f"K3S_TOKEN={token}\n", "0600")
    machine.write(f"{DATA}/other/file", "of another program")
    kind = "notify" if command == "server" else "exec"
    machine.write(f"/etc/systemd/system/{unit}.service", UNIT.format(kind=kind, command=command, data=DATA, flags=flags))
    machine.run(f"systemctl daemon-reload; systemctl enable --now {unit}")


def prepare(lab: Lab) -> tuple[Migration, Spec]:
    version, token, url = k3s.release(), secrets.token_hex(16), "https://10.0.0.11:6443"
    k3s.add_workstation(lab, version, "10.0.0.2")
    addresses = {**k3s_plans.SERVERS, "agent-1": "10.0.0.21", "agent-2": "10.0.0.22"}
    *servers, new, staying, leaving = lab.add(version.image, addresses)
    for server in servers:
        flags = " ".join(["--cluster-init" if server is servers[0] else f"--server {url}", *(f"--disable {name}" for name in k3s.DISABLED)])
        _install(server, version, "k3s-server", "server", flags, token)
        k3s.wait_until_ready(servers[0], server)
    for agent, unit in ((staying, "k3s"), (leaving, "kube-node")):
        _install(agent, version, unit, "agent", f"--server {url}", token)
        k3s.wait_until_ready(servers[0], agent)
    options = k3s.EMBEDDED_ETCDCTL.replace(k3s.TLS, f"{DATA}/server/tls")
    cluster = k3s.finish(servers[0], "https://10.0.0.12:6443", token, options, f"{DATA}/server/tls")
    k3s_plans.provide_media(new, version)
    k3s_plans.provide_etcd_programs(new)
    migration = Migration(cluster)
    return migration, k3s_plans.with_risk_of_release(migration.imported("--replace server-1=server-4:10.0.0.14 --remove agent-2"))


def finish(migration: Migration, spec: Spec) -> Figures:
    lab, plan = migration.cluster.lab, migration.compile(spec)
    plan.run_sh("check")
    (repoint,) = (step for step in plan.steps if "repoint" in step and step.endswith("/agent-1"))
    before = lab["agent-1"].run("cat /etc/systemd/system/k3s.service")
    plan.run_until(repoint)
    plan.run_sh(f"back {repoint}")
    require_equal("the unit after the rollback", lab["agent-1"].run("cat /etc/systemd/system/k3s.service"), before)
    plan.run_until(plan.steps[-1])
    for name, units in {"server-1": "", "server-2": "k3s-server.service\n", "agent-1": "k3s.service\n", "agent-2": ""}.items():
        require_equal(f"units on {name}", lab[name].run("cd /etc/systemd/system; grep -ls bin/k3s *.service || true"), units)
    for name in ("server-1", "agent-2"):
        require_equal(f"{DATA} on {name}", lab[name].run(f"ls {DATA}; rm /etc/cluster.env"), "other\n")
        checks.check_removed(migration.cluster, lab[name])
    return migration.check_end(spec, removed=["server-1", "agent-2"])


def replace_nodes(lab: Lab) -> Figures:
    """The first server is replaced, one agent leaves, and the other gets a new join address, twice."""
    return finish(*prepare(lab))
