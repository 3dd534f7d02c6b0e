#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/workers/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 70-remove-nodes/worker-1
title 'Drain and remove worker-1'
asks 'This step cannot be rolled back. kubeadm keeps no copy of what it resets. To bring worker-1 back, add it as a new machine: compile a plan whose '\
'target lists it.'
setting PLAN_API_SERVER https://api.shop.example:6443

precondition on=workstation within=60 every=5 note='The API is available without worker-1' \
  -- api_assert_ready https://api.shop.example:6443
precondition on=workstation within=60 every=5 note='The other nodes have room for its pods' \
  -- node_assert_capacity worker-1 worker-1
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes worker-1
precondition on=worker-1 within=60 note='No directory that kubeadm deletes contains a mount' \
  -- kubeadm_assert_can_reset
precondition on=worker-1 within=60 note='The machine runs no part of the control plane, and does not have the address of the API' \
  -- kubeadm_assert_only_worker api.shop.example
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save worker-1 worker
run on=workstation within=300 note='If kube-vip holds addresses there, move them to another node' \
  -- kube_vip_move worker-1 control-1
run on=workstation within=300 every=5 note='Cordon the nodes that will be removed' \
  -- node_cordon worker-1
run on=workstation within=1900 every=5 note='No workload and no replicated storage is worse than before the first removal' \
  -- workloads_wait_no_worse worker-1
run on=workstation within=43300 note='If the node has replicas of Longhorn, move them to other nodes' \
  -- longhorn_evict worker-1
run on=workstation within=120 every=5 note='Record how many Ready pods the workloads on the node have' \
  -- node_save_workloads worker-1
run on=workstation within=960 note='Drain the node' \
  -- node_drain worker-1
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads worker-1
run on=workstation within=60 every=5 note='Exclude the node from load balancers, so that MetalLB moves its addresses' \
  -- services_exclude_node worker-1
run on=worker-1 within=600 note='Reset the machine with kubeadm; this cannot be undone' \
  -- kubeadm_leave
run on=workstation within=120 every=5 note='Delete the Node object' \
  -- node_delete worker-1
run on=workstation within=120 every=5 note='Delete any address of the cluster that kube-vip has left there' \
  -- services_release_addresses worker-1

verify on=workstation within=60 every=5 note='The Node object is gone and does not come back' \
  -- node_assert_gone worker-1
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
