#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/master-3
title 'Add master-3 to etcd'

precondition on=master-1 within=60 every=5 note='All members are healthy voters, and no other membership change is in progress' \
  -- etcd_assert_healthy oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2 master-3
precondition on=master-3 within=120 note='The data directory of etcd is empty' \
  -- etcd_assert_can_start etcd

run on=master-1 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=master-1 within=300 note='Register the new member with the cluster' \
  -- etcd_add_member master-3 oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2 master-3 --learner
run on=master-3 within=120 note='Create the data directory of etcd' \
  -- etcd_create_data_directory
run on=workstation within=120 note='Copy etcd.service to master-3' \
  -- install_file etcd.service master-3 /etc/systemd/system/etcd.service root:root 0644
run on=master-3 within=180 note='Start etcd' \
  -- etcd_service_start
run on=workstation within=180 note='Every other member can reach its peer port' \
  -- on_machines oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2 assert_reaches 10.200.20.103 2380
run on=master-1 within=900 note='Promote the learner to a voter as soon as it has caught up' \
  -- etcd_promote_member master-3 oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2

verify on=master-1 within=120 every=5 note='All members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2,master-3

rollback on=master-1 within=300 note='Remove the new member from the cluster' \
  -- etcd_remove_member master-3 oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2
rollback on=master-1 within=60 every=5 note='etcd has the same members as before this step' \
  -- etcd_assert_writable oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2
rollback on=master-3 within=120 note='Remove what this step created on master-3' \
  -- etcd_undo_start oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
