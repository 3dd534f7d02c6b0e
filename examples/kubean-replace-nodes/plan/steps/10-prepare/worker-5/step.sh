#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/workers/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/worker-5
title 'Check worker-5'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=worker-5 within=120 note='The machine has the address from the spec' \
  -- assert_host worker-5

run on=worker-5 within=120 note='Record the settings that kubespray will change when it joins; nothing is changed now' \
  -- kubespray_save_host_settings

verify on=workstation within=60 every=5 note='The cluster has no node with its name or address' \
  -- node_assert_unknown worker-5
verify on=worker-5 within=120 note='The machine runs rocky-9' \
  -- kubespray_assert_system is rocky 9
verify on=worker-5 within=120 note='The machine has Python, and enough disk space' \
  -- kubespray_assert_requirements
verify on=worker-5 within=120 note='The machine has no leftovers of another cluster' \
  -- kubespray_assert_no_cluster
verify on=worker-5 within=120 note='The machine runs no nginx service' \
  -- kubespray_assert_no_nginx
verify on=workstation within=30 note='The clocks of worker-5 and the workstation differ by at most 2 s' \
  -- assert_clock worker-5

rollback on=workstation within=120 note='Nothing was changed' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
