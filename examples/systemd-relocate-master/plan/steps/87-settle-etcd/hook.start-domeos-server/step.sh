#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/hooks/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/hook.start-domeos-server
title 'Start DomeOS Server; in its console set API server and etcd, then delete and add the watcher'

run on=workstation within=120 <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -n root@10.17.33.39 'docker start domeos-server'
COMMAND

verify on=workstation expect=10.17.33.20:8080 within=3600 every=30 <<'COMMAND'
set -euo pipefail
curl --silent --max-time 10 'http://10.17.33.20:8080/api/v1/pods?labelSelector=app%3Dwatcher' | grep -om1 '10.17.33.20:8080'
COMMAND

rollback on=workstation within=120 <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -n root@10.17.33.39 'docker stop domeos-server'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
