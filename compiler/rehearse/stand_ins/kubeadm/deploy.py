"""The cluster before the plan, as kubeadm and its team leave it. etcd runs already, or the order has the flags of each of its static pods.

Certificates, kubeconfigs and static pods are made by the stand-in for kubeadm itself, so that the source is made of what the plan meets later; what
people write by hand is in `parts.py`.
"""

import os
import sys
from typing import Any

sys.path.insert(0, "/stand-ins")
from cluster import kubeconfig
from cluster.api import Api
from cluster.deployment import CLUSTER, ORDER, PLAN, SOURCE, TARGET, address, on_each, put, run
from cluster.machine import place, read, url, wait_until
from kubeadm import manifests, parts, pki

KUBEADM, BALANCER, ETCD = CLUSTER["distribution"]["kubeadm"], CLUSTER.get("loadBalancer"), CLUSTER["etcd"]
PKI, PORT = KUBEADM["configuration"].get("certificatesDir", "/etc/kubernetes/pki"), KUBEADM["apiServerPort"]
# Where kubelets and the operator reach the API of the source.
SERVER = ORDER["server"]
WORK, KUBECONFIG = "/run/authority", "/root/.kube/config"
ONLY = KUBEADM.get("workersOnly")


def client_urls(members: list[str]) -> list[str]:
    return [url(address(machine), ETCD["clientPort"], "https" if ETCD.get("tls") else "http") for machine in members]


def completed(machine: str | None) -> dict[str, Any]:
    """With the etcd that a plan for workers does not describe: for the API server of a machine, or as the cluster's ConfigMap has it."""
    if not ONLY:
        return dict(KUBEADM)
    files = {"caFile": "ca", "certFile": "clientCertificate", "keyFile": "clientKey"} if ETCD.get("tls") else {}
    external = {key: ETCD["tls"][name].replace("{machine}", machine or "") for key, name in files.items()}
    external["endpoints"] = client_urls([machine] if machine and ONLY["isStacked"] else SOURCE["etcd"])
    etcd = {"local": {"dataDir": ETCD["dataDir"]}} if ONLY["isStacked"] and not machine else {"external": external}
    return {**KUBEADM, "configuration": {**KUBEADM["configuration"], "etcd": etcd}}


def install(machine: str) -> None:
    """Who is no node yet has what the packages bring, and nothing else: kubeadm makes the kubelet's settings when it joins."""
    put(machine, parts.programs(KUBEADM["version"]), "0755")
    put(machine, parts.kubelet_units() | ({"/etc/nginx/nginx.conf": parts.DISTRIBUTIONS_NGINX} if BALANCER else {}))
    run(machine, "mkdir -p /etc/kubernetes/manifests")
    if machine not in SOURCE["controlPlane"] + SOURCE["workers"]:
        return
    settings = parts.marks(KUBEADM) if machine in SOURCE["controlPlane"] else {}
    if pod := ETCD.get("staticPod"):
        settings["staticPodPath"] = os.path.dirname(pod["manifest"])
        run(machine, f"mkdir -p {settings['staticPodPath']}")
        if machine in SOURCE["etcd"]:
            put(machine, {pod["manifest"]: manifests.pod("etcd", pod["image"], ["etcd", *ORDER["members"][machine]])}, "0600")
    put(machine, {"/var/lib/kubelet/config.yaml": parts.kubelet_settings(address(machine), **settings)}, "0600")
    (control_plane if machine in SOURCE["controlPlane"] else worker)(machine)
    run(machine, "systemctl daemon-reload\nsystemctl enable --now kubelet")


def control_plane(machine: str) -> None:
    for mode in ("0600", "0644"):
        put(machine, {f"{PKI}/{name}": read(f"{WORK}/{name}") for name in os.listdir(WORK) if name.endswith("key") == (mode == "0600")}, mode)
    put(machine, {"/run/kubeadm.yaml": parts.kubeadm_settings(completed(machine), machine, address(machine))})
    run(machine, "for phase in certs kubeconfig control-plane; do kubeadm init phase $phase all --config /run/kubeadm.yaml; done")
    if SOURCE["api"] not in ("virtualIp", machine):
        # kubeadm lets the kubelet of a control plane use the cluster's endpoint. People point it elsewhere: the worst is played.
        run(machine, f"sed -i 's#server: .*#server: {SERVER}#' /etc/kubernetes/kubelet.conf")
    if BALANCER:
        put(machine, parts.nginx(BALANCER, [place(address(each), PORT) for each in SOURCE["controlPlane"]]))
        run(machine, "systemctl enable --now nginx")


def worker(machine: str) -> None:
    certificate, key = pki.signed(WORK, "ca", f"/O=system:nodes/CN=system:node:{machine}", "clientAuth")
    config = parts.joined_kubeconfig(SERVER, read(f"{WORK}/ca.crt"))
    put(machine, {f"{PKI}/ca.crt": read(f"{WORK}/ca.crt")})
    put(machine, {"/var/lib/kubelet/pki/kubelet-client-current.pem": certificate + key, "/etc/kubernetes/kubelet.conf": config}, "0600")


def main() -> None:
    for name in pki.AUTHORITIES:
        pki.make_authority(WORK, name)
    pki.make_account_key(WORK)
    # Who has no role in this plan gets one in the plan that goes on from there.
    nodes = [machine for end in (SOURCE, TARGET) for machine in end["controlPlane"] + end["workers"]]
    on_each(dict.fromkeys(nodes + [machine for machine in PLAN["machines"] if machine not in SOURCE["etcd"] + TARGET["etcd"]]), install)
    authority, operator = read(f"{WORK}/ca.crt"), kubeconfig.certified(*pki.signed(WORK, "ca", "/O=system:masters/CN=kubernetes-admin", "clientAuth"))
    kubeconfig.write(KUBECONFIG, kubeconfig.new(SERVER, authority, "kubernetes", "kubernetes-admin", operator))
    api = Api.of(KUBECONFIG)
    wait_until(lambda: api.items("Namespace"), "the API of the source serves")
    for kind, item in parts.objects(completed(None), SERVER, authority, client_urls(SOURCE["etcd"]), list(map(address, SOURCE["controlPlane"]))):
        api.create(kind, item)


main()
