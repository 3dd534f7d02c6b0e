#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/etcd
title 'Verify that all etcd members hold the same data'

precondition on=etcd-new-2 within=60 every=5 note='All members are healthy voters' \
  -- etcd2_assert_healthy etcd-new-1,etcd-new-2,etcd-new-3

run on=etcd-new-2 within=120 note='Delete the key that this plan wrote' \
  -- etcd2_delete_test_key etcd-new-1,etcd-new-2,etcd-new-3

verify on=etcd-new-2 within=600 every=2 note='All members have the same keys' \
  -- etcd2_assert_same_data etcd-new-1,etcd-new-2,etcd-new-3

rollback on=workstation within=120 \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
