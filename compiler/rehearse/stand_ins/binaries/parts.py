"""What the scripts of 2016 write on machines and into the cluster, as text: units, files of flags, objects. Who gets it is decided elsewhere.

Models the scripts of DomeOS (openxxs/domeos-k8s-deploy, June 2016) in the names of files, units and variables. Two things differ: no
variable of etcd begins with ETCD_, since etcd 3.4 ends when a flag is given twice so; and etcd serves its v2 API on demand.
"""

from collections.abc import Iterator
from typing import Any

import yaml

from api_server.storage import Object
from cluster import kubeconfig
from cluster.flags import is_file
from cluster.machine import url

SYSCONFIG, UNITS = "/etc/sysconfig", "/lib/systemd/system"
Settings = dict[str, Any]
Files = dict[str, str]


def program(name: str, version: str, api: str) -> str:
    """A program that a plan may copy: the way to its stand-in."""
    file = name if name == "kube-apiserver" else "services.py"
    given = f"export KUBERNETES_VERSION={version} ETCD_API={api} PROGRAM_NAME={name}"
    return f'#!/bin/sh\n# See compiler/rehearse/notes/binaries.md.\n{given}\nexec /stand-ins/binaries/{file} "$@"\n'


def unit(description: str, binary: str, words: list[str], files: list[str], kind: str = "simple", install: str = "") -> str:
    """Without [Install], as those scripts have it."""
    command = "".join(f" \\\n    {word}" for word in words)
    environment = "".join(f"EnvironmentFile=-{file}\n" for file in files)
    head = f"[Unit]\nDescription={description}\nAfter=network.target\n\n[Service]\nType={kind}\n{environment}"
    return f"{head}ExecStart={binary}{command}\nRestart=always\nLimitNOFILE=65536\n{install}"


def service(description: str, name: str, binary: str, settings: Files, kind: str = "simple") -> Files:
    """The unit, and the file that its flags lie in."""
    text = "".join(f"{key}={value}\n" for key, value in settings.items())
    words = [f"${key}" for key in settings]
    file = f"{SYSCONFIG}/{name}"
    return {f"{UNITS}/{name}.service": unit(description, binary, words, [file], kind), file: f"# {description}\n{text}"}


def quoted(flags: Settings) -> str:
    return "'" + " ".join(f"--{key}={value}" for key, value in flags.items()) + "'"


def etcd(binary: str, name: str, address: str, settings: Settings, members: str) -> Files:
    """`start_etcd.sh`: each variable holds a whole flag, with one dash."""
    client, peer = settings["clientPort"], settings["peerPort"]
    values = {
        "MEMBER_NAME": f"-name {name}",
        "INITIAL_ADVERTISE_PEER_URLS": f"-initial-advertise-peer-urls {url(address, peer, 'http')}",
        "LISTEN_PEER_URLS": f"-listen-peer-urls http://0.0.0.0:{peer}",
        "ADVERTISE_CLIENT_URLS": f"-advertise-client-urls {url(address, client, 'http')}",
        "LISTEN_CLIENT_URLS": f"-listen-client-urls http://0.0.0.0:{client}",
        "INITIAL_CLUSTER_TOKEN": f"-initial-cluster-token {settings['clusterToken']}",
        "INITIAL_CLUSTER": f"-initial-cluster {members}",
        "INITIAL_CLUSTER_STATE": "-initial-cluster-state new",
        "DATA_DIR": f"-data-dir {settings['dataDir']}",
        "MEMBER_OPTS": " ".join(f"-{key}={value}" for key, value in settings.get("flags", {}).items()),
    }
    return service("etcd", "etcd", binary, {key: f"'{value}'" for key, value in values.items()}, "notify")


def named(settings: Settings, own_url: str) -> Files:
    """The files that flags of a control plane name: a program ends where one of them is missing."""
    flags = [flag for part in ("apiServer", "controllerManager", "scheduler") for flag in settings[part]["flags"].items()]
    config = yaml.safe_dump(kubeconfig.new(own_url, "", "the-cluster", "control-plane", {}))
    paths = {value: config if key.endswith("kubeconfig") else f"{key} of the rehearsal\n" for key, value in flags if is_file(key, value)}
    return dict(paths)


def master(settings: Settings, etcd_urls: list[str], own_url: str) -> Files:
    binaries, server = settings["binaryDirectory"], settings["apiServer"]
    given = {
        "ETCD_SERVERS": f"'--etcd-servers={','.join(etcd_urls)}'",
        "INSECURE_PORT": f"'--insecure-port={settings['apiServerPort']}'",
        "KUBE_APISERVER_OPTS": quoted(server["flags"]),
    }
    files = service("Kubernetes API server", server["unit"], f"{binaries}/kube-apiserver", given)
    parts = [("controllerManager", "kube-controller-manager", "KUBE_CONTROLLER_OPTS"), ("scheduler", "kube-scheduler", "KUBE_SCHEDULER_OPTS")]
    for part, binary, variable in [*parts, *([("proxy", "kube-proxy", "KUBE_PROXY_OPTS")] if settings.get("proxy") else [])]:
        each = settings[part]
        files |= service(binary, each["unit"], f"{binaries}/{binary}", {"KUBE_MASTER": f"'--master={own_url}'", variable: quoted(each["flags"])})
    return files


