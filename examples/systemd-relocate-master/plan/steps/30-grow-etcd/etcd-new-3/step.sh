#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/etcd/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/etcd-new-3
title 'Add etcd-new-3 to etcd'

precondition on=etcd-new-1 expect='5 other members, all voting and started' within=60 every=5 note='No other membership change is in progress' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012' "$@"; }
etcdctl member list | awk -v own='peerURLs=http://10.17.33.23:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) next }
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 5 }'
COMMAND
precondition on=etcd-new-3 expect='is empty|begun before' within=120 note='The data directory is empty' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.23' | grep -q . || { echo 'stop: this machine is not etcd-new-3 (10.17.33.23)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 30-grow-etcd/etcd-new-3\.$' /etc/systemd/system/etcd.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/etcd.service ]; then
  # Whoever comes back soon after an interruption finds it still starting.
  case $(systemctl is-active etcd || true) in
    active | activating) echo 'etcd runs here: this step was begun before'; exit 0 ;;
  esac
fi
found=$(find '/var/lib/etcd' -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank' 2>/dev/null || true)
if [ -n "$found" ]; then echo "not empty: $found" >&2; exit 1; fi
test -x /usr/sbin/domeos/etcd/current/etcd
echo 'the data directory is empty'
COMMAND
precondition on=etcd-new-3 expect='reaches all' within=120 note='It can reach the peer port of every member' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.23' | grep -q . || { echo 'stop: this machine is not etcd-new-3 (10.17.33.23)' >&2; exit 1; }
while read -r name host port; do
  timeout 5 bash -c ": </dev/tcp/$host/$port" || { echo "cannot reach $name at $host:$port" >&2; exit 1; }
done <<'MEMBERS'
etcd-old-1 10.17.33.31 4010
etcd-old-2 10.17.33.32 4010
etcd-old-3 10.17.33.33 4010
etcd-new-1 10.17.33.21 4010
etcd-new-2 10.17.33.22 4010
MEMBERS
echo 'reaches all'
COMMAND

run on=etcd-new-3 within=120 note='Create the data directory' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.23' | grep -q . || { echo 'stop: this machine is not etcd-new-3 (10.17.33.23)' >&2; exit 1; }
install -d -o root -g "$(id -gn root)" -m 0700 '/var/lib/etcd'
COMMAND
run on=workstation within=120 note='Copy etcd.service to etcd-new-3' \
  -- install_file etcd.service etcd-new-3 /etc/systemd/system/etcd.service root:root 0644
run on=etcd-new-1 expect='is registered' within=600 note='Register the new member with the cluster' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.23:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
  if [ -n "$id" ]; then echo 'domeosEtcd5 is registered'; exit 0; fi
  if message=$(etcdctl member add 'domeosEtcd5' 'http://10.17.33.23:4010' 2>&1); then continue; fi
  case $message in
    # A member counts as connected five seconds after the last change; until then etcd refuses the next one, and its client calls the cluster unavailable.
    *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not registered within a minute' >&2
exit 1
COMMAND
run on=etcd-new-3 expect='etcd is active' within=180 note='Start it at once: until it runs, it counts as a voter that is down' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.23' | grep -q . || { echo 'stop: this machine is not etcd-new-3 (10.17.33.23)' >&2; exit 1; }
systemctl daemon-reload
systemctl enable etcd
systemctl start --no-block etcd
for _ in $(seq 60); do
  if systemctl is-active --quiet etcd; then echo 'etcd is active'; exit 0; fi
  sleep 2
done
journalctl --no-pager -u etcd -n 30 >&2 || true
echo 'etcd did not become active within two minutes' >&2
exit 1
COMMAND

verify on=etcd-new-1 expect='6 members, all voting and started' within=120 every=5 note='An existing member lists it as a voter' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 6 }'
health=$(etcdctl cluster-health || true)
grep -qx 'cluster is healthy' <<< "$health" || { echo "$health" >&2; exit 1; }
echo 'the cluster is healthy'
COMMAND
verify on=etcd-new-1 expect='has the last write' within=240 every=5 note='The cluster accepts a write, and the new member has received it' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl set '/replank/relocate-master' '30-grow-etcd/etcd-new-3' > /dev/null
for _ in $(seq 30); do
  own=$(curl --globoff --silent --max-time 5 'http://10.17.33.23:4012/v2/keys/replank/relocate-master' || true)
  case $own in *'"value":"30-grow-etcd/etcd-new-3"'*) echo 'domeosEtcd5 has the last write'; exit 0 ;; esac
  sleep 2
done
echo 'domeosEtcd5 does not have the last write' >&2
exit 1
COMMAND

rollback on=etcd-new-1 expect='is no member' within=600 note='Remove the new member from the cluster' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.23:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
  if [ -z "$id" ]; then echo 'domeosEtcd5 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
exit 1
COMMAND
rollback on=etcd-new-1 expect='5 members, all voting and started' within=60 every=5 note='The members are the same as before this step' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 5 }'
etcdctl set '/replank/relocate-master' 'rolled back 30-grow-etcd/etcd-new-3'
COMMAND
rollback on=etcd-new-3 within=120 note='Remove what this step created on etcd-new-3' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.23' | grep -q . || { echo 'stop: this machine is not etcd-new-3 (10.17.33.23)' >&2; exit 1; }
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012' "$@"; }
id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.23:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
if [ -n "$id" ]; then echo 'it is still a member: nothing is deleted' >&2; exit 1; fi
if ! { grep -qs '^# Made by replank .* for step 30-grow-etcd/etcd-new-3\.$' /etc/systemd/system/etcd.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/etcd.service ]; }; then
  echo 'this step has started no etcd here: nothing is deleted'
  exit 0
fi
systemctl disable --now etcd
rm -rf -- '/var/lib/etcd/member'
rm -f /etc/systemd/system/etcd.service
systemctl daemon-reload
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
