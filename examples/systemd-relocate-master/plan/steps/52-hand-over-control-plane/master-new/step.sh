#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 52-hand-over-control-plane/master-new
title 'Hand the API over from master-old to master-new'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'

precondition on=workstation expect='the old API serves|begun before' within=60 every=5 note='The old API server responds, or this step was started before' \
  <<'COMMAND'
set -euo pipefail
if [ "$(curl --globoff --silent --show-error --fail --max-time 20 --write-out '\n' http://10.17.33.30:8080/healthz 2>/dev/null || true)" = ok ]; then echo 'the old API serves'; exit 0; fi
# The file of kube-controller is the first that is put aside.
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.30 "test -e '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new.kube-controller.service'" </dev/null || {
  echo 'the old API does not serve, and nothing has been put aside on master-old: find out why, this step has not begun' >&2
  exit 1
}
echo 'begun before'
COMMAND
precondition on=master-new expect='^ready$' within=180 every=5 note='The new control plane is installed and can reach etcd' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-apiserver.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-apiserver.service ]; then :; else echo '/etc/systemd/system/kube-apiserver.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-controller.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-controller.service ]; then :; else echo '/etc/systemd/system/kube-controller.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-scheduler.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-scheduler.service ]; then :; else echo '/etc/systemd/system/kube-scheduler.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-proxy.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-proxy.service ]; then :; else echo '/etc/systemd/system/kube-proxy.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/flanneld.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/flanneld.service ]; then :; else echo '/etc/systemd/system/flanneld.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.31:4012/version || { echo 'cannot reach domeosEtcd0' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.32:4012/version || { echo 'cannot reach domeosEtcd1' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.33:4012/version || { echo 'cannot reach domeosEtcd2' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.21:4012/version || { echo 'cannot reach domeosEtcd3' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.22:4012/version || { echo 'cannot reach domeosEtcd4' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.23:4012/version || { echo 'cannot reach domeosEtcd5' >&2; exit 1; }
echo 'ready'
COMMAND

run on=master-old expect='writes no more' within=600 note='Stop the control plane on master-old for good: the controllers first, the API server last' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
stands_where_known() {
  systemctl cat "$1" >/dev/null 2>&1 || return 0
  file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
  case $file in
    "/etc/systemd/system/$1.service" | "/usr/local/lib/systemd/system/$1.service" | "/usr/lib/systemd/system/$1.service" | "/lib/systemd/system/$1.service") ;;
    *) echo "$1 has its file at '$file', from where the plan cannot put it aside: move it to /etc/systemd/system/$1.service" >&2; exit 1 ;;
  esac
}
stands_where_known kube-controller
stands_where_known kube-scheduler
stands_where_known kube-apiserver
stands_where_known kube-proxy
stands_where_known flanneld

install -d -m 0700 /var/backups/replank/relocate-master
retire() {
  local file
  if systemctl cat "$1" >/dev/null 2>&1; then
    file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
    if [ "$(systemctl is-enabled "$1" 2>/dev/null || true)" = enabled ]; then touch '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.enabled"; fi
    systemctl disable "$1" 2>/dev/null || true
    timeout 90 systemctl stop --job-mode=ignore-dependencies "$1"
    printf '%s\n' "$file" > '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.path"
    cp -a "$file" '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service.part"
    mv -f '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service.part" '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service"
    rm -f "$file"
    systemctl daemon-reload
  fi
  for _ in $(seq 15); do
    systemctl is-active --quiet "$1" || break
    sleep 2
  done
  if systemctl is-active --quiet "$1"; then echo "$1 still runs" >&2; exit 1; fi
}
retire kube-controller
retire kube-scheduler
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
# Both serve others on this machine as well: without flannel docker would not start at the next boot.
for unit in kube-proxy flanneld; do
  needing=$(needed_by "$unit")
  if [ -n "$needing" ]; then echo "$unit stays, and goes on: ${needing//$'\n'/, } would not start without it"; else retire "$unit"; fi
