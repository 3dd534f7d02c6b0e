#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 25-recover-failed/cloud-node
title 'Remove the failed machine cloud-node from the cluster'
asks 'This step cannot be rolled back. The identity and the data of a removed member can never be used again. If cloud-node is repaired, it joins as a new '\
'machine, with an empty disk.'
setting PLAN_API_SERVER https://192.168.0.244:6443

precondition on=workstation within=120 every=10 note='You have confirmed that the machine is off, and nothing responds at its address' \
  -- fence_assert_off cloud-node
precondition on=workstation within=60 every=5 note='The API is available without cloud-node' \
  -- api_assert_ready https://192.168.0.244:6443
precondition on=cloud-node-2 within=60 every=5 note='The members that respond are voters, and have quorum' \
  -- etcd_assert_healthy cloud-node-2,cloud-node-3 cloud-node
precondition on=workstation within=60 every=5 note='Every volume on it is declared in the spec and is recreated later' \
  -- node_assert_no_volumes cloud-node onecloud-minio/export-minio-1,onecloud-monitoring/export-monitor-minio-1,onecloud/default-victoria-metrics
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=cloud-node-2 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=workstation within=120 note='Delete the Node object and its node-password Secret' \
  -- node_delete_with_password cloud-node
run on=cloud-node-2 within=420 note='Wait until k3s has removed its member from etcd; if it does not, remove the member' \
  -- k3s_await_member_removal cloud-node cloud-node-2,cloud-node-3
run on=workstation within=300 note='Wait until the Node object is gone' \
  -- node_wait_deleted cloud-node
run on=workstation within=60 every=5 note='Delete the bootstrap token of the join' \
  -- bootstrap_revoke_token cloud-node

verify on=workstation within=60 every=5 note='The Node object is gone, and the node has not registered again' \
  -- node_assert_stays_absent cloud-node
verify on=cloud-node-2 within=60 every=5 note='The machine is not an etcd member any more' \
  -- etcd_assert_not_member cloud-node cloud-node-2,cloud-node-3
verify on=cloud-node-2 within=60 every=5 note='The other etcd members are healthy voters, and accept writes' \
  -- etcd_assert_writable cloud-node-2,cloud-node-3 cloud-node
verify on=workstation within=180 every=5 note='The endpoints of the `kubernetes` Service no longer include it' \
  -- api_assert_endpoint 192.168.0.254 absent
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
