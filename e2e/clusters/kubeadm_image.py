"""A disk image on which containerd, kubeadm and the kubelet are installed as by their packages, and the container images of that release."""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path

from ..lab import containers, programs
from ..lab.containers import MULTIARCH, Image, Layer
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
    # Debian's etcd, whichever release kubeadm would choose. kubeadm chooses etcd's flags by this tag.
    etcd_tag: str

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
    programs.install(image, "/usr/bin/crictl", Path(os.environ.get("REPLANK_E2E_CRICTL") or GUEST / "crictl.py"))
    registry = programs.cached(f"registries/kubeadm-{version}", lambda registry: _push(registry, base, binaries, wanted))
    return Release(version, image, registry, etcd_tag)


def addons() -> Path:
    return programs.conda("cni-plugins=1.3.0", "coredns=1.8.4")


def _install(root: Path, binaries: Path, pause: str) -> None:
    for name in ("kubeadm", "kubelet", "kubectl"):
        programs.install(root, f"/usr/bin/{name}", binaries / name)
    for name in ("bridge", "host-local", "loopback", "portmap"):
        programs.install(root, f"/opt/cni/bin/{name}", addons() / "lib/cni" / name)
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
    proxy = server("kube-proxy").with_files("/usr/sbin/xtables-nft-multi", "/usr/sbin/conntrack", "/usr/sbin/nft", "/etc/protocols")
    proxy.with_files(f"/usr/lib/{MULTIARCH}/xtables")
    proxy.links |= {f"/usr/sbin/{family}{action}": "xtables-nft-multi" for family in ("iptables", "ip6tables") for action in ("", "-save", "-restore")}
    Image(wanted["kube-proxy"], proxy).push(registry)
    # As in the real image: the three programs in /usr/local/bin, and no shell.
    etcd = Layer(root)
    for name in ("etcd", "etcdctl", "etcdutl"):
        etcd.with_go_program(root / "opt/etcd" / name, f"/usr/local/bin/{name}")
    Image(wanted["etcd"], etcd).push(registry)
    Image(wanted["coredns"], Layer(root).with_go_program(addons() / "bin/coredns", "/coredns"), ["/coredns"]).push(registry)
    containers.pause(root, wanted["pause"]).push(registry)
    containers.tools(root).push(registry)
