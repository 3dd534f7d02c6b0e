#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/etcd
title 'Verify that all etcd members hold the same data'

precondition on=node2 within=120 every=5 note='All members are healthy voters' \
  -- etcd_assert_healthy node2,node3,node1

run on=node2 within=120 note='Delete the test key of this plan, if an interrupted step has left it' \
  -- etcd_ctl node2,node3,node1 del replank/centos-to-rocky

verify on=node2 within=120 every=5 note='All members have the same hash at the same revision' \
  -- etcd_assert_same_data node2,node3,node1

rollback on=workstation within=120 note='Nothing in the cluster was changed' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
