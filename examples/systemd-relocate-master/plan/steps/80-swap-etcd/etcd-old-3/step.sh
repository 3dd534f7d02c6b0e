#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/etcd/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 80-swap-etcd/etcd-old-3
title 'Remove etcd-old-3 from etcd'
asks 'This step cannot be rolled back. A removed member cannot come back with its old ID and data. To get etcd-old-3 back, add it as a new member: swap '\
'source and target in the spec, and compile a new plan.'

precondition on=etcd-new-1 expect='3 other members, all voting and started' within=60 every=5 note='All other members are voters and respond' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk -v own='peerURLs=http://10.17.33.33:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) next }
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
curl --globoff --silent --fail --max-time 5 --output /dev/null 'http://10.17.33.21:4012/v2/stats/self' || { echo 'domeosEtcd3 does not answer' >&2; exit 1; }
curl --globoff --silent --fail --max-time 5 --output /dev/null 'http://10.17.33.22:4012/v2/stats/self' || { echo 'domeosEtcd4 does not answer' >&2; exit 1; }
curl --globoff --silent --fail --max-time 5 --output /dev/null 'http://10.17.33.23:4012/v2/stats/self' || { echo 'domeosEtcd5 does not answer' >&2; exit 1; }
COMMAND

run on=etcd-new-1 within=600 note='Save all keys before the change' <<'COMMAND'
set -euo pipefail
install -d -m 0700 /var/backups/replank/relocate-master
file=/var/backups/replank/relocate-master/etcd-before-80-swap-etcd.etcd-old-3.json
(umask 077; curl --globoff --silent --show-error --fail --max-time 300 'http://10.17.33.21:4012/v2/keys/?recursive=true&sorted=true&quorum=true' > "$file.part")
test -s "$file.part"
mv -f "$file.part" "$file"
COMMAND
run on=etcd-old-3 expect='the leader is' within=900 note='Restart it if it is the leader, so that another member becomes leader' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
for _ in $(seq 6); do
  leader=
for url in 'http://10.17.33.33:4012' 'http://10.17.33.21:4012' 'http://10.17.33.22:4012' 'http://10.17.33.23:4012'; do
  case $(curl --globoff --silent --max-time 5 "$url/v2/stats/self" || true) in *'"state":"StateLeader"'*) leader=$url ;; esac
done
  if [ -n "$leader" ] && [ "$leader" != 'http://10.17.33.33:4012' ]; then echo "the leader is $leader"; exit 0; fi
  if [ -z "$leader" ] && ! systemctl is-active --quiet etcd; then sleep 5; continue; fi
  if [ -n "$leader" ]; then
    before=$(systemctl show -p ExecMainStartTimestampMonotonic etcd)
systemctl restart --no-block etcd
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic etcd)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic etcd)" != "$before" ] || { echo 'etcd was not restarted within two minutes' >&2; exit 1; }
  fi
  sleep 5
done
echo 'domeosEtcd2 still leads' >&2
exit 1
COMMAND
run on=etcd-new-1 expect='is no member' within=600 note='Remove the member' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.33:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
  if [ -z "$id" ]; then echo 'domeosEtcd2 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND
run on=etcd-new-1 expect='3 members, all voting and started' within=120 every=5 note='The other members work without it and accept writes' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
health=$(etcdctl cluster-health || true)
grep -qx 'cluster is healthy' <<< "$health" || { echo "$health" >&2; exit 1; }
echo 'the cluster is healthy'
etcdctl set '/replank/relocate-master' '80-swap-etcd/etcd-old-3'
COMMAND
run on=etcd-old-3 expect='etcd is gone from here' within=180 note='Make sure that it cannot start again' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.33:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
if [ -n "$id" ]; then echo 'it is still a member: nothing is deleted' >&2; exit 1; fi
kept=/var/backups/replank/relocate-master
install -d -m 0700 "$kept"
if systemctl cat etcd >/dev/null 2>&1; then
  unit=$(systemctl show -p FragmentPath etcd | cut -d = -f 2-)
  systemctl disable --now etcd || systemctl stop etcd
  mv --backup=numbered "$unit" "$kept/etcd.service.removed-by-replank"
fi
for folder in /etc /run /usr/local/lib /usr/lib /lib; do
  if [ -d "$folder/systemd/system/etcd.service.d" ]; then
    mv -T --backup=numbered "$folder/systemd/system/etcd.service.d" "$kept/etcd.service.d.removed-by-replank"
  fi
done
systemctl daemon-reload
while IFS= read -r open; do
  path=$(readlink "$open" || true)
  if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then
    echo "another process keeps its data in /var/lib/etcd, and nothing is touched there: $(tr '\0' ' ' < "/proc/$(cut -d / -f 3 <<< "$open")/cmdline" | cut -c 1-200)" >&2
    exit 1
  fi
done <<< "$(find /proc/[0-9]*/fd \( -lname '*/member/wal/*' -o -lname '*/member/snap/db' \) 2>/dev/null || true)"
rm -rf -- '/var/lib/etcd/member'
echo 'etcd is gone from here'
COMMAND

verify on=etcd-new-1 expect='3 members, all voting and started' within=120 every=5 note='The other members are healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
health=$(etcdctl cluster-health || true)
grep -qx 'cluster is healthy' <<< "$health" || { echo "$health" >&2; exit 1; }
echo 'the cluster is healthy'
COMMAND
verify on=etcd-new-1 expect='^80-swap-etcd/etcd-old-3$' within=60 every=5 note='The cluster accepts writes' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl set '/replank/relocate-master' '80-swap-etcd/etcd-old-3'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
