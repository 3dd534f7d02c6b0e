"""Plans for kubeadm clusters."""

from __future__ import annotations

from random import Random

from .. import checks
from ..clusters import endpoint, kubeadm
from ..clusters.kubeadm_image import Release, newest, release
from ..interruptions import Interrupter, seed
from ..lab.machines import Lab, eventually, require, require_equal
from ..migration import Figures, Migration, Plan, example_spec

RECENT, OLDEST = "1.31.4", "1.21.2"
REPLACE_CONTROL_1 = "--replace control-1=control-4:10.40.0.14"


def add_control_plane_machines(lab: Lab, version: Release, balancer: str, *names: str) -> None:
    for machine in kubeadm.boot(lab, version, *names):
        endpoint.install_packages(machine, balancer, "keepalived")


def stacked_replace(lab: Lab) -> Figures:
    """The three commands of the README, on the cluster of examples/kubeadm-stacked-replace."""
    version = newest()
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    spec = migration.imported(REPLACE_CONTROL_1)
    require_equal("the target", checks.Topology.of(spec, "target"), checks.Topology.of(example_spec("kubeadm-stacked-replace"), "target"))
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=["control-1"])


def interrupted(lab: Lab) -> Figures:
    """A control plane and a worker are replaced, and every step is interrupted. REPLANK_E2E_SEED selects the moments."""
    version = newest()
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    kubeadm.boot(lab, version, "worker-3")
    spec = migration.imported(f"{REPLACE_CONTROL_1} --replace worker-1=worker-3:10.40.0.23")
    Interrupter(migration.compile(spec), Random(seed())).carry_out()
    return migration.check_end(spec, removed=["control-1", "worker-1"])


def harden(lab: Lab) -> None:
    """What bastion hosts and Enterprise Linux have: TMOUT, a PATH of sudo without /usr/local/bin, and a stale kubeconfig of root."""
    for machine in lab.machines.values():
        machine.write("/etc/profile.d/tmout.sh", "readonly TMOUT=2; export TMOUT\n")
        machine.write("/etc/sudoers.d/path", 'Defaults secure_path="/sbin:/bin:/usr/sbin:/usr/bin"\n', "0440")
        machine.run("mv /usr/bin/{kubeadm,kubectl,crictl} /usr/local/bin/")
        lab.workstation.run(f"echo '{machine.address} {machine.name}.mgmt.example' >> /etc/hosts")
    lab.workstation.run("printf 'Host control-? worker-?\\n  HostName %%h.mgmt.example\\n' >> /root/.ssh/config")
    lab["control-1"].run("sed -i 's|server: .*|server: https://127.0.0.1:1|' /root/.kube/config")


def workers(lab: Lab) -> Figures:
    """One plan removes worker-2. The next one replaces worker-1 by worker-2 and by worker-3, on which no pod can start at first."""
    version = newest()
    migration = Migration(kubeadm.single(lab, version, ["worker-1", "worker-2"], {"controlPlaneEndpoint": "10.40.0.11:6443"}))
    (broken,) = kubeadm.boot(lab, version, "worker-3")
    broken.run("mv /opt/cni/bin /opt/cni/elsewhere")
    harden(lab)
    require("web-" in lab.kubectl("get pods --field-selector spec.nodeName=worker-2"), "no pod with the pod network has run on worker-2")
    migration.compile(migration.imported("--remove worker-2", "--user ops")).carry_out()
    checks.check_removed(migration.cluster, lab["worker-2"])
    spec = migration.imported("--replace worker-1=worker-2:10.40.0.22 --add worker-3:10.40.0.23", "--user ops")
    plan = migration.compile(spec)
    plan.run_sh("check")
    plan.expect_stop(f"until {plan.steps[-1]} --yes", "expected a pod with the pod network to start on worker-3")
    require("web-" in lab.kubectl("get pods --field-selector spec.nodeName=worker-1"), "worker-1 was drained")
    # flannel's pod creates the directory again, for its own plugin.
    broken.run("mkdir -p /opt/cni/bin && mv /opt/cni/elsewhere/* /opt/cni/bin/")
    plan.run_until(plan.steps[-1])
    return migration.check_end(spec, removed=["worker-1"])


