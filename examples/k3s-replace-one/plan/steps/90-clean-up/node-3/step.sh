#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/node-3
title 'Clean up node-3'
asks 'This step cannot be rolled back. The configuration, keys and data of the cluster on node-3 are deleted. node-3 can join again only as a new machine.'
setting PLAN_API_SERVER https://192.168.40.11:6443

precondition on=workstation within=60 every=5 note='The Node object is gone' \
  -- node_assert_unknown node-3
precondition on=node-3 within=60 note='Uninstalling k3s affects no other service on the machine' \
  -- k3s_assert_killall_is_safe
precondition on=workstation within=60 every=5 note='No PersistentVolume has its data on the machine' \
  -- node_assert_no_volumes node-3
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=node-3 within=900 note='Uninstall k3s and delete its data' \
  -- k3s_clean_up
run on=workstation within=60 note='Move kubeconfigs of this cluster from the home directories to the backups' \
  -- node_move_kubeconfigs node-3
run on=node-3 within=120 note='Delete the keepalived configuration of the cluster, if it has one' \
  -- keepalived_clean_up
run on=node-3 within=120 note='Remove the names of the cluster from /etc/hosts' \
  -- hosts_write_block
run on=workstation within=900 note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' \
  -- backup_move_to_workstation node-3

verify on=node-3 within=120 note='The ports of the cluster are free' \
  -- assert_no_cluster_services 6443 2379 2380
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
