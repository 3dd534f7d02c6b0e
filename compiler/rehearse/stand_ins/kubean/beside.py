"""The management cluster at the beginning: kubean's objects for the cluster, as a console leaves them, and the files of air-gap imports."""

import json
import re
import subprocess

import yaml

from cluster import kubeconfig
from cluster.api import Api
from cluster.machine import wait_until, write
from kubean.management import URL
from kubean.operations import RUNTIME


def variables_of(machine):
    address, ssh = machine["address"], machine["ssh"]
    own = {"ansible_user": ssh["user"], "ansible_connection": "ssh", "ansible_host": ssh.get("address", address), "ip": address, "access_ip": address}
    return own | ({"ansible_port": ssh["port"]} if ssh["port"] != 22 else {})


def section(plan):
    """Of kubean, or of a checkout of kubespray."""
    return next(iter(plan["cluster"]["distribution"].values()))


def hosts(plan):
    source = plan["topology"]["source"]
    nodes = [*(source["controlPlane"] if section(plan)["controlPlaneTakesPods"] else []), *source["workers"]]
    return inventory(plan, {"kube_control_plane": source["controlPlane"], "kube_node": nodes, "etcd": source["etcd"]})


def inventory(plan, roles):
    names = dict.fromkeys(name for members in roles.values() for name in members)
    groups = {role: {"hosts": dict.fromkeys(members)} for role, members in roles.items()}
    children = {"k8s_cluster": {"children": {"kube_control_plane": None, "kube_node": None}}, **groups, "calico_rr": {"hosts": {}}}
    return yaml.safe_dump({"all": {"hosts": {name: variables_of(plan["machines"][name]) for name in names}, "children": children}}, sort_keys=False)


def variables(plan):
    """Without the version: nobody writes it down before it is needed."""
    kubean = section(plan)
    found = {"etcd_deployment_type": kubean["etcdDeployment"], "kubelet_max_pods": kubean["kubeletMaxPods"]} | kubean.get("variables", {})
    if kubean.get("loadBalancer"):
        address, _, port = kubean["loadBalancer"].rpartition(":")
        found["loadbalancer_apiserver"] = {"address": address.strip("[]"), "port": int(port)}
    return yaml.safe_dump(found)


def build(plan):
    kubean = plan["cluster"]["distribution"]["kubean"]
    namespace, resource = kubean["namespace"], kubean["resource"]
    files = imports(plan)
    settings = {"operator": kubean["version"], "kubespray": kubean["kubespray"], "repository": kubean.get("repository"), "resource": resource, "namespace": namespace}
    files[f"{RUNTIME}/settings.json"] = json.dumps(settings)
    for path, text in files.items():
        write(path, text, 0o644)
    kubeconfig.write(kubean["managementKubeconfig"], kubeconfig.new(URL, "", "management", "operator", {}))
    start()
    api = Api([URL])
    for kind, item in objects(plan, kubean):
        api.create(kind, item)


def start():
    with open(f"{RUNTIME}/log", "ab") as log:
        subprocess.Popen(["/stand-ins/kubean/management.py"], stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True, cwd="/")
    wait_until(lambda: Api([URL]).items("Namespace"), "the management cluster starts")


def objects(plan, kubean):
    """As a console leaves them."""
    namespace, resource = kubean["namespace"], kubean["resource"]
    own = lambda name: {"name": name, "namespace": namespace}
    yield "Namespace", {"metadata": {"name": namespace}}
    yield "ConfigMap", {"metadata": own(kubean["hostsConf"]), "data": {"hosts.yml": hosts(plan)}}
    yield "ConfigMap", {"metadata": own(kubean["varsConf"]), "data": {"group_vars.yml": variables(plan)}}
    # As many as the plan counts on.
    yield "ConfigMap", {"metadata": own("kubean-config"), "data": {"CLUSTER_OPERATIONS_BACKEND_LIMIT": str(kubean["operationsLimit"])}}
    yield "Secret", {"metadata": own(kubean["sshAuth"]), "type": "kubernetes.io/ssh-auth", "data": {"ssh-privatekey": "YSBrZXk="}}
    references = {"hostsConfRef": own(kubean["hostsConf"]), "varsConfRef": own(kubean["varsConf"]), "sshAuthRef": own(kubean["sshAuth"])}
    yield "Cluster", {"metadata": {"name": resource}, "spec": references}
    container = {"name": "kubean-operator", "image": f"ghcr.io/kubean-io/kubean-operator:{kubean['version']}"}
    yield "Deployment", {"metadata": own("kubean"), "spec": {"template": {"spec": {"containers": [container]}}}}
    done = {"status": "Succeeded", "endTime": "2024-01-01T00:10:00Z"}
    yield "ClusterOperation", {"metadata": {"name": f"{resource}-deployment", "creationTimestamp": "2024-01-01T00:00:00Z"}, "status": done,
                               "spec": {"cluster": resource, "image": kubean["image"], "actionType": "playbook", "action": "cluster.yml"}}


def imports(plan):
    """Archives that a step imports: each says which system it is of, which is all that the stand-in for the importer reads."""
    found = {}
    for step in plan["steps"]:
        system = re.fullmatch(r"packages\.import\((.*)\)", step["action"])
        for command in step["run"] if system else []:
            # Plans before format 1.12 have no calls.
            call = command.get("call", [])
            paths = call[3:5] if call[:1] == ["packages_import"] else re.findall(r"--(?:os-pkgs|iso)-path='?(/[^' ]+)", command["shell"])
            for path in paths:
                found[path] = f"{system[1]}\n"
    return found
