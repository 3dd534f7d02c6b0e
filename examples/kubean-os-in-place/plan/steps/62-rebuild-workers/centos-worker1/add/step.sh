#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/workers/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 62-rebuild-workers/centos-worker1/add
title 'Add centos-worker1 to the cluster'
asks 'This step cannot be rolled back. To undo this step, remove centos-worker1 again, in an operation of its own: compile a plan whose target does not '\
'list it. Nothing else has to be undone first, and the cluster can be used as usual meanwhile.'
setting PLAN_API_SERVER https://10.6.1.11:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubean_assert_idle centos-to-ubuntu-62-centos-worker1-add
precondition on=workstation within=60 every=5 note='The machine is not yet registered in the cluster or in etcd' \
  -- kubespray_assert_unregistered centos-to-ubuntu-62-centos-worker1-add centos-worker1 centos-master1 centos-master1,centos-master2,centos-master3
precondition on=centos-master1 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy centos-master1,centos-master2,centos-master3 centos-worker1
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.6.1.11:6443
precondition on=centos-worker1 within=60 note='The machine responds, has the address from the spec, and has Python' \
  -- kubespray_assert_python

run on=workstation within=600 note='Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined' \
  -- kubespray_clear_failed_join centos-to-ubuntu-62-centos-worker1-add centos-worker1
run on=workstation within=5520 note='Run the operation that adds it, and wait until it finishes' \
  -- kubean_operate centos-to-ubuntu-62-centos-worker1-add 5400 gather-facts.yaml
run on=workstation within=300 note='Restore its labels and taints (annotations are not restored: set those yourself)' \
  -- kubespray_restore_labels centos-worker1

verify on=workstation within=300 every=5 note='The node is Ready and schedulable, and runs the cluster'\''s Kubernetes release' \
  -- kubespray_assert_node centos-worker1 v1.27.5
verify on=workstation within=120 every=5 note='The machine has all the labels and taints that it had before' \
  -- kubespray_assert_labels centos-worker1
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready centos-worker1
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts centos-worker1
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons centos-worker1
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