def told(setting: Settings, flag: str, value: str) -> tuple[Files, str]:
    """Where a program of a node is told whom it goes by: the file, and the word in its unit."""
    file, variable = setting["file"], setting.get("variable")
    if not variable:
        config = kubeconfig.new(value, "", "the-cluster", "node", {})
        return {file: yaml.safe_dump(config)}, f"--kubeconfig={file}"
    if setting.get("flag"):
        return {file: f"{variable}='--{setting['flag']}={value}'\n"}, f"${variable}"
    return {file: f'{variable}="{value}"\n'}, f"--{flag}=${{{variable}}}"


def of_node(name: str, binary: str, setting: Settings, flag: str, value: str, more: list[str], install: str = "") -> Files:
    files, word = told(setting, flag, value)
    environment = [setting["file"]] if setting.get("variable") else []
    return files | {f"{UNITS}/{setting['unit']}.service": unit(name, binary, [word, *more], environment, install=install)}


def flannel(settings: Settings, etcd_urls: list[str]) -> Files:
    """docker asks for it where there is docker: `RequiredBy=`."""
    given = settings["flannel"]
    more = [f"-etcd-prefix={given['prefix']}", *(f"--{key}={value}" for key, value in given["flags"].items())]
    install = "\n[Install]\nRequiredBy=docker.service\n"
    return of_node("flannel", given["binary"], given["setting"], "etcd-endpoints", ",".join(etcd_urls), more, install)


def node(settings: Settings, name: str, server: str) -> Files:
    binaries, flags = settings["binaryDirectory"], (settings.get("proxy") or {}).get("flags", {})
    own = ["--cluster-dns=172.16.40.1", "--cluster-domain=domeos.local", "--root-dir=/var/lib/kubelet", f"--hostname-override={name}"]
    files = of_node("kubelet", f"{binaries}/kubelet", settings["kubelet"], "api-servers", server, own)
    proxy = of_node("kube-proxy", f"{binaries}/kube-proxy", settings["nodeProxy"], "master", server, [f"--{key}={value}" for key, value in flags.items()])
    # Two programs may be told in one file.
    files |= {path: files.get(path, "") + text if path.startswith(SYSCONFIG) else text for path, text in proxy.items()}
    subnet = ["/run/flannel/subnet.env"] if settings.get("flannel") else []
    docker = unit("docker", "/usr/bin/dockerd", ["--bip=${FLANNEL_SUBNET}"] if subnet else [], subnet)
    return files | {f"{UNITS}/docker.service": docker}


def controller(name: str, namespace: str, labels: dict[str, str], replicas: int, container: Object) -> Object:
    metadata = {"name": name, "namespace": namespace, "labels": labels}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    return {"kind": "ReplicationController", "metadata": metadata, "spec": {"replicas": replicas, "selector": labels, "template": template}}


def dns(settings: Settings, etcd_urls: list[str], server: str) -> Iterator[tuple[str, Object]]:
    """kube2sky of one member, skydns of all; the service selects the version too, which is what has to be given up before a roll."""
    given = settings["dns"]
    arguments = [f"--etcd-server={etcd_urls[0]}", f"--domain={given['domain']}", f"--kube_master_url={server}"]
    one = {"name": given["kube2sky"], "image": given["kube2skyImage"], "command": ["/kube2sky"], "args": arguments}
    nameservers = ",".join(f"{each}:53" for each in given["nameservers"])
    arguments = [f"--machines={','.join(etcd_urls)}", f"--domain={given['domain']}", "--addr=0.0.0.0:53", f"--nameservers={nameservers}"]
    other = {"name": given["skydns"], "image": given["skydnsImage"], "command": ["/skydns"], "args": arguments}
    for name, container in ((given["kube2sky"], one), (given["skydns"], other)):
        labels = {"app": name, "version": given["version"]}
        yield "ReplicationController", controller(name, given["namespace"], labels, given["replicas"], container)
    ports = [{"name": f"dns-{each}", "port": 53, "protocol": each.upper()} for each in ("udp", "tcp")]
    spec = {"clusterIP": "172.16.40.1", "selector": {"app": given["skydns"], "version": given["version"]}, "ports": ports}
    yield "Service", {"metadata": {"name": given["service"], "namespace": given["namespace"]}, "spec": spec}
