"""A PostgreSQL on local volumes, and a client that writes to it from the workstation."""

from __future__ import annotations

import os
import time
from dataclasses import dataclass
from pathlib import Path

from .lab import programs
from .lab.containers import Image, Layer
from .lab.machines import Lab, Machine, eventually, require, require_equal

LOG = "rows.log"
CLAIMS = ["data-postgres-0", "wal-postgres-0"]
# Files beside the database, with what a careless copy loses. The number is an ACL for the user 1234 (acl(5)).
ADD_FILES = """import os, struct
os.makedirs("other/empty")
open("other/file", "w").write("text")
os.link("other/file", "other/hard")
os.symlink("../db", "other/link")
open("other/sparse", "w").truncate(1 << 30)
os.chown("other/file", 1234, 4321)
os.setxattr("other/file", "trusted.origin", b"\\0\\n")
entries = [(1, 6, -1), (2, 4, 1234), (4, 4, -1), (16, 4, -1), (32, 0, -1)]
os.setxattr("other/sparse", "system.posix_acl_access", struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries))
os.chmod("other", 0o2751)
"""
DESCRIBE_FILES = """import os
for path in ["other", *sorted("other/" + name for name in os.listdir("other"))]:
    stat, names = os.lstat(path), sorted(os.listxattr(path, follow_symlinks=False))
    print(path, stat.st_mode, stat.st_uid, stat.st_gid, stat.st_nlink, stat.st_mtime_ns, stat.st_blocks < 99, [os.getxattr(path, name) for name in names])
"""


def push_image(registry: Path) -> None:
    """conda-forge's build, at the path for which it is installed."""

    def build(done: Path) -> None:
        prefix = programs.conda("postgresql=17")
        layer = Layer(programs.debian()).with_busybox().with_go_program(prefix / "bin/postgres", f"{prefix}/bin/postgres").with_files("/etc/passwd")
        layer.with_files(*(f"/usr/lib/{os.uname().machine}-linux-gnu/{name}" for name in ("librt.so.1", "libutil.so.1")))
        shared = [path for path in (prefix / "share").rglob("*") if not {"man", "doc", "locale", "terminfo", "info"} & set(path.parts)]
        for path in [prefix / "bin/initdb", *(prefix / "lib").glob("*.so*"), *shared]:
            if path.is_symlink():
                layer.links[str(path)] = os.readlink(path)
            elif path.is_file():
                layer.files[str(path)] = path
        layer.links |= {f"/usr/bin/{name}": f"{prefix}/bin/{name}" for name in ("postgres", "initdb")}
        Image("lab.test/postgres:1", layer).push(registry)
        done.mkdir()

    programs.cached(f"registries/{registry.name}-has-postgres", build)


@dataclass
class Database:
    lab: Lab
    # A node that stays, at whose NodePort the client connects.
    gateway: Machine
    files: str = ""

    def start(self, node: str) -> None:
        others = " ".join(name for name in self.lab.kubectl("get nodes -o name").split() if name != f"node/{node}")
        self.lab.kubectl(f"cordon {others}; kubectl apply -f /opt/lab/postgres.yaml")
        eventually(lambda: self.lab.kubectl("get pod postgres-0 -o jsonpath={.spec.nodeName} | grep ."))
        self.lab.kubectl(f"uncordon {others}; kubectl rollout status statefulset postgres --timeout=300s")
        self._python(node, ADD_FILES)
        self.files = self._python(node, DESCRIBE_FILES)
        self.lab.workstation.run(f"systemd-run -q --collect --unit rows python3 -B /opt/lab/rows.py {self.gateway.address} write /plans/{LOG}")
        self.check(node)

    def volume(self, claim: str = CLAIMS[0]) -> str:
        return self.lab.kubectl(f"get pvc {claim} -o jsonpath={{.spec.volumeName}}")

    def path(self, claim: str = CLAIMS[0]) -> str:
        return self.lab.kubectl(f"get pv {self.volume(claim)} -o jsonpath={{.spec.local.path}}{{.spec.hostPath.path}}")

    def _python(self, node: str, program: str) -> str:
        return self.lab[node].run(f"cd '{self.path()}'; python3", stdin=program.encode())

    def _committed(self) -> list[tuple[float, str]]:
        log = self.lab.results / LOG
        lines = (log.read_text() if log.exists() else "").splitlines(keepends=True)
        return [(float(line.split()[0]), line.split()[1]) for line in lines if line.endswith("\n")]

    def check(self, node: str) -> None:
        """The pod is on the node, takes new rows, and has every committed one."""
        now = time.time()
        eventually(lambda: require(sum(at > now for at, _ in self._committed()) > 10, "the client cannot write"), seconds=120)
        require_equal("the node of PostgreSQL", self.lab.kubectl("get pod postgres-0 -o jsonpath={.spec.nodeName}"), node)
        committed = {number for _, number in self._committed()}
        lost = committed - set(self.lab.workstation.run(f"python3 -B /opt/lab/rows.py {self.gateway.address} read").split())
        require(not lost, f"{len(lost)} of {len(committed)} committed rows are lost")
        require_equal("the other files of the volume", self._python(node, DESCRIBE_FILES), self.files)
        require_equal("cordoned nodes", self.lab.kubectl("get nodes -o name --field-selector spec.unschedulable=true"), "")
        print(f"  PostgreSQL is on {node}: 0 of {len(committed)} committed rows lost", flush=True)

    def longest_gap(self, since: float) -> float:
        times = [since, *(at for at, _ in self._committed() if at > since), time.time()]
        return max(later - earlier for earlier, later in zip(times, times[1:]))
