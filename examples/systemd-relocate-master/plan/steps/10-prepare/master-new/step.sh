#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/master-new.
# Caused by line 76, column 20 of the spec: /spec/target/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/master-new` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Prepare master-new'
reach master-new root@10.17.33.20 22
reach master-old root@10.17.33.30 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=master-new expect='this is master-new' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
echo 'this is master-new'
COMMAND

precondition on=master-new expect='room for a control plane' within=120 \
  note='No control plane runs here' <<'COMMAND'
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

precondition on=master-old expect=agree within=120 \
  note='kube-apiserver of master-old runs with the flags from the spec' <<'COMMAND'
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

precondition on=master-old expect=agree within=120 \
  note='kube-controller of master-old runs with the flags from the spec' <<'COMMAND'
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

precondition on=master-old expect=agree within=120 \
  note='kube-scheduler of master-old runs with the flags from the spec' <<'COMMAND'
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

precondition on=master-old expect=agree within=120 \
  note='kube-proxy of master-old runs with the flags from the spec' <<'COMMAND'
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

precondition on=master-old expect=agree within=120 \
  note='flanneld of master-old runs with the flags from the spec' <<'COMMAND'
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

precondition on=master-new expect='reaches etcd' within=120 every=5 \
  note='It can reach etcd' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.31:4012/version || { echo 'cannot reach domeosEtcd0' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.32:4012/version || { echo 'cannot reach domeosEtcd1' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.33:4012/version || { echo 'cannot reach domeosEtcd2' >&2; exit 1; }
echo 'reaches etcd'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/master-new/hosts' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=master-new within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
awk '/^# replank domeos: begin$/ { skip = 1 } !skip { print } /^# replank domeos: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=workstation expect='the same programs' within=900 \
  note='Copy the programs and keys from master-old' <<'COMMAND'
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

verify on=master-new expect='master-new is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'master-new' | awk '$1 == "10.17.33.20" { found = 1 } END { exit !found }'
echo 'master-new is 10.17.33.20'
COMMAND

rollback on=master-new within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
awk '/^# replank domeos: begin$/ { skip = 1 } !skip { print } /^# replank domeos: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on master-new and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
}

# From here on all step.sh are alike. Without arguments, this file prints its commands for people to copy. `step.sh run.2` runs the second command
# of `run` on this machine. A batch takes the name of the machine as well: `step.sh run.2 worker-7`.

machines() {
  local row
  while read -r -a row; do
    if [ "${row[0]}" = "$machine" ]; then name=${row[0]} address=${row[1]} ssh=${row[2]}; fi
  done
  if [ -z "$name" ]; then echo "stop: this step is about one of several machines: add its name, not '$machine'" >&2; exit 64; fi
}

# Puts the words of the machine in the place of «…»; a text of a step with one machine has none.
fill() {
  filled=$1
  if [ -n "$name" ]; then
    filled=${filled//«name»/"$name"}
    filled=${filled//«address»/"$address"}
    filled=${filled//«ssh»/"$ssh"}
  fi
}

say() { local label=$1; shift; case $what in list) printf '%s' "$label"; printf '\t%s' "$@"; echo ;; esac; }
title() { fill "$1"; say title "$filled"; if [ "$what" = show ]; then printf '# %s\n' "$filled"; fi; }
asks() { fill "$1"; say asks "$filled"; }
trouble() { fill "$1"; local symptom=$filled; fill "$2"; say trouble "$symptom" "$filled"; }
reach() { fill "$1"; local who=$filled; fill "$2"; login[$who]="$filled $3"; }
precondition() { one preconditions "$@"; }
run() { one run "$@"; }
verify() { one verify "$@"; }
rollback() { one rollback "$@"; }

one() {
  local part=$1 text filled on='' expect='' within='' every='' note=''
  shift
  local "$@"
  count[$part]=$((${count[$part]:-0} + 1))
  local id=$part.${count[$part]}
  case $what in list | show | "$id") ;; *) return ;; esac
  fill "$on"; on=$filled
  fill "$note"; note=$filled
  fill "$expect"; expect=$filled
  if [ "$what" = list ]; then printf 'command\t%s\t%s\t%s\t%s\t%s\n' "$id" "$on" "${login[$on]:--}" "$within" "$note"; return; fi
  # Only what is wanted is read: bash takes its time, byte by byte.
  IFS= read -r -d '' text
  fill "${text%$'\n'}"; text=$filled
  case $what in
    show)
      printf '\n# %s on %s%s\n' "$id" "$on" "${note:+: $note}"
      printf '# must succeed within %s s%s%s\n' "$within" "${every:+; until then repeat it every $every s}" "${expect:+, and print a line that matches: $expect}"
      printf '(\n%s\n)\n' "$text"
      ;;
    *) here; exit ;;
  esac
}

