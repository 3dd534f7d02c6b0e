"""Plans for clusters that kubespray has installed from a checkout."""

from __future__ import annotations

import re
from pathlib import Path

from .. import checks
from ..checks import Topology
from ..clusters import endpoint, kubean_image, kubespray
from ..lab.machines import Lab, eventually, execute, require, require_equal
from ..migration import REPLANK, Figures, Migration, Plan, Spec, load
from .addresses import chores
from .deaths import continue_as_printed, with_its_risks
from .quorum import lose_quorum_and_recover
from .waves import check_budget, watch_budget

MASTERS = ["master-1", "master-2", "master-3"]
DROP_IN = "/etc/systemd/system/kubelet.service.d/team.conf"
ADDRESSES = {f"master-{number}": f"10.8.0.1{number}" for number in range(1, 5)} | {f"worker-{number}": f"10.8.0.3{number}" for number in range(1, 7)}


def _installed(lab: Lab, workers: list[str], *new: str, masters: list[str] = MASTERS) -> tuple[Migration, Path]:
    """All machines have Debian 12. The client that writes uses the API server of master-3. Also returns the Python environment."""
    station = kubespray.workstation(lab)
    lab.add(kubean_image.system("bookworm"), {name: ADDRESSES[name] for name in [*masters, *workers, *new]})
    return Migration(kubespray.install(lab, station, Topology(masters, workers, masters, [], None), lab["master-3"])), station.python


def _imported(lab: Lab, python: Path, edits: str) -> Spec:
    """The draft from the directory of the inventory, with its two questions answered."""
    draft = lab.results / "draft.yaml"
    execute(REPLANK, "import", (lab.results / kubespray.INVENTORY).parent, "-o", draft, "--force", *edits.split())
    spec = load(draft)
    section = spec["spec"]["cluster"]["distribution"]["kubespray"]
    version = lab.workstation.run(f"git -C {kubespray.CHECKOUT} describe --tags --abbrev=0").strip()
    section.update(checkout=kubespray.CHECKOUT, version=version, virtualEnv=str(python))
    section["arguments"] += ["--vault-password-file", "~/vault-password"]
    return spec


def _lose_terminal(lab: Lab, plan: Plan, step: str) -> None:
    """Starts the step in a session, and hangs that up while its playbooks run."""
    station, log = lab.workstation, "/root/replank-backups/*/kubespray/*/1/log"
    session = f"echo $$ > /root/session; bash run.sh until {step} --yes"
    station.run(f"cd /plans/{plan.directory.name}; setsid bash -l -c '{session}' > /plans/lost.log 2>&1 < /dev/null &")
    eventually(lambda: station.run(f"grep -q 'ansible-playbook .* scale.yml' {log}"), seconds=600)
    station.run("pkill -HUP -s $(cat /root/session)")
    eventually(lambda: station.run("! pgrep -s $(cat /root/session)"))
    require(bool(station.run("pgrep -f '[a]nsible-playbook .* scale.yml' || true")), "the playbook has ended with the session")


