#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/node2/remove
title 'Remove node2 from the cluster'
asks 'This step cannot be rolled back. The identity and the data of a removed etcd member cannot be used again. node2 joins again in the next steps, as a '\
'new machine.'
setting PLAN_API_SERVER https://10.50.0.11:6443

precondition on=workstation within=120 note='No workload is configured with the address of this API server' \
  -- references_assert_api_unused node2
precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubespray_assert_idle 68-rebuild-control-plane.node2.remove.b6b4d205
precondition on=workstation within=60 every=5 note='The API is available without node2' \
  -- api_assert_ready https://10.50.0.11:6443
precondition on=node1 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy node1,node3 node2
precondition on=workstation within=120 note='There is a backup from the last 24 hours' \
  -- kubespray_assert_recent_backup node1
precondition on=node2 within=60 note='The machine still runs the operating system that is to be replaced' \
  -- kubespray_assert_system is-not rocky 9
precondition on=workstation within=300 every=10 note='Every machine of the inventory responds: one that does not would stop every playbook' \
  -- workstation_assert_machines
precondition on=workstation within=900 every=15 note='No more pods are Pending than before the first removal' \
  -- kubespray_assert_no_more_pending_pods
precondition on=workstation within=60 every=5 note='The other nodes have room for its pods' \
  -- node_assert_capacity node2 node2
precondition on=workstation within=60 every=5 note='The machine runs no bare pods (pods without a controller): kubespray would delete them permanently' \
  -- kubespray_assert_no_bare_pods node2
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes node2
precondition on=node2 within=60 note='The machine runs no containers outside Kubernetes and no nginx service: the reset would delete them' \
  -- kubespray_assert_can_reset
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save node2 control-plane
run on=workstation within=300 note='If kube-vip holds addresses there, move them to another node' \
  -- kube_vip_move node2 node1
run on=node1 within=120 every=5 note='Point the kubeconfigs on node1 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.50.0.11:6443 https://10.50.0.12:6443 https://10.50.0.13:6443
run on=node3 within=120 every=5 note='Point the kubeconfigs on node3 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.50.0.13:6443 https://10.50.0.11:6443 https://10.50.0.12:6443
run on=workstation within=60 note='Record which pods are Pending before the first removal' \
  -- kubespray_save_pending_pods
run on=workstation within=60 note='Save its labels and taints (annotations are not saved: write down those that you need)' \
  -- kubespray_save_labels node2
run on=workstation within=1900 every=5 note='No workload and no replicated storage is worse than before the first removal' \
  -- workloads_wait_no_worse node2
run on=workstation within=120 every=5 note='Record how many Ready pods the workloads on the node have' \
  -- node_save_workloads node2
run on=workstation within=960 note='Drain the node' \
  -- node_drain node2
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads node2
run on=node1 within=600 every=10 note='Take a snapshot of etcd before the change' \
  -- etcd_snapshot
run on=node1 within=240 note='If it is the etcd leader, move the leader to a remaining member' \
  -- etcd_move_leader node2 node1,node3 node3
run on=workstation within=7320 note='Run the operation that removes it, and wait until it finishes' \
  -- kubespray_operate 68-rebuild-control-plane.node2.remove.b6b4d205 7200
run on=workstation within=120 every=5 note='Delete any address of the cluster that kube-vip has left there' \
  -- services_release_addresses node2

verify on=workstation within=60 every=5 note='The Node object is gone and does not come back' \
  -- node_assert_gone node2
verify on=node1 within=120 every=5 note='The machine is not an etcd member any more' \
  -- etcd_assert_not_member node2 node1,node3
verify on=node1 within=120 every=5 note='The other etcd members are healthy voters and accept writes' \
  -- etcd_assert_writable node1,node3
verify on=node2 within=60 every=5 note='No component of the cluster runs on it any more' \
  -- kubespray_assert_stopped 6443 2379 2380 10250
verify on=workstation within=180 every=5 note='The API is available' \
  -- api_assert_ready https://10.50.0.11:6443
verify on=workstation within=180 every=5 note='The endpoints of the `kubernetes` Service do not include this machine' \
  -- api_assert_endpoint 10.50.0.12 absent
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
