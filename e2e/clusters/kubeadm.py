"""kubeadm clusters, as in "Creating a cluster with kubeadm" and "Creating Highly Available Clusters with kubeadm" on kubernetes.io."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import yaml

from ..lab.machines import Lab, Machine, eventually, in_parallel
from . import endpoint, etcd, kube_vip
from .cluster import Cluster, deploy_workload, key_lines
from .kubeadm_image import Release

STACKED_ETCDCTL = "--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/peer.crt --key /etc/kubernetes/pki/etcd/peer.key"
VIRTUAL_IP = "10.40.0.100"
API_NAME = "api.shop.example"


def boot(lab: Lab, release: Release, *names: str) -> list[Machine]:
    """Machines with containerd, kubeadm and the kubelet. control-N has the address 10.40.0.1N, and worker-N 10.40.0.2N."""
    if not lab.machines:
        lab.names.append(f"{VIRTUAL_IP} {API_NAME}")
        lab.add_workstation("10.40.0.2", release.image, release.registry)
        lab.workstation.run("systemctl disable -q --now kubelet containerd")
    return lab.add(release.image, {name: f"10.40.0.{1 if name.startswith('control') else 2}{name[-1]}" for name in names})


def single(lab: Lab, release: Release, workers: Sequence[str], configuration: dict[str, Any]) -> Cluster:
    """One control plane with its etcd."""
    server, *nodes = boot(lab, release, "control-1", *workers)
    return install(release, [server], nodes, {"etcd": {"local": {"imageTag": release.etcd_tag}}, **configuration}, STACKED_ETCDCTL)


def stacked(lab: Lab, release: Release, workers: Sequence[str] = ("worker-1",)) -> Cluster:
    """Three control planes with stacked etcd behind HAProxy and keepalived."""
    machines = boot(lab, release, "control-1", "control-2", "control-3", *workers)
    servers, nodes = machines[:3], machines[3:]
    endpoint.haproxy(servers, 8443)
    endpoint.keepalived(servers, VIRTUAL_IP, 8443)
    configuration = {"controlPlaneEndpoint": f"{API_NAME}:8443", "etcd": {"local": {"imageTag": release.etcd_tag}}}
    return install(release, servers, nodes, configuration, STACKED_ETCDCTL)


def behind_load_balancer(lab: Lab, release: Release, workers: Sequence[str]) -> Cluster:
    """Three control planes with stacked etcd behind a load balancer that is not part of the cluster: HAProxy on the workstation."""
    machines = boot(lab, release, "control-1", "control-2", "control-3", *workers)
    endpoint.haproxy(machines[:3], 8443, on=[lab.workstation])
    configuration = {"controlPlaneEndpoint": f"{lab.workstation.address}:8443", "etcd": {"local": {"imageTag": release.etcd_tag}}}
    return install(release, machines[:3], machines[3:], configuration, STACKED_ETCDCTL)


def behind_kube_vip(lab: Lab, release: Release) -> Cluster:
    """Three control planes with stacked etcd and a static pod of kube-vip, and one worker."""
    kube_vip.push(release.registry)
    *servers, worker = boot(lab, release, "control-1", "control-2", "control-3", "worker-1")
    manifest = kube_vip.api_manifest(VIRTUAL_IP)
    # admin.conf has no rights until `kubeadm init` has reached the API (kube-vip#684).
    servers[0].write(kube_vip.STATIC_POD, manifest.replace(" path: /etc/kubernetes/admin.conf", " path: /etc/kubernetes/super-admin.conf"))
    configuration = {"controlPlaneEndpoint": f"{VIRTUAL_IP}:6443", "etcd": {"local": {"imageTag": release.etcd_tag}}}
    cluster = install(release, servers, [worker], configuration, STACKED_ETCDCTL)
    for server in servers[1:]:
        server.write(kube_vip.STATIC_POD, manifest)
    return cluster


def hardened(lab: Lab, release: Release) -> Cluster:
    """The same with encryption at rest, an audit policy, flags of the kubelet, and a patch that binds each API server to its own address."""
    *servers, worker = boot(lab, release, "control-1", "control-2", "control-3", "worker-1")
    for server in servers:
        server.run("cp -r /opt/lab/hardened/kubeadm/. /etc/kubernetes/; sed -i s/ADDRESS/" + server.address + "/ /etc/kubernetes/patches/*")
    endpoint.haproxy(servers, 8443)
    endpoint.keepalived(servers, VIRTUAL_IP, 8443)
    flags = {"encryption-provider-config": "/secrets/encryption.yaml", "audit-policy-file": "/etc/kubernetes/policies/audit.yaml"}
    flags |= {"admission-control-config-file": "/etc/kubernetes/policies/admission.yaml", "audit-log-path": "/var/log/audit/api.log"}
    mounts = {"/secrets": "/etc/kubernetes/secrets", "/etc/kubernetes/policies": "/etc/kubernetes/policies", "/var/log/audit": "/var/log/audit"}
    volumes = [{"name": path.rsplit("/")[-1], "mountPath": inside, "hostPath": path, "pathType": "DirectoryOrCreate"} for inside, path in mounts.items()]
    api_server = {"extraArgs": [{"name": name, "value": value} for name, value in flags.items()], "extraVolumes": volumes}
    configuration = {"controlPlaneEndpoint": f"{API_NAME}:8443", "etcd": {"local": {"imageTag": release.etcd_tag}}, "apiServer": api_server}
    cluster = install(release, servers, [worker], configuration, STACKED_ETCDCTL, "/etc/kubernetes/patches")
    for node in [*servers, worker]:
        node.run("sed -i 's/ARGS=\"/&--max-pods=50 /' /var/lib/kubelet/kubeadm-flags.env; systemctl restart kubelet")
    return cluster


def external(lab: Lab, release: Release) -> Cluster:
    """Three control planes behind nginx and keepalived, each with an etcd under systemd with TLS, and one worker. control-2 has the CA key."""
    *servers, worker = boot(lab, release, "control-1", "control-2", "control-3", "worker-1")
    etcd.issue_certificates(lab.workstation, servers)
    servers[1].write(f"{etcd.PKI}/ca.key", lab.workstation.run("cat etcd-ca/ca.key"), "0600")
    datastore = etcd.Etcd({server.name: server for server in servers}, has_tls=True)
    datastore.start()
    # nginx has no health check, so it lists the other API servers only when they run.
    endpoint.nginx(servers, 8443, behind=servers[:1])
    endpoint.keepalived(servers, VIRTUAL_IP, 8443)
    files = {"caFile": f"{etcd.PKI}/ca.crt", "certFile": f"{etcd.PKI}/member.crt", "keyFile": f"{etcd.PKI}/member.key"}
    configuration = {"controlPlaneEndpoint": f"{VIRTUAL_IP}:8443", "etcd": {"external": {"endpoints": datastore.client_urls, **files}}}
    cluster = install(release, servers, [worker], configuration, datastore.etcdctl_options)
    endpoint.nginx(servers, 8443, behind=servers)
    return cluster


def _api_version(release: Release) -> str:
    return "kubeadm.k8s.io/" + ("v1beta4" if release.minor >= 31 else "v1beta3" if release.minor >= 22 else "v1beta2")


def _documents(release: Release, configuration: dict[str, Any]) -> str:
    """`configuration` has fields of the ClusterConfiguration, and under `kubelet` those of the KubeletConfiguration."""
    cluster: dict[str, Any] = {"apiVersion": _api_version(release), "kind": "ClusterConfiguration", "kubernetesVersion": f"v{release.version}"}
    # The size of the connection table is a setting of the whole kernel.
    proxy = {"apiVersion": "kubeproxy.config.k8s.io/v1alpha1", "kind": "KubeProxyConfiguration", "conntrack": {"maxPerCore": 0}}
    # The disk is shared, and may be nearly full.
    kubelet = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "cgroupDriver": "systemd"}
    disk = {"imageGCHighThresholdPercent": 100, "evictionHard": {"nodefs.available": "0%", "imagefs.available": "0%"}}
    cluster = {**cluster, "networking": {"podSubnet": "10.244.0.0/16"}, **configuration}
    of_kubelet = cluster.pop("kubelet", {})
    return yaml.safe_dump_all([cluster, proxy, {**kubelet, **disk, **of_kubelet}])


def _copy_authorities(first: Machine, server: Machine) -> None:
    """The guide's manual certificate distribution. `--upload-certs` would replace the certificate of an external etcd member."""
    for path in first.run("find /etc/kubernetes/pki -name '*ca.crt' -o -name '*ca.key' -o -name 'sa.*'").split():
        server.write(path, first.run(f"cat {path}"), "0600")


