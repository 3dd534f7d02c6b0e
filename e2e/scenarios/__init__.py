"""Every scenario by its name, which begins with its distribution."""

from __future__ import annotations

from collections.abc import Callable

from ..lab.machines import Lab
from ..migration import Figures
from . import addresses, deaths, external, hardened, k3s, kube_vip, kubeadm, kubean, kubespray, lived_in, metallb, own_units, quorum, sqlite, waves

Scenario = Callable[[Lab], Figures]

SCENARIOS: dict[str, Scenario] = {
    "kubeadm-stacked-replace": kubeadm.stacked_replace,
    "kubeadm-interrupted": kubeadm.interrupted,
    "kubeadm-workers": kubeadm.workers,
    "kubeadm-waves": waves.replace_workers,
    "kubeadm-dead-control-plane": kubeadm.dead_control_plane,
    "kubeadm-one-to-three": kubeadm.one_to_three,
    "kubeadm-external-etcd": kubeadm.external_etcd,
    "kubeadm-external-rebuild": external.kubeadm_rebuild,
    "kubeadm-rollback-and-continue": kubeadm.rollback_and_continue,
    "kubeadm-three-deaths": deaths.three_control_planes,
    "kubeadm-lost-quorum": quorum.stacked,
    "kubeadm-external-lost-quorum": quorum.external,
    "kubeadm-roles-and-reinstall": kubeadm.roles_and_reinstall,
    "kubeadm-new-subnet": addresses.new_subnet,
    "kubeadm-virtual-ip-and-runtime": addresses.virtual_ip_and_runtime,
    "kubeadm-only-control-plane": addresses.only_control_plane,
    "kubeadm-old-release": kubeadm.old_release,
    "kubeadm-hardened": hardened.kubeadm_with_faults,
    "kubeadm-lived-in": lived_in.replace_all,
    "kubeadm-kube-vip": kube_vip.kubeadm_replace_holders,
    "kubeadm-metallb": metallb.replace_announcing_node,
    "k3s-kube-vip": kube_vip.k3s_replace_all,
    "k3s-embedded-replace": k3s.embedded_replace,
    "k3s-interrupted": k3s.interrupted,
    "k3s-dead-server": k3s.dead_server,
    "k3s-lost-quorum": quorum.embedded,
    "k3s-external-etcd": k3s.external_etcd,
    "k3s-external-rebuild": external.k3s_rebuild,
    "k3s-sqlite-to-three": sqlite.to_three_servers,
    "k3s-waves": waves.move_agents,
    "k3s-waves-and-server": waves.replace_agents_and_their_server,
    "k3s-own-units": own_units.replace_nodes,
    "k3s-hardened": hardened.k3s_by_its_guide,
    "kubean-first-in-place": kubean.first_in_place,
    "kubean-new-address": kubean.new_address,
    "kubean-replace-nodes": kubean.replace_nodes,
    "kubean-waves": kubean.waves,
    "kubespray-waves": kubespray.waves,
    "kubespray-worker-and-first": kubespray.worker_and_first_in_place,
    "kubespray-new-address": kubespray.new_address,
    "kubespray-dead-first": kubespray.dead_first,
}
