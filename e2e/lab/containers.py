"""Container images of one layer, made from programs and the libraries that they need (OCI image specification v1.0)."""

from __future__ import annotations

import hashlib
import io
import json
import os
import re
import subprocess
import tarfile
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from typing import Any

MULTIARCH = f"{os.uname().machine}-linux-gnu"
ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[os.uname().machine]
PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
MEDIA_TYPE = "application/vnd.oci.image."


@dataclass
class Layer:
    """`root` is the root file system from which programs and libraries are taken."""

    root: Path
    files: dict[str, Path] = field(default_factory=dict)
    links: dict[str, str] = field(default_factory=dict)

    def _in_root(self, *command: str) -> str:
        return subprocess.run(["chroot", self.root, *command], capture_output=True, text=True).stdout

    def _take(self, path: str) -> None:
        self.files[path] = self.root / self._in_root("readlink", "-e", path).strip().lstrip("/")

    def _take_libraries(self, program: str) -> None:
        for library in re.findall(r"(/\S+) \(0x", self._in_root("ldd", program)):
            self._take(library)

    def with_files(self, *paths: str) -> Layer:
        """Programs, files and flat directories of the root file system."""
        for path in paths:
            inside = self.root / path.lstrip("/")
            for file in [f"{path}/{name}" for name in os.listdir(inside)] if inside.is_dir() else [path]:
                self._take(file)
            self._take_libraries(path)
        return self

    def with_go_program(self, source: Path, path: str) -> Layer:
        """A program from outside of the root file system that needs no more than the C library."""
        self._take_libraries("/usr/bin/getent")
        self.with_files(*(f"/lib/{MULTIARCH}/{name}" for name in ("libresolv.so.2", "libpthread.so.0", "libdl.so.2", "libm.so.6")))
        self.files[path] = source
        return self

    def with_busybox(self) -> Layer:
        self.links |= {f"/bin/{name}": "/usr/bin/busybox" for name in self._in_root("busybox", "--list").split()}
        return self.with_files("/usr/bin/busybox")

    def with_iptables(self) -> Layer:
        self.links |= {f"/usr/sbin/{family}{action}": "xtables-nft-multi" for family in ("iptables", "ip6tables") for action in ("", "-save", "-restore")}
        return self.with_files("/usr/sbin/xtables-nft-multi", "/etc/protocols", f"/usr/lib/{MULTIARCH}/xtables")

    def archive(self) -> bytes:
        directories = {"/tmp", "/etc", "/run", "/var"} | {str(parent) for path in [*self.files, *self.links] for parent in PurePosixPath(path).parents}
        data = io.BytesIO()
        with tarfile.open(fileobj=data, mode="w") as tar:
            for path in sorted(directories - {"/"}):
                _add(tar, path, tarfile.DIRTYPE, mode=0o1777 if path == "/tmp" else 0o755)
            for path, source in sorted(self.files.items()):
                _add(tar, path, tarfile.REGTYPE, source.read_bytes())
            for path, target in sorted(self.links.items()):
                _add(tar, path, tarfile.SYMTYPE, target=target)
        return data.getvalue()


@dataclass
class Tree:
    """A layer that is a whole directory."""

    root: Path

    def archive(self) -> bytes:
        return subprocess.run(["tar", "-c", "-C", self.root, "."], capture_output=True, check=True).stdout


def _add(tar: tarfile.TarFile, path: str, kind: bytes, data: bytes = b"", *, mode: int = 0o755, target: str = "") -> None:
    entry = tarfile.TarInfo(path.lstrip("/"))
    entry.type, entry.mode, entry.size, entry.linkname = kind, mode, len(data), target
    tar.addfile(entry, io.BytesIO(data))


class Image:
    """`name` has a registry and a tag: registry.k8s.io/pause:3.10."""

    def __init__(self, name: str, layer: Layer | Tree, entrypoint: Sequence[str] = (), *, environment: Sequence[str] = (), directory: str = "/") -> None:
        self.name = name
        self.blobs: dict[str, bytes] = {}
        files = self._blob("layer.v1.tar", layer.archive())
        config = {
            "architecture": ARCHITECTURE,
            "os": "linux",
            "config": {"Env": [PATH, *environment], "Entrypoint": list(entrypoint), "WorkingDir": directory},
            "rootfs": {"type": "layers", "diff_ids": [files["digest"]]},
        }
        self.config = self._blob("config.v1+json", json.dumps(config).encode())
        self.layer = files
        manifest = {"schemaVersion": 2, "mediaType": MEDIA_TYPE + "manifest.v1+json", "config": self.config, "layers": [files]}
        self.manifest = self._blob("manifest.v1+json", json.dumps(manifest).encode())

    def _blob(self, kind: str, data: bytes) -> dict[str, Any]:
        digest = "sha256:" + hashlib.sha256(data).hexdigest()
        self.blobs[digest] = data
        return {"mediaType": MEDIA_TYPE + kind, "digest": digest, "size": len(data)}

    def push(self, registry: Path) -> None:
        """Writes the image into the directory that guest/registry.py serves."""
        tag = registry / "tags" / self.name.split("/", 1)[1].replace(":", "/")
        tag.parent.mkdir(parents=True, exist_ok=True)
        tag.write_text(self.manifest["digest"])
        for digest, data in self.blobs.items():
            (registry / digest).write_bytes(data)


def saved(images: Sequence[Image]) -> bytes:
    """The images as `docker save` writes them, which containerd and Docker both import."""
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w") as tar:
        for digest, blob in {digest: blob for image in images for digest, blob in image.blobs.items()}.items():
            _add(tar, digest[7:], tarfile.REGTYPE, blob)
        index = [{"Config": image.config["digest"][7:], "RepoTags": [image.name], "Layers": [image.layer["digest"][7:]]} for image in images]
        _add(tar, "manifest.json", tarfile.REGTYPE, json.dumps(index).encode())
    return data.getvalue()


def pause(root: Path, name: str) -> Image:
    """`kubeadm upgrade` runs it with `-v` as a Job, and waits for its end (cmd/kubeadm/app/phases/upgrade/health.go)."""
    return Image(name, Layer(root).with_busybox(), ["sh", "-c", '[ "$1" != -v ] || exit 0; trap exit TERM INT; sleep 2147483647 & wait', "pause"])


def program(root: Path, name: str, source: Path, path: str) -> Image:
    """An image that runs one Go program."""
    return Image(name, Layer(root).with_go_program(source, path), [path])


def tools(root: Path) -> Image:
    """The image of the workload and of the pod network."""
    return Image("lab.test/tools:1", Layer(root).with_busybox().with_files("/usr/bin/curl", "/usr/bin/jq"))
