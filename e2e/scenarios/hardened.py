"""Clusters with the configuration of a hardening guide, on machines like those of Enterprise Linux."""

from __future__ import annotations

import copy
import time

import yaml

from ..clusters import k3s, kubeadm
from ..clusters.kubeadm_image import newest
from ..lab.machines import Lab, Machine, in_parallel, require, require_equal
from ..migration import Figures, Migration, Plan, Spec
from . import faults
from . import k3s as k3s_plans
from . import kubeadm as kubeadm_plans

CLEAN = "All checks have passed; nothing was changed\n"
SERVER = "/var/lib/rancher/k3s/server"


def _restrict_login(machine: Machine) -> None:
    """TMOUT, a PATH of sudo without /usr/local/bin, and a proxy that does not respond."""
    machine.write("/etc/profile.d/tmout.sh", "readonly TMOUT=2; export TMOUT\n")
    machine.write("/etc/sudoers.d/path", 'Defaults secure_path="/sbin:/bin:/usr/sbin:/usr/bin"\nDefaults env_keep += "https_proxy no_proxy"\n', "0440")
    machine.write("/etc/environment", "https_proxy=http://127.0.0.1:1\nno_proxy=localhost,127.0.0.1,10.0.0.0/8,.shop.example\n")


def _start_firewall(plan: Plan, machine: Machine, further: str = "") -> None:
    """Opens ssh, the port of the workload, and what "Before you begin" lists."""
    (entry,) = (entry for entry in plan.document["requirements"] if machine.name in entry["machines"])
    ports = [port.split("/") for port in [*entry["openPorts"], "22/tcp", "30080/tcp", *further.split()] if port != "vrrp"]
    rules = ["! -i eth0", "-p icmp", "-m conntrack --ctstate ESTABLISHED,RELATED", *(f"-p {kind} --dport {port}" for port, kind in ports)]
    rules += ["-p 112"] if "vrrp" in entry["openPorts"] else []
    machine.run("".join(f"iptables -A INPUT {rule} -j ACCEPT\n" for rule in rules) + "iptables -P INPUT DROP")


def _state(lab: Lab) -> list[str]:
    files = "find /etc /opt /usr/local /var/backups /root -xdev -type f -printf '%p %T@\\n' | grep -v -e /.kube/cache -e /.ssh/ | sort | sha256sum"
    objects = lab.kubectl("get nodes,pods,pdb,deployments -A -o custom-columns=UID:.metadata.uid,GENERATION:.metadata.generation,CORDON:.spec.unschedulable")
    return [objects, *in_parallel(lambda machine: machine.run(files), lab.machines.values())]


def prepare_kubeadm(lab: Lab) -> tuple[Migration, Spec]:
    version = newest()
    migration = Migration(kubeadm.hardened(lab, version))
    kubeadm_plans.add_control_plane_machines(lab, version, "haproxy", "control-4")
    kubeadm.boot(lab, version, "worker-2")
    for machine in (machine for machine in lab.machines.values() if machine is not lab.workstation):
        _restrict_login(machine)
        machine.run("mv /usr/bin/{kubeadm,kubectl,crictl} /usr/local/bin/")
    spec = migration.imported(f"{kubeadm_plans.REPLACE_CONTROL_1} --replace worker-1=worker-2:{lab['worker-2'].address}", "--user ops")
    plan = migration.compile(spec)
    for name in ("control-4", "worker-2"):
        _start_firewall(plan, lab[name], "8472/udp")
    faults.plant(lab)
    return migration, spec


def find_faults(migration: Migration, spec: Spec) -> None:
    incomplete = copy.deepcopy(spec)
    incomplete["metadata"]["name"] = "incomplete"
    for key in ("patches", "kubeletExtraArgs"):
        del incomplete["spec"]["cluster"]["distribution"]["kubeadm"][key]
    plan, before, began = migration.compile(incomplete), _state(migration.cluster.lab), time.monotonic()
    report = plan.failed_check()
    print(f"{report}  the check took {time.monotonic() - began:.0f} s", flush=True)
    require_equal("faults that the report lacks", faults.unreported(report), [])
    require("harmless" not in report, "the report names an object with other names and addresses")
    require_equal("files and objects after the check", _state(migration.cluster.lab), before)


