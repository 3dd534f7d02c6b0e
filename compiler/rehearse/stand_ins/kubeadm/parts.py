"""What stands on machines and in the cluster before the plan, as text: units, settings, objects. Who gets
it is decided elsewhere.

Models kubeadm, its packages and Calico's manifest for an etcd of its own in the names of files and objects that a migration can notice.
"""

import re

import yaml

from cluster import kubeconfig
from cluster.workloads import workload

UNIT = """[Unit]
Description=kubelet: The Kubernetes Node Agent

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
"""
# The stand-in for systemd has no cgroups: what is left behind would end with the service, unlike containers.
DROPIN = """[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
KillMode=process
"""


def dump(item):
    return yaml.safe_dump(item, width=1000000)


def programs(version):
    """The release's programs, each the way to a stand-in."""
    script = "#!/bin/sh\n# See compiler/rehearse/notes/kubeadm.md.\nexport KUBERNETES_VERSION={version}\nexec /stand-ins/{file} \"$@\"\n"
    files = {"kubeadm": "kubeadm/kubeadm", "kubelet": "images/kubelet", "kubectl": "workstation/kubectl", "crictl": "kubeadm/crictl"}
    return {f"/usr/bin/{name}": script.format(version=version, file=file) for name, file in files.items()}


def kubelet_units():
    return {"/lib/systemd/system/kubelet.service": UNIT, "/etc/systemd/system/kubelet.service.d/10-kubeadm.conf": DROPIN}


def kubelet_settings(address, **more):
    return dump({"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "staticPodPath": "/etc/kubernetes/manifests",
                 "addressOfTheRehearsal": address} | more)


def kubeadm_settings(kubeadm, machine, address):
    own = {"apiVersion": kubeadm["configuration"]["apiVersion"], "kind": "InitConfiguration", "nodeRegistration": {"name": machine},
           "localAPIEndpoint": {"advertiseAddress": address, "bindPort": kubeadm["apiServerPort"]}}
    return f"{dump(kubeadm['configuration'])}---\n{dump(own)}"


def kube_vip(address: str, port: int, config: str) -> str:
    given = {"vip_arp": "true", "port": port, "vip_interface": "eth0", "cp_enable": "true", "vip_leaderelection": "true", "address": address}
    given |= {"vip_leaseduration": 5, "vip_renewdeadline": 3, "vip_retryperiod": 1}
    variables = [{"name": name, "value": str(value)} for name, value in given.items()]
    container = {"name": "kube-vip", "image": "ghcr.io/kube-vip/kube-vip:v0.8.9", "command": ["/kube-vip", "manager"], "env": variables}
    spec = {"hostNetwork": True, "containers": [container], "volumes": [{"name": "kubeconfig", "hostPath": {"path": config}}]}
    return str(dump({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "kube-vip", "namespace": "kube-system"}, "spec": spec}))


def joined_kubeconfig(server, authority):
    """As `kubeadm join` leaves it: names of its own, and a certificate that the kubelet renews in a file."""
    own = "/var/lib/kubelet/pki/kubelet-client-current.pem"
    user = {"client-certificate": own, "client-key": own}
    return dump(kubeconfig.new(server, authority, "default-cluster", "default-auth", user, "default-context"))


def config_map(namespace, name, data):
    return "ConfigMap", {"metadata": {"name": name, "namespace": namespace}, "data": data}


def objects(kubeadm, server, authority, members, addresses):
    """Kind and object of everything that kubeadm, Calico and the monitoring keep in the cluster."""
    data = kubeconfig.encoded(authority)
    # The cluster in `cluster-info` has no name.
    info = {"apiVersion": "v1", "kind": "Config", "clusters": [{"name": "", "cluster": {"certificate-authority-data": data, "server": server}}], "contexts": None,
            "current-context": "", "preferences": {}, "users": None}
    account = "/var/run/secrets/kubernetes.io/serviceaccount"
    proxy = {"apiVersion": "v1", "kind": "Config", "clusters": [{"name": "default", "cluster": {"certificate-authority": f"{account}/ca.crt", "server": server}}],
             "contexts": [{"name": "default", "context": {"cluster": "default", "namespace": "default", "user": "default"}}], "current-context": "default",
             "users": [{"name": "default", "user": {"tokenFile": f"{account}/token"}}]}
    yield config_map("kube-system", "kubeadm-config", {"ClusterConfiguration": dump(kubeadm["configuration"])})
    yield config_map("kube-public", "cluster-info", {"kubeconfig": dump(info)})
    yield config_map("kube-system", "kube-proxy", {"config.conf": "apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n", "kubeconfig.conf": dump(proxy)})
    mounted = [{"name": "kube-proxy", "configMap": {"name": "kube-proxy"}}]
    yield "DaemonSet", workload("kube-proxy", 0, {"hostNetwork": True, "containers": [{"name": "kube-proxy"}], "volumes": mounted}, "kube-system")
    calico = kubeadm.get("calico")
    if calico:
        yield from calico_objects(calico, members)
    for place in kubeadm["monitoring"]:
        namespace, _, name = place.partition("/")
        subsets = [{"addresses": [{"ip": address} for address in addresses], "ports": [{"name": "https", "port": kubeadm["apiServerPort"], "protocol": "TCP"}]}]
        yield "Endpoints", {"metadata": {"name": name, "namespace": namespace}, "subsets": subsets}


def calico_objects(calico, members):
    """All of it reads the members from one ConfigMap when it starts."""
    reference = {"name": "ETCD_ENDPOINTS", "valueFrom": {"configMapKeyRef": {"name": calico["configMap"], "key": "etcd_endpoints"}}}
    pod = {"hostNetwork": True, "containers": [{"name": "calico", "image": f"docker.io/calico/node:{calico['version']}", "env": [reference]}]}
    yield config_map(calico["namespace"], calico["configMap"], {"calico_backend": "bird", "etcd_ca": "", "etcd_endpoints": ",".join(members), "veth_mtu": "0"})
    yield "DaemonSet", workload(calico["nodeDaemonSet"], 0, pod, calico["namespace"])
    yield "Deployment", workload(calico["controllersDeployment"], 1, pod, calico["namespace"])


def marks(kubeadm):
    """kubeadm's label of a control plane by release, and its taint where control planes take no pods."""
    minor = int(re.match(r"v1\.(\d+)", kubeadm["version"]).group(1))
    names = [name for name, is_given in (("master", minor < 24), ("control-plane", minor >= 20)) if is_given]
    labels = {f"node-role.kubernetes.io/{name}": "" for name in names} | ({"node.kubernetes.io/exclude-from-external-load-balancers": ""} if minor >= 21 else {})
    tainted = [name for name, is_given in (("master", minor < 25), ("control-plane", minor >= 24)) if is_given]
    taints = [{"key": f"node-role.kubernetes.io/{name}", "effect": "NoSchedule"} for name in tainted] if kubeadm["controlPlaneTakesPods"] == "never" else []
    return {"labelsOfTheRehearsal": labels, "registerWithTaints": taints}
