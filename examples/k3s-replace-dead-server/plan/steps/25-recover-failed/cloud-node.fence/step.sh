#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 25-recover-failed/cloud-node.fence
title 'Make sure that cloud-node is off and stays off'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'
setting PLAN_API_SERVER https://192.168.0.244:6443

precondition on=workstation within=60 every=5 note='The API is available without cloud-node' \
  -- api_assert_ready https://192.168.0.244:6443

run on=workstation within=14460 note='Switch the machine off now and confirm that; this command waits for your confirmation, for up to four hours' \
  -- fence_wait_for_confirmation cloud-node

verify on=workstation within=120 every=10 note='Nothing responds at its address' \
  -- fence_assert_silent cloud-node

rollback on=workstation within=120 note='Withdraw the confirmation' \
  -- fence_withdraw cloud-node
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
