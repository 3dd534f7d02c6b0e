#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/etcd/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/etcd-new-2
title 'Write the final etcd unit on etcd-new-2'

precondition on=etcd-new-1 expect='as described' within=120 every=5 note='The member is registered with the name and addresses that the new unit has' \
  <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk '
  { line = $0 " " }
  index(line, " peerURLs=http://10.17.33.22:4010 ") { found = index(line, " name=domeosEtcd4 ") && index(line, " clientURLs=http://10.17.33.22:4012 "); print }
  END { print (found ? "as described" : "the member is registered otherwise"); exit !found }'
COMMAND
precondition on=etcd-new-2 expect='its data lies in' within=120 note='Its data is in the directory that the new unit uses' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
# A file that is closed meanwhile is no failure.
{ find "/proc/$pid/fd" -lname '/var/lib/etcd/member/*' 2>/dev/null || true; } | grep -q .
owner=$(stat -c %U '/var/lib/etcd/member')
[ "$owner" = root ] || { echo "its data belongs to $owner, and the new unit runs as root" >&2; exit 1; }
dropins=$(systemctl show -p DropInPaths etcd | cut -d = -f 2-)
[ -z "$dropins" ] || { echo "these would go on changing the new unit: $dropins" >&2; exit 1; }
echo 'its data lies in /var/lib/etcd'
COMMAND

run on=etcd-new-2 within=120 note='Back up the current unit' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
install -d -m 0700 /var/backups/replank/relocate-master
kept=/var/backups/replank/relocate-master/etcd.service
if [ ! -e "$kept" ]; then
  cp "$(systemctl show -p FragmentPath etcd | cut -d = -f 2-)" "$kept.part"
  mv "$kept.part" "$kept"
fi
COMMAND
run on=workstation within=120 note='Copy etcd.service to etcd-new-2' \
  -- install_file etcd.service etcd-new-2 /etc/systemd/system/etcd.service root:root 0644
run on=etcd-new-2 within=120 note='Reload systemd and enable the new unit; nothing restarts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
systemctl daemon-reload
systemctl reenable etcd
COMMAND

verify on=etcd-new-2 expect='told that the cluster exists' within=120 note='The new unit is in place, and etcd keeps running' <<'COMMAND'
set -euo pipefail
grep -q -- '--initial-cluster-state existing' "$(systemctl show -p FragmentPath etcd | cut -d = -f 2-)"
systemctl is-enabled --quiet etcd
systemctl is-active --quiet etcd
echo 'enabled, active, and told that the cluster exists'
COMMAND

rollback on=etcd-new-2 within=120 <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
kept=/var/backups/replank/relocate-master/etcd.service
if [ ! -e "$kept" ]; then echo 'nothing to bring back: the unit was not touched'; exit 0; fi
install -m 0644 "$kept" /etc/systemd/system/etcd.service
systemctl daemon-reload
mv -f "$kept" "$kept".brought-back
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
