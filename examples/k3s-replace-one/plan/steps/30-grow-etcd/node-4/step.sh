#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/node-4
title 'Add node-4 to etcd'

precondition on=node-1 within=60 every=5 note='All members are healthy voters, and no other membership change is in progress' \
  -- etcd_assert_healthy node-1,node-2,node-3 node-4
precondition on=node-4 within=120 note='The data directory of etcd is empty' \
  -- etcd_assert_can_start etcd

run on=node-1 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=node-1 within=300 note='Register the new member with the cluster' \
  -- etcd_add_member node-4 node-1,node-2,node-3 node-4 --learner
run on=node-4 within=120 note='Create the data directory of etcd' \
  -- etcd_create_data_directory
run on=workstation within=120 note='Copy etcd.service to node-4' \
  -- install_file etcd.service node-4 /etc/systemd/system/etcd.service root:root 0644
run on=node-4 within=180 note='Start etcd' \
  -- etcd_service_start
run on=workstation within=180 note='Every other member can reach its peer port' \
  -- on_machines node-1,node-2,node-3 assert_reaches 192.168.40.14 2380
run on=node-1 within=900 note='Promote the learner to a voter as soon as it has caught up' \
  -- etcd_promote_member node-4 node-1,node-2,node-3

verify on=node-1 within=120 every=5 note='All members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable node-1,node-2,node-3,node-4

rollback on=node-1 within=300 note='Remove the new member from the cluster' \
  -- etcd_remove_member node-4 node-1,node-2,node-3
rollback on=node-1 within=60 every=5 note='etcd has the same members as before this step' \
  -- etcd_assert_writable node-1,node-2,node-3
rollback on=node-4 within=120 note='Remove what this step created on node-4' \
  -- etcd_undo_start node-1,node-2,node-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
