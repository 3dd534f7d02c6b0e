#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/hooks/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/hook.back-up-tidb
title 'Back up TiDB'
asks 'This step cannot be rolled back. The spec defines no rollback for this hook.'

run on=workstation within=3600 <<'COMMAND'
set -euo pipefail
kubectl exec -n uap deployment/backup-ctl -- /tidb-ctl.sh backup-and-save
COMMAND

verify on=workstation expect=tidb-backup- within=120 <<'COMMAND'
set -euo pipefail
kubectl exec -n uap deployment/backup-ctl -- /tidb-ctl.sh ls-tar
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
