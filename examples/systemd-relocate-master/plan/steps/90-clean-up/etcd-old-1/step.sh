#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/etcd-old-1
title 'Clean up etcd-old-1'
asks 'This step cannot be rolled back. The configuration, keys and data of the cluster on etcd-old-1 are deleted. etcd-old-1 can join again only as a new '\
'machine.'

run on=etcd-old-1 within=120 note='Remove the names of the cluster from /etc/hosts' \
  -- hosts_write_block
run on=workstation within=900 note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' \
  -- backup_move_to_workstation etcd-old-1

verify on=etcd-old-1 within=120 note='The ports of the cluster are free' \
  -- assert_no_cluster_services 8080 4012 4010
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
