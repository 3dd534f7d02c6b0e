#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/etcd-new-3
title 'Add etcd-new-3 to etcd'

precondition on=etcd-new-1 within=60 every=5 note='All members are healthy voters, and no other membership change is in progress' \
  -- etcd2_assert_healthy etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2 etcd-new-3
precondition on=etcd-new-3 within=120 note='The data directory of etcd is empty' \
  -- etcd_assert_can_start etcd
precondition on=etcd-new-3 within=120 note='The machine can reach the peer port of every member' \
  -- assert_reaches_machines etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2 4010

run on=etcd-new-1 within=600 note='Save all keys before the change' \
  -- etcd2_snapshot
run on=etcd-new-3 within=120 note='Create the data directory of etcd' \
  -- etcd_create_data_directory
run on=workstation within=120 note='Copy etcd.service to etcd-new-3' \
  -- install_file etcd.service etcd-new-3 /etc/systemd/system/etcd.service root:root 0644
run on=etcd-new-1 within=600 note='Register the new member with the cluster' \
  -- etcd_add_member etcd-new-3 etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2 domeosEtcd5
run on=etcd-new-3 within=180 note='Start etcd at once: until it runs, it counts as a voter that is down' \
  -- etcd_service_start

verify on=etcd-new-1 within=240 every=5 note='All members, including the new one, are healthy voters and receive a write' \
  -- etcd2_assert_writable etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3

rollback on=etcd-new-1 within=600 note='Remove the new member from the cluster' \
  -- etcd_remove_member etcd-new-3 etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2
rollback on=etcd-new-1 within=120 every=5 note='etcd has the same members as before this step' \
  -- etcd2_assert_writable etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2
rollback on=etcd-new-3 within=120 note='Remove what this step created on etcd-new-3' \
  -- etcd_undo_start etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
