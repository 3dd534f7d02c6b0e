#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/virtual-ip
title 'Check which machine holds the virtual IP 192.168.0.66'

precondition on=lzx-ha-env-2 expect='as ocboot does it, priority' within=60 note='lzx-ha-env-2: keepalived is configured as ocboot configures it' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
test -s /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml || { echo 'missing: /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml' >&2; exit 1; }
told() { awk -v key="$1" '$1 == "-" && $2 == "name:" { name = $3 } $1 == "value:" && name == key { sub(/^ *value: */, ""); gsub(/"/, ""); print; exit }' /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml; }
[ "$(told KEEPALIVED_VIRTUAL_IPS)" = "#PYTHON2BASH:['192.168.0.66']" ] || { echo "its address is $(told KEEPALIVED_VIRTUAL_IPS)" >&2; exit 1; }
[ "$(told KEEPALIVED_ROUTER_ID)" = 66 ] || { echo "its router id is $(told KEEPALIVED_ROUTER_ID), expected 66" >&2; exit 1; }
[ "$(told KEEPALIVED_PASSWORD)" = 'MTkyLjE2' ] || { echo 'its password is not the one that ocboot makes of the address' >&2; exit 1; }
[ "$(told KEEPALIVED_INTERFACE)" = 'eth0' ] || { echo "its interface is $(told KEEPALIVED_INTERFACE), the spec says eth0" >&2; exit 1; }
[ "$(told KEEPALIVED_PRIORITY) $(told KEEPALIVED_STATE)" = '90 BACKUP' ] || { echo "it is $(told KEEPALIVED_STATE) with $(told KEEPALIVED_PRIORITY), expected BACKUP with 90: list the one with 100 first in source.virtualIp, or declare sourcePriorities" >&2; exit 1; }
if systemctl is-active --quiet keepalived; then echo 'a second keepalived runs here, beside the pod' >&2; exit 1; fi
echo "as ocboot does it, priority $(told KEEPALIVED_PRIORITY)"
COMMAND
precondition on=lzx-ha-env-3 expect='as ocboot does it, priority' within=60 note='lzx-ha-env-3: keepalived is configured as ocboot configures it' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
test -s /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml || { echo 'missing: /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml' >&2; exit 1; }
told() { awk -v key="$1" '$1 == "-" && $2 == "name:" { name = $3 } $1 == "value:" && name == key { sub(/^ *value: */, ""); gsub(/"/, ""); print; exit }' /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml; }
[ "$(told KEEPALIVED_VIRTUAL_IPS)" = "#PYTHON2BASH:['192.168.0.66']" ] || { echo "its address is $(told KEEPALIVED_VIRTUAL_IPS)" >&2; exit 1; }
[ "$(told KEEPALIVED_ROUTER_ID)" = 66 ] || { echo "its router id is $(told KEEPALIVED_ROUTER_ID), expected 66" >&2; exit 1; }
[ "$(told KEEPALIVED_PASSWORD)" = 'MTkyLjE2' ] || { echo 'its password is not the one that ocboot makes of the address' >&2; exit 1; }
[ "$(told KEEPALIVED_INTERFACE)" = 'eth0' ] || { echo "its interface is $(told KEEPALIVED_INTERFACE), the spec says eth0" >&2; exit 1; }
[ "$(told KEEPALIVED_PRIORITY) $(told KEEPALIVED_STATE)" = '90 BACKUP' ] || { echo "it is $(told KEEPALIVED_STATE) with $(told KEEPALIVED_PRIORITY), expected BACKUP with 90: list the one with 100 first in source.virtualIp, or declare sourcePriorities" >&2; exit 1; }
if systemctl is-active --quiet keepalived; then echo 'a second keepalived runs here, beside the pod' >&2; exit 1; fi
echo "as ocboot does it, priority $(told KEEPALIVED_PRIORITY)"
COMMAND

run on=workstation expect='^held by: [a-z0-9-]+$' within=60 every=5 note='Exactly one machine holds the address, on any interface' <<'COMMAND'
set -euo pipefail
holders=
while read -r name reach; do
  found=$($reach "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '192.168.0.66'") || { echo "$name does not answer" >&2; exit 1; }
  if [ -n "$found" ]; then holders="$holders $name"; fi
done <<'CANDIDATES'
lzx-ha-env-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.244
lzx-ha-env-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.243
CANDIDATES
echo "held by:$holders"
COMMAND

verify on=workstation expect='^ok' within=60 every=5 note='The API responds at the virtual IP' <<'COMMAND'
set -euo pipefail
kubectl --server=https://192.168.0.66:6443 --request-timeout=20s get --raw=/readyz
COMMAND

rollback on=workstation within=120 note='Nothing to undo' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
