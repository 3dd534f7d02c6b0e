#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 87-settle-etcd/node-1
title 'Write the final member list into the etcd settings on node-1'

precondition on=node-1 within=120 note='etcd runs from its systemd unit' \
  -- unit_wait_active etcd 0

run on=node-1 within=120 note='Back up the files that hold the settings of etcd' \
  -- etcd_list_backup
run on=node-1 within=120 note='Write the final member list and the cluster state `existing` into these files; nothing restarts' \
  -- etcd_list_write node-1 node-1=https://192.168.40.11:2380,node-2=https://192.168.40.12:2380,node-4=https://192.168.40.14:2380

verify on=node-1 within=120 note='etcd will use the final member list at its next start, and keeps running now' \
  -- etcd_list_assert node-1=https://192.168.40.11:2380,node-2=https://192.168.40.12:2380,node-4=https://192.168.40.14:2380

rollback on=node-1 within=120 note='Restore the previous files' \
  -- etcd_list_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
