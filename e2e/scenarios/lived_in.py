"""A kubeadm cluster as a team has it after some years."""

from __future__ import annotations

from pathlib import Path

from .. import visits
from ..clusters import kubeadm
from ..clusters.cluster import Cluster
from ..clusters.kubeadm_image import Release, newest
from ..lab import programs
from ..lab.containers import Image, Layer
from ..lab.machines import GUEST, Lab, Machine, in_parallel, require, require_equal
from ..migration import Figures, Migration, Spec

HAPROXY, KEEPALIVED = "/etc/haproxy/haproxy.cfg", "/etc/keepalived/keepalived.conf"
SUCCESSORS = {"cp1": "cp4", "cp2": "cp5", "cp3": "cp6", "w1": "w3"}
# What a controller of the team does for the serving certificates of the kubelets.
APPROVER = "while sleep 5; do kubectl get csr | awk '/Pending/ { print $1 }' | xargs -r kubectl certificate approve; done"


def _name(short: str) -> str:
    return f"{short}.shop.example"


def _push_images(registry: Path) -> None:
    root = programs.debian()
    haproxy = ["/usr/sbin/haproxy", "-W", "-db", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]
    keepalived = ["/usr/sbin/keepalived", "-n", "-l", "-f", "/usr/local/etc/keepalived/keepalived.conf"]
    Image("lab.test/haproxy:1", Layer(root).with_busybox().with_files(haproxy[0]), haproxy).push(registry)
    files = [keepalived[0], "/etc/keepalived/keepalived.config-opts", "/usr/bin/curl", "/etc/passwd"]
    Image("lab.test/keepalived:1", Layer(root).with_busybox().with_files(*files), keepalived).push(registry)


def _boot(lab: Lab, version: Release, *names: str) -> list[Machine]:
    """Without the packages of HAProxy and keepalived."""
    kubeadm.boot(lab, version)
    machines = lab.add(version.image, {_name(name): f"10.40.0.{1 if name.startswith('cp') else 2}{name[-1]}" for name in names})
    script = "rm -r /usr/sbin/{haproxy,keepalived} /etc/{,init.d/}{haproxy,keepalived} /usr/lib/systemd/system/{haproxy,keepalived}.service"
    in_parallel(lambda machine: machine.run(f"{script}; systemctl daemon-reload"), machines)
    return machines


def _place(machine: Machine, directory: str, into: str = "", **values: str) -> None:
    root = GUEST / "lived-in" / directory
    for file in sorted(path for path in root.rglob("*") if path.is_file()):
        text = file.read_text()
        for key, value in {"ADDRESS": machine.address, "NAME": machine.name, **values}.items():
            text = text.replace(f"@{key}@", value)
        machine.write(f"{into}/{file.relative_to(root)}", text)


def _install(lab: Lab, version: Release) -> Cluster:
    *servers, first_worker, second_worker = _boot(lab, version, "cp1", "cp2", "cp3", "w1", "w2")
    for number, server in enumerate(servers):
        peers = "\n    ".join(other.address for other in servers if other is not server)
        _place(server, "control-plane", PRIORITY=str(110 - 5 * number), PEERS=peers)
        server.run("cp -r /opt/lab/hardened/kubeadm/policies /etc/kubernetes/")
    _place(servers[0], "pods", "/etc/kubernetes/manifests")
    policies = "/etc/kubernetes/policies"
    volume = {"name": "policies", "mountPath": policies, "hostPath": policies, "readOnly": True}
    api_server = {"extraArgs": [{"name": "admission-control-config-file", "value": f"{policies}/admission.yaml"}], "extraVolumes": [volume]}
    configuration = {"controlPlaneEndpoint": f"{kubeadm.API_NAME}:8443", "etcd": {"local": {"imageTag": version.etcd_tag}}, "apiServer": api_server}
    configuration["kubelet"] = {"serverTLSBootstrap": True}
    cluster = kubeadm.install(version, servers, [first_worker, second_worker], configuration, kubeadm.STACKED_ETCDCTL)
    for server in servers[1:]:
        _place(server, "pods", "/etc/kubernetes/manifests")
    _place(first_worker, "worker")
    first_worker.run("echo KUBELET_EXTRA_ARGS=--max-pods=60 > /etc/default/kubelet; systemctl restart kubelet")
    lab.workstation.write("/root/approve", APPROVER)
    lab.workstation.run("systemd-run -q --collect -p User=root bash /root/approve")
    lab.kubectl(f"label node {first_worker.name} shop.example/disk=fast")
    lab.kubectl("label nodes --all node.kubernetes.io/exclude-from-external-load-balancers-")
    lab.kubectl("create deployment crashing --image lab.test/tools:1 -- false")
    return cluster


