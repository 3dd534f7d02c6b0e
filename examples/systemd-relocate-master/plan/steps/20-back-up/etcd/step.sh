#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/etcd
title 'Back up etcd'

precondition on=etcd-old-2 within=120 every=5 note='All members are voters and healthy' \
  -- etcd2_assert_healthy etcd-old-1,etcd-old-2,etcd-old-3
precondition on=etcd-old-2 within=120 every=5 note='The members are registered with the names and addresses from the spec' \
  -- etcd_assert_registered etcd-old-1,etcd-old-2,etcd-old-3 domeosEtcd0=http://10.17.33.31:4010 domeosEtcd1=http://10.17.33.32:4010 \
  domeosEtcd2=http://10.17.33.33:4010
precondition on=etcd-old-1 within=120 note='etcd-old-1 runs with the flags that new members will get' \
  -- etcd2_assert_flags enable-v2 enable-v2=true
precondition on=etcd-old-2 within=120 note='etcd-old-2 runs with the flags that new members will get' \
  -- etcd2_assert_flags enable-v2 enable-v2=true
precondition on=etcd-old-3 within=120 note='etcd-old-3 runs with the flags that new members will get' \
  -- etcd2_assert_flags enable-v2 enable-v2=true
precondition on=etcd-old-1 within=120 note='The data of etcd-old-1 is in the directory from the spec, where it is backed up and later deleted' \
  -- etcd_assert_data_directory
precondition on=etcd-old-2 within=120 note='The data of etcd-old-2 is in the directory from the spec, where it is backed up and later deleted' \
  -- etcd_assert_data_directory
precondition on=etcd-old-3 within=120 note='The data of etcd-old-3 is in the directory from the spec, where it is backed up and later deleted' \
  -- etcd_assert_data_directory

run on=etcd-old-1 within=900 note='Copy the data of etcd with `etcdctl backup`, and save all keys as JSON' \
  -- etcd2_back_up
run on=workstation within=600 note='Copy the backup to the workstation' \
  -- etcd_fetch_snapshot etcd-old-1 etcd-v2.tar.gz

verify on=workstation within=300 note='The backup on the workstation has the same checksum as the original' \
  -- etcd_assert_snapshot_fetched etcd-old-1 etcd-v2.tar.gz

rollback on=workstation within=120 note='Nothing in the cluster was changed; the backups are kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
