#!/usr/bin/python3 -B
"""`ocboot.sh run.py STACK FILE` of the rehearsal: installs every server that the file lists, by ssh, whether it runs or not.

Models yunionio/ocboot v3.11 and v4.0 (lib/ocboot.py, the roles k3s and primary-master-node) in what a migration can notice, the harm included: see
compiler/rehearse/notes/ocboot.md.
"""

import base64
import json
import shlex
import subprocess
import sys

import yaml

sys.path.insert(0, "/stand-ins")
from api_server.storage import Object
from cluster.machine import read, url, wait_until, write

TOKEN, PODS, APPLIED = "mytoken@yunionio", "/var/lib/rancher/k3s/agent/pod-manifests", "/tmp/onecloud-manifests.yaml"
PRODUCTS = {"full": "FullStack", "cmp": "CMP", "virt": "Edge", "light-virt": "LightEdge", "ai": "AI"}
COMMON = """sed -i '/ swap /s/^[^#]/#&/' /etc/fstab
if command -v iptables >/dev/null; then iptables -F || true; fi
install -m 0755 /stand-ins/programs/k3s /usr/local/bin/k3s
"""


def on(host: Object, script: str, text: str = "") -> str:
    login = ["ssh", "-p", str(host.get("port", 22)), f"{host.get('user', 'root')}@{host['hostname']}"]
    done = subprocess.run([*login, f"sudo bash -euc {shlex.quote(script)}"], input=text, capture_output=True, text=True, check=False)
    if done.returncode:
        raise OSError(f"fatal: [{host['hostname']}]: {'UNREACHABLE' if done.returncode == 255 else 'FAILED'}! => {done.stderr}")
    return done.stdout


def put(host: Object, path: str, text: str, mode: str = "0600") -> None:
    on(host, f'new=$(dirname {path})/.new; umask 022; cat | install -D -m {mode} /dev/stdin "$new"; mv "$new" {path}', text)


def keepalived(host: Object, primary: Object, interface: str) -> str:
    address, is_primary = primary["controlplane_host"], host is primary
    told = {
        "KEEPALIVED_PRIORITY": "100" if is_primary else "90",
        "KEEPALIVED_VIRTUAL_IPS": f"#PYTHON2BASH:['{address}']",
        "KEEPALIVED_STATE": "MASTER" if is_primary else "BACKUP",
        "KEEPALIVED_PASSWORD": base64.b64encode(address.encode()).decode()[:8],
        "KEEPALIVED_ROUTER_ID": str(int(address.replace(".", "")) % 255 or 100),
        "KEEPALIVED_INTERFACE": interface,
        "CHECK_KUBE_CMD": f"curl -sk {url(host['node_ip'], 6443)}/healthz",
    }
    container = f"  - name: keepalived\n    image: {primary['image_repository']}/keepalived:v2.0.29\n    command: [/container/tool/run]\n    env:\n"
    variables = "".join(f"    - name: {name}\n      value: {json.dumps(value)}\n" for name, value in told.items())
    return f"apiVersion: v1\nkind: Pod\nmetadata: {{name: keepalived}}\nspec:\n  hostNetwork: true\n  containers:\n{container}{variables}"


def install(host: Object, group: Object, primary: Object) -> None:
    """A k3s that runs is not restarted."""
    labels = ["onecloud.yunion.io/controller=enable"] + (["onecloud.yunion.io/host=enable"] if group.get("as_host") else [])
    config = {"node-ip": host["node_ip"], "tls-san": group["controlplane_host"], "flannel-backend": "none", "node-label": labels}
    config |= {"cluster-cidr": primary["pod_network_cidr"], "service-cidr": primary["service_cidr"], "cluster-domain": primary["service_dns_domain"]}
    config |= {"kubelet-arg": [f"pod-manifest-path={PODS}"], "kube-proxy-arg": ["proxy-mode=ipvs"]}
    how = "--cluster-init" if host is primary else f"--server {url(group['controlplane_host'], group['controlplane_port'])}"
    on(host, f"umask 022\n{COMMON}INSTALL_K3S_SKIP_DOWNLOAD=true INSTALL_K3S_SKIP_START=true sh /stand-ins/media/install-k3s.sh server {how} --token {TOKEN}")
    put(host, "/etc/rancher/k3s/config.yaml", yaml.safe_dump(config), "0644")
    if group.get("high_availability"):
        put(host, f"{PODS}/keepalived.yaml", keepalived(host, primary, on(host, f"ip -o address show to {host['node_ip']}").split()[1]))
    wait_until(lambda: on(host, "systemctl start k3s; echo started"), "k3s starts")


def set_up_cloud(primary: Object, product: str) -> None:
    """The file stays, with the password in it."""
    database = {"host": primary["db_host"], "port": int(primary["db_port"]), "username": primary["db_user"], "password": primary["db_password"]}
    spec = {"version": primary["onecloud_version"], "productVersion": product, "imageRepository": primary["image_repository"], "mysql": database}
    spec |= {"region": primary["region"], "zone": primary["zone"], "loadBalancerEndpoint": primary["controlplane_host"]}
    spec |= {"onecloudServiceOperator": {"disable": True}, "disableResourceManagement": "kylin" in on(primary, "grep ^ID= /etc/os-release").lower()}
    spec |= {"minio": {"enable": True}, "glance": {"switchToS3": True}} if primary.get("enable_minio") else {}
    own = {"apiVersion": "onecloud.yunion.io/v1alpha1", "kind": "OnecloudCluster", "metadata": {"name": "default", "namespace": "onecloud"}}
    put(primary, APPLIED, yaml.safe_dump(own | {"spec": spec}), "0644")
    on(primary, f"k3s kubectl apply -f {APPLIED}")


def main(words: list[str]) -> None:
    if len(words) != 3 or words[0] != "run.py" or words[1] not in PRODUCTS:
        sys.exit(f"the stand-in for ocboot does not know: {' '.join(words)}")
    config = yaml.safe_load(read(words[2]))
    primary, masters = config["primary_master_node"], config["master_nodes"]
    write("host_inventory.yml", yaml.safe_dump(config))
    for host in [primary, *masters["hosts"]]:
        on(host, "true")
    install(primary, primary, primary)
    # A single one is passed over without a word.
    if len(masters["hosts"]) > 1:
        for host in masters["hosts"]:
            install(host, masters, primary)
        question = "k3s kubectl get nodes -l node-role.kubernetes.io/control-plane=true -o name"
        wait_until(lambda: len(on(primary, question).split()) == len(masters["hosts"]) + 1, "the control planes are those that are listed", 20)
    set_up_cloud(primary, PRODUCTS[words[1]])


if __name__ == "__main__":
    main(sys.argv[1:])
