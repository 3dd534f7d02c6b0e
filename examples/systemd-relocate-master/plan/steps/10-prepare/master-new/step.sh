#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/master-new
title 'Prepare master-new'

precondition on=workstation within=30 note='Its clock agrees with the workstation'\''s' \
  -- assert_clock master-new
precondition on=master-new expect='room for a control plane' within=120 note='No control plane runs here' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
if systemctl is-active --quiet kube-apiserver; then echo 'kube-apiserver runs here already' >&2; exit 1; fi
if systemctl is-active --quiet kube-controller; then echo 'kube-controller runs here already' >&2; exit 1; fi
if systemctl is-active --quiet kube-scheduler; then echo 'kube-scheduler runs here already' >&2; exit 1; fi
if systemctl is-active --quiet kube-proxy; then echo 'kube-proxy runs here already' >&2; exit 1; fi
if systemctl is-active --quiet flanneld; then echo 'flanneld runs here already' >&2; exit 1; fi
for port in 8080 6443 10252 10251; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken: $taken" >&2; exit 1; }
done
echo 'room for a control plane'
COMMAND
precondition on=master-old expect=agree within=120 note='kube-apiserver of master-old runs with the flags from the spec' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
pid=$(systemctl show -p MainPID kube-apiserver | cut -d = -f 2-)
if [ "${pid:-0}" = 0 ]; then echo 'kube-apiserver does not run here' >&2; exit 1; fi
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[a-z]/ {
    if (name != "") print name "=true"
    sub(/^--?/, "")
    at = index($0, "=")
    name = at ? substr($0, 1, at - 1) : $0
    gsub(/_/, "-", name)
    if (at) { print name substr($0, at); name = "" }
    next
  }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }')
grep -q '^insecure-port=' <<< "$running" || running="$running"$'\n''insecure-port=8080'
# What names this machine would be wrong on the new one, which finds its own.
own=$(awk -v address='10.17.33.30' -v name='master-old' -v host="$(uname -n)" '
  { value = $0; sub(/^[^=]*=/, "", value) }
  value == address || value == name || value == host' <<< "$running")
if [ -n "$own" ]; then
  printf 'kube-apiserver names this machine here, and will not on the new one:\n%s\n' "$own"
  running=$(grep -vxF -e "$own" <<< "$running" || true)
fi
unknown=$(cut -d = -f 1 <<< "$running" | grep -vxF -e '' -e 'etcd-servers' -e 'insecure-bind-address' -e 'insecure-port' -e 'service-cluster-ip-range' || true)
if [ -n "$unknown" ]; then printf 'kube-apiserver runs with flags that the spec does not know:\n%s\n' "$unknown" >&2; exit 1; fi
grep -qxF -e 'insecure-bind-address=0.0.0.0' <<< "$running" || grep -q -e '^insecure-bind-address=' <<< "$own" || { echo 'in the spec, and not set here: insecure-bind-address=0.0.0.0' >&2; exit 1; }
grep -qxF -e 'service-cluster-ip-range=172.16.0.0/13' <<< "$running" || grep -q -e '^service-cluster-ip-range=' <<< "$own" || { echo 'in the spec, and not set here: service-cluster-ip-range=172.16.0.0/13' >&2; exit 1; }
grep -qxF -e 'insecure-port=8080' <<< "$running" || grep -q -e '^insecure-port=' <<< "$own" || { echo 'in the spec, and not set here: insecure-port=8080' >&2; exit 1; }

stands_where_known() {
  systemctl cat "$1" >/dev/null 2>&1 || return 0
  file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
  case $file in
    "/etc/systemd/system/$1.service" | "/usr/local/lib/systemd/system/$1.service" | "/usr/lib/systemd/system/$1.service" | "/lib/systemd/system/$1.service") ;;
    *) echo "$1 has its file at '$file', from where the plan cannot put it aside: move it to /etc/systemd/system/$1.service" >&2; exit 1 ;;
  esac
}
stands_where_known kube-apiserver

