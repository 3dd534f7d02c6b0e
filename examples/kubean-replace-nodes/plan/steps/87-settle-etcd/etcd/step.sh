#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/etcd
title 'Verify that all etcd members hold the same data'

precondition on=etcd-3 expect='3 members, all voting and started' within=60 every=5 note='The members are those of the target, and all are healthy voters' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.23' | grep -q . || { echo 'stop: this machine is not etcd-3 (10.8.0.23)' >&2; exit 1; }
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
etcdctl endpoint health
COMMAND

run on=etcd-3 within=120 note='Show the status of every member' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
etcdctl endpoint status -w table
COMMAND

verify on=etcd-3 expect='3 members, 1 hash' within=120 every=5 note='All hashes at the same revision are equal, and there is no alarm' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
alarms=$(etcdctl alarm list)
[ -z "$alarms" ] || { echo "$alarms" >&2; exit 1; }
revision=$(etcdctl endpoint status -w fields |
  awk -F' : ' '/^"Revision"/ { if (!least || $2 < least) least = $2 } END { print least }')
etcdctl endpoint hashkv --rev="$revision" |
  awk -F', ' '{ print; seen[$2] = 1; n++ } END { for (hash in seen) hashes++; print n + 0, "members,", hashes + 0, "hash"; exit n != 3 || hashes != 1 }'
COMMAND

rollback on=workstation within=120 note='Nothing was changed' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
