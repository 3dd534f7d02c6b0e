#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 65-repoint-clients/workstation
title 'Point the kubeconfig of the workstation at http://10.17.33.20:8080'

precondition on=workstation within=60 every=5 note='The API is available at the new address' \
  -- api_assert_ready http://10.17.33.20:8080

run on=workstation within=120 note='Back up the kubeconfig, and change the server address in it' \
  -- kubeconfig_repoint http://10.17.33.20:8080

verify on=workstation within=90 every=5 note='The kubeconfig has the new address, and the API responds through it' \
  -- kubeconfig_assert_works http://10.17.33.20:8080

rollback on=workstation within=120 note='Restore the previous server address' \
  -- kubeconfig_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