echo 'the spec and kube-apiserver agree'
COMMAND
precondition on=master-old expect=agree within=120 note='kube-controller of master-old runs with the flags from the spec' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
pid=$(systemctl show -p MainPID kube-controller | cut -d = -f 2-)
if [ "${pid:-0}" = 0 ]; then echo 'kube-controller does not run here' >&2; exit 1; fi
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[a-z]/ {
    if (name != "") print name "=true"
    sub(/^--?/, "")
    at = index($0, "=")
    name = at ? substr($0, 1, at - 1) : $0
    gsub(/_/, "-", name)
    if (at) { print name substr($0, at); name = "" }
    next
  }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }')
# What names this machine would be wrong on the new one, which finds its own.
own=$(awk -v address='10.17.33.30' -v name='master-old' -v host="$(uname -n)" '
  { value = $0; sub(/^[^=]*=/, "", value) }
  value == address || value == name || value == host' <<< "$running")
if [ -n "$own" ]; then
  printf 'kube-controller names this machine here, and will not on the new one:\n%s\n' "$own"
  running=$(grep -vxF -e "$own" <<< "$running" || true)
fi
unknown=$(cut -d = -f 1 <<< "$running" | grep -vxF -e '' -e 'master' || true)
if [ -n "$unknown" ]; then printf 'kube-controller runs with flags that the spec does not know:\n%s\n' "$unknown" >&2; exit 1; fi

stands_where_known() {
  systemctl cat "$1" >/dev/null 2>&1 || return 0
  file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
  case $file in
    "/etc/systemd/system/$1.service" | "/usr/local/lib/systemd/system/$1.service" | "/usr/lib/systemd/system/$1.service" | "/lib/systemd/system/$1.service") ;;
    *) echo "$1 has its file at '$file', from where the plan cannot put it aside: move it to /etc/systemd/system/$1.service" >&2; exit 1 ;;
  esac
}
stands_where_known kube-controller

echo 'the spec and kube-controller agree'
COMMAND
precondition on=master-old expect=agree within=120 note='kube-scheduler of master-old runs with the flags from the spec' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
pid=$(systemctl show -p MainPID kube-scheduler | cut -d = -f 2-)
if [ "${pid:-0}" = 0 ]; then echo 'kube-scheduler does not run here' >&2; exit 1; fi
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[a-z]/ {
    if (name != "") print name "=true"
    sub(/^--?/, "")
    at = index($0, "=")
    name = at ? substr($0, 1, at - 1) : $0
    gsub(/_/, "-", name)
    if (at) { print name substr($0, at); name = "" }
    next
  }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }')
# What names this machine would be wrong on the new one, which finds its own.
own=$(awk -v address='10.17.33.30' -v name='master-old' -v host="$(uname -n)" '
  { value = $0; sub(/^[^=]*=/, "", value) }
  value == address || value == name || value == host' <<< "$running")
if [ -n "$own" ]; then
  printf 'kube-scheduler names this machine here, and will not on the new one:\n%s\n' "$own"
  running=$(grep -vxF -e "$own" <<< "$running" || true)
fi
unknown=$(cut -d = -f 1 <<< "$running" | grep -vxF -e '' -e 'master' || true)
if [ -n "$unknown" ]; then printf 'kube-scheduler runs with flags that the spec does not know:\n%s\n' "$unknown" >&2; exit 1; fi

stands_where_known() {
  systemctl cat "$1" >/dev/null 2>&1 || return 0
  file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
  case $file in
    "/etc/systemd/system/$1.service" | "/usr/local/lib/systemd/system/$1.service" | "/usr/lib/systemd/system/$1.service" | "/lib/systemd/system/$1.service") ;;
    *) echo "$1 has its file at '$file', from where the plan cannot put it aside: move it to /etc/systemd/system/$1.service" >&2; exit 1 ;;
  esac
}
stands_where_known kube-scheduler

