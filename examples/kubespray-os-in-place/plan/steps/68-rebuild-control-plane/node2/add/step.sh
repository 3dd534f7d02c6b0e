#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/node2/add
title 'Add node2 to the cluster'
asks 'This step cannot be rolled back. To undo this step, remove node2 again, in an operation of its own: compile a plan whose target does not list it. '\
'Nothing else has to be undone first, and the cluster can be used as usual meanwhile.'
setting PLAN_API_SERVER https://10.50.0.11:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubespray_assert_idle 68-rebuild-control-plane.node2.add.b6b4d205
precondition on=workstation within=60 every=5 note='The machine is not yet registered in the cluster or in etcd' \
  -- kubespray_assert_unregistered 68-rebuild-control-plane.node2.add.b6b4d205 node2 node1 node1,node3
precondition on=node1 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy node1,node3 node2
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.50.0.11:6443
precondition on=node2 within=60 note='The machine responds, has the address from the spec, and has Python' \
  -- kubespray_assert_python

run on=node1 within=600 every=10 note='Take a snapshot of etcd before the change' \
  -- etcd_snapshot
run on=workstation within=600 note='Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined' \
  -- kubespray_clear_failed_stacked_join 68-rebuild-control-plane.node2.add.b6b4d205 node2 https://10.50.0.12:6443 node1 node1,node3
run on=workstation within=180 note='Remove the etcd member of a failed join, if it has never started or has lost its data' \
  -- kubespray_clear_failed_member 68-rebuild-control-plane.node2.add.b6b4d205 node2 node1 node1,node3
run on=workstation within=7320 note='Run the operation that adds it, and wait until it finishes' \
  -- kubespray_operate 68-rebuild-control-plane.node2.add.b6b4d205 7200
run on=workstation within=300 note='Restore its labels and taints (annotations are not restored: set those yourself)' \
  -- kubespray_restore_labels node2
run on=node2 within=120 every=5 note='Point the kubeconfigs on node2 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.50.0.12:6443 https://10.50.0.11:6443 https://10.50.0.13:6443

verify on=workstation within=300 every=5 note='The node is Ready and schedulable, and runs the cluster'\''s Kubernetes release' \
  -- kubespray_assert_node node2 v1.28.14
verify on=workstation within=120 every=5 note='The machine has all the labels and taints that it had before' \
  -- kubespray_assert_labels node2
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready node2
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts node2
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons node2
verify on=node1 within=180 every=5 note='All etcd members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable node1,node3,node2
verify on=node2 within=60 note='The data of its etcd member is on disk, so the member can restart' \
  -- kubespray_assert_member_data
verify on=workstation within=180 every=5 note='Its own API server is available' \
  -- api_assert_ready https://10.50.0.12:6443
verify on=workstation within=300 every=10 note='Every API server reaches etcd' \
  -- kubespray_assert_etcd_reached https://10.50.0.11:6443 https://10.50.0.13:6443 https://10.50.0.12:6443
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
