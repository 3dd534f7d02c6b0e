"""A disk image on which containerd, kubeadm and the kubelet are installed as by their packages, and the container images of that release."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from ..lab import containers, programs
from ..lab.containers import Image, Layer
from ..lab.machines import GUEST, execute

# kubernetes/release, cmd/krel/templates/latest: the unit of the kubelet, and the drop-in of kubeadm.
KUBELET_UNIT = """\
[Unit]
After=network-online.target
StartLimitIntervalSec=0
[Service]
ExecStart=/usr/bin/kubelet
Restart=always
RestartSec=10
[Install]
WantedBy=multi-user.target
"""
KUBEADM_DROP_IN = """\
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf \\
  --config=/var/lib/kubelet/config.yaml $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
"""
# Without CAP_SYS_RESOURCE no process may lower its OOM score, and runc fails when it cannot. Debian's default for bin_dir is /usr/lib/cni.
CONTAINERD = """\
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  restrict_oom_score_adj = true
  disable_apparmor = true
  sandbox_image = "{pause}"
  registry.config_path = "/etc/containerd/certs.d"
  cni.bin_dir = "/opt/cni/bin"
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    options.SystemdCgroup = true
"""
# containerd 1.7 ignores a hosts.toml without a [host] table.
MIRROR = 'server = "http://registry.test:5000"\n[host."http://registry.test:5000"]\n'


@dataclass
class Release:
    version: str
    image: Path
    registry: Path
    # kubeadm chooses the flags of etcd by this tag.
    etcd_tag: str
    # The manifest of the pod network, in guest/.
    network: str = "network.yaml"

    @property
    def minor(self) -> int:
        return int(self.version.split(".")[1])


def release(version: str) -> Release:
    binaries, base = programs.kubernetes(version), programs.debian()
    names = execute(binaries / "kubeadm", "config", "images", "list", "--kubernetes-version", version).split()
    wanted = {name.rsplit("/", 1)[1].split(":")[0]: name for name in names}
    etcd_tag = execute("chroot", base, "/opt/etcd/etcd", "--version").split()[2] + "-0"
    wanted["etcd"] = f"{wanted['etcd'].rsplit(':', 1)[0]}:{etcd_tag}"
    image = programs.derived(f"kubeadm-{version}", lambda root: _install(root, binaries, wanted["pause"]))
    programs.install(image, "/usr/bin/crictl", programs.current("crictl") if programs.has_current() else GUEST / "crictl.py")
    registry = programs.cached(f"registries/kubeadm-{version}", lambda registry: _push(registry, base, binaries, wanted))
    return Release(version, image, registry, etcd_tag)


def newest() -> Release:
    """With etcd 3.6, as kubeadm chooses it, and flannel. Without REPLANK_E2E_PROGRAMS, with Debian's etcd and a pod network of routes."""
    version, root = release("1.34.3"), programs.debian()
    if not programs.has_current():
        return version
    version.etcd_tag, version.network = execute(programs.current("etcd"), "--version").split()[2] + "-0", "flannel.yaml"
    _etcd(root, f"registry.k8s.io/etcd:{version.etcd_tag}", programs.current("etcd").parent).push(version.registry)
    flannel = Layer(root).with_busybox().with_iptables().with_go_program(programs.current("flanneld"), "/flanneld")
    Image("lab.test/flannel:1", flannel.with_go_program(programs.current("flannel"), "/flannel")).push(version.registry)
    return version


def _etcd(root: Path, name: str, directory: Path) -> Image:
    """As the real image: the three programs in /usr/local/bin, and no shell."""
    layer = Layer(root)
    for program in ("etcd", "etcdctl", "etcdutl"):
        layer.with_go_program(directory / program, f"/usr/local/bin/{program}")
    return Image(name, layer)


def _install(root: Path, binaries: Path, pause: str) -> None:
    for name in ("kubeadm", "kubelet", "kubectl"):
        programs.install(root, f"/usr/bin/{name}", binaries / name)
    for name in ("bridge", "host-local", "loopback", "portmap"):
        programs.install(root, f"/opt/cni/bin/{name}", programs.addons() / "lib/cni" / name)
    (root / "etc/kubernetes/manifests").mkdir(parents=True)
    programs.write(root, "/etc/sysctl.d/k8s.conf", "net.ipv4.ip_forward = 1\n")
    programs.write(root, "/usr/lib/systemd/system/kubelet.service", KUBELET_UNIT)
    programs.write(root, "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf", KUBEADM_DROP_IN)
    programs.write(root, "/etc/containerd/config.toml", CONTAINERD.format(pause=pause))
    programs.write(root, "/etc/containerd/certs.d/_default/hosts.toml", MIRROR)
    execute("chroot", root, "systemctl", "enable", "containerd", "kubelet")


def _push(registry: Path, root: Path, binaries: Path, wanted: dict[str, str]) -> None:
    def server(name: str) -> Layer:
        return Layer(root).with_go_program(binaries / name, f"/usr/local/bin/{name}")

    for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
        Image(wanted[name], server(name)).push(registry)
    Image(wanted["kube-proxy"], server("kube-proxy").with_iptables().with_files("/usr/sbin/conntrack", "/usr/sbin/nft")).push(registry)
    _etcd(root, wanted["etcd"], root / "opt/etcd").push(registry)
    containers.program(root, wanted["coredns"], programs.addons() / "bin/coredns", "/coredns").push(registry)
    containers.pause(root, wanted["pause"]).push(registry)
    containers.tools(root).push(registry)
