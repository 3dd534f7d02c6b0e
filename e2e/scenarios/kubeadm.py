"""Plans for kubeadm clusters."""

from __future__ import annotations

import yaml

from .. import checks
from ..clusters import endpoint, kubeadm
from ..clusters.kubeadm_image import Release, release
from ..lab.machines import Lab, require
from ..migration import Figures, Migration, Spec, example_spec, own_spec

NEWEST, RECENT, OLDEST = "1.34.3", "1.31.4", "1.21.2"


def described(spec: Spec, lab: Lab, version: Release) -> Spec:
    """The spec with the values that docs/getting-started.md has a user read from the cluster."""
    settings = spec["spec"]["cluster"]["distribution"]["kubeadm"]
    settings["version"] = f"v{version.version}"
    if "clusterConfiguration" in settings:
        settings["clusterConfiguration"] = yaml.safe_load(lab.kubectl("-n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}'"))
    return spec


def add_control_plane_machines(lab: Lab, version: Release, balancer: str, *names: str) -> None:
    for machine in kubeadm.boot(lab, version, *names):
        endpoint.install_packages(machine, balancer, "keepalived")


def stacked_replace(lab: Lab) -> Figures:
    """examples/kubeadm-stacked-replace."""
    version = release(NEWEST)
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    spec = described(example_spec("kubeadm-stacked-replace"), lab, version)
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=["control-1"])


def harden(lab: Lab) -> None:
    """What bastion hosts and Enterprise Linux have: TMOUT, a PATH of sudo without /usr/local/bin, and a stale kubeconfig of root."""
    for machine in lab.machines.values():
        machine.write("/etc/profile.d/tmout.sh", "readonly TMOUT=2; export TMOUT\n")
        machine.write("/etc/sudoers.d/path", 'Defaults secure_path="/sbin:/bin:/usr/sbin:/usr/bin"\n', "0440")
        machine.run("mv /usr/bin/{kubeadm,kubectl,crictl} /usr/local/bin/")
        lab.workstation.run(f"echo '{machine.address} {machine.name}.mgmt.example' >> /etc/hosts")
    lab["control-1"].run("sed -i 's|server: .*|server: https://127.0.0.1:1|' /root/.kube/config")


def workers(lab: Lab) -> Figures:
    """One plan removes worker-2. The next one replaces worker-1 by worker-2 and by worker-3, on which no pod can start at first."""
    version = release(NEWEST)
    migration = Migration(kubeadm.single(lab, version, ["worker-1", "worker-2"], {"controlPlaneEndpoint": "10.40.0.11:6443"}))
    (broken,) = kubeadm.boot(lab, version, "worker-3")
    broken.run("mv /opt/cni/bin /opt/cni/elsewhere")
    harden(lab)
    require("web-" in lab.kubectl("get pods --field-selector spec.nodeName=worker-2"), "no pod with the pod network has run on worker-2")
    migration.compile(described(own_spec("kubeadm-remove-worker"), lab, version)).carry_out()
    checks.check_removed(migration.cluster, lab["worker-2"])
    spec = described(own_spec("kubeadm-replace-worker"), lab, version)
    plan = migration.compile(spec)
    plan.run_sh("check")
    plan.expect_stop(f"until {plan.steps[-1]} --yes", "no pod with the pod network starts on worker-3")
    require("web-" in lab.kubectl("get pods --field-selector spec.nodeName=worker-1"), "worker-1 was drained")
    broken.run("mv /opt/cni/elsewhere /opt/cni/bin")
    plan.run_until(plan.steps[-1])
    return migration.check_end(spec, removed=["worker-1"])


def dead_control_plane(lab: Lab) -> Figures:
    """The control plane that holds the virtual IP loses power, and is replaced."""
    version = release(RECENT)
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    spec = described(example_spec("kubeadm-stacked-replace"), lab, version)
    spec["spec"]["machines"]["control-1"]["state"] = "failed"
    spec["spec"]["cluster"]["virtualIp"]["sourcePriorities"] = {"control-1": 101, "control-2": 100, "control-3": 100}
    migration.lose_power("control-1")
    plan = migration.compile(spec)
    plan.confirm_power_off("control-1")
    plan.carry_out()
    return migration.check_end(spec, removed=[])


def _grow(lab: Lab, version: Release) -> tuple[Migration, Spec]:
    migration = Migration(kubeadm.single(lab, version, ["worker-1"], {}))
    add_control_plane_machines(lab, version, "haproxy", "control-2", "control-3")
    endpoint.install_packages(lab["control-1"], "haproxy", "keepalived")
    for name in ("control-1", "control-2", "control-3"):
        lab[name].write("/etc/keepalived/vrrp-password", "s3cret42\n", "0600")
    return migration, described(own_spec("kubeadm-one-to-three"), lab, version)


def one_to_three(lab: Lab) -> Figures:
    """One control plane without an endpoint grows to three behind a new virtual IP. Ansible carries the plan out."""
    migration, spec = _grow(lab, release(RECENT))
    plan = migration.compile(spec)
    plan.run_sh("check")
    plan.carry_out_with_ansible()
    return migration.check_end(spec, removed=[])


def old_release(lab: Lab) -> Figures:
    """examples/kubeadm-stacked-replace with a release that has no learners, and that lists its control planes in kubeadm-config."""
    version = release(OLDEST)
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    spec = described(example_spec("kubeadm-stacked-replace"), lab, version)
    spec["spec"]["accept"] = [{"risk": "etcd-no-tolerance", "at": "40-add-control-plane/control-4", "reason": "This release has no learners."}]
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=["control-1"])


def external_etcd(lab: Lab) -> Figures:
    """A control plane and its etcd member, which has TLS, are replaced behind nginx. The plan issues the new certificate."""
    # kubeadm 1.34.3 refuses an external etcd before 3.5.24, and Debian's is older.
    version = release(RECENT)
    add_control_plane_machines(lab, version, "nginx", "control-4")
    migration = Migration(kubeadm.external(lab, version))
    spec = described(own_spec("kubeadm-external-etcd"), lab, version)
    migration.compile(spec).carry_out()
    return migration.check_end(spec, removed=["control-1"])


def rollback_and_continue(lab: Lab) -> Figures:
    """control-4 joins, is rolled back, and joins again. Then control-1 loses power, and the plan of `replank continue` removes it."""
    version = release(NEWEST)
    migration = Migration(kubeadm.stacked(lab, version))
    add_control_plane_machines(lab, version, "haproxy", "control-4")
    plan = migration.compile(described(example_spec("kubeadm-stacked-replace"), lab, version))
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
