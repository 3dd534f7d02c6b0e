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
from cluster.machine import read, url, wait_until
from kubeadm import manifests, parts, pki
from kubeadm.settings import extra, minor

KUBEADM, ETCD = CLUSTER["distribution"]["kubeadm"], CLUSTER["etcd"]
PKI, PORT = KUBEADM["configuration"].get("certificatesDir", "/etc/kubernetes/pki"), KUBEADM["apiServerPort"]
# Where kubelets and the operator reach the API of the source.
SERVER = ORDER["server"]
WORK, KUBECONFIG = "/run/authority", "/root/.kube/config"
ONLY = KUBEADM.get("workersOnly")


def client_urls(members: list[str]) -> list[str]:
    return [url(address(machine), ETCD["clientPort"], "https" if ETCD.get("tls") else "http") for machine in members]


def completed(machine: str | None) -> dict[str, Any]:
    """With the etcd that a plan for workers does not describe: for the API server of a machine, or as the cluster's ConfigMap has it."""
    if machine and KUBEADM.get("isStacked"):
        # All members begin together, which is quicker than to let them join.
        local = (KUBEADM["configuration"].get("etcd") or {}).get("local") or {}
        together = {"initial-cluster": ",".join(f"{each}={url(address(each), 2380)}" for each in SOURCE["etcd"])}
        return {**KUBEADM, "configuration": {**KUBEADM["configuration"], "etcd": {"local": local | {"extraArgs": extra(local) | together}}}}
    if not ONLY:
        return dict(KUBEADM)
    files = {"caFile": "ca", "certFile": "clientCertificate", "keyFile": "clientKey"} if ETCD.get("tls") else {}
    external = {key: ETCD["tls"][name].replace("{machine}", machine or "") for key, name in files.items()}
    external["endpoints"] = client_urls([machine] if machine and ONLY["isStacked"] else SOURCE["etcd"])
    etcd = {"local": {"dataDir": ETCD["dataDir"]}} if ONLY["isStacked"] and not machine else {"external": external}
    return {**KUBEADM, "configuration": {**KUBEADM["configuration"], "etcd": etcd}}


def packages(machine: str) -> None:
    put(machine, parts.programs(KUBEADM["version"]), "0755")
    put(machine, parts.kubelet_units())
    # containerd creates the directory for the CNI configuration when it starts.
    run(machine, "mkdir -p /etc/kubernetes/manifests /etc/cni/net.d")


def standalone(machine: str) -> None:
    """A kubelet that runs a member of etcd and belongs to no cluster, as in kubeadm's guide for an external etcd."""
    packages(machine)
    pod, folder = ETCD["staticPod"], "/etc/systemd/system/kubelet.service.d"
    settings = parts.kubelet_settings(address(machine), staticPodPath=os.path.dirname(pod["manifest"]), standaloneOfTheRehearsal=True)
    unit = f"[Service]\nExecStart=\nExecStart=/usr/bin/kubelet --config={folder}/settings\n"
    put(machine, {f"{folder}/settings": settings, f"{folder}/20-etcd.conf": unit})
    if machine in SOURCE["etcd"]:
        put(machine, {pod["manifest"]: manifests.pod("etcd", pod["image"], ["etcd", *ORDER["members"][machine]])}, "0600")
    run(machine, f"mkdir -p {os.path.dirname(pod['manifest'])}\nsystemctl daemon-reload\nsystemctl enable --now kubelet")


def install(machine: str) -> None:
    """Who is no node yet has what the packages bring, and nothing else: kubeadm makes the kubelet's settings when it joins."""
    packages(machine)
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
    if KUBEADM.get("isStacked"):
        put(machine, dict(zip((f"{PKI}/etcd/ca.crt", f"{PKI}/etcd/ca.key"), ORDER["etcdAuthority"])), "0600")
        run(machine, "kubeadm init phase etcd local --config /run/kubeadm.yaml")
    run(machine, "for phase in certs kubeconfig control-plane; do kubeadm init phase $phase all --config /run/kubeadm.yaml; done")
    if KUBEADM.get("isStacked") and minor(KUBEADM["version"]) >= 33:
        run(machine, f"sed -i 's#server: .*#server: {url(address(machine), PORT)}#' /etc/kubernetes/kubelet.conf")
    elif SOURCE["api"] not in ("virtualIp", machine):
        # kubeadm lets the kubelet of a control plane use the cluster's endpoint. People point it elsewhere: the worst is played.
        run(machine, f"sed -i 's#server: .*#server: {SERVER}#' /etc/kubernetes/kubelet.conf")
    # The copy that kubeadm's guide has a user make. It is outdated: nothing answers at its address.
    run(machine, "mkdir -p /root/.kube\nsed 's#server: .*#server: https://127.0.0.1:1#' /etc/kubernetes/admin.conf > /root/.kube/config")
    if kube_vip := KUBEADM.get("kubeVip"):
        config = "/etc/kubernetes/admin.conf"
        if machine == SOURCE["controlPlane"][0] and minor(KUBEADM["version"]) >= 29:
            config = "/etc/kubernetes/super-admin.conf"
            run(machine, f"cp /etc/kubernetes/admin.conf {config}")
        put(machine, {kube_vip["manifest"]: parts.kube_vip(kube_vip["address"], PORT, config)}, "0600")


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
    members = {*SOURCE["etcd"], *TARGET["etcd"]}
    on_each(members - set(nodes) if ETCD.get("staticPod") else [], standalone)
    others = members | {*SOURCE["virtualIp"], *TARGET["virtualIp"]}
    on_each(dict.fromkeys(nodes + [machine for machine in PLAN["machines"] if machine not in others]), install)
    authority, operator = read(f"{WORK}/ca.crt"), kubeconfig.certified(*pki.signed(WORK, "ca", "/O=system:masters/CN=kubernetes-admin", "clientAuth"))
    kubeconfig.write(KUBECONFIG, kubeconfig.new(SERVER, authority, "kubernetes", "kubernetes-admin", operator))
    api = Api.of(KUBECONFIG)
    wait_until(lambda: api.items("Namespace"), "the API of the source serves")
    for kind, item in parts.objects(completed(None), SERVER, authority, client_urls(SOURCE["etcd"]), list(map(address, SOURCE["controlPlane"]))):
        api.create(kind, item)


if "reinstalled" in ORDER:
    packages(ORDER["reinstalled"])
else:
    main()
