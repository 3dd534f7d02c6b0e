#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/etcd
title 'Back up etcd'

precondition on=etcd-3 within=60 every=5 note='The members are those of the spec, and all are healthy voters' \
  -- etcd_assert_healthy etcd-1,etcd-2,etcd-3

run on=etcd-3 within=600 note='Take the snapshot and verify it' \
  -- etcd_back_up
run on=workstation within=600 note='Copy the backup to the workstation' \
  -- etcd_fetch_snapshot etcd-3

verify on=workstation within=300 note='The backup on the workstation has the same checksum as the original' \
  -- etcd_assert_snapshot_fetched etcd-3

rollback on=workstation within=120 note='The cluster was not changed; the backups are kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
