#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 85-settle-control-plane/inventory
title 'Configure every machine from the inventory'
asks 'This step cannot be rolled back. The machines are configured from the inventory as it is; there is nothing to undo. To apply a different inventory, '\
'run another operation.'
setting PLAN_API_SERVER https://10.40.0.12:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubespray_assert_idle 85-settle-control-plane.inventory.f64708aa
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.40.0.12:6443
precondition on=master-2 within=60 every=5 note='All etcd members are healthy voters' \
  -- etcd_assert_healthy master-2,master-3,master-4
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=120 every=5 note='Record which control planes are schedulable; after a failed attempt, uncordon them' \
  -- kubespray_undo_cordons 85-settle-control-plane.inventory.f64708aa master-2,master-3,master-4
run on=workstation within=7620 note='Run the operation, and wait until it finishes' \
  -- kubespray_operate 85-settle-control-plane.inventory.f64708aa 7500

verify on=workstation within=300 every=10 note='All nodes are Ready' \
  -- kubespray_assert_nodes_ready
verify on=workstation within=180 every=5 note='The API server at https://10.40.0.12:6443 is available' \
  -- api_assert_ready https://10.40.0.12:6443
verify on=workstation within=180 every=5 note='The API server at https://10.40.0.13:6443 is available' \
  -- api_assert_ready https://10.40.0.13:6443
verify on=workstation within=180 every=5 note='The API server at https://10.40.0.14:6443 is available' \
  -- api_assert_ready https://10.40.0.14:6443
verify on=workstation within=300 every=10 note='No API server uses an etcd endpoint that is not a member' \
  -- kubespray_assert_only_members_used master-2,master-3,master-4
verify on=master-2 within=120 every=5 note='All etcd members are healthy voters' \
  -- etcd_assert_healthy master-2,master-3,master-4
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
