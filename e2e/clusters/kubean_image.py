"""What a site without internet provides for kubespray and kubean: disk images, container images, and the files that kubespray downloads."""

from __future__ import annotations

import hashlib
import shutil
import tarfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from ..lab import containers, programs
from ..lab.containers import ARCHITECTURE, Image, Layer, Tree
from ..lab.machines import GUEST, execute, require_equal
from . import kubeadm_image

# The release of examples/kubean-replace-nodes, and the commit of kubespray in its version.yml.
VERSION, KUBESPRAY_COMMIT = "v0.34.0", "76a9d3db089f78eee215a8f7bec6d406115a0d59"
KUBERNETES = "1.33.4"
JOB_IMAGE = f"ghcr.io/kubean-io/spray-job:{VERSION}"
# kubespray, roles/system_packages/vars/main.yml.
PACKAGES = "apparmor apt-transport-https bash-completion e2fsprogs ebtables python3-apt unzip xfsprogs".split()
PACKAGES_OF_SUITE = {"bookworm": ["gnupg", "mergerfs", "software-properties-common", "runc"], "trixie": []}
NGINX = """\
mkdir -p /var/lib/nginx /var/log/nginx
exec nginx -g 'load_module /usr/lib/nginx/modules/ngx_stream_module.so; daemon off;'
"""


@dataclass
class Release:
    checkout: Path
    # For the management cluster. Its registry has the images of kubean too.
    kubeadm: kubeadm_image.Release
    # The variables with which kubespray finds these files and images, and works on the machines of the tests.
    variables: dict[str, Any]


def site() -> tuple[kubeadm_image.Release, dict[str, Any]]:
    """A registry with the images and files that kubespray downloads, and the variables with which it finds them."""
    kubeadm, crictl = kubeadm_image.release(KUBERNETES), programs.current("crictl")
    etcd = kubeadm.etcd_tag.removesuffix("-0")

    def build(registry: Path) -> None:
        execute("cp", "-al", kubeadm.registry, registry)
        _push_images(registry, etcd)
        _pack_files(registry, etcd, crictl)

    kubeadm.registry = programs.cached(f"registries/kubespray-{KUBERNETES}", build)
    variables = yaml.safe_load((GUEST / "kubespray.yaml").read_text())
    return kubeadm, {**variables, "etcd_version": etcd, "downloads": _downloads(kubeadm.registry)}


def release() -> Release:
    checkout, kubespray = programs.given("REPLANK_E2E_KUBEAN"), programs.given("REPLANK_E2E_KUBESPRAY")
    operator = programs.given("REPLANK_E2E_KUBEAN_OPERATOR")
    found = yaml.safe_load((checkout / "version.yml").read_text())["kubespray_version"]
    require_equal(f"kubespray_version in {checkout}/version.yml, which must be that of kubean {VERSION}", found, KUBESPRAY_COMMIT)
    kubeadm, variables = site()

    def build(registry: Path) -> None:
        execute("cp", "-al", kubeadm.registry, registry)
        Image(f"ghcr.io/kubean-io/kubean-operator:{VERSION}", Layer(programs.debian()).with_go_program(operator, "/operator"), ["/operator"]).push(registry)
        _job_image(checkout, kubespray).push(registry)

    kubeadm.registry = programs.cached(f"registries/kubean-{VERSION}", build)
    return Release(checkout, kubeadm, variables)


def system(suite: str) -> Path:
    """The root file system of a machine on which kubespray has not run."""

    def build(root: Path) -> None:
        programs.bootstrap(suite, root, *PACKAGES, *PACKAGES_OF_SUITE[suite])
        # Debian's containerd looks for the CNI plugins in /usr/lib/cni.
        (root / "usr/lib/cni").symlink_to("/opt/cni/bin")

    return programs.cached(f"images/kubespray-{suite}", build)


def _push_images(registry: Path, etcd: str) -> None:
    root, tags = programs.debian(), registry / "tags"
    (tags / "coreos/etcd").mkdir(parents=True)
    shutil.copy(tags / "etcd" / f"{etcd}-0", tags / "coreos/etcd" / f"v{etcd}")
    shutil.copy(next((tags / "coredns/coredns").iterdir()), tags / "coredns/coredns/v1.8.4")
    containers.pause(root, "registry.k8s.io/pause:lab").push(registry)
    nginx = Layer(root).with_busybox().with_files("/usr/sbin/nginx", "/usr/lib/nginx/modules", "/etc/passwd", "/etc/group")
    Image("docker.io/library/nginx:lab", nginx, ["sh", "-c", NGINX]).push(registry)


