#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/etcd/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 80-swap-etcd/etcd-old-2
title 'Remove etcd-old-2 from etcd'
asks 'This step cannot be rolled back. A removed member cannot come back with its old ID and data. To get etcd-old-2 back, add it as a new member: swap '\
'source and target in the spec, and compile a new plan.'

precondition on=etcd-new-1 within=60 every=5 note='All other members are voters and healthy' \
  -- etcd2_assert_healthy etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3 etcd-old-2

run on=etcd-new-1 within=600 note='Save all keys before the change' \
  -- etcd2_snapshot
run on=etcd-old-2 within=900 note='Restart the etcd member if it is the leader, so that another member becomes leader' \
  -- etcd2_give_up_leadership etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3
run on=etcd-new-1 within=600 note='Remove the member from etcd' \
  -- etcd_remove_member etcd-old-2 etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3
run on=etcd-new-1 within=120 every=5 note='The other members work without it and accept writes' \
  -- etcd2_assert_writable etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3
run on=etcd-old-2 within=180 note='Stop and disable etcd there, and delete its data' \
  -- etcd_uninstall etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3

verify on=etcd-new-1 within=120 every=5 note='The machine is not an etcd member any more' \
  -- etcd_assert_not_member etcd-old-2 etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3
verify on=etcd-new-1 within=120 every=5 note='The other members are healthy voters and accept writes' \
  -- etcd2_assert_writable etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
