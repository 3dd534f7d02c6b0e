#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/lzx-test-add-node
title 'Prepare lzx-test-add-node'

precondition on=workstation within=30 note='Its clock agrees with the workstation'\''s' \
  -- assert_clock lzx-test-add-node
precondition on=lzx-test-add-node within=120 note='Its host name is the name that its node will have' \
  -- assert_hostname
precondition on=workstation expect='nodes called lzx-test-add-node: 0' within=60 every=5 note='The cluster has no node with this name or address' \
  <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'lzx-test-add-node' <<< "$nodes" || true)
same=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='192.168.0.239' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
if [ -n "$same" ]; then echo "192.168.0.239 is a node of the cluster already, called $same" >&2; exit 1; fi
echo "nodes called lzx-test-add-node: $found"
[ "$found" = 0 ]
COMMAND
precondition on=lzx-test-add-node expect='nothing is in the way' within=60 note='No older Kubernetes is installed' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
found=$(ls -d /etc/systemd/system/k3s*.service /usr/local/bin/k3s*-uninstall.sh /var/lib/rancher/k3s/server /etc/rancher/k3s/config.yaml.d/* /etc/kubernetes/manifests/* 2>/dev/null || true)
if [ -n "$found" ]; then printf 'an older installation is here:\n%s\n' "$found" >&2; exit 1; fi
if systemctl is-active --quiet keepalived; then echo 'a keepalived runs here already' >&2; exit 1; fi
echo 'nothing is in the way'
COMMAND
precondition on=lzx-test-add-node expect='the interface is right' within=60 note='The network interface in the spec has its address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
ip -o link show dev 'eth0' > /dev/null
held=$(ip -o addr show to '192.168.0.239' | awk '{ print $2 }')
case $held in 'eth0' | br0) ;; *) echo "192.168.0.239 is on $held, the spec says eth0" >&2; exit 1 ;; esac
echo 'the interface is right'
COMMAND
precondition on=lzx-ha-env-2 expect='reached without a password' within=60 note='The machine that runs ocboot can connect to it without a password' \
  <<'COMMAND'
set -euo pipefail
while read -r name user address port; do
  timeout 30 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -p "$port" "$user@$address" true ||
    { echo "$name cannot be reached by ssh as $user@$address, port $port, without a password" >&2; exit 1; }
done <<'MACHINES'
lzx-test-add-node root 192.168.0.239 22
MACHINES
echo 'reached without a password'
COMMAND
precondition on=lzx-ha-env-2 expect='ocboot is there; routes of pods by BGP: (true|false)' within=60 every=5 \
  note='ocboot master-v3.11.10-0 is unpacked, and keeps the way in which pods are routed' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
cd /opt/ocboot-master-v3.11.10-0
test -x ocboot.sh || { echo 'missing: /opt/ocboot-master-v3.11.10-0/ocboot.sh' >&2; exit 1; }
test -s run.py || { echo 'missing: /opt/ocboot-master-v3.11.10-0/run.py' >&2; exit 1; }
grep -qF '"v1.28.5+k3s1"' lib/k3s.py || { echo 'this ocboot does not install v1.28.5+k3s1, which runs' >&2; exit 1; }
grep -qF '"mytoken@yunionio"' lib/ocboot.py || { echo 'this ocboot writes another token into every unit' >&2; exit 1; }
pools=$(/usr/local/bin/k3s kubectl --request-timeout=20s get ippools.crd.projectcalico.org --no-headers -o custom-columns=CIDR:.spec.cidr,VXLAN:.spec.vxlanMode,DISABLED:.spec.disabled)
ipip=$(awk 'NF == 0 || $1 ~ /:/ || $3 == "true" { next } { print ($2 == "Always" || $2 == "CrossSubnet") ? "false" : "true" }' <<< "$pools" | sort -u)
case $ipip in
  true | false) ;;
  *) printf 'ocboot sets Calico up for IPIP or for VXLAN, and the pools of pods do not agree on one of them:\n%s\n' "$pools" >&2; exit 1 ;;
esac
calico=onecloud/roles/primary-master-node/setup_k3s/templates/calico.yaml.j2
if ! grep -q 'calico_backend: .* is defined' "$calico"; then
  if grep -q 'nodeToNodeMeshEnabled: false' "$calico"; then written=false; else written=true; fi
  case $ipip-$written in
    true-false) echo "pods reach each other by routes that Calico spreads by BGP, and this ocboot would end that: write nodeToNodeMeshEnabled: true for each nodeToNodeMeshEnabled: false in $PWD/$calico" >&2; exit 1 ;;
    false-true) echo 'pods reach each other by VXLAN, and this ocboot would set Calico up for IPIP: take the release that the cluster was upgraded with last' >&2; exit 1 ;;
  esac
fi
echo "ocboot is there; routes of pods by BGP: $ipip"
COMMAND
precondition on=lzx-test-add-node within=60 note='etcdctl of the same minor version as the etcd in k3s is installed; k3s does not contain it' \
  -- assert_programs /usr/local/bin/etcdctl
precondition on=lzx-test-add-node within=120 note='The ports of etcd and the API server are free' \
  -- assert_ports_free 2379 2380 6443

run on=workstation within=120 note='Copy hosts to lzx-test-add-node' \
  -- install_file hosts lzx-test-add-node /etc/hosts.replank root:root 0644
run on=lzx-test-add-node within=120 note='Write the names to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=lzx-test-add-node expect='fit for ocboot' within=60 note='It meets the requirements of ocboot, and has the right host name' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
[ "$(nproc)" -ge 4 ] || { echo "ocboot wants 4 processors, found $(nproc)" >&2; exit 1; }
memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
[ "$memory" -ge 5600 ] || { echo "ocboot wants 6 GB of memory, found $memory MiB" >&2; exit 1; }
case $(hostname) in localhost*) echo 'ocboot stops at a machine called localhost' >&2; exit 1 ;; esac
command -v python3 > /dev/null || { echo 'missing: python3, with which ocboot works on this machine' >&2; exit 1; }
[ "$(hostname)" = 'lzx-test-add-node' ] || { echo "its name is $(hostname); the node would be called like that" >&2; exit 1; }
echo 'fit for ocboot'
COMMAND

verify on=lzx-test-add-node within=120 note='Its name resolves to its address' \
  -- assert_resolves lzx-test-add-node 192.168.0.239

rollback on=lzx-test-add-node within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
