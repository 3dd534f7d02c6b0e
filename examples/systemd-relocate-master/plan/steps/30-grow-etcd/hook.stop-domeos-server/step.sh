#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/hooks/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/hook.stop-domeos-server
title 'Stop DomeOS Server, which writes to the API on its own'

run on=workstation within=120 <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -n root@10.17.33.39 'docker stop domeos-server'
COMMAND

verify on=workstation expect='^0$' within=120 <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -n root@10.17.33.39 'docker ps --format {{.Names}} | grep -c domeos-server || true'
COMMAND

rollback on=workstation within=120 <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -n root@10.17.33.39 'docker start domeos-server'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
