"""The phases of `kubeadm init` that plans call, one after the other and never all of them: certificates, kubeconfigs, static pods, what
the cluster says of itself.

Models cmd/kubeadm/app/cmd/phases/init. A phase that is not known ends with 1, as there.
"""

import os
import sys

import yaml

from cluster import kubeconfig
from cluster.api import Api
from cluster.machine import write
from kubeadm import manifests, pki, stacked

KUBE = "/etc/kubernetes"
# Name: (user, groups).
CONFIGS = {"admin": ("kubernetes-admin", "/O=system:masters/CN=kubernetes-admin"), "kubelet": ("system:node:", "/O=system:nodes/CN=system:node:"),
           "controller-manager": ("system:kube-controller-manager", "/CN=system:kube-controller-manager"),
           "scheduler": ("system:kube-scheduler", "/CN=system:kube-scheduler")}


def unknown(words):
    sys.exit(f'unknown command "{" ".join(words)}" for "kubeadm init phase"\nTo see the stack trace of this error execute with --v=5 or higher')


def run(words, settings):
    group, rest = words[0] if words else "", words[1:]
    phases = {"certs": certs, "kubeconfig": kubeconfigs, "control-plane": control_plane, "upload-config": upload_config, "etcd": stacked.found}
    if group not in phases or len(rest) != 1:
        unknown(words)
    phases[group](rest[0], settings, words)


def certs(name, settings, words):
    directory = settings.directory()
    authorities = pki.AUTHORITIES if name == "all" else [name] if name in pki.AUTHORITIES else []
    signed = pki.SIGNED if name == "all" else [name] if name in pki.SIGNED else []
    if not authorities and not signed and name != "sa":
        unknown(words)
    for each in authorities:
        pki.make_authority(directory, each)
    for each in signed:
        pki.make(directory, each, settings.names())
    for each in pki.OF_STACKED_ETCD if name == "all" and not settings.external() else []:
        pki.make(directory, each, [settings.name(), "localhost", settings.address(), "127.0.0.1", "::1"])
    if name in ("all", "sa"):
        pki.make_account_key(directory)


def kubeconfigs(name, settings, words):
    if name != "all" and name not in CONFIGS:
        unknown(words)
    for each in CONFIGS if name == "all" else [name]:
        make_kubeconfig(each, settings)


def make_kubeconfig(name, settings):
    """The two that run beside the API server ask that one; everybody else goes by the cluster's endpoint."""
    path, directory = f"{KUBE}/{name}.conf", settings.directory()
    server = settings.local_server() if name in ("controller-manager", "scheduler") else settings.endpoint()
    with open(f"{directory}/ca.crt", encoding="utf-8") as file:
        authority = file.read()
    if os.path.exists(path):
        cluster, _ = kubeconfig.current(kubeconfig.read(path))
        if kubeconfig.text(cluster, "certificate-authority").strip() != authority.strip():
            sys.exit(f'error execution phase kubeconfig/{name}: a kubeconfig file "{path}" exists already but has got the wrong CA cert')
        if cluster["server"] != server:
            print(f'a kubeconfig file "{path}" exists already but has an unexpected API Server URL: expected: {server}, got: {cluster["server"]}', file=sys.stderr)
        return print(f'[kubeconfig] Using existing kubeconfig file: "{path}"')
    user, subject = CONFIGS[name]
    own = settings.name() if name == "kubelet" else ""
    certificate, key = pki.signed(directory, "ca", subject + own, "clientAuth")
    credentials = kubeconfig.certified(certificate, key)
    kubeconfig.write(path, kubeconfig.new(server, authority, settings.cluster.get("clusterName", "kubernetes"), user + own, credentials))
    return print(f'[kubeconfig] Writing "{name}.conf" kubeconfig file')


def control_plane(name, settings, words):
    if name != "all" and name not in manifests.PARTS:
        unknown(words)
    for part in manifests.PARTS if name == "all" else [name]:
        file, text = manifests.manifest(part, settings)
        write(f"{KUBE}/manifests/{file}.yaml", text)
        print(f'[control-plane] Creating static Pod manifest for "{file}"')


def upload_config(name, settings, words):
    """The ConfigMap says what joins are told: the cluster's configuration as it was given."""
    if name != "kubeadm":
        unknown(words)
    text = yaml.safe_dump({key: value for key, value in settings.cluster.items()}, width=1000000)
    api, own = Api.of(f"{KUBE}/admin.conf"), {"name": "kubeadm-config", "namespace": "kube-system"}
    known = api.find("ConfigMap", own["namespace"], own["name"])
    (api.replace if known else api.create)("ConfigMap", (known or {"metadata": own}) | {"data": {"ClusterConfiguration": text}})
    print('[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace')
