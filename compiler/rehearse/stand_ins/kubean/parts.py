"""What kubespray puts on a machine, as text: units, manifests, settings and certificates. Who gets it is decided elsewhere.

Models kubespray v2.23 to v2.31 in the names of files and in what stands in them that a migration can notice.
"""

import yaml

from cluster import kubeconfig, signing
from cluster.machine import place, url
from kubeadm.manifests import pod

KUBE, BIN = "/etc/kubernetes", "/usr/local/bin"
SSL = f"{KUBE}/ssl"
ETCD_SSL = "/etc/ssl/etcd/ssl"
ETCD_DATA = "/var/lib/etcd"
PROGRAMS = "/stand-ins/programs"

ETCD_UNIT = f"""[Unit]
Description=etcd
After=network.target

[Service]
Type=notify
User=root
EnvironmentFile=/etc/etcd.env
ExecStart={BIN}/etcd
NotifyAccess=all
Restart=always
RestartSec=2s
LimitNOFILE=40000

[Install]
WantedBy=multi-user.target
"""

KUBELET_UNIT = f"""[Unit]
Description=Kubernetes Kubelet Server

[Service]
ExecStart={BIN}/kubelet
Restart=always
RestartSec=2s
KillMode=process

[Install]
WantedBy=multi-user.target
"""

KUBECTL = f"""#!/bin/sh
# See compiler/rehearse/notes/kubean.md.
export KUBECONFIG="${{KUBECONFIG:-{KUBE}/admin.conf}}"
exec /stand-ins/workstation/kubectl "$@"
"""


def client_url(host):
    return url(host.ip, 2379)


def peer_url(host):
    return url(host.ip, 2380)


def signed(host, task, name, authority, authority_key, addresses):
    """(certificate, key) for servers and clients, of the authority that lies on a machine."""
    pair = host.must(task, f"cat {authority}"), host.must(task, f"cat {authority_key}")
    return signing.signed(f"/CN={name}", pair, "serverAuth,clientAuth", [*addresses, "127.0.0.1", name, "localhost"])


def sign(host, task, name, certificate, key, *given):
    for path, text, mode in zip((certificate, key), signed(host, task, name, *given), ("0640", "0600")):
        host.write(task, path, text, mode)


def kubelet_program(version):
    return f'#!/bin/sh\n# See compiler/rehearse/notes/kubean.md.\nexport KUBERNETES_VERSION={version}\nexec /stand-ins/images/kubelet "$@"\n'


def manifest(name, command, tag="latest"):
    return pod(name, f"registry.k8s.io/{name}:{tag}", command)


def etcd_manifest(host, members, state):
    """kubeadm's: `members` are (name, peer URL)."""
    own = f"{SSL}/etcd"
    return manifest("etcd", [
        "etcd", f"--name={host.name}", f"--data-dir={ETCD_DATA}",
        f"--listen-client-urls=https://127.0.0.1:2379,{client_url(host)}", f"--advertise-client-urls={client_url(host)}",
        f"--listen-peer-urls={peer_url(host)}", f"--initial-advertise-peer-urls={peer_url(host)}",
        "--initial-cluster=" + ",".join(f"{name}={url}" for name, url in members), f"--initial-cluster-state={state}",
        f"--cert-file={own}/server.crt", f"--key-file={own}/server.key", f"--trusted-ca-file={own}/ca.crt", "--client-cert-auth=true",
        f"--peer-cert-file={own}/peer.crt", f"--peer-key-file={own}/peer.key", f"--peer-trusted-ca-file={own}/ca.crt",
        "--peer-client-cert-auth=true", "--snapshot-count=10000"])


def etcd_environment(host, name, members, state):
    """/etc/etcd.env of a member that is a service."""
    file = lambda kind: f"{ETCD_SSL}/{kind}-{host.name}"
    lines = {
        "ETCD_DATA_DIR": ETCD_DATA, "ETCD_ADVERTISE_CLIENT_URLS": client_url(host), "ETCD_INITIAL_ADVERTISE_PEER_URLS": peer_url(host),
        "ETCD_INITIAL_CLUSTER_STATE": state, "ETCD_LISTEN_CLIENT_URLS": f"{client_url(host)},https://127.0.0.1:2379",
        # Half of kubespray's own, so that the world is not slower than it need be.
        "ETCD_ELECTION_TIMEOUT": "2500", "ETCD_HEARTBEAT_INTERVAL": "125",
        "ETCD_INITIAL_CLUSTER_TOKEN": "k8s_etcd", "ETCD_LISTEN_PEER_URLS": peer_url(host), "ETCD_NAME": name, "ETCD_PROXY": "off",
        "ETCD_INITIAL_CLUSTER": ",".join(f"{each}={url}" for each, url in members), "ETCD_AUTO_COMPACTION_RETENTION": "8",
        "ETCD_TRUSTED_CA_FILE": f"{ETCD_SSL}/ca.pem", "ETCD_CERT_FILE": f"{file('member')}.pem", "ETCD_KEY_FILE": f"{file('member')}-key.pem",
        "ETCD_CLIENT_CERT_AUTH": "true", "ETCD_PEER_TRUSTED_CA_FILE": f"{ETCD_SSL}/ca.pem", "ETCD_PEER_CERT_FILE": f"{file('member')}.pem",
        "ETCD_PEER_KEY_FILE": f"{file('member')}-key.pem", "ETCD_PEER_CLIENT_CERT_AUTH": "true",
    }
    return "".join(f"{key}={value}\n" for key, value in lines.items())


def api_manifest(host, version, endpoints, certificates):
    """`certificates`: authority, certificate and key of a client of etcd."""
    return manifest("kube-apiserver", [
        "kube-apiserver", f"--advertise-address={host.ip}", "--secure-port=6443", f"--etcd-servers={','.join(endpoints)}",
        f"--etcd-cafile={certificates[0]}", f"--etcd-certfile={certificates[1]}", f"--etcd-keyfile={certificates[2]}",
        f"--tls-cert-file={SSL}/apiserver.crt", f"--tls-private-key-file={SSL}/apiserver.key", f"--client-ca-file={SSL}/ca.crt"], version)


def controllers_manifest(version):
    return manifest("kube-controller-manager", ["kube-controller-manager", f"--kubeconfig={KUBE}/controller-manager.conf"], version)


def proxy_settings(control_planes):
    servers = "".join(f"    server {place(host.ip, 6443)};\n" for host in control_planes)
    # The image has the module built in, a distribution beside it.
    return ("load_module modules/ngx_stream_module.so;\nerror_log stderr notice;\npid /run/nginx-proxy.pid;\nworker_processes 1;\nevents {\n  worker_connections 1024;\n}\n"
            f"stream {{\n  upstream kube_apiserver {{\n    least_conn;\n{servers}  }}\n  server {{\n    listen 127.0.0.1:6443;\n"
            "    proxy_pass kube_apiserver;\n    proxy_timeout 10m;\n    proxy_connect_timeout 1s;\n  }\n}\n")


def proxy_manifest(digest):
    """The digest of its settings is an annotation: who changes them restarts the pod."""
    proxy = yaml.safe_load(manifest("nginx-proxy", ["nginx", "-g", "daemon off;"]))
    proxy["metadata"]["annotations"] = {"nginx-cfg-checksum": digest}
    return yaml.safe_dump(proxy, sort_keys=False)


def access(server, authority, certificate, key):
    """A kubeconfig as kubeadm writes it."""
    config = kubeconfig.new(server, authority, "cluster.local", "kubernetes-admin", kubeconfig.certified(certificate, key))
    return yaml.safe_dump(config, width=1000000)
