#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/etcd
title 'Verify that all etcd members hold the same data'

precondition on=etcd-new-2 expect='3 members, all voting and started' within=60 every=5 note='All members are started voters' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
COMMAND

run on=etcd-new-2 expect='the key is gone' within=120 note='Delete the key that this plan wrote' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
if message=$(etcdctl rm --recursive '/replank' 2>&1); then echo 'the key is gone'; exit 0; fi
case $message in *'Key not found'* | *'100'*) echo 'the key is gone' ;; *) echo "$message" >&2; exit 1 ;; esac
COMMAND

verify on=etcd-new-2 expect='3 members, the same' within=600 every=2 note='All members have the same keys' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
folder=$(mktemp -d)
trap 'rm -rf -- "$folder"' EXIT
# One key a line: what it is called, what it holds, and when it was written. A quote inside a value has a backslash before it.
keys() {
  curl --globoff --silent --show-error --fail --max-time 60 "$1/v2/keys/?recursive=true&sorted=true" |
    sed -e 's/,"expiration":"[^"]*","ttl":[0-9]*//g' -e 's/{"key":/\n&/g' | sed -n '/"value":/{ s/,"createdIndex":.*//; p; }' | sort
}
asked=0
while read -r url; do
  asked=$((asked + 1))
  keys "$url" > "$folder/$asked"
done <<'MEMBERS'
http://10.17.33.21:4012
http://10.17.33.22:4012
http://10.17.33.23:4012
http://10.17.33.21:4012
http://10.17.33.22:4012
MEMBERS
for last in $(seq 3 "$asked"); do
  first=$((last - 3 + 1))
  # What was written after the first was asked may be missing there.
  known=$(sed 's/.*"modifiedIndex"://' "$folder/$first" | sort -n | tail -n 1)
  awk -v known="$known" '{ written = $0; sub(/.*"modifiedIndex":/, "", written) } written + 0 <= known + 0' "$folder/$last" > "$folder/rested"
  test -s "$folder/rested" || { echo 'no key has rested' >&2; exit 1; }
  for other in $(seq "$first" $((last - 1))); do
    missing=$(comm -23 "$folder/rested" "$folder/$other" | cut -c 1-200 | sed -n 1,5p)
    if [ -n "$missing" ]; then printf 'not the same at every member:\n%s\n' "$missing" >&2; exit 1; fi
  done
done
echo "3 members, the same $(grep -c . "$folder/rested") keys"
COMMAND

rollback on=workstation within=120 <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
