"""kubean's operator and its job, for one operation: checks, a snapshot of the cluster's settings, the entrypoint, and bash that runs it.

Models kubean pkg/controllers/clusterops and pkg/util/entrypoint (v0.12 to v0.37): what is checked before an operation runs, in which state
one is left that lacks something, the script word for word, and how many finished operations are kept.
"""

import json
import os
import re
import shutil
import subprocess
import time
from typing import Any, Optional

from api_server.objects import moment
from api_server.parts import LOGS
from api_server.storage import Memory, Object
from cluster.api import Api
from cluster.machine import read, write

RUNTIME = "/run/management-cluster"
# Since which release the operator knows a playbook by name.
BUILTIN = dict.fromkeys(
    """reset.yml scale.yml cluster.yml remove-node.yml upgrade-cluster.yml ping.yml enable-repo.yml disable-firewalld.yml kubeconfig.yml
    cluster-info.yml""".split(),
    "0.4.0",
) | {"precheck.yml": "0.5.0", "facts.yml": "0.22.2"}
# The operator polls every 5 s; nobody waits for that here.
POLL_SECONDS = 0.2


def numbers(text: str) -> tuple[int, ...]:
    return tuple(int(part) for part in text.removeprefix("v").split("."))


def calls(spec: Object) -> list[Object]:
    return [*spec.get("preHook", []), spec, *spec.get("postHook", [])]


def line(call: Object, known: tuple[int, ...]) -> Optional[str]:
    """One line of the entrypoint; none for a call that the operator does not know."""
    action, extra = call["action"], call.get("extraArgs", "")
    if call["actionType"] != "playbook":
        return None
    if call.get("actionSource", "builtin") == "builtin" and numbers(BUILTIN.get(action, "999.0.0")) > known:
        return None
    confirmed = {"reset.yml": ' -e "reset_confirmation=yes"', "remove-node.yml": ' -e "skip_confirmation=true"'}.get(action, "")
    inventory = "/conf/hosts.yml" if known < (0, 28, 2) else "/dev/fd/200"
    return (
        f'ansible-playbook -i {inventory} -b --become-user root -e "@/conf/group_vars.yml" --private-key /auth/ssh-privatekey'
        f"{confirmed} /kubespray/{action} {extra}"
    )


