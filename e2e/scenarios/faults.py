"""Faults that one `run.sh check` must find, on the machines and in the spec of the scenario `kubeadm-hardened`."""

from __future__ import annotations

from dataclasses import dataclass

from ..lab.machines import Lab, eventually


@dataclass
class Fault:
    # What the report must contain under the heading of this machine.
    machine: str
    reported: str
    plant: str = "true"
    mend: str = "true"


def _filtered(machine: str, reported: str, match: str) -> Fault:
    return Fault(machine, reported, f"iptables -I INPUT {match} -j DROP", f"iptables -D INPUT {match} -j DROP")


def _moved(machine: str, reported: str, path: str) -> Fault:
    return Fault(machine, reported, f"mv {path} /root/moved", f"mv /root/moved {path}")


KEY = "/etc/kubernetes/secrets/encryption.yaml"
CERTIFICATE = "/etc/kubernetes/pki/apiserver.crt"

FAULTS = [
    _moved("control-4", "program/tar", "/usr/bin/tar"),
    _moved("control-2", "program/openssl", "/usr/bin/openssl"),
    _moved("control-3", "front-proxy-ca.key", "/etc/kubernetes/pki/front-proxy-ca.key"),
    _filtered("control-4", "port/control-4/2380", "-p tcp --dport 2380"),
    _filtered("control-4", "port/control-4/8443", "-p tcp --dport 8443"),
    _filtered("control-4", "vrrp/control-4", "-p 112"),
    _filtered("worker-2", "port/worker-2/10250", "-p tcp --dport 10250"),
    Fault("control-4", f"file{KEY}", f"install -D /etc/hostname {KEY}", f"rm {KEY}"),
    Fault("control-4", "no certificates of another control plane", f"install -D /etc/hostname {CERTIFICATE}", f"rm {CERTIFICATE}"),
    Fault("control-4", "port 10259 to be free", "systemd-run -q --unit squatter socat TCP-LISTEN:10259,fork /dev/null", "systemctl stop squatter"),
    Fault("worker-2", "mtu/worker-2", "ip link set eth0 mtu 1300", "ip link set eth0 mtu 1500"),
    Fault("worker-2", "proxy/worker-2", "sed -i 's/^no_proxy/#&/' /etc/environment", "sed -i 's/^#//' /etc/environment"),
    _moved("worker-2", "FileExisting-losetup", "/usr/sbin/losetup"),
    Fault("worker-1", "api-route/worker-1", "echo 10.40.0.11 api.shop.example >> /etc/hosts", 'hosts=$(sed \\$d /etc/hosts); echo "$hosts" > /etc/hosts'),
    # The scenario removes these two from the spec.
    Fault("worker-2", "kubelet-flag/max-pods"),
    Fault("control-2", "patches:"),
    # guest/obstacles.yaml.
    Fault("workstation", "bare-pod/obstacles/bare"),
    Fault("workstation", "budget/obstacles/admission"),
    Fault("workstation", "pinned/obstacles/admission"),
    Fault("workstation", "single-node/obstacles/admission"),
    Fault("workstation", "host-path/obstacles/admission"),
    Fault("workstation", "label/example.org/disk"),
    Fault("workstation", "local-volume/obstacle"),
    Fault("workstation", "reference/configmap/obstacles/scraper"),
]


def plant(lab: Lab) -> None:
    lab.kubectl("label node worker-1 example.org/disk=fast")
    eventually(lambda: lab.kubectl("apply -f /opt/lab/obstacles.yaml"))
    eventually(lambda: lab.kubectl("-n obstacles wait --for=condition=Ready pods --all --timeout=60s"))
    for fault in FAULTS:
        lab[fault.machine].run(fault.plant)


def mend(lab: Lab) -> None:
    """The pinned Deployment stays: the spec gives its label to the new worker."""
    for fault in FAULTS:
        lab[fault.machine].run(fault.mend)
    lab.kubectl("-n obstacles delete pod/bare pdb/admission configmap/scraper pv/obstacle validatingwebhookconfiguration/obstacle")


def unreported(report: str) -> list[str]:
    sections = {section.split()[0]: section for section in report.split("\n\n") if section.strip()}
    return [f"{fault.machine}: {fault.reported}" for fault in FAULTS if fault.reported not in sections.get(fault.machine, "")]
