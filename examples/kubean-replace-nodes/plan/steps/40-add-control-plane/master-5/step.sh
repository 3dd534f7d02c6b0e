#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/master-5
title 'Add master-5 to the cluster'
asks 'This step cannot be rolled back. To undo this step, remove master-5 again, in an operation of its own: compile a plan whose target does not list it. '\
'Nothing else has to be undone first, and the cluster can be used as usual meanwhile.'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubean_assert_idle new-racks-40-master-5 own
precondition on=workstation within=60 every=5 note='The machine is not yet registered in the cluster or in etcd' \
  -- kubespray_assert_unregistered new-racks-40-master-5 master-5 etcd-3 etcd-1,etcd-2,etcd-3,etcd-4,etcd-5
precondition on=etcd-3 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy etcd-1,etcd-2,etcd-3,etcd-4,etcd-5 master-5
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.8.0.13:6443
precondition on=master-5 within=60 note='The machine responds, has the address from the spec, and has Python' \
  -- kubespray_assert_python
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=600 note='Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined' \
  -- kubespray_clear_failed_join new-racks-40-master-5 master-5 https://10.8.0.15:6443
run on=workstation within=120 note='Add the machine to the inventory' \
  -- kubean_apply_inventory
run on=workstation within=7320 note='Run the operation that adds it, and wait until it finishes' \
  -- kubean_operate new-racks-40-master-5 7200
run on=master-5 within=120 every=5 note='Point the kubeconfigs on master-5 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.8.0.15:6443 https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.13:6443 https://10.8.0.14:6443

verify on=workstation within=300 every=5 note='The node is Ready and schedulable, and runs the cluster'\''s Kubernetes release' \
  -- kubespray_assert_node master-5 v1.33.8
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready master-5
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts master-5
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons master-5
verify on=workstation within=180 every=5 note='Its own API server is available' \
  -- api_assert_ready https://10.8.0.15:6443
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
