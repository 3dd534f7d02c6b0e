#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/etcd
title 'Back up etcd'

precondition on=cloud-node-3 within=120 note='etcdctl is installed; k3s does not contain it' \
  -- assert_programs /usr/local/bin/etcdctl
precondition on=cloud-node-3 within=60 every=5 note='All etcd members are healthy voters, except for the failed ones' \
  -- etcd_assert_healthy cloud-node-2,cloud-node-3 cloud-node
precondition on=cloud-node-3 within=120 every=5 note='This release of etcd can change members safely' \
  -- etcd_assert_safe_version cloud-node-2,cloud-node-3
precondition on=cloud-node-3 within=120 every=5 note='All members hold the same data' \
  -- etcd_assert_same_data cloud-node-2,cloud-node-3
precondition on=cloud-node-2 within=120 note='This machine has a program that can check a snapshot' \
  -- etcd_assert_snapshot_tool

run on=cloud-node-2 within=600 note='Take the snapshot and check it' \
  -- k3s_snapshot
run on=workstation within=600 note='Copy the backup to the workstation' \
  -- etcd_fetch_snapshot cloud-node-2

verify on=workstation within=300 note='The backup on the workstation has the same checksum as the original' \
  -- etcd_assert_snapshot_fetched cloud-node-2

rollback on=workstation within=120 note='Nothing in the cluster was changed; the backups are kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
