#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/master-4
title 'Check master-4'
setting PLAN_API_SERVER https://10.40.0.12:6443

check on=workstation within=120 note='It has host_vars, if its model has some' \
  -- kubespray_check_host_variables master-4

precondition on=master-4 within=120 note='The machine has the address from the spec' \
  -- assert_host master-4

run on=master-4 within=120 note='Record the settings that kubespray will change when it joins; nothing is changed now' \
  -- kubespray_save_host_settings

verify on=workstation within=60 every=5 note='The cluster has no node with its name or address' \
  -- node_assert_unknown master-4
verify on=master-4 within=120 note='The machine has Python, and enough disk space' \
  -- kubespray_assert_requirements
verify on=master-4 within=120 note='The machine has no leftovers of another cluster' \
  -- kubespray_assert_no_cluster
verify on=workstation within=30 note='The clocks of master-4 and the workstation differ by at most 2 s' \
  -- assert_clock master-4
verify on=workstation within=301 note='Ansible logs in to master-4 with the lines of `trial.diff`, and becomes root; the inventory is not changed' \
  -- kubespray_try_machine

rollback on=workstation within=120 note='Nothing was changed' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