def worker_and_first_in_place(lab: Lab) -> Figures:
    """A worker is replaced, and the terminal is lost while the new one joins. The first control plane is reinstalled with Debian 13."""
    migration, python = _installed(lab, ["worker-1"], "worker-2")
    inventory, machine = lab.results / kubespray.INVENTORY, lab["master-1"]
    before = inventory.read_text()
    spec = _imported(lab, python, f"--replace worker-1=worker-2:{ADDRESSES['worker-2']}")
    spec["spec"]["machines"]["master-1"]["os"] = {"source": "debian-12", "target": "debian-13"}
    spec["spec"]["accept"] = [{"risk": "etcd-no-tolerance", "at": "68-rebuild-control-plane/master-1", "reason": "There is no spare machine."}]
    plan, joins = migration.compile(spec), "60-add-workers/worker-2"
    lab["worker-1"].write(DROP_IN, "[Service]\nNice=1\n")
    reported = re.findall(r"only-copy/(\S+):", plan.run_sh("check"))
    require_equal("the files that only one machine has", reported, [f"worker-1{DROP_IN}"])
    plan.run_until(plan.steps[plan.steps.index(joins) - 1])
    _lose_terminal(lab, plan, joins)
    require("attempt 1 of this step exists" in plan.run_sh(f"until {joins} --yes"), "the step has not found its playbooks again")
    plan.run_until("68-rebuild-control-plane/master-1/remove")
    machine.reinstall(kubean_image.system("trixie"))
    lab.workstation.run(f"ssh-keygen -R {machine.address}")
    plan.run_until(plan.steps[-1])
    require("trixie" in lab.kubectl("get node master-1 -o jsonpath='{.status.nodeInfo.osImage}'"), "the node master-1 does not run Debian 13")
    require_equal("the inventory", inventory.read_text(), before.replace("worker-1", "worker-2").replace(ADDRESSES["worker-1"], ADDRESSES["worker-2"]))
    require(DROP_IN[1:] in lab.workstation.run("tar -tzf replank-backups/*/configuration/worker-1.tar.gz"), "the archive of worker-1 lacks its drop-in")
    return migration.check_end(spec, removed=["worker-1"])


def dead_first(lab: Lab) -> Figures:
    """The first control plane has failed, and another machine takes its place."""
    migration, python = _installed(lab, ["worker-1"], "master-4")
    lab.workstation.run(f"sed -i s/{ADDRESSES['master-1']}/{ADDRESSES['master-2']}/ /root/.kube/config")
    migration.lose_power("master-1")
    spec = _imported(lab, python, f"--failed master-1 --replace master-1=master-4:{ADDRESSES['master-4']}")
    spec["spec"]["accept"] = [{"risk": "etcd-restart", "at": "25-recover-failed/inventory", "reason": "Two members are left."}]
    plan = migration.compile(spec)
    plan.confirm_power_off("master-1")
    plan.carry_out()
    return migration.check_end(spec, removed=[])


def new_address(lab: Lab) -> Figures:
    """A control plane with its etcd member moves to another subnet."""
    migration, python = _installed(lab, ["worker-1"])
    inventory, old, new = lab.results / kubespray.INVENTORY, ADDRESSES["master-2"], "10.8.1.12"
    kubespray.balance_client(lab, {**{name: ADDRESSES[name] for name in MASTERS}, "master-2-moved": new})
    before = inventory.read_text()
    spec = _imported(lab, python, f"--replace master-2=master-2:{new}")
    spec["spec"]["accept"] = [{"risk": "etcd-no-tolerance", "at": "68-rebuild-control-plane", "reason": "There is no spare machine."}]
    plan = migration.compile(spec)
    with plan.operator(chores(lab, plan)):
        plan.carry_out()
    require_equal("the inventory", inventory.read_text(), before.replace(old, new))
    require_equal("the old address in the proxy of the worker", lab["worker-1"].run(f"grep -cwF {old} /etc/nginx/nginx.conf || true").strip(), "0")
    checks.check_is_forgotten(lab, Topology.of(spec, "target"), [old])
    return migration.check_end(spec, removed=[])


def waves(lab: Lab) -> Figures:
    """Three workers are replaced: one, then two in one operation. `kubeadm join` first fails on one of the two."""
    old, new = ([f"worker-{number}" for number in numbers] for numbers in ([1, 2, 3], [4, 5, 6]))
    migration, python = _installed(lab, old, *new, masters=["master-3"])
    watch_budget(lab)
    spec = _imported(lab, python, " ".join(f"--replace {name}={other}:{ADDRESSES[other]}" for name, other in zip(old, new)))
    spec["spec"]["policy"] = {"maxSurge": 2, "maxUnavailable": 2}
    plan, configuration = migration.compile(spec), "/etc/kubernetes/kubeadm-client.conf"
    plan.run_sh("check")
    plan.run_until("60-add-workers/worker-4")
    lab["worker-6"].run(f"mkdir -p {configuration}")
    plan.expect_stop(f"until {plan.steps[-1]} --yes", "fatal: [worker-6]")
    lab["worker-6"].run(f"rm -r {configuration}")
    plan.run_until(plan.steps[-1])
    statuses = lab.workstation.run("cat replank-backups/*/kubespray/*/*/status").split()
    require_equal("the exit statuses of the operations", statuses, ["0", "2", "0", "0", "0"])
    lines = (lab.results / kubespray.INVENTORY).read_text().splitlines()
    require_equal("the workers in the inventory", [line.split()[0] for line in lines if line.startswith("worker")], new)
    check_budget(lab)
    return migration.check_end(spec, removed=old)


