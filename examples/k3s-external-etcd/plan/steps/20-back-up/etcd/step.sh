#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/etcd
title 'Back up etcd'

precondition on=vm-2 within=120 every=5 note='All members are voters and healthy' \
  -- etcd_assert_healthy vm-1,vm-2,vm-3
precondition on=vm-2 within=120 every=5 note='This release of etcd can change members safely' \
  -- etcd_assert_safe_version vm-1,vm-2,vm-3
precondition on=vm-2 within=120 every=5 note='All members hold the same data' \
  -- etcd_assert_same_data vm-1,vm-2,vm-3
precondition on=vm-2 within=120 every=5 note='The members are registered with the names and addresses from the spec' \
  -- etcd_assert_registered vm-1,vm-2,vm-3 etcd-node-1=http://10.20.0.11:2380 etcd-node-2=http://10.20.0.12:2380 etcd-node-3=http://10.20.0.13:2380
precondition on=vm-1 within=120 note='vm-1 runs with the flags that new members will get' \
  -- etcd_assert_flags
precondition on=vm-2 within=120 note='vm-2 runs with the flags that new members will get' \
  -- etcd_assert_flags
precondition on=vm-3 within=120 note='vm-3 runs with the flags that new members will get' \
  -- etcd_assert_flags
precondition on=vm-1 within=120 note='The data of vm-1 is in the directory from the spec, where it will be deleted later' \
  -- etcd_assert_data_directory
precondition on=vm-2 within=120 note='The data of vm-2 is in the directory from the spec, where it will be deleted later' \
  -- etcd_assert_data_directory
precondition on=vm-3 within=120 note='The data of vm-3 is in the directory from the spec, where it will be deleted later' \
  -- etcd_assert_data_directory
precondition on=vm-1 within=120 note='This machine has a program that can check a snapshot' \
  -- etcd_assert_snapshot_tool

run on=vm-1 within=600 note='Take a snapshot and check it' \
  -- etcd_back_up
run on=workstation within=600 note='Copy the backup to the workstation' \
  -- etcd_fetch_snapshot vm-1

verify on=workstation within=300 note='The backup on the workstation has the same checksum as the original' \
  -- etcd_assert_snapshot_fetched vm-1

rollback on=workstation within=120 note='Nothing in the cluster was changed; the backups are kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
