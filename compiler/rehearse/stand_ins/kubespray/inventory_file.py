"""Reads the groups of an inventory file in YAML or INI. Models ansible-core, lib/ansible/plugins/inventory/{ini,yaml}.py.

Variables in the file are ignored: a rehearsal has the addresses and settings of plan.json.
"""

import re
import string
from dataclasses import dataclass, field
from typing import Any

import yaml

ROLES = {"kube_control_plane": ["kube_control_plane", "kube-master"], "kube_node": ["kube_node", "kube-node"], "etcd": ["etcd"]}


@dataclass
class Group:
    hosts: list[str] = field(default_factory=list)
    children: list[str] = field(default_factory=list)


Groups = dict[str, Group]


def expanded(pattern: str) -> list[str]:
    """The names of `node[01:03]:2222`."""
    found = re.search(r"\[(\w*):(\w+)(?::(\d+))?\]", pattern)
    if not found:
        return [re.sub(r":\d+$", "", pattern)]
    first, last, step = found[1] or "0", found[2], int(found[3] or 1)
    if first.isdigit():
        parts = [str(number).zfill(len(first)) for number in range(int(first), int(last) + 1, step)]
    else:
        parts = list(string.ascii_letters[string.ascii_letters.index(first):string.ascii_letters.index(last) + 1:step])
    return [name for part in parts for name in expanded(pattern[:found.start()] + part + pattern[found.end():])]


def from_ini(text: str) -> Groups:
    groups: Groups = {}
    name, kind = "ungrouped", ""
    for line in map(str.strip, text.splitlines()):
        if section := re.match(r"\[([^:\]\s]+)(?::(\w+))?\]\s*(#.*)?$", line):
            name, kind = section[1], section[2] or ""
        elif line and line[0] not in "#;" and kind != "vars":
            group, word = groups.setdefault(name, Group()), re.split(r"[\s#]", line)[0]
            if kind == "children":
                group.children.append(word)
            else:
                group.hosts += expanded(word)
    return groups


def from_yaml(written: dict[str, Any], groups: Groups) -> Groups:
    for name, content in written.items():
        group, children = groups.setdefault(name, Group()), (content or {}).get("children") or {}
        group.hosts += [host for pattern in (content or {}).get("hosts") or {} for host in expanded(str(pattern))]
        group.children += children
        from_yaml(children, groups)
    return groups


def roles(path: str) -> dict[str, list[str]]:
    """The hosts of kubespray's three groups: those of a group before those of its children."""
    with open(path, encoding="utf-8-sig", errors="replace") as file:
        text = file.read()
    groups = from_ini(text) if re.search(r"(?m)^\s*\[kube.(control_plane|master)(:\w+)?\]", text) else from_yaml(yaml.safe_load(text), {})

    def hosts(names: list[str]) -> list[str]:
        level = [groups[name] for name in names if name in groups]
        return [host for group in level for host in group.hosts] + hosts([child for group in level for child in group.children]) if level else []

    return {role: list(dict.fromkeys(hosts(names))) for role, names in ROLES.items()}