echo 'the spec and kube-scheduler agree'
COMMAND
precondition on=master-old expect=agree within=120 note='kube-proxy of master-old runs with the flags from the spec' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
pid=$(systemctl show -p MainPID kube-proxy | cut -d = -f 2-)
if [ "${pid:-0}" = 0 ]; then echo 'kube-proxy does not run here' >&2; exit 1; fi
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[a-z]/ {
    if (name != "") print name "=true"
    sub(/^--?/, "")
    at = index($0, "=")
    name = at ? substr($0, 1, at - 1) : $0
    gsub(/_/, "-", name)
    if (at) { print name substr($0, at); name = "" }
    next
  }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }')
# What names this machine would be wrong on the new one, which finds its own.
own=$(awk -v address='10.17.33.30' -v name='master-old' -v host="$(uname -n)" '
  { value = $0; sub(/^[^=]*=/, "", value) }
  value == address || value == name || value == host' <<< "$running")
if [ -n "$own" ]; then
  printf 'kube-proxy names this machine here, and will not on the new one:\n%s\n' "$own"
  running=$(grep -vxF -e "$own" <<< "$running" || true)
fi
unknown=$(cut -d = -f 1 <<< "$running" | grep -vxF -e '' -e 'masquerade-all' -e 'master' -e 'proxy-mode' || true)
if [ -n "$unknown" ]; then printf 'kube-proxy runs with flags that the spec does not know:\n%s\n' "$unknown" >&2; exit 1; fi
grep -qxF -e 'masquerade-all=true' <<< "$running" || grep -q -e '^masquerade-all=' <<< "$own" || { echo 'in the spec, and not set here: masquerade-all=true' >&2; exit 1; }
grep -qxF -e 'proxy-mode=iptables' <<< "$running" || grep -q -e '^proxy-mode=' <<< "$own" || { echo 'in the spec, and not set here: proxy-mode=iptables' >&2; exit 1; }

stands_where_known() {
  systemctl cat "$1" >/dev/null 2>&1 || return 0
  file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
  case $file in
    "/etc/systemd/system/$1.service" | "/usr/local/lib/systemd/system/$1.service" | "/usr/lib/systemd/system/$1.service" | "/lib/systemd/system/$1.service") ;;
    *) echo "$1 has its file at '$file', from where the plan cannot put it aside: move it to /etc/systemd/system/$1.service" >&2; exit 1 ;;
  esac
}
stands_where_known kube-proxy

echo 'the spec and kube-proxy agree'
COMMAND
precondition on=master-old expect=agree within=120 note='flanneld of master-old runs with the flags from the spec' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
pid=$(systemctl show -p MainPID flanneld | cut -d = -f 2-)
if [ "${pid:-0}" = 0 ]; then echo 'flanneld does not run here' >&2; exit 1; fi
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[a-z]/ {
    if (name != "") print name "=true"
    sub(/^--?/, "")
    at = index($0, "=")
    name = at ? substr($0, 1, at - 1) : $0
    gsub(/_/, "-", name)
    if (at) { print name substr($0, at); name = "" }
    next
  }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }')
# What names this machine would be wrong on the new one, which finds its own.
own=$(awk -v address='10.17.33.30' -v name='master-old' -v host="$(uname -n)" '
  { value = $0; sub(/^[^=]*=/, "", value) }
  value == address || value == name || value == host' <<< "$running")
if [ -n "$own" ]; then
  printf 'flanneld names this machine here, and will not on the new one:\n%s\n' "$own"
  running=$(grep -vxF -e "$own" <<< "$running" || true)
fi
unknown=$(cut -d = -f 1 <<< "$running" | grep -vxF -e '' -e 'etcd-endpoints' -e 'etcd-prefix' || true)
if [ -n "$unknown" ]; then printf 'flanneld runs with flags that the spec does not know:\n%s\n' "$unknown" >&2; exit 1; fi
grep -qxF -e 'etcd-prefix=/flannel/network' <<< "$running" || grep -q -e '^etcd-prefix=' <<< "$own" || { echo 'in the spec, and not set here: etcd-prefix=/flannel/network' >&2; exit 1; }

stands_where_known() {
  systemctl cat "$1" >/dev/null 2>&1 || return 0
  file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
  case $file in
    "/etc/systemd/system/$1.service" | "/usr/local/lib/systemd/system/$1.service" | "/usr/lib/systemd/system/$1.service" | "/lib/systemd/system/$1.service") ;;
    *) echo "$1 has its file at '$file', from where the plan cannot put it aside: move it to /etc/systemd/system/$1.service" >&2; exit 1 ;;
  esac
}
stands_where_known flanneld

