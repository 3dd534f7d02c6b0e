#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 65-repoint-clients/l-33-41
title 'Point l-33-41 to the new addresses'
setting PLAN_API_SERVER http://10.17.33.20:8080

precondition on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready http://10.17.33.20:8080

run on=workstation within=510 \
  note='On each node, 10 at a time: back up the settings, change the addresses, restart the services and check them; a node that fails is restored' \
  -- binaries_repoint_nodes apply 10

verify on=workstation within=600 note='Each of these nodes reports to the API server' \
  -- binaries_wait_for_reports machines status

rollback on=workstation within=510 note='Restore the backup on each node' \
  -- binaries_repoint_nodes undo 10
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