def dead_control_plane(lab: Lab) -> Figures:
    """The control plane that holds the virtual IP loses power, and is replaced."""
    version = release(RECENT)
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    migration.lose_power("control-1")
    spec = migration.imported(f"--failed control-1 {REPLACE_CONTROL_1}")
    plan = migration.compile(spec)
    plan.confirm_power_off("control-1")
    plan.carry_out()
    return migration.check_end(spec, removed=[])


def _restrict_access(lab: Lab) -> str:
    """Only control-1 accepts ssh from the workstation, and neither key nor kubeconfig nor context is the default. Returns the options of collect.sh."""
    lab.workstation.write("/etc/profile.d/kubeconfig.sh", "export KUBECONFIG=/dev/null\n")
    lab.workstation.run("""
        mv .ssh/id_ed25519 .ssh/shop; printf 'Host 10.40.0.11\\n  IdentityFile ~/.ssh/shop\\n' >> .ssh/config
        iptables -A OUTPUT -p tcp --dport 22 ! -d 10.40.0.11 -j REJECT
        cp .kube/config clusters.yaml; export KUBECONFIG=clusters.yaml
        kubectl config rename-context "$(kubectl config current-context)" admin@shop
        kubectl config set-context other --cluster other --user other; kubectl config use-context other""")
    return "--jump root@10.40.0.11 --identity-file /root/.ssh/shop --kubeconfig /root/clusters.yaml --context admin@shop"


def one_to_three(lab: Lab) -> Figures:
    """One control plane without an endpoint grows to three behind a new virtual IP. Ansible carries the plan out, through a jump host."""
    version = release(RECENT)
    migration = Migration(kubeadm.single(lab, version, ["worker-1"], {}))
    add_control_plane_machines(lab, version, "haproxy", "control-2", "control-3")
    endpoint.install_packages(lab["control-1"], "haproxy", "keepalived")
    control_planes, password = ["control-1", "control-2", "control-3"], "/etc/keepalived/vrrp-password"
    for name in control_planes:
        lab[name].write(password, "s3cret42\n", "0600")
    spec = migration.imported("--add control-plane=control-2:10.40.0.12 --add control-plane=control-3:10.40.0.13", _restrict_access(lab))
    # No file of the cluster has the new endpoint.
    cluster = spec["spec"]["cluster"]
    cluster["distribution"]["kubeadm"]["target"] = {"controlPlaneEndpoint": "10.40.0.100:8443"}
    cluster["loadBalancer"] = {"program": "haproxy", "port": 8443}
    cluster["virtualIp"] = {"address": "10.40.0.100/24", "interface": "eth0", "routerId": 52, "password": {"file": password}}
    spec["spec"]["target"]["virtualIp"] = control_planes
    plan = migration.compile(spec)
    plan.run_sh("check")
    plan.carry_out_with_ansible()
    lab.workstation.run("grep -q 'server: https://10.40.0.100:8443' clusters.yaml; grep -q 'current-context: other' clusters.yaml")
    return migration.check_end(spec, removed=[])


def old_release(lab: Lab) -> Figures:
    """A control plane is replaced, in a release that has no learners, and that lists its control planes in kubeadm-config."""
    version = release(OLDEST)
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    spec = migration.imported(REPLACE_CONTROL_1)
    spec["spec"]["accept"] = [{"risk": "etcd-no-tolerance", "at": "40-add-control-plane/control-4", "reason": "This release has no learners."}]
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=["control-1"])


