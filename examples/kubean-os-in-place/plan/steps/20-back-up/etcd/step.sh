#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/etcd
title 'Back up etcd'

precondition on=centos-master1 expect='members, all voting and started' within=60 every=5 \
  note='The members are those of the spec, and all are healthy voters' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.11' | grep -q . || { echo 'stop: this machine is not centos-master1 (10.6.1.11)' >&2; exit 1; }
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.12:2379,https://10.6.1.13:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.6.1.11:2380 https://10.6.1.12:2380 https://10.6.1.13:2380' -v known='' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND

run on=centos-master1 expect='TOTAL KEYS' within=600 note='Take the snapshot and verify it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.11' | grep -q . || { echo 'stop: this machine is not centos-master1 (10.6.1.11)' >&2; exit 1; }
install -d -m 0700 /var/backups/replank/centos-to-ubuntu
file=/var/backups/replank/centos-to-ubuntu/etcd-$(date -u +%Y%m%dT%H%M%SZ).db
env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379' snapshot save "$file"
chmod 0600 "$file"
if [ -x /usr/local/bin/etcdutl ]; then
  /usr/local/bin/etcdutl snapshot status "$file" -w table
else
  ETCDCTL_API=3 /usr/local/bin/etcdctl snapshot status "$file" -w table
fi
ln -sfn "$file" /var/backups/replank/centos-to-ubuntu/etcd-latest.db
COMMAND
run on=workstation within=600 note='Copy it to the workstation' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.11 'cat /var/backups/replank/centos-to-ubuntu/etcd-latest.db' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/etcd-latest.db.part"
mv "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/etcd-latest.db.part" "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/etcd-latest.db"
COMMAND

verify on=workstation expect='both copies: [0-9a-f]{64}' within=300 note='Both copies are identical' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.11 'sha256sum /var/backups/replank/centos-to-ubuntu/etcd-latest.db' </dev/null | cut -d ' ' -f 1)
ours=$(sha256sum < "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/etcd-latest.db" | cut -d ' ' -f 1)
[ "$theirs" = "$ours" ]
echo "both copies: $ours"
COMMAND

rollback on=workstation within=120 note='The cluster was not changed; the copies may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
