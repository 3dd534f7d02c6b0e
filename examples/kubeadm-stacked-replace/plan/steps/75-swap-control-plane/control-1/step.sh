#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/control-1
title 'Drain and remove the control plane control-1'
asks 'This step cannot be rolled back. A removed member cannot come back with its ID and data. To have control-1 in the cluster again, compile a plan whose '\
'target lists it.'
setting PLAN_API_SERVER https://10.40.0.12:6443

precondition on=workstation within=120 note='No workload is configured with the address of this API server' \
  -- references_assert_api_unused control-1
precondition on=control-2 within=60 every=5 note='All other members are voters and healthy' \
  -- etcd_assert_healthy control-2,control-3,control-4 control-1
precondition on=workstation within=60 every=5 note='The API is available without control-1' \
  -- api_assert_ready https://10.40.0.12:6443
precondition on=workstation within=60 every=5 note='The other nodes have room for its pods' \
  -- node_assert_capacity control-1 control-1
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes control-1
precondition on=control-1 within=60 note='No directory that kubeadm deletes contains a mount' \
  -- kubeadm_assert_can_reset
precondition on=workstation within=1800 note='No remaining node reaches the API through control-1' \
  -- kubeadm_assert_unused control-1 control-1 control-1
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save control-1 control-plane
run on=workstation within=300 note='If kube-vip holds addresses there, move them to another node' \
  -- kube_vip_move control-1 control-2
run on=workstation within=300 every=5 note='Cordon the nodes that will be removed' \
  -- node_cordon control-1
run on=workstation within=1900 every=5 note='No workload and no replicated storage is worse than before the first removal' \
  -- workloads_wait_no_worse control-1
run on=workstation within=43300 note='If the node has replicas of Longhorn, move them to other nodes' \
  -- longhorn_evict control-1
run on=workstation within=120 every=5 note='Record how many Ready pods the workloads on the node have' \
  -- node_save_workloads control-1
run on=workstation within=960 note='Drain the node' \
  -- node_drain control-1
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads control-1
run on=workstation within=60 every=5 note='Exclude the node from load balancers, so that MetalLB moves its addresses' \
  -- services_exclude_node control-1
run on=control-2 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=control-1 within=120 note='Stop HAProxy' \
  -- balancer_retire
run on=control-1 within=180 note='Stop its API server, controller manager and scheduler' \
  -- control_plane_stop
run on=control-2 within=240 note='Move the leader of etcd to control-4, if necessary' \
  -- etcd_move_leader control-1 control-2,control-3,control-4 control-4
run on=control-2 within=60 every=5 note='All other members are still healthy voters' \
  -- etcd_assert_healthy control-2,control-3,control-4 control-1
run on=control-2 within=300 note='Remove its member from etcd' \
  -- etcd_remove_member control-1 control-2,control-3,control-4
run on=control-2 within=60 every=5 note='The other members work without it and accept writes' \
  -- etcd_assert_writable control-2,control-3,control-4
run on=workstation within=900 note='Reset the machine with kubeadm, and delete its etcd data; this cannot be undone' \
  -- stacked_reset control-1 control-2
run on=workstation within=120 every=5 note='Delete the Node object' \
  -- node_delete control-1
run on=workstation within=120 every=5 note='Delete any address of the cluster that kube-vip has left there' \
  -- services_release_addresses control-1

verify on=workstation within=60 every=5 note='The Node object is gone and does not come back' \
  -- node_assert_gone control-1
verify on=workstation within=120 every=5 note='The endpoints of the `kubernetes` Service are exactly the running API servers' \
  -- api_assert_endpoints 10.40.0.12 10.40.0.13 10.40.0.14
verify on=workstation within=180 every=5 note='Every kubelet still renews its Lease' \
  -- node_assert_all_report
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
