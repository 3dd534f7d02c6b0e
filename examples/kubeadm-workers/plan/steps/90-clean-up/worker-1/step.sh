#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/workers/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/worker-1
title 'Clean up worker-1'
asks \
  'This step cannot be rolled back. The configuration, keys and data of the cluster on worker-1 are deleted. worker-1 can join again only as a new machine.'
setting PLAN_API_SERVER https://api.shop.example:6443

precondition on=workstation within=60 every=5 note='The Node object is gone' \
  -- node_assert_unknown worker-1
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=worker-1 within=120 note='Delete the keys and the configuration that the cluster left' \
  -- kubeadm_clean_up ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key apiserver.crt apiserver.key apiserver-kubelet-client.crt \
  apiserver-kubelet-client.key front-proxy-client.crt front-proxy-client.key
run on=workstation within=60 note='Move kubeconfigs of this cluster from the home directories to the backups' \
  -- node_move_kubeconfigs worker-1
run on=worker-1 within=120 note='Remove the names of the cluster from /etc/hosts' \
  -- hosts_write_block
run on=workstation within=900 note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' \
  -- backup_move_to_workstation worker-1

verify on=worker-1 within=120 note='The ports of the cluster are free' \
  -- assert_no_cluster_services 10250 2379 2380
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
