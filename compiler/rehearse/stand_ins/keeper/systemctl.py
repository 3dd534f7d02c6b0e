"""Process 1 of a host: does what `systemctl` is asked, with systemd's words and exit codes. Files are handled here, processes by manager.py.

A verb or option that it does not know ends with 99 and says so: silence would prove nothing.
"""

import contextlib
import getopt
import glob
import os
import socket
import socketserver
import struct
import sys
import threading

sys.path.insert(0, "/stand-ins")
from keeper import manager
from keeper.processes import kill_all, processes_of, signal_named
from shared import unitfile
from shared.unitfile import Unit, UnitError, full_name

SYSTEM = "/etc/systemd/system"
OPTIONS = "quiet now no-block value no-pager force full no-reload system job-mode= property= signal= lines=".split()
SPELLED = {"-q": "--quiet", "-p": "--property", "-s": "--signal"}
# Everybody may look, and root alone may change (org.freedesktop.systemd1.policy).
LOOKS = ("is-active", "is-enabled", "is-failed", "show", "status", "cat")
CHANGES = ("start", "stop", "restart", "reload", "enable", "disable", "reenable", "kill", "reset-failed")


def links(name: str) -> list[str]:
    return [path for kind in ("wants", "requires") for path in sorted(glob.glob(f"{SYSTEM}/*.{kind}/{name}"))]


def listed(name: str, section: str, key: str) -> list[str]:
    path, text = unitfile.text_of(name)
    return " ".join(Unit(name, path, text).all(section, key)).split() if path else []


def dependents(name: str) -> list[str]:
    """Services that run and require this one: what stops it stops them, and a restart is both."""
    running = sorted(each.name for each in list(manager.services.values()) if each.state == "active")
    return [each for each in running if name in listed(each, "Unit", "Requires") or os.path.islink(f"{SYSTEM}/{each}.requires/{name}")]


def enablement(name: str) -> str:
    """Nothing where there is no such unit."""
    if os.path.realpath(f"{SYSTEM}/{name}") == "/dev/null":
        return "masked"
    text = unitfile.text_of(name)[1]
    return "" if text is None else "enabled" if links(name) else "disabled" if "[Install]" in text else "static"