done
# Last: from here on nobody answers.
retire kube-apiserver
if ss -ltn 'sport = :8080' | sed 1d | grep -q .; then echo 'something still listens on port 8080' >&2; exit 1; fi
echo 'master-old writes no more'
COMMAND
run on=master-new expect='the API server is ready' within=300 \
  note='Start the API server and flannel on master-new, but not the controller manager and the scheduler' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl daemon-reload
systemctl enable flanneld
systemctl start --no-block flanneld
systemctl enable kube-apiserver
systemctl start --no-block kube-apiserver
for _ in $(seq 120); do
  if [ "$(curl --globoff --silent --max-time 2 http://10.17.33.20:8080/healthz || true)" = ok ]; then echo 'the API server is ready'; exit 0; fi
  sleep 1
done
journalctl --no-pager -u kube-apiserver -n 40 >&2 || true
echo 'not ready within two minutes' >&2
exit 1
COMMAND
run on=master-new within=120 note='Start kube-proxy' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl enable kube-proxy
timeout 90 systemctl start kube-proxy
COMMAND

verify on=workstation expect='one API server' within=120 every=5 note='The new API server lists every node, and the old one does not respond any more' \
  <<'COMMAND'
set -euo pipefail
export LC_ALL=C
names=$(timeout 60 kubectl --server=http://10.17.33.20:8080 get nodes --no-headers | awk '{ print $1 }' | sort)
diff <(printf '%s\n' "$names") - <<'NODES'
l-33-39
l-33-40
l-33-41
NODES
if curl --globoff --silent --max-time 5 --output /dev/null http://10.17.33.30:8080/healthz; then echo 'the old API server still answers' >&2; exit 1; fi
echo 'one API server, 3 nodes'
COMMAND
verify on=workstation expect='no controller runs' within=60 note='The controller manager and the scheduler are stopped on both machines' <<'COMMAND'
set -euo pipefail
for reach in 'ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.30' 'ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20'; do
  for unit in kube-controller kube-scheduler; do
    state=$($reach "systemctl is-active $unit || true" </dev/null || true)
    case $state in
      inactive | failed | unknown) ;;
      '') echo "no answer about $unit from ${reach##*@}" >&2; exit 1 ;;
      *) echo "$unit at ${reach##*@} is $state" >&2; exit 1 ;;
    esac
  done
done
echo 'no controller runs'
COMMAND

rollback on=master-new within=300 note='Stop the new API server' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
for unit in kube-proxy flanneld kube-apiserver; do
  systemctl disable "$unit" 2>/dev/null || true
  # What requires it, as docker may flannel, goes on.
  timeout 90 systemctl stop --job-mode=ignore-dependencies "$unit"
done
if ss -ltn 'sport = :8080' | sed 1d | grep -q .; then echo 'something still listens on port 8080' >&2; exit 1; fi
COMMAND
rollback on=master-old expect='the old control plane serves' within=600 note='Restore the old control plane' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
bring_back() {
  local file
  if [ -e '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service" ]; then
    file=$(cat '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.path")
    cp -a '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service" "$file.replank-new"
    mv -f "$file.replank-new" "$file"
  fi
  systemctl daemon-reload
  if systemctl cat "$1" >/dev/null 2>&1; then
    if [ -e '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.enabled" ]; then
      systemctl enable "$1"
      rm -f '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.enabled"
    fi
    timeout 90 systemctl start --job-mode=ignore-dependencies "$1"
  fi
}
bring_back kube-apiserver
for _ in $(seq 60); do
  if [ "$(curl --globoff --silent --max-time 2 http://10.17.33.30:8080/healthz || true)" = ok ]; then break; fi
  sleep 2
done
[ "$(curl --globoff --silent --max-time 5 http://10.17.33.30:8080/healthz || true)" = ok ] || { echo 'the old API server does not come back' >&2; exit 1; }
bring_back kube-proxy
bring_back flanneld
bring_back kube-controller
bring_back kube-scheduler
for unit in kube-controller kube-scheduler kube-apiserver kube-proxy flanneld; do
  file='/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$unit.service"
  if [ -e "$file" ]; then mv -f "$file" "$file".brought-back; fi
done
echo 'the old control plane serves'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
