#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/worker-2
title 'Clean up worker-2'
asks 'This step cannot be rolled back. worker-2 can join again only as a new machine.'

precondition on=workstation expect='nodes called worker-2: 0' within=60 every=5 note='The Node object is gone' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-2' <<< "$nodes" || true)
echo "nodes called worker-2: $found"
[ "$found" = 0 ]
COMMAND

run on=workstation expect='is off' within=120 note='It is still off' <<'COMMAND'
set -euo pipefail
# All ports at once: each that is silent takes five seconds.
answering=$(for port in 22 10250 6443 2379 2380; do (if timeout 5 bash -c ": </dev/tcp/10.8.0.32/$port" 2>/dev/null; then echo "$port"; fi) & done; wait)
if [ -n "$answering" ]; then echo "10.8.0.32 answers at port ${answering//$'\n'/, }: it runs, and must be off" >&2; exit 1; fi
if command -v ping > /dev/null && ping -c 2 -W 2 '10.8.0.32' > /dev/null 2>&1; then echo '10.8.0.32 answers a ping: it must be off, or nobody else may have its address' >&2; exit 1; fi
echo 'worker-2 is off; wipe its disk before it is used again'
COMMAND

verify on=workstation expect='nodes called worker-2: 0' within=60 every=5 note='The cluster has no node of this name' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-2' <<< "$nodes" || true)
echo "nodes called worker-2: $found"
[ "$found" = 0 ]
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
