"""Downloads and disk images, which are made once and kept in a cache directory."""

from __future__ import annotations

import os
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from .machines import execute, require

REPOSITORY = Path(__file__).resolve().parents[2]
# The disks of the machines are here too, so it must not be on an overlay file system.
CACHE = Path(os.environ.get("REPLANK_E2E_DIR", REPOSITORY / "target/e2e")).resolve()


class NotGiven(Exception):
    """A scenario needs a program that the tests cannot install, and its path is not given."""


def given(variable: str) -> Path:
    if not os.environ.get(variable):
        raise NotGiven(f"{variable} is not set")
    path = Path(os.environ[variable]).resolve()
    require(path.exists(), f"{variable} names {path}, which does not exist")
    return path


def has_current() -> bool:
    return bool(os.environ.get("REPLANK_E2E_PROGRAMS"))


def current(name: str) -> Path:
    """A program of a current release that no package has. docs/development/testing.md lists them."""
    path = given("REPLANK_E2E_PROGRAMS") / name
    require(path.exists(), f"REPLANK_E2E_PROGRAMS names a directory without {name}: see docs/development/testing.md")
    return path


def cached(name: str, build: Callable[[Path], object]) -> Path:
    """A directory below the cache. `build` creates it; one that was interrupted is built again."""
    path = CACHE / name
    complete = path.with_name(path.name + ".complete")
    if not complete.exists():
        print(f"  building {path}", flush=True)
        execute("rm", "-rf", "--one-file-system", path)
        path.parent.mkdir(parents=True, exist_ok=True)
        build(path)
        complete.touch()
    return path


def bootstrap(suite: str, root: Path, *packages: str) -> None:
    execute(Path(__file__).with_name("debian-image"), suite, root, *packages)


def debian() -> Path:
    """The root file system of a machine with Debian 13, and with all programs of a cluster that Debian has."""
    packages = "containerd runc busybox-static etcd-server etcd-client keepalived haproxy nginx libnginx-mod-stream ansible-core".split()
    return cached("images/debian-trixie", lambda root: bootstrap("trixie", root, *packages))


def derived(name: str, install: Callable[[Path], object]) -> Path:
    """A copy of the Debian image, in which `install` has installed more."""
    base = debian()

    def build(root: Path) -> None:
        execute("cp", "-a", base, root)
        install(root)

    return cached(f"images/{name}", build)


def conda(*packages: str) -> Path:
    """The files of packages from conda-forge."""

    def build(path: Path) -> None:
        require(shutil.which("micromamba") is not None, f"micromamba is needed to install {', '.join(packages)}: see https://mamba.readthedocs.io")
        with tempfile.TemporaryDirectory(dir=CACHE) as downloads:
            execute("micromamba", "create", "-y", "-q", "-r", downloads, "-p", path, "--override-channels", "-c", "conda-forge", *packages)

    return cached("conda/" + packages[0].replace("=", "-"), build)


def kubernetes(version: str) -> Path:
    """The directory with kubeadm, the kubelet, kubectl and the servers of a release."""
    return conda(f"kubernetes-server={version}", f"kubernetes-client={version}") / "bin"


def addons() -> Path:
    return conda("cni-plugins=1.3.0", "coredns=1.8.4")


def install(root: Path, path: str, source: Path) -> None:
    execute("install", "-D", source, root / path.lstrip("/"))


def write(root: Path, path: str, text: str) -> None:
    file = root / path.lstrip("/")
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


def with_debian_mirror(root: Path, script: str) -> None:
    """Runs a script in an image while its apt has Debian's repository. No package starts a service."""
    names = {path: (root / path).read_text() if (root / path).exists() else "" for path in ("etc/resolv.conf", "etc/hosts", "etc/apt/sources.list")}
    for path in ("etc/resolv.conf", "etc/hosts"):
        write(root, path, Path("/", path).read_text())
    write(root, "etc/apt/sources.list", "deb http://deb.debian.org/debian trixie main\n")
    execute("chroot", root, "sh", "-ec", f"export DEBIAN_FRONTEND=noninteractive RUNLEVEL=1; apt-get -q update; {script}; rm -r /var/lib/apt/lists/*")
    for path, text in names.items():
        write(root, path, text)
