#!/usr/bin/python3 -B
"""`ansible-inventory` and `ansible-playbook` in a checkout of kubespray. The playbooks are played by the stand-in that kubean's job runs."""

import json
import os
import sys
from typing import Any

sys.path.insert(0, "/stand-ins")
import yaml

from cluster.machine import read, write
from kubean import beside
from kubean.hosts import Failed, Inventory
from kubespray import inventory_file

PLAN = "/run/kubespray/plan.json"


def print_list(plan: dict[str, Any], roles: dict[str, list[str]]) -> None:
    variables = yaml.safe_load(beside.variables(plan)) | {"kubeadm_ignore_preflight_errors": ["all"]}
    variables["kube_vip_controlplane_enabled"] = plan["cluster"]["architecture"]["endpoint"] == "kubeVip"
    of_hosts = {host: variables for hosts in roles.values() for host in hosts}
    print(json.dumps({"_meta": {"hostvars": of_hosts}} | {role: {"hosts": hosts} for role, hosts in roles.items()}))


def log_in(hosts: str, playbook: str) -> None:
    (play,) = yaml.safe_load(read(playbook))
    pattern = play["hosts"].replace("kube-master", "kube_control_plane").replace("kube-node", "kube_node")
    matching = Inventory(hosts).matching(pattern)
    if not matching:
        print("skipping: no hosts matched")
    try:
        for host in matching:
            host.must("Tasks run as root", 'test "$(id -u)" = 0')
            host.must("The host has the address from the spec", f"ip -o addr show to {play['vars']['replank_addresses'][host.name]} | grep -q .")
    except Failed as failed:
        print(f"TASK [{failed.task}]\nfatal: [{failed.host}]: FAILED! => {failed}")
        sys.exit(failed.code)


def play(plan: dict[str, Any], roles: dict[str, list[str]], arguments: list[str]) -> None:
    """The directory of the fact cache takes the place of the job's container."""
    job, own = os.environ["ANSIBLE_CACHE_PLUGIN_CONNECTION"], plan["cluster"]["distribution"]["kubespray"]["arguments"]
    if arguments[:len(own)] != own:
        sys.exit(f"expected the arguments of the spec first, {own}, found {arguments}")
    hosts, arguments = beside.inventory(plan, roles), arguments[len(own):]
    if arguments[0].endswith("/login.yaml"):
        log_in(hosts, arguments[0])
        return
    write(f"{job}/conf/hosts.yml", hosts)
    write(f"{job}/conf/group_vars.yml", beside.variables(plan))
    for path in filter(os.path.isabs, arguments):
        write(f"{job}/kubespray/{os.path.basename(path)}", read(path))
    program = "/stand-ins/kubean/ansible-playbook"
    os.execve(program, [program, "-i", "/conf/hosts.yml", "-e", "@/conf/group_vars.yml", *arguments], os.environ | {"REHEARSAL_JOB": job})


def main() -> None:
    program, option, path, *arguments = sys.argv
    if option != "-i":
        sys.exit(f"the stand-in for {program} expects -i first, found {option}")
    plan, roles = json.loads(read(PLAN)), inventory_file.roles(path)
    if program.endswith("ansible-inventory"):
        print_list(plan, roles)
    else:
        play(plan, roles, arguments)


main()