# Runs `text` on this machine until it succeeds or its time is over. What it prints is passed on as it comes, from files: a service that it leaves
# behind may keep its output open.
here() {
  local files child='' guard='' relay status reason
  files=$(mktemp -d) || exit 1
  trap 'kill $guard 2> /dev/null; rm -rf "$files"' EXIT
  trap 'trap "" TERM; kill $child 2> /dev/null; wait $child 2> /dev/null; echo "ended, because the connection or run.sh has ended" >&2; exit 143' TERM HUP INT
  if [ "$on" != workstation ] && [ -w /run ] && type -P flock > /dev/null; then
    exec 9> "/run/replank.$migration.lock"
    flock -w 10 9 || { echo 'stop: a command of a plan still runs on this machine, from a try whose connection was lost: wait until it has ended' >&2; exit 75; }
  fi
  # The end of the input means that nobody waits for this command any more.
  if [ -n "$attached" ]; then
    { while read -r || [ "$?" -gt 128 ]; do :; done <&5; kill "$$"; } > /dev/null 2>&1 9>&- &
    guard=$!
  fi
  # A login by ssh or sudo may lack what the shell of root has.
  if [ "$on" != workstation ]; then export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"; fi
  SECONDS=0
  while :; do
    : > "$files/out"
    : > "$files/err"
    exec 3< "$files/out" 4< "$files/err"
    timeout -k 10 "$((within > SECONDS ? within - SECONDS : 1))" bash -c "$text" > "$files/out" 2> "$files/err" < /dev/null 3<&- 4<&- 5<&- 9>&- &
    child=$!
    while sleep 0.5 > /dev/null 2>&1 && kill -0 "$child" 2> /dev/null; do
      cat <&3
      cat <&4 >&2
    done 5<&- 9>&- &
    relay=$!
    wait "$child"
    status=$?
    { kill -KILL "$relay"; wait "$relay"; } 2> /dev/null
    child=''
    if [ -s "$files/out" ]; then cat <&3; fi
    if [ -s "$files/err" ]; then cat <&4 >&2; fi
    if [ "$status" -eq 0 ]; then
      if [ -z "$expect" ] || grep -Eq -- "$expect" "$files/out"; then exit 0; fi
      reason="no line of its output matches: $expect"
      status=1
    elif [ "$status" -eq 124 ] || [ "$status" -eq 137 ]; then
      reason="it did not end within $within s"
    else
      reason="it exited with $status"
    fi
    if [ -z "$every" ] || [ "$((SECONDS + every))" -ge "$within" ]; then break; fi
    sleep "$every" > /dev/null 2>&1 9>&- &
    child=$!
    wait "$child"
  done
  echo "failed: $reason" >&2
  exit "$status"
}

main() {
  set -uo pipefail
  # bash ends every `read` after TMOUT seconds, and hardened systems export it.
  unset TMOUT 2> /dev/null
  local -A count=() login=()
  local name='' address='' ssh='' filled='' attached='' what machine
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  what=${1:-show} machine=${2:-}
  # An unknown word, such as --dry-run, could be meant to prevent the command.
  if [ "$#" -gt 2 ] || [[ $machine == -* ]]; then echo "stop: expected a command and at most the name of a machine, found: $*" >&2; exit 64; fi
  commands
  case $what in
    list | show) ;;
    *) echo "stop: this step has no command $what" >&2; exit 64 ;;
  esac
}

# The last line: a file that arrived in part does nothing.
main "$@"; exit
