"""The objects of a small cluster, in every shape that a plan may meet: nodes with taints that have a value or none, a node without taints,
one that is closed; pods of every owner, one that waits for a place. Names are those that the plans of the tests ask for.
"""

import base64
import json
from typing import Union

from api_server.parts import LOGS
from api_server.storage import Object
from shapes import MOMENT, config_map, made, node, pod, volume, workload

Entry = tuple[str, Object]
ROLES = {f"node-role.kubernetes.io/{role}": "true" for role in ("control-plane", "etcd", "master")}
OF_ONECLOUD = {"onecloud.yunion.io/controller": "enable", "onecloud.yunion.io/host": "enable"}
KUBECONFIG = """apiVersion: v1
kind: Config
clusters:
- name: "{}"
  cluster:
    certificate-authority-data: QUJD
    server: https://192.0.2.100:443
contexts:
- name: default
  context:
    cluster: default
    user: default
current-context: default
users:
- name: default
  user:
    tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
"""
CLUSTER = "apiVersion: kubeadm.k8s.io/v1beta3\ncontrolPlaneEndpoint: 192.0.2.100:443\nkind: ClusterConfiguration\n"
APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
COREFILE = ".:53 {\n    errors\n    forward . /etc/resolv.conf\n}\n"


def objects() -> dict[str, Object]:
    return dict([*nodes(), *pods(), *configuration(), *workloads(), *volumes(), *of_longhorn(), *of_the_dns(), *of_kubean(), *of_onecloud()])


def nodes() -> list[Entry]:
    keys = [f"node-role.kubernetes.io/{role}" for role in ("control-plane", "master")]
    taints = [{"key": key, "effect": "NoSchedule"} for key in keys] + [{"key": "dedicated", "value": "db", "effect": "NoExecute"}]
    shown = [
        node(1, ROLES | OF_ONECLOUD | {"tier": "one"}, taints),
        node(2, ROLES | {"node.kubernetes.io/exclude-from-external-load-balancers": ""}, []),
        node(3, {}, [], closed=True),
        *(node(number, {}, []) for number in range(4, 13)),
    ]
    leases = [made("Lease", "kube-node-lease", f"node-{number}", spec={"renewTime": "2026-01-02T03:04:05.000000Z"}) for number in range(1, 13)]
    leases.append(made("Lease", "default", "kubevip-web", spec={"holderIdentity": "node-1", "renewTime": "2026-01-02T03:04:05.000000Z"}))
    return [*shown, *leases, made("Namespace", None, "kube-system"), made("Namespace", None, "default")]


def pods() -> list[Entry]:
    return [
        pod("kube-system", "kube-apiserver-node-1", "Node", 1, labels={"component": "kube-apiserver"}),
        pod("kube-system", "kube-proxy-1", "DaemonSet", 1),
        pod("default", "web-1", "ReplicaSet", 1),
        pod("default", "web-2", "ReplicaSet", None, "Pending"),
        pod("default", "made-once", "Job", 2, "Succeeded"),
        made("DaemonSet", "kube-system", "owner-of-kube-proxy-1"),
    ]


def configuration() -> list[Entry]:
    members = [{"ip": "192.0.2.1"}, {"ip": "192.0.2.2"}]
    subsets = [{"addresses": members, "ports": [{"name": "https", "port": 6443, "protocol": "TCP"}]}]
    coredns = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "coredns"}, "data": {"Corefile": COREFILE}}
    authority = "-----BEGIN CERTIFICATE-----\nQUJD\n-----END CERTIFICATE-----\n"
    description = base64.b64encode(b"replank migration node-1").decode()
    return [
        # kubeadm gives the cluster in it no name.
        config_map("kube-public", "cluster-info", {"kubeconfig": KUBECONFIG.format("")}),
        config_map("kube-system", "kubeadm-config", {"ClusterConfiguration": CLUSTER, "ClusterStatus": "apiEndpoints: {}\n"}),
        config_map("kube-system", "kube-proxy", {"kubeconfig.conf": KUBECONFIG.format("default"), "config.conf": "mode: ipvs\n"}),
        config_map("kube-system", "kube-root-ca.crt", {"ca.crt": authority}),
        config_map("kube-system", "calico-config", {"etcd_endpoints": "http://192.0.2.1:2379"}),
        # As `kubectl apply` leaves it.
        made("ConfigMap", "kube-system", "coredns", metadata={"annotations": {APPLIED: json.dumps(coredns)}}, data=coredns["data"]),
        made("Endpoints", "default", "kubernetes", subsets=subsets),
        made("Endpoints", "monitoring", "kube-apiserver-exporter", subsets=subsets),
        made("Secret", "kube-system", "bootstrap-token-abcdef", type="bootstrap.kubernetes.io/token", data={"description": description}),
        *(made("Secret", "kube-system", f"node-{number}.node-password.k3s", data={"hash": "QUJD"}) for number in range(1, 13)),
    ]


def workloads() -> list[Entry]:
    of_etcd = [{"name": "ETCD_ENDPOINTS", "valueFrom": {"configMapKeyRef": {"name": "calico-config", "key": "etcd_endpoints"}}}]
    return [
        workload("DaemonSet", "kube-system", "kube-proxy"),
        workload("DaemonSet", "kube-system", "calico-node", env=of_etcd),
        workload("Deployment", "kube-system", "calico-kube-controllers", env=of_etcd),
    ]