def finish_kubeadm(migration: Migration, spec: Spec) -> Figures:
    lab = migration.cluster.lab
    spec["spec"]["machines"]["worker-2"]["node"] = {"labels": {"example.org/disk": "fast"}, "annotations": {"example.org/owner": "the shop's team"}}
    spec["spec"]["acceptFindings"] = [{"name": "host-path/obstacles", "reason": "A cache."}, {"name": "single-node/kube-system", "reason": "A test."}]
    plan = migration.compile(spec)
    require_equal("the report", plan.run_sh("check"), CLEAN)
    plan.run_until(plan.steps[-1])
    require_equal("pods of the new nodes", lab.kubectl("get nodes control-4 worker-2 -o jsonpath='{.items[*].status.capacity.pods}'"), "50 50")
    lab["control-4"].run("grep -q bind-address=10.40.0.14 /etc/kubernetes/manifests/kube-apiserver.yaml")
    lab.kubectl("--server https://10.40.0.14:6443 get secret canary")
    lab["control-4"].run("grep -q canary /var/log/audit/api.log")
    return migration.check_end(spec, removed=["control-1", "worker-1"])


def kubeadm_with_faults(lab: Lab) -> Figures:
    """One check reports all planted faults. When just those are mended, a control plane and the worker are replaced."""
    migration, spec = prepare_kubeadm(lab)
    find_faults(migration, spec)
    faults.mend(lab)
    return finish_kubeadm(migration, spec)


def prepare_k3s(lab: Lab) -> tuple[Migration, Spec]:
    version = k3s.release()
    k3s.add_workstation(lab, version, "10.0.0.2")
    *servers, new, agent, new_agent = lab.add(version.image, {**k3s_plans.SERVERS, "agent-1": "10.0.0.21", "agent-2": "10.0.0.22"})
    flags = [f"audit-policy-file={SERVER}/audit.yaml", f"audit-log-path={SERVER}/logs/audit.log", f"admission-control-config-file={SERVER}/admission.yaml"]
    of_agents = {"protect-kernel-defaults": True, "kubelet-arg": ["streaming-connection-idle-timeout=5m"]}
    of_servers = {"secrets-encryption": True, "etcd-snapshot-dir": "/srv/snapshots", **of_agents}
    of_servers["kube-apiserver-arg"] = [*flags, "enable-admission-plugins=NodeRestriction,EventRateLimit"]
    for server in servers:
        server.run(f"mkdir -p -m 700 {SERVER}/logs /srv/snapshots; cp -r /opt/lab/hardened/k3s/. {SERVER}")
        not_in_the_spec = {"etcd-s3-secret-key": "key-of-the-bucket", "data-dir": "/var/lib/rancher/k3s"}
        server.write("/etc/rancher/k3s/config.yaml", yaml.safe_dump({**of_servers, **not_in_the_spec}))
    agent.write("/etc/rancher/k3s/config.yaml", yaml.safe_dump(of_agents))
    migration = Migration(k3s.embedded(version, servers, [agent], servers[0]))
    for machine in (*servers, new, agent, new_agent):
        machine.write("/etc/sudoers.d/path", 'Defaults secure_path="/sbin:/bin:/usr/sbin:/usr/bin"\n', "0440")
    spec = k3s_plans.with_risk_of_release(migration.imported("--replace server-3=server-4:10.0.0.14 --add agent-2:10.0.0.22", "--user ops"))
    for machine in (new, new_agent):
        k3s_plans.provide_media(machine, version)
        _start_firewall(migration.compile(spec), machine)
    k3s_plans.provide_etcd_programs(new)
    return migration, spec


def finish_k3s(migration: Migration, spec: Spec) -> Figures:
    lab, plan = migration.cluster.lab, migration.compile(spec)
    report = plan.failed_check()
    print(report, flush=True)
    require("port/server-4/8472" in report and "port/agent-2/8472" in report, "the report lacks the port of the pod network")
    for name in ("server-4", "agent-2"):
        lab[name].run("iptables -A INPUT -p udp --dport 8472 -j ACCEPT")
    require_equal("the report", plan.run_sh("check"), CLEAN)
    plan.run_until(plan.steps[-1])
    lab["server-4"].run(f"test -s {SERVER}/logs/audit.log -a -s {SERVER}/manifests/team.yaml; k3s kubectl get secret canary; k3s etcd-snapshot save")
    for name in ("server-1", "server-4"):
        lab[name].run("grep -rq key-of-the-bucket /etc/rancher/k3s")
    return migration.check_end(spec, removed=["server-3"])


def k3s_by_its_guide(lab: Lab) -> Figures:
    """The settings of docs.k3s.io/security/hardening-guide, and a secret one. A server is replaced, and an agent joins."""
    return finish_k3s(*prepare_k3s(lab))
