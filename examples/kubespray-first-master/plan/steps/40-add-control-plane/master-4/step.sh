#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/master-4
title 'Add master-4 to the cluster'
asks 'This step cannot be rolled back. To undo this step, remove master-4 again, in an operation of its own: compile a plan whose target does not list it. '\
'Nothing else has to be undone first, and the cluster can be used as usual meanwhile.'
setting PLAN_API_SERVER https://10.40.0.12:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubespray_assert_idle 40-add-control-plane.master-4.f64708aa own
precondition on=workstation within=60 every=5 note='The machine is not yet registered in the cluster or in etcd' \
  -- kubespray_assert_unregistered 40-add-control-plane.master-4.f64708aa master-4 master-2 master-1,master-2,master-3
precondition on=master-2 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy master-1,master-2,master-3 master-4
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.40.0.12:6443
precondition on=master-4 within=60 note='The machine responds, has the address from the spec, and has Python' \
  -- kubespray_assert_python
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=master-2 within=600 every=10 note='Take a snapshot of etcd before the change' \
  -- etcd_snapshot
run on=workstation within=600 note='Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined' \
  -- kubespray_clear_failed_join 40-add-control-plane.master-4.f64708aa master-4 https://10.40.0.14:6443
run on=workstation within=180 note='Remove the etcd member of a failed join, if it has never started or has lost its data' \
  -- kubespray_clear_failed_member 40-add-control-plane.master-4.f64708aa master-4 master-2 master-1,master-2,master-3
run on=workstation within=120 note='Add the machine to the inventory' \
  -- kubespray_apply_inventory
run on=workstation within=120 every=5 note='Record which control planes are schedulable; after a failed attempt, uncordon them' \
  -- kubespray_undo_cordons 40-add-control-plane.master-4.f64708aa master-1,master-2,master-3,master-4
run on=workstation within=7320 note='Run the operation that adds it, and wait until it finishes' \
  -- kubespray_operate 40-add-control-plane.master-4.f64708aa 7200
run on=master-4 within=120 every=5 note='Point the kubeconfigs on master-4 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.40.0.14:6443 https://10.40.0.11:6443 https://10.40.0.12:6443 https://10.40.0.13:6443

verify on=workstation within=300 every=5 note='The node is Ready and schedulable, and runs the cluster'\''s Kubernetes release' \
  -- kubespray_assert_node master-4 v1.34.3
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready master-4
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts master-4
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons master-4
verify on=master-2 within=180 every=5 note='All etcd members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable master-1,master-2,master-3,master-4
verify on=master-4 within=60 note='The data of its etcd member is on disk, so the member can restart' \
  -- kubespray_assert_member_data
verify on=workstation within=180 every=5 note='Its own API server is available' \
  -- api_assert_ready https://10.40.0.14:6443
verify on=workstation within=300 every=10 note='Every API server is configured with all etcd members' \
  -- kubespray_assert_all_members_used master-1,master-2,master-3,master-4
verify on=workstation within=300 every=10 note='Every API server reaches etcd' \
  -- kubespray_assert_etcd_reached https://10.40.0.11:6443 https://10.40.0.12:6443 https://10.40.0.13:6443 https://10.40.0.14:6443
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
