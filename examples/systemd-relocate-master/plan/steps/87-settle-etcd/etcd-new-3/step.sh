#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/etcd-new-3
title 'Write the final etcd unit on etcd-new-3'

precondition on=etcd-new-1 within=120 every=5 note='The member is registered with the name and address that the new unit has' \
  -- etcd_assert_registered etcd-new-1,etcd-new-2,etcd-new-3 domeosEtcd5=http://10.17.33.23:4010
precondition on=etcd-new-3 within=120 note='Its data is in the directory that the new unit uses' \
  -- etcd_service_assert_replaceable
precondition on=etcd-new-1 within=120 every=5 note='The member is registered with the client address that the new unit has' \
  -- etcd2_assert_client_url etcd-new-3 etcd-new-1,etcd-new-2,etcd-new-3

run on=etcd-new-3 within=120 note='Back up the current unit' \
  -- etcd_service_backup_unit
run on=workstation within=120 note='Copy etcd.service to etcd-new-3' \
  -- install_file etcd.service etcd-new-3 /etc/systemd/system/etcd.service root:root 0644
run on=etcd-new-3 within=120 note='Reload systemd and enable the new unit; nothing restarts' \
  -- etcd_service_enable_unit

verify on=etcd-new-3 within=120 note='The new unit is in place, and etcd keeps running' \
  -- etcd_service_assert_unit

rollback on=etcd-new-3 within=120 note='Restore the previous unit; nothing restarts' \
  -- etcd_service_restore_unit
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