def new_endpoint(lab: Lab) -> Figures:
    """The workers change from their local proxies to HAProxy, with a rollback of that. One of them has dropped out, and joins again."""
    migration, python = _installed(lab, ["worker-1", "worker-2"], masters=["master-3"])
    balancer, url = lab.add(kubean_image.site()[0].image, {"balancer-1": "10.8.0.5"})[0], "https://10.8.0.5:8443"
    balancer.run("systemctl disable -q --now kubelet containerd")
    endpoint.haproxy([lab["master-3"]], 8443, on=[balancer])
    variables = "loadbalancer_apiserver: {address: 10.8.0.5, port: 8443}\n"
    spec = _imported(lab, python, "")
    lab.workstation.write(f"/plans/{Path(kubespray.INVENTORY).parent}/group_vars/all/endpoint.yml", variables)
    spec["spec"]["cluster"]["distribution"]["kubespray"]["loadBalancer"] = {"address": balancer.address, "port": 8443, "replaces": "proxies"}
    spec["spec"]["machines"]["worker-2"].update(state="failed", leftovers="remove")
    lab.kubectl("label node worker-2 rack=b")
    lab["worker-2"].run("rm /var/lib/kubelet/pki/kubelet-client-*; systemctl restart kubelet")
    eventually(lambda: require("NotReady" in lab.kubectl("get node worker-2"), "worker-2 is still Ready"))
    plan = migration.compile(with_its_risks(spec, lab.results))
    plan.run_sh("check")
    first, after = (plan.steps.index(f"25-recover-failed/cluster.endpoint/{step}") for step in ("master-3.certificate", "inventory"))
    changes = plan.steps[first:after]
    plan.run_until(changes[-1])
    for step in reversed(changes):
        plan.run_sh(f"back {step} --yes")
    lab["worker-1"].run("grep -q 'server: https://localhost:6443' /etc/kubernetes/kubelet.conf")
    plan.run_until(plan.steps[-1])
    for name in ("worker-1", "worker-2"):
        lab[name].run(f"grep -q 'server: {url}' /etc/kubernetes/kubelet.conf; rm -f /etc/kubernetes/manifests/nginx-proxy.yml")
    for configmap in ("kube-public cluster-info", "kube-system kubeadm-config", "kube-system kube-proxy"):
        require("10.8.0.5:8443" in lab.kubectl("-n {} get configmap {} -o yaml".format(*configmap.split())), f"{configmap} has another endpoint")
    require_equal("the nodes with the label", lab.kubectl("get nodes -l rack=b -o name").split(), ["node/worker-2"])
    return migration.check_end(spec, removed=[])


def lost_quorum(lab: Lab) -> Figures:
    """The first two of three control planes are lost with their members, and another machine takes the place of one."""
    migration, python = _installed(lab, ["worker-1"], "master-4")
    lab.workstation.run(f"sed -i s/{ADDRESSES['master-1']}/{ADDRESSES['master-3']}/ /root/.kube/config")
    spec = _imported(lab, python, f"--replace master-2=master-4:{ADDRESSES['master-4']}")
    plan = migration.compile(with_its_risks(spec, lab.results))
    lose_quorum_and_recover(plan, "20-back-up/control-plane", ["master-1", "master-2"])
    plan = continue_as_printed(plan, ["master-1", "master-2"])
    plan.carry_out()
    hosts = [line.split()[0] for line in (lab.results / kubespray.INVENTORY).read_text().splitlines() if line.startswith("master")]
    require_equal("the control planes in the inventory", hosts, ["master-3", "master-4"])
    return migration.check_end(plan.spec, removed=[])