def volumes() -> list[Entry]:
    kept = {
        "onecloud-minio": "export-minio",
        "onecloud-monitoring": "export-monitor-minio",
        "data": "disk-store",
        "onecloud": "default-victoria-metrics",
    }
    entries: list[Entry] = []
    for namespace, name in kept.items():
        claims = [name] if namespace == "onecloud" else [f"{name}-{number}" for number in range(4)]
        for claim in claims:
            entries += volume(f"pv-{claim}", namespace, claim, 1)
            entries.append(pod(namespace, claim.partition("-")[2], "StatefulSet", 1, claims=[claim, "beside"]))
        entries += volume(f"pv-beside-{namespace}", namespace, "beside", 1)
    # One that lies on no machine in particular.
    entries.append(made("PersistentVolume", None, "shared", spec={"persistentVolumeReclaimPolicy": "Retain"}, status={"phase": "Available"}))
    sets = [workload("StatefulSet", namespace, name.partition("-")[2], replicas=4) for namespace, name in kept.items() if namespace != "onecloud"]
    healed: Object = {"lines": ["started", "Healing disk 1 complete"]}
    return [*entries, *sets, (f"{LOGS}onecloud-minio/minio-1", healed), (f"{LOGS}onecloud-monitoring/monitor-minio-1", healed)]


def of_longhorn() -> list[Entry]:
    disks = {"default": {"conditions": [{"type": "Ready", "status": "True", "reason": ""}]}}
    fields = {"spec": {"allowScheduling": True}, "status": {"diskStatus": disks}}
    return [made("Node.longhorn.io", "longhorn-system", f"node-{number}", **fields) for number in range(1, 13)]


def of_the_dns() -> list[Entry]:
    """As clusters of binaries have it: controllers that are rolled by hand."""
    entries: list[Entry] = []
    for name, arguments in (("kube2sky", ["--kube_master_url=http://192.0.2.1:8080"]), ("skydns", ["--machines=http://192.0.2.1:4012"])):
        for version in ("v9", "v10"):
            labels = {"app": name, "version": version}
            called = name if version == "v9" else f"{name}-{version}"
            container = {"name": name, "image": f"registry.example/{name}:1", "args": arguments}
            spec = {"replicas": 1, "selector": labels, "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}}
            status = {"replicas": 1, "readyReplicas": 1, "observedGeneration": 1}
            entries.append(made("ReplicationController", "default", called, metadata={"generation": 1}, spec=spec, status=status))
            entries.append(pod("default", f"{called}-pod", "ReplicationController", 2, labels=labels))
    service = {"selector": {"app": "skydns", "version": "v9"}, "clusterIP": "172.16.0.2", "ports": [{"port": 53, "protocol": "UDP"}]}
    entries.append(made("Service", "default", "skydns-svc", spec=service))
    entries.append(made("Endpoints", "default", "skydns-svc", subsets=[{"addresses": [{"ip": "172.17.0.2"}], "ports": [{"port": 53}]}]))
    return entries


def of_kubean() -> list[Entry]:
    entries = [workload("Deployment", "kubean-system", "kubean", image="ghcr.io/kubean-io/kubean-operator:v0.12.2")]
    for name in ("billing", "centos"):
        kept = {"hostsConfRef": "hosts-conf", "varsConfRef": "vars-conf", "sshAuthRef": "ssh-auth"}
        spec: dict[str, Union[str, dict[str, str]]] = {key: {"namespace": "kubean-system", "name": f"{name}-{end}"} for key, end in kept.items()}
        operation = {"cluster": name, "image": "ghcr.io/kubean-io/spray-job:v0.12.2", "actionType": "playbook", "action": "cluster.yml"}
        entries += [
            made("Cluster", None, name, spec=spec),
            made("ClusterOperation", None, f"{name}-made", spec=operation, status={"status": "Succeeded"}),
            made("Secret", "kubean-system", f"{name}-ssh-auth", data={"ssh-privatekey": "QUJD"}),
            config_map("kubean-system", f"{name}-hosts-conf", {"hosts.yml": "all:\n  hosts:\n    node-1:\n      ip: 192.0.2.1\n"}),
            config_map("kubean-system", f"{name}-vars-conf", {"group_vars.yml": "kube_version: v1.27.5\n"}),
        ]
    entries.append(config_map("kubean-system", "kubean-config", {"CLUSTER_OPERATIONS_BACKEND_LIMIT": "50"}))
    return entries


def of_onecloud() -> list[Entry]:
    spec = {"version": "v3.11.9", "region": "region0", "mysql": {"host": "192.0.2.100", "port": 3306}, "loadBalancerEndpoint": "192.0.2.100"}
    applied = {APPLIED: json.dumps({"spec": spec}), "onecloud.yunion.io/edition": "ce"}
    return [
        made("OnecloudCluster", "onecloud", "default", metadata={"annotations": applied, "generation": 1}, spec=spec, status={"since": MOMENT}),
        made("IPPool", None, "default-ipv4-ippool", spec={"cidr": "10.40.0.0/16", "ipipMode": "Always", "vxlanMode": "Never"}),
        workload("Deployment", "onecloud", "onecloud-operator"),
        workload("Deployment", "onecloud", "default-victoria-metrics"),
    ]
