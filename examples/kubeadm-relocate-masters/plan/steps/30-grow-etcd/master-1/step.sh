#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/master-1
title 'Add master-1 to etcd'

precondition on=oldmaster-1 within=60 every=5 note='All members are healthy voters, and no other membership change is in progress' \
  -- etcd_assert_healthy oldmaster-1,oldmaster-2,oldmaster-3 master-1
precondition on=master-1 within=120 note='The data directory of etcd is empty' \
  -- etcd_assert_can_start etcd

run on=oldmaster-1 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=oldmaster-1 within=300 note='Register the new member with the cluster' \
  -- etcd_add_member master-1 oldmaster-1,oldmaster-2,oldmaster-3 master-1 --learner
run on=master-1 within=120 note='Create the data directory of etcd' \
  -- etcd_create_data_directory
run on=workstation within=120 note='Copy etcd.service to master-1' \
  -- install_file etcd.service master-1 /etc/systemd/system/etcd.service root:root 0644
run on=master-1 within=180 note='Start etcd' \
  -- etcd_service_start
run on=workstation within=180 note='Every other member can reach its peer port' \
  -- on_machines oldmaster-1,oldmaster-2,oldmaster-3 assert_reaches 10.200.20.101 2380
run on=oldmaster-1 within=900 note='Promote the learner to a voter as soon as it has caught up' \
  -- etcd_promote_member master-1 oldmaster-1,oldmaster-2,oldmaster-3

verify on=oldmaster-1 within=120 every=5 note='All members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable oldmaster-1,oldmaster-2,oldmaster-3,master-1

rollback on=oldmaster-1 within=300 note='Remove the new member from the cluster' \
  -- etcd_remove_member master-1 oldmaster-1,oldmaster-2,oldmaster-3
rollback on=oldmaster-1 within=60 every=5 note='etcd has the same members as before this step' \
  -- etcd_assert_writable oldmaster-1,oldmaster-2,oldmaster-3
rollback on=master-1 within=120 note='Remove what this step created on master-1' \
  -- etcd_undo_start oldmaster-1,oldmaster-2,oldmaster-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
