#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/3. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 80-swap-etcd/phy-4
title 'Add phy-4 to etcd'

precondition on=phy-1 within=60 every=5 note='All members are healthy voters, and no other membership change is in progress' \
  -- etcd_assert_healthy vm-3,phy-1,phy-2,phy-3 phy-4
precondition on=phy-4 within=120 note='The data directory of etcd is empty' \
  -- etcd_assert_can_start etcd

run on=phy-1 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=phy-1 within=300 note='Register the new member with the cluster' \
  -- etcd_add_member phy-4 vm-3,phy-1,phy-2,phy-3 phy-4 --learner
run on=phy-4 within=120 note='Create the data directory of etcd' \
  -- etcd_create_data_directory
run on=workstation within=120 note='Copy etcd.service to phy-4' \
  -- install_file etcd.service phy-4 /etc/systemd/system/etcd.service root:root 0644
run on=phy-4 within=180 note='Start etcd' \
  -- etcd_service_start
run on=workstation within=180 note='Every other member can reach its peer port' \
  -- on_machines vm-3,phy-1,phy-2,phy-3 assert_reaches 10.20.0.24 2380
run on=phy-1 within=900 note='Promote the learner to a voter as soon as it has caught up' \
  -- etcd_promote_member phy-4 vm-3,phy-1,phy-2,phy-3

verify on=phy-1 within=120 every=5 note='All members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable vm-3,phy-1,phy-2,phy-3,phy-4

rollback on=phy-1 within=300 note='Remove the new member from the cluster' \
  -- etcd_remove_member phy-4 vm-3,phy-1,phy-2,phy-3
rollback on=phy-1 within=60 every=5 note='etcd has the same members as before this step' \
  -- etcd_assert_writable vm-3,phy-1,phy-2,phy-3
rollback on=phy-4 within=120 note='Remove what this step created on phy-4' \
  -- etcd_undo_start vm-3,phy-1,phy-2,phy-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