class Call(socketserver.StreamRequestHandler):
    """Of keeper/call."""

    def handle(self) -> None:
        words = self.rfile.read()[1:].decode().split("\0")[:-1]
        self.said, self.complaints = "", ""
        try:
            code = self.perform(words)
        except (UnitError, OSError) as error:
            code = self.complain(1, str(error))
        except getopt.GetoptError as error:
            code = self.complain(99, f"the stand-in for systemctl does not know {error.opt}: systemctl {' '.join(words)}")
        # Who was interrupted does not wait for the answer.
        with contextlib.suppress(ConnectionError):
            self.wfile.write(f"{code}\0{self.said}\0{self.complaints}".encode())

    def say(self, code: int, *lines: str) -> int:
        self.said += "" if "--quiet" in self.options else "".join(f"{line}\n" for line in lines)
        return code

    def complain(self, code: int, line: str) -> int:
        self.complaints += f"{line}\n"
        return code

    def perform(self, words: list[str]) -> int:
        options, plain = getopt.gnu_getopt(words, "qflp:s:n:", OPTIONS)
        self.options: dict[str, list[str]] = {}
        for option, value in options:
            self.options.setdefault(SPELLED.get(option, option), []).extend(value.split(","))
        verb, *names = plain or ["list-units"]
        if verb not in LOOKS and struct.unpack("3i", self.request.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[1] != 0:
            return self.complain(1, "Interactive authentication required.")
        if verb == "daemon-reload":
            manager.reload()
            return 0
        if verb == "services-of-the-rehearsal":
            return self.say(0, *(f"service {name}={each.state}" for name, each in sorted(manager.services.items()) if each.state != "inactive"))
        if verb not in LOOKS + CHANGES or not names:
            raise getopt.GetoptError("", verb if names else f"{verb} without a unit")
        codes = [(self.look if verb in LOOKS else self.change)(verb, full_name(name)) for name in names]
        return min(codes) if verb.startswith("is-") else max(codes)

    def look(self, verb: str, name: str) -> int:
        each, enabled = manager.service(name), enablement(name)
        if verb == "show":
            return self.show(manager.show(each) | {"UnitFileState": enabled})
        if verb == "cat":
            path, text = unitfile.text_of(name)
            return self.say(0, f"# {path}", *text.splitlines()) if path else self.complain(1, f"No files found for {name}.")
        if verb == "is-enabled" and not enabled:
            return self.complain(1, f"Failed to get unit file state for {name}: No such file or directory")
        if verb == "is-enabled":
            return self.say(int(enabled not in ("enabled", "static")), enabled)
        if verb == "is-failed":
            return self.say(int(each.state != "failed"), each.state)
        if verb == "status" and not each.unit:
            return self.complain(4, f"Unit {name} could not be found.")
        text = f"{name}\n   Loaded: loaded ({each.unit.path}; {enabled})\n   Active: {each.state} ({each.sub})" if verb == "status" else each.state
        return self.say(0 if each.state == "active" else 3, text)

    def show(self, values: dict[str, object]) -> int:
        for key in self.options.get("--property", values):
            if key not in values:
                raise getopt.GetoptError("", f"property {key}")
            value = values[key]
            self.say(0, *(f"{each}" if "--value" in self.options else f"{key}={each}" for each in (value if isinstance(value, list) else [value])))
        return 0

    def change(self, verb: str, name: str) -> int:
        each = manager.service(name)
        if verb in ("start", "restart", "stop"):
            return self.job(verb, name)
        if verb == "kill":
            kill_all(processes_of(each.session) if each.pid else [], signal_named(self.options.get("--signal", ["TERM"])[0]))
        elif verb == "reload":
            each.reload()
        elif verb == "reset-failed":
            each.reset_failed()
        else:
            self.link(verb, name)
            if "--now" in self.options:
                each.job("stop" if verb == "disable" else "start", "--no-block" not in self.options)
        return 0

    def job(self, verb: str, name: str) -> int:
        each = manager.service(name)
        if not each.unit and (verb != "stop" or each.state == "inactive"):
            return self.complain(5, f"Failed to {verb} {name}: Unit {name} not {'loaded' if verb == 'stop' else 'found'}.")
        if verb != "stop" and manager.show(each)["NeedDaemonReload"] == "yes":
            self.complain(0, f"Warning: The unit file or drop-ins of {name} changed on disk. Run 'systemctl daemon-reload' to reload units.")
        others = dependents(name) if verb != "start" and self.options.get("--job-mode") != ["ignore-dependencies"] else []
        for what, unit in [*(("stop", other) for other in others), (verb, name), *(("start", other) for other in others if verb == "restart")]:
            manager.service(unit).job(what, "--no-block" not in self.options)
        return 0

    def link(self, verb: str, name: str) -> None:
        path = unitfile.fragment(name)
        if path is None and (verb != "disable" or not links(name)):
            raise UnitError(f"Failed to {verb} unit: Unit file {name} does not exist.")
        for link in links(name) if verb != "enable" else []:
            os.unlink(link)
            self.complain(0, f'Removed "{link}".')
        for key, kind in (("WantedBy", "wants"), ("RequiredBy", "requires")) if verb != "disable" else ():
            for link in {f"{SYSTEM}/{target}.{kind}/{name}" for target in listed(name, "Install", key)} - set(links(name)):
                os.makedirs(os.path.dirname(link), exist_ok=True)
                os.symlink(path, link)
                self.complain(0, f"Created symlink {link} → {path}.")
        manager.reload()


os.umask(0o022)
os.makedirs(manager.STATE, exist_ok=True)
# keepalived reports that it is ready to a parent of this name alone.
with open("/proc/self/comm", "w", encoding="utf-8") as file:
    file.write("systemd")
server = socketserver.ThreadingUnixStreamServer(f"{manager.STATE}/control", Call)
os.chmod(f"{manager.STATE}/control", 0o666)
threading.Thread(target=server.serve_forever, args=(3600,), daemon=True).start()
manager.reap()
