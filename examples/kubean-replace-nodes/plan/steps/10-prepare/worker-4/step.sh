#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/worker-4
title 'Check worker-4'

precondition on=worker-4 expect='this is worker-4' within=120 note='It is the machine of the plan' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.34' | grep -q . || { echo 'stop: this machine is not worker-4 (10.8.0.34)' >&2; exit 1; }
echo 'this is worker-4'
COMMAND

run on=worker-4 expect='^host name' within=120 note='Record the settings that kubespray will change when it joins; nothing is changed now' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.34' | grep -q . || { echo 'stop: this machine is not worker-4 (10.8.0.34)' >&2; exit 1; }
umask 077
mkdir -p /var/backups/replank/new-racks
note=/var/backups/replank/new-racks/before-kubespray
if [ ! -e "$note" ]; then
  { echo "host name $(hostname)"; for service in firewalld ufw; do echo "$service $(systemctl is-enabled "$service" 2>/dev/null || true)"; done; } > "$note.part"
  mv "$note.part" "$note"
fi
cat "$note"
COMMAND

verify on=workstation expect='nobody knows it' within=60 every=5 note='The cluster has no node with its name or address' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-4' <<< "$nodes" || true)
[ "$found" = 0 ] || { echo 'a node of this name is there; one that is not ready counts as well' >&2; exit 1; }
same=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='10.8.0.34' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
[ -z "$same" ] || { echo "10.8.0.34 is a node already, called $same" >&2; exit 1; }
echo 'nobody knows it'
COMMAND
verify on=worker-4 expect='it runs' within=120 note='It runs rocky-9' <<'COMMAND'
set -euo pipefail
is_system() {
  local wanted='9' version=${2,,}
  [ "$1" = 'rocky' ] && [ -n "$version" ] || return 1
  case $wanted in "$version" | "$version".* | "$version"-*) return 0 ;; esac
  case $version in "$wanted".*) return 0 ;; esac
  return 1
}
. /etc/os-release
is_system "${ID:-}" "${VERSION_ID:-}" || { echo "this is ${PRETTY_NAME:-another system}, and the spec says rocky-9" >&2; exit 1; }
echo 'it runs rocky-9'
COMMAND
verify on=worker-4 expect='nothing is in the way' within=120 note='It has what kubespray needs, and no leftovers of another cluster' <<'COMMAND'
set -euo pipefail
command -v python3 || command -v python || ls /usr/libexec/platform-python
free=$(df -Pm /var/lib | awk 'NR == 2 { print $4 }')
[ "$free" -ge 20480 ] || { echo "$free MiB are free below /var/lib, and 20480 are needed" >&2; exit 1; }
remains=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml /var/lib/kubelet/pki /var/lib/etcd/member /etc/etcd.env /etc/rancher/k3s 2>/dev/null || true)
if [ -n "$remains" ]; then printf 'an older cluster has left this here:\n%s\n' "$remains" >&2; exit 1; fi
for port in 6443 10250 10257 10259 2379 2380; do
  taken=$(ss -ltn "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken" >&2; exit 1; }
done
if systemctl is-active --quiet nginx; then echo 'an nginx runs here as a service, and kubespray writes its own /etc/nginx/nginx.conf' >&2; exit 1; fi
echo 'nothing is in the way'
COMMAND
verify on=workstation expect='clock skew: [012] s' within=30 note='Its clock agrees with the workstation'\''s clock' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.34 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

rollback on=workstation within=120 note='Nothing was changed' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
