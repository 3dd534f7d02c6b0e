#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/4. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/phy-5
title 'Write the final etcd unit on phy-5'

precondition on=phy-1 within=120 every=5 note='The member is registered with the name and address that the new unit has' \
  -- etcd_assert_registered phy-1,phy-2,phy-3,phy-4,phy-5 phy-5=http://10.20.0.25:2380
precondition on=phy-5 within=120 note='Its data is in the directory that the new unit uses' \
  -- etcd_service_assert_replaceable

run on=phy-5 within=120 note='Back up the current unit' \
  -- etcd_service_backup_unit
run on=workstation within=120 note='Copy etcd.service to phy-5' \
  -- install_file etcd.service phy-5 /etc/systemd/system/etcd.service root:root 0644
run on=phy-5 within=120 note='Reload systemd and enable the new unit; nothing restarts' \
  -- etcd_service_enable_unit

verify on=phy-5 within=120 note='The new unit is in place, and etcd keeps running' \
  -- etcd_service_assert_unit

rollback on=phy-5 within=120 note='Restore the previous unit; nothing restarts' \
  -- etcd_service_restore_unit
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
