"""The cluster before the plan, as kubespray leaves it, and a checkout with the release of plan.json. It is run once on the workstation."""

import json
import os
import sys

sys.path.insert(0, "/stand-ins")
from cluster.machine import write
from kubean import deploy

CHECKOUT = "/run/kubespray"


def main() -> None:
    release = deploy.plan["cluster"]["distribution"]["kubespray"]["version"]
    files = {"cluster.yml": "", "galaxy.yml": f"version: {release.removeprefix('v')}\n", "plan.json": json.dumps(deploy.plan)}
    for name, text in files.items():
        write(f"{CHECKOUT}/{name}", text)
    os.mkdir(f"{CHECKOUT}/bin")
    for program in ("ansible-inventory", "ansible-playbook"):
        os.symlink("/stand-ins/kubespray/ansible.py", f"{CHECKOUT}/bin/{program}")
    write("/run/management-cluster/settings.json", json.dumps({"kubespray": release}))
    deploy.install()


main()