def _wait_until_ready(server: Machine) -> None:
    """An API server denies requests while it starts."""
    eventually(lambda: server.run(f"curl -ksSf --max-time 5 https://{server.address}:6443/readyz"))


def init(release: Release, machine: Machine, configuration: dict[str, Any], options: str = "", patches: str = "") -> None:
    own = {"apiVersion": _api_version(release), "kind": "InitConfiguration", "localAPIEndpoint": {"advertiseAddress": machine.address}}
    own |= {"patches": {"directory": patches}} if patches else {}
    machine.write("/root/kubeadm.yaml", f"{_documents(release, configuration)}---\n{yaml.safe_dump(own)}")
    machine.run(f"kubeadm init --config /root/kubeadm.yaml {options}")
    machine.run("install -D -m 0600 /etc/kubernetes/admin.conf /root/.kube/config")


def install(
    release: Release, servers: Sequence[Machine], workers: Sequence[Machine], configuration: dict[str, Any], etcdctl_options: str, patches: str = ""
) -> Cluster:
    first, lab = servers[0], servers[0].lab
    init(release, first, configuration, patches=patches)
    lab.workstation.write("/root/.kube/config", first.run("cat /etc/kubernetes/admin.conf"), "0600")
    # The virtual IP moves when the first health check passes, which ends the open connections.
    join = eventually(lambda: first.run("kubeadm token create --print-join-command")).strip()
    eventually(lambda: lab.kubectl(f"apply -f /opt/lab/{release.network}"))
    # CoreDNS 1.8 does not know `disable`, and there is no name server to forward to.
    eventually(lambda: lab.kubectl("-n kube-system get configmap coredns -o yaml | sed '/disable /d; /forward /,/}/d' | kubectl replace -f -"))
    if release.minor < 22:
        # CoreDNS 1.8.4 reads EndpointSlices, which these releases do not allow it.
        lab.kubectl("create clusterrole slices --verb list,watch --resource endpointslices.discovery.k8s.io")
        lab.kubectl("create clusterrolebinding slices --clusterrole slices --serviceaccount kube-system:coredns")
    for server in servers[1:]:
        _copy_authorities(first, server)
        server.run(f"{join} --control-plane --apiserver-advertise-address {server.address}" + (f" --patches {patches}" if patches else ""))
        _wait_until_ready(server)
    in_parallel(lambda worker: worker.run(join), workers)
    if not workers:
        lab.kubectl("taint nodes --all node-role.kubernetes.io/control-plane-")
    deploy_workload(lab)
    # As the guide advises, to spread the pods.
    lab.kubectl("-n kube-system rollout restart deployment coredns")
    eventually(lambda: lab.kubectl("-n kube-system rollout status deployment coredns --timeout=60s"))
    keys = key_lines(first.run("cat /etc/kubernetes/pki/ca.key"), first.run("cat /etc/kubernetes/pki/sa.key"))
    return Cluster(lab, etcdctl_options, keys, ["kubectl --kubeconfig /etc/kubernetes/admin.conf"])