class Operation:
    def __init__(self, api: Api, storage: Memory, name: str) -> None:
        self.api, self.storage, self.name, self.settings = api, storage, name, json.loads(read(f"{RUNTIME}/settings.json"))
        self.job, self.namespace = f"kubean-{name}-job", self.settings["namespace"]
        self.folder = f"{RUNTIME}/jobs/{self.job}"

    def become(self, status: str, **more: Any) -> None:
        self.api.patch("ClusterOperation", None, self.name, {"status": {"status": status} | more})

    def playbooks(self, spec: Object) -> Optional[dict[str, str]]:
        """{file: text} of the playbooks that calls bring; nothing when one of them keeps the operation from starting."""
        found: dict[str, str] = {}
        for call in calls(spec):
            if call.get("actionSource", "builtin") == "builtin":
                continue
            reference, action = call.get("actionSourceRef") or {}, call["action"]
            item = self.api.find("ConfigMap", reference["namespace"], reference["name"]) if reference else None
            # A name of a volume has 63 letters at most, and a file is mounted once.
            is_usable = item and action in item["data"] and re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", reference["name"])
            if not item or not is_usable or action in found:
                return None
            found[action] = item["data"][action]
        return found

    def prepared(self, spec: Object) -> str:
        """Puts the job's files in place, and answers the status that follows; nothing where the operator goes on waiting."""
        image = spec.get("image", "")
        if not image or " " in image or not image[0].isalnum() or not image[-1].isalnum():
            return "Failed"
        cluster = self.api.find("Cluster", None, spec["cluster"])
        if cluster is None or len(self.job) > 63:
            return ""
        references = [cluster["spec"][key] for key in ("hostsConfRef", "varsConfRef", "sshAuthRef")]
        items = [self.api.find(kind, each["namespace"], each["name"]) for kind, each in zip(("ConfigMap", "ConfigMap", "Secret"), references)]
        lines = [line(call, numbers(self.settings["operator"])) for call in calls(spec)]
        hosts, variables, key = items
        if not hosts or not variables or not key or None in lines or len({each["namespace"] for each in references}) > 1:
            return "Failed"
        own = self.playbooks(spec)
        if own is None:
            return ""
        if os.path.exists(self.folder):
            # A job of that name is adopted, whatever the operation says.
            return "Running"
        files = {"conf/hosts.yml": hosts["data"]["hosts.yml"], "conf/group_vars.yml": variables["data"]["group_vars.yml"]}
        files |= {"auth/ssh-privatekey": "a key of the rehearsal\n"} | {f"kubespray/{name}": text for name, text in own.items()}
        files["entrypoint.sh"] = "#!/bin/bash\nset -o errexit\nset -o nounset\nset -o pipefail\n\n" + "".join(f"{each}\n" for each in lines)
        for path, text in files.items():
            write(f"{self.folder}/{path}", text)
        return "Running"

    def run(self) -> bool:
        """The container: nothing of the workstation but ansible-playbook and bash. Its log is that of the job's pod."""
        own, labels = {"name": self.job, "namespace": self.namespace}, {"job-name": self.job}
        pod = {"containers": [{"name": "kubean", "image": "kubean"}]}
        self.api.create("Job", {"metadata": own, "spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}})
        self.api.create("Pod", {"metadata": own | {"labels": labels}, "spec": pod, "status": {"phase": "Running"}})
        variables = {"PATH": "/stand-ins/kubean:/usr/sbin:/usr/bin:/sbin:/bin", "HOME": "/root", "LANG": "C.UTF-8", "REHEARSAL_JOB": self.folder}
        script = ["bash", f"{self.folder}/entrypoint.sh"]
        done = subprocess.run(script, env=variables, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        lines = done.stdout.decode(errors="replace").splitlines()
        self.storage.put(f"{LOGS}{self.namespace}/{self.job}", {"metadata": {}, "lines": lines})
        return done.returncode == 0

    def collect(self) -> None:
        """The oldest finished operations beyond the limit go, with their jobs, logs and playbooks. The code's own limit is 30, the chart's 5."""
        item = self.api.find("ConfigMap", self.namespace, "kubean-config") or {"data": {}}
        limit, operations = int(item["data"].get("CLUSTER_OPERATIONS_BACKEND_LIMIT", 30)), self.api.items("ClusterOperation")
        finished = [each for each in operations if each.get("status", {}).get("status") in ("Succeeded", "Failed")]
        finished.sort(key=lambda each: str(each["status"].get("endTime", "")))
        for operation in finished[: max(0, len(operations) - limit)]:
            name = operation["metadata"]["name"]
            self.api.delete("ClusterOperation", None, name)
            for reference in (call["actionSourceRef"] for call in calls(operation["spec"]) if call.get("actionSourceRef")):
                self.api.delete("ConfigMap", reference["namespace"], reference["name"])
            for kind in ("Job", "Pod"):
                self.api.delete(kind, self.namespace, f"kubean-{name}-job")
            shutil.rmtree(f"{RUNTIME}/jobs/kubean-{name}-job", ignore_errors=True)


def perform(url: str, storage: Memory, name: str) -> None:
    time.sleep(POLL_SECONDS)
    api = Api([url])
    found = api.find("ClusterOperation", None, name)
    if found is None:
        return
    operation = Operation(api, storage, name)
    status = operation.prepared(found["spec"])
    if status == "Failed":
        operation.become(status, endTime=moment())
    elif status:
        operation.become(status, startTime=moment(), jobRef={"name": operation.job, "namespace": operation.namespace})
        operation.become("Succeeded" if operation.run() else "Failed", endTime=moment())
        operation.collect()