def ansible(kubespray: Path) -> Path:
    """A Python environment with the requirements of kubespray, and with Mitogen, which makes Ansible faster."""
    python = programs.conda("python=3.12", "pip", "go-yq")
    execute(python / "bin/pip", "install", "-q", "--no-compile", "-r", kubespray / "requirements.txt", "mitogen")
    packages = python / "lib/python3.12/site-packages"
    needed = yaml.safe_load((kubespray / "galaxy.yml").read_text())["dependencies"]
    for collection in (packages / "ansible_collections").glob("*/*/"):
        if collection.is_dir() and f"{collection.parent.name}.{collection.name}" not in [*needed, "community.library_inventory_filtering_v1"]:
            shutil.rmtree(collection)
    execute(python / "bin/python", "-m", "compileall", "-q", *(packages / name for name in ("ansible", "ansible_mitogen", "jinja2", "mitogen", "netaddr")))
    return python


def ansible_variables(python: Path) -> list[str]:
    strategy = ["ANSIBLE_STRATEGY=mitogen_linear", f"ANSIBLE_STRATEGY_PLUGINS={python}/lib/python3.12/site-packages/ansible_mitogen/plugins/strategy"]
    # For a delegated task, Mitogen takes the Python that was discovered on the delegating host. Debian 12 and 13 have different ones.
    return ["LANG=C.UTF-8", "ANSIBLE_PYTHON_INTERPRETER=/usr/bin/python3", *strategy]


def _job_image(checkout: Path, kubespray: Path) -> Image:
    """Has what kubean's spray-job has (build/images/kubespray and build/images/spray-job)."""
    python = ansible(kubespray)

    def build(root: Path) -> None:
        execute("cp", "-a", system("bookworm"), root)
        # The programs of a conda environment work only at its own path.
        inside = root / python.relative_to("/")
        inside.mkdir(parents=True)
        execute("cp", "-aT", python, inside)
        execute("cp", "-aT", kubespray, root / "kubespray")
        execute("cp", "-aT", checkout / "playbooks", root / "kubespray")
        programs.install(root, "/usr/local/bin/kubectl", programs.kubernetes(KUBERNETES) / "kubectl")
        # Unlike Ansible, Mitogen calls sudo on localhost even as root. kubectl finds the management cluster through the pod's environment.
        programs.write(root, "/etc/sudoers.d/environment", "Defaults !env_reset\n")
        for name in ("ansible", "ansible-playbook", "yq"):
            (root / "usr/local/bin" / name).symlink_to(python / "bin" / name)

    environment = ["ANSIBLE_CONFIG=/kubespray/ansible.cfg", *ansible_variables(python)]
    return Image(JOB_IMAGE, Tree(programs.cached(f"images/spray-job-{VERSION}", build)), environment=environment, directory="/kubespray")


def _pack_files(registry: Path, etcd: str, crictl: Path) -> None:
    """Each archive has the layout of the official one."""
    root, binaries = programs.debian(), programs.kubernetes(KUBERNETES)
    archives = {
        "cni": {name: programs.addons() / "lib/cni" / name for name in ("bridge", "host-local", "loopback", "portmap")},
        "containerd": {f"bin/{name}": root / "usr/bin" / name for name in ("containerd", "containerd-shim-runc-v2", "ctr")},
        "crictl": {"crictl": crictl},
        "etcd": {f"etcd-v{etcd}-linux-{ARCHITECTURE}/{name}": root / "opt/etcd" / name for name in ("etcd", "etcdctl", "etcdutl")},
        # Neither Debian nor conda-forge has nerdctl. kubespray installs it, and with `image_command_tool: crictl` does not use it.
        "nerdctl": {"nerdctl": system("bookworm") / "usr/bin/true"},
    }
    for name, members in archives.items():
        with tarfile.open(registry / f"download-{name}", "w", dereference=True) as tar:
            for path, source in members.items():
                tar.add(source, path)
    for name in ("kubeadm", "kubectl", "kubelet"):
        shutil.copy(binaries / name, registry / f"download-{name}")
    # Debian 13's runc needs a newer C library than Debian 12 has.
    shutil.copy(system("bookworm") / "usr/sbin/runc", registry / "download-runc")


def _downloads(registry: Path) -> dict[str, Any]:
    """In place of kubespray's `downloads` (roles/kubespray_defaults/defaults/main/download.yml). The roles of the others download their own files."""
    groups = {"cni": "k8s_cluster", "kubeadm": "k8s_cluster", "kubelet": "k8s_cluster", "kubectl": "kube_control_plane", "etcd": "etcd"}
    return {
        name: {
            "enabled": name in groups,
            "groups": [groups.get(name, "k8s_cluster")],
            "file": True,
            "url": f"http://registry.test:5000/v2/files/blobs/{file.name}",
            "checksum": f"sha256:{hashlib.sha256(file.read_bytes()).hexdigest()}",
            "dest": f"/var/tmp/releases/{file.name}",
            "unarchive": name in ("crictl", "etcd", "nerdctl"),
            "owner": "root",
            "mode": "0755",
        }
        for file in sorted(registry.glob("download-*"))
        for name in [file.name.removeprefix("download-")]
    }
