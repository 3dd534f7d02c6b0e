#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 65-repoint-clients/l-33-41
title 'Point l-33-41 to the new addresses'

precondition on=workstation expect='^ok' within=60 every=5 note='The API responds' <<'COMMAND'
set -euo pipefail
curl --globoff --silent --show-error --fail --max-time 20 --write-out '\n' http://10.17.33.20:8080/healthz
COMMAND

run on=workstation expect='^repointed: the one node$' within=510 \
  note='On each node, 10 at a time: back up, change, restart and check; a node that fails is restored' <<'COMMAND'
set -euo pipefail
script=steps/65-repoint-clients/l-33-41/repoint-node.sh
results=$(mktemp -d)
trap 'rm -rf -- "$results"' EXIT
one() {
  name=$1
  shift
  if timeout 450 "$@" bash -s -- apply < "$script" > "$results/$name" 2>&1; then :; else touch "$results/.failed"; fi
  echo "$name: $(tail -n 1 "$results/$name")"
}
export -f one
export script results
xargs -P 10 -L 1 bash -c 'one "$@"' one <<'NODES'
l-33-41 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.41
NODES
if [ -e "$results/.failed" ]; then
  echo 'not all nodes were repointed; what they said:' >&2
  grep -H . "$results"/* >&2
  exit 1
fi
echo 'repointed: the one node'
COMMAND

verify on=workstation expect='reported: the one node' within=600 note='Each of these nodes reports to the API server' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
reports() {
  timeout 60 kubectl --server=http://10.17.33.20:8080 get nodes -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.status.conditions[?(@.type=="Ready")].status}{" "}{.status.conditions[?(@.type=="Ready")].lastHeartbeatTime}{"\n"}{end}' | sort
}
wanted=$(printf '%s\n' 'l-33-41')
before=$(reports)
missing=$wanted
for _ in $(seq 40); do
  sleep 5
  now=$(reports) || continue
  # A report is news if it is not the one of before, word for word.
  heard=$(comm -13 <(printf '%s\n' "$before") <(printf '%s\n' "$now") | awk '$2 == "True" { print $1 }' | sort)
  missing=$(comm -23 <(printf '%s\n' "$missing" | sort) <(printf '%s\n' "$heard"))
  if [ -z "$missing" ]; then echo 'reported: the one node'; exit 0; fi
done
printf 'not reported within three minutes:\n%s\n' "$missing" >&2
exit 1
COMMAND

rollback on=workstation expect='^as before: the one node$' within=510 note='Restore the backup on each node' <<'COMMAND'
set -euo pipefail
script=steps/65-repoint-clients/l-33-41/repoint-node.sh
results=$(mktemp -d)
trap 'rm -rf -- "$results"' EXIT
one() {
  name=$1
  shift
  if timeout 450 "$@" bash -s -- undo < "$script" > "$results/$name" 2>&1; then :; else touch "$results/.failed"; fi
  echo "$name: $(tail -n 1 "$results/$name")"
}
export -f one
export script results
xargs -P 10 -L 1 bash -c 'one "$@"' one <<'NODES'
l-33-41 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.41
NODES
if [ -e "$results/.failed" ]; then grep -H . "$results"/* >&2; exit 1; fi
echo 'as before: the one node'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
