#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 70-remove-nodes/vm-1
title 'Drain and remove vm-1'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'
setting PLAN_API_SERVER https://10.20.0.21:10443

precondition on=workstation within=120 note='No workload is configured with the address of this API server' \
  -- references_assert_api_unused vm-1
precondition on=workstation within=60 every=5 note='The API is available without vm-1' \
  -- api_assert_ready https://10.20.0.21:10443
precondition on=workstation within=60 every=5 note='The other nodes have room for its pods' \
  -- node_assert_capacity vm-1 vm-1,vm-2,vm-3
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes vm-1
precondition on=vm-1 within=60 note='Stopping the containers of k3s affects no other service on the machine' \
  -- k3s_assert_killall_is_safe

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save vm-1 control-plane
run on=workstation within=300 note='If kube-vip holds addresses there, move them to another node' \
  -- kube_vip_move vm-1 phy-1
run on=workstation within=300 every=5 note='Cordon the nodes that will be removed' \
  -- node_cordon vm-1,vm-2,vm-3
run on=workstation within=1900 every=5 note='No workload and no replicated storage is worse than before the first removal' \
  -- workloads_wait_no_worse vm-1
run on=workstation within=43300 note='If the node has replicas of Longhorn, move them to other nodes' \
  -- longhorn_evict vm-1
run on=workstation within=120 every=5 note='Record how many Ready pods the workloads on the node have' \
  -- node_save_workloads vm-1
run on=workstation within=960 note='Drain the node' \
  -- node_drain vm-1
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads vm-1
run on=workstation within=60 every=5 note='Exclude the node from load balancers, so that MetalLB moves its addresses' \
  -- services_exclude_node vm-1
run on=vm-1 within=300 note='Stop and disable k3s there' \
  -- k3s_stop k3s
run on=workstation within=120 every=5 note='Delete the Node object' \
  -- node_delete vm-1
run on=workstation within=120 every=5 note='Delete any address of the cluster that kube-vip has left there' \
  -- services_release_addresses vm-1

verify on=workstation within=60 every=5 note='The Node object is gone, and the node has not registered again' \
  -- node_assert_gone vm-1
verify on=workstation within=120 every=5 note='The endpoints of the `kubernetes` Service are exactly the running API servers' \
  -- api_assert_endpoints 10.20.0.12 10.20.0.13 10.20.0.21 10.20.0.22 10.20.0.23
verify on=workstation within=180 every=5 note='Every kubelet still renews its Lease' \
  -- node_assert_all_report

rollback on=vm-1 within=120 note='Start k3s again; the node registers itself' \
  -- k3s_undo_stop k3s
rollback on=workstation within=300 note='Uncordon the nodes that this step cordoned, and no others' \
  -- k3s_restore_cordons vm-1
rollback on=workstation within=120 every=5 note='If this step has evicted replicas of Longhorn, allow them on the node again' \
  -- longhorn_undo_evict vm-1
rollback on=workstation within=60 every=5 note='If this step has excluded the node from load balancers, undo that' \
  -- services_include_node vm-1
rollback on=workstation within=120 note='Put its archive aside: the next attempt makes a new one' \
  -- configuration_forget vm-1
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
