#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/node-4
title 'Write the final etcd unit on node-4'

precondition on=node-1 within=120 every=5 note='The member is registered with the name and address that the new unit has' \
  -- etcd_assert_registered node-1,node-2,node-4 node-4=https://192.168.40.14:2380
precondition on=node-4 within=120 note='Its data is in the directory that the new unit uses' \
  -- etcd_service_assert_replaceable

run on=node-4 within=120 note='Back up the current unit' \
  -- etcd_service_backup_unit
run on=workstation within=120 note='Copy etcd.service to node-4' \
  -- install_file etcd.service node-4 /etc/systemd/system/etcd.service root:root 0644
run on=node-4 within=120 note='Reload systemd and enable the new unit; nothing restarts' \
  -- etcd_service_enable_unit

verify on=node-4 within=120 note='The new unit is in place, and etcd keeps running' \
  -- etcd_service_assert_unit

rollback on=node-4 within=120 note='Restore the previous unit; nothing restarts' \
  -- etcd_service_restore_unit
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