echo 'the spec and flanneld agree'
COMMAND
precondition on=master-old expect='no other unit requires it' within=60 \
  note='No other service on master-old requires the units that will be stopped there for good' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
needed_by() {
  local folder other
  for folder in /etc /run /usr/local/lib /usr/lib /lib; do
    grep -lsE "^(Requires|Requisite|BindsTo)=(.* )?$1\.service( |$)" "$folder"/systemd/system/*.service "$folder"/systemd/system/*.service.d/*.conf || true
    ls -d "$folder"/systemd/system/*.service.requires/"$1.service" 2>/dev/null || true
  done | sed -e 's|.*/systemd/system/||' -e 's|\.service.*||' | sort -u | { grep -vxF -e 'kube-apiserver' -e 'kube-controller' -e 'kube-scheduler' -e 'kube-proxy' -e 'flanneld' || true; } |
    while read -r other; do
      if systemctl is-active --quiet "$other" || [ "$(systemctl is-enabled "$other" 2>/dev/null || true)" = enabled ]; then printf '%s\n' "$other"; fi
    done
}
for unit in kube-controller kube-scheduler kube-apiserver; do
  needing=$(needed_by "$unit")
  if [ -n "$needing" ]; then echo "without $unit these would not start at the next boot; take the requirement out of their units first: ${needing//$'\n'/, }" >&2; exit 1; fi
done
echo 'no other unit requires it'
COMMAND
precondition on=master-new expect='reaches etcd' within=120 every=5 note='It can reach etcd' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.31:4012/version || { echo 'cannot reach domeosEtcd0' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.32:4012/version || { echo 'cannot reach domeosEtcd1' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.33:4012/version || { echo 'cannot reach domeosEtcd2' >&2; exit 1; }
echo 'reaches etcd'
COMMAND

run on=workstation within=120 note='Copy hosts to master-new' \
  -- install_file hosts master-new /etc/hosts.replank root:root 0644
run on=master-new within=120 note='Write the names to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=workstation expect='the same programs' within=900 note='Copy the programs and keys from master-old' <<'COMMAND'
set -euo pipefail
while read -r mode file; do
  theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.30 "sha256sum $file" </dev/null | cut -d ' ' -f 1)
  [ -n "$theirs" ] || { echo "master-old has no $file" >&2; exit 1; }
  ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 "sha256sum $file 2>/dev/null || true" </dev/null | cut -d ' ' -f 1)
  if [ "$theirs" = "$ours" ]; then continue; fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.30 "cat $file" </dev/null | ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 "sh -c 'umask 077; mkdir -p ${file%/*} && cat > $file.replank-new'"
  copied=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 "sha256sum $file.replank-new" </dev/null | cut -d ' ' -f 1)
  [ "$theirs" = "$copied" ] || { echo "$file arrived broken" >&2; exit 1; }
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 "sh -c 'chmod $mode $file.replank-new && mv -f $file.replank-new $file'" </dev/null
done <<'FILES'
0755 /usr/sbin/domeos/k8s/current/kube-apiserver
0755 /usr/sbin/domeos/k8s/current/kube-controller-manager
0755 /usr/sbin/domeos/k8s/current/kube-scheduler
0755 /usr/sbin/domeos/k8s/current/kube-proxy
0755 /usr/sbin/domeos/flannel/current/flanneld
FILES
echo 'the same programs and keys'
COMMAND

verify on=master-new within=120 note='Its name resolves to its address' \
  -- assert_resolves master-new 10.17.33.20

rollback on=master-new within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