def external_etcd(lab: Lab) -> Figures:
    """A control plane and its etcd member, which has TLS, are replaced behind nginx. The plan issues the new certificate."""
    # kubeadm 1.34.3 refuses an external etcd before 3.5.24, and Debian's is older.
    version = release(RECENT)
    add_control_plane_machines(lab, version, "nginx", "control-4")
    migration = Migration(kubeadm.external(lab, version))
    spec = migration.imported(REPLACE_CONTROL_1)
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=["control-1"])


def rollback_and_continue(lab: Lab) -> Figures:
    """control-4 joins, is rolled back, and joins again. Then control-1 loses power, and the plan of `replank continue` removes it."""
    version = newest()
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    plan = migration.compile(migration.imported(REPLACE_CONTROL_1))
    join = "40-add-control-plane/control-4"
    plan.run_sh("check")
    plan.run_until(join)
    plan.run_sh(f"back {join}")
    checks.check_cluster(migration.cluster, checks.Topology.of(plan.spec, "source"))
    checks.check_removed(migration.cluster, lab["control-4"])
    last = [step for step in plan.steps if step.startswith("40-")][-1]
    plan.run_until(last)
    migration.lose_power("control-1")
    spec = plan.continued(after=last)
    spec["metadata"]["name"] = "rest"
    spec["spec"]["machines"]["control-1"]["state"] = "failed"
    rest = migration.compile(spec)
    rest.confirm_power_off("control-1")
    rest.carry_out()
    return migration.check_end(spec, removed=[])


def roles_and_reinstall(lab: Lab) -> Figures:
    """worker-1 and control-1 exchange their roles. A second plan reinstalls worker-2 with the system that it has."""
    version = newest()
    migration = Migration(kubeadm.stacked(lab, version, ["worker-1", "worker-2"]))
    endpoint.install_packages(lab["worker-1"], "haproxy", "keepalived")
    lab.kubectl("label node worker-1 disk=fast rack=r1")
    spec = migration.imported("")
    target = spec["spec"]["target"]
    target.update(controlPlane=["control-2", "control-3", "worker-1"], workers=["worker-2", "control-1"])
    target["virtualIp"] = list(target["controlPlane"])
    spec["spec"]["machines"]["worker-1"]["node"] = {"labels": {"rack": "r1"}}
    plan = migration.compile(spec)
    notes = [word for word in plan.run_sh("check").split() if word.startswith("node-")]
    require_equal("the notes about nodes that join again", notes, ["node-label/worker-1/disk:"])
    plan.run_until(plan.steps[-1])
    spec = plan.continued(after=plan.steps[-1])
    spec["metadata"]["name"] = "reinstall"
    spec["spec"]["machines"]["worker-2"].update(os="debian-13", reinstall=True)
    plan = migration.compile(spec)
    plan.run_sh("check")
    plan.run_until("62-rebuild-workers/worker-2/remove")
    reinstall_while_the_plan_waits(lab, plan, version, "worker-2")
    plan.run_until(plan.steps[-1])
    require_equal("the label rack", lab.kubectl("get nodes -l rack=r1 -o name").split(), ["node/worker-1"])
    checks.check_has_no_keys(migration.cluster, lab["control-1"])
    return migration.check_end(spec, removed=[])


def reinstall_while_the_plan_waits(lab: Lab, plan: Plan, version: Release, name: str) -> None:
    """The step must not take the old installation for the new one."""
    step = f"cd /plans/{plan.directory.name}; bash run.sh next --yes > /plans/reinstall.log 2>&1"
    lab.workstation.run(f"systemd-run -q --collect --unit reinstall -p User=root bash -l -c '{step}'")
    eventually(lambda: lab.workstation.run("grep -q 'found the old installation' /plans/reinstall.log"))
    lab[name].reinstall(version.image)
    lab.workstation.run(f"ssh-keygen -R {lab[name].address}")
    eventually(lambda: lab.workstation.run("! systemctl is-active -q reinstall"))