def prepare(lab: Lab) -> tuple[Migration, Spec]:
    version = newest()
    _push_images(version.registry)
    migration = Migration(_install(lab, version))
    visits.start(lab, f"{kubeadm.VIRTUAL_IP}:80")
    new = _boot(lab, version, *SUCCESSORS.values())
    return migration, migration.imported(" ".join(f"--replace {_name(old)}={by.name}:{by.address}" for old, by in zip(SUCCESSORS, new)))


def _check_control_plane(machine: Machine) -> None:
    """All lines but the servers of the API are those of the team."""
    original = (GUEST / "lived-in/control-plane" / HAPROXY[1:]).read_text().replace("@ADDRESS@", machine.address).splitlines()
    found = machine.run(f"cat {HAPROXY}").splitlines()
    require_equal(f"HAProxy on {machine.name}", [line for line in found if ":6443" not in line], [line for line in original if ":6443" not in line])
    servers = sorted(line.split(maxsplit=2)[2] for line in found if ":6443" in line)
    require_equal(f"API servers on {machine.name}", servers, [f"10.40.0.1{number}:6443 check verify none fall 2" for number in (4, 5, 6)])
    keepalived = machine.run(f"cat {KEEPALIVED}")
    require("garp_master_refresh 30" in keepalived and "haproxy_listens" in keepalived, f"keepalived on {machine.name} has lost statements:\n{keepalived}")
    addresses = sorted(word for word in keepalived.split() if word.startswith("10.40.0.1") and "/" not in word)
    require_equal(f"the source and the peers of keepalived on {machine.name}", addresses, ["10.40.0.14", "10.40.0.15", "10.40.0.16"])
    machine.run(f"curl -sSf --max-time 5 -o /dev/null http://{machine.address}:8404/")


def finish(migration: Migration, spec: Spec) -> Figures:
    lab, plan, worker = migration.cluster.lab, migration.compile(spec), _name("w3")
    print(plan.run_sh("check"), flush=True)
    plan.run_until(plan.steps[-1])
    for name in spec["spec"]["target"]["controlPlane"]:
        _check_control_plane(lab[name])
    require_equal("nodes with the label", lab.kubectl("get nodes -l shop.example/disk -o name").split(), [f"node/{worker}"])
    require_equal("nodes without announcements", lab.kubectl("get nodes -l node.kubernetes.io/exclude-from-external-load-balancers -o name"), "")
    require_equal("pods of the new worker", lab.kubectl(f"get node {worker} -o jsonpath='{{.status.capacity.pods}}'"), "60")
    lab.workstation.run(f"curl -sSf --max-time 5 http://{lab[worker].address}:8053/hostname")
    lab.kubectl("delete deployment crashing")
    return migration.check_end(spec, removed=[_name(name) for name in SUCCESSORS])


def replace_all(lab: Lab) -> Figures:
    """All control planes and a worker are replaced. HAProxy and keepalived are static pods, and also serve the ingress. The worker has a static
    pod, a label and a flag of its own. Names have dots, kubelets request serving certificates, and a pod crashes."""
    return finish(*prepare(lab))
