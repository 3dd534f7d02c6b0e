#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/workers/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/worker-1
title 'Clean up worker-1'
asks 'This step cannot be rolled back. worker-1 can join again only as a new machine.'

precondition on=workstation expect='nodes called worker-1: 0' within=60 every=5 note='The Node object is gone' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-1' <<< "$nodes" || true)
echo "nodes called worker-1: $found"
[ "$found" = 0 ]
COMMAND

run on=worker-1 expect='nothing of a pod runs here' within=120 note='Stop the services and processes that were left running' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.31' | grep -q . || { echo 'stop: this machine is not worker-1 (10.8.0.31)' >&2; exit 1; }
for service in kubelet etcd; do
  if systemctl cat "$service" >/dev/null 2>&1; then systemctl disable --now "$service"; fi
done
# Static pods whose kubelet was stopped run on, and nobody looks after them.
for process in /proc/[0-9]*; do
  if grep -qs kubepods "$process/cgroup"; then kill -9 "${process##*/}" 2>/dev/null || true; fi
done
# kubespray deletes the interfaces of flannel, Calico, Cilium and kube-router, and only if it has installed that plugin (roles/network_plugin).
for link in $(ip -o link show | awk -F '[:@] *' '$2 ~ /^(cni0|flannel[.]1|flannel-(v6[.]1|wg|wg-v6)|vxlan(-v6)?[.]calico|cilium_(host|vxlan)|weave|kube-(bridge|dummy-if|ipvs0))$/ { print $2 }'); do ip link delete "$link"; done
echo 'nothing of a pod runs here'
COMMAND
run on=workstation within=60 note='Move kubeconfigs of this cluster from the home directories to the backups' \
  -- node_move_kubeconfigs worker-1
run on=workstation within=900 note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' \
  -- backup_move_to_workstation worker-1

verify on=worker-1 expect='nothing of the cluster is left' within=60 every=5 note='Nothing of the cluster is left on it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.31' | grep -q . || { echo 'stop: this machine is not worker-1 (10.8.0.31)' >&2; exit 1; }
remains=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml /var/lib/kubelet/pki /var/lib/etcd/member /etc/etcd.env /etc/rancher/k3s 2>/dev/null || true)
if [ -n "$remains" ]; then printf 'an older cluster has left this here:\n%s\n' "$remains" >&2; exit 1; fi
for port in 6443 10250 10257 10259 2379 2380; do
  taken=$(ss -ltn "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken" >&2; exit 1; }
done
if systemctl is-enabled --quiet kubelet 2>/dev/null; then echo 'the kubelet would start again' >&2; exit 1; fi
echo 'nothing of the cluster is left'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
