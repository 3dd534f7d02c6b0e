#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/node1.aside/apply
title 'Configure every machine from the inventory'
asks 'This step cannot be rolled back. The machines are configured from the inventory as it is; there is nothing to undo. To apply a different inventory, '\
'run another operation.'
setting PLAN_API_SERVER https://10.50.0.11:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubespray_assert_idle 68-rebuild-control-plane.node1.aside.apply.b6b4d205
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.50.0.11:6443
precondition on=node1 within=60 every=5 note='All etcd members are healthy voters' \
  -- etcd_assert_healthy node1,node2,node3
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=7560 note='Run the operation, and wait until it finishes' \
  -- kubespray_operate 68-rebuild-control-plane.node1.aside.apply.b6b4d205 7440

verify on=workstation within=300 every=10 note='All nodes are Ready' \
  -- kubespray_assert_nodes_ready
verify on=workstation within=180 every=5 note='The API server at https://10.50.0.11:6443 is available' \
  -- api_assert_ready https://10.50.0.11:6443
verify on=workstation within=180 every=5 note='The API server at https://10.50.0.12:6443 is available' \
  -- api_assert_ready https://10.50.0.12:6443
verify on=workstation within=180 every=5 note='The API server at https://10.50.0.13:6443 is available' \
  -- api_assert_ready https://10.50.0.13:6443
verify on=node1 within=120 every=5 note='All etcd members are healthy voters' \
  -- etcd_assert_healthy node1,node2,node3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
