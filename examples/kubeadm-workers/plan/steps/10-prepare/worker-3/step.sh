#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/worker-3
title 'Prepare worker-3'
setting PLAN_API_SERVER https://api.shop.example:6443

check on=worker-3 within=120 note='No proxy is in the way to the API' \
  -- network_check_proxy api.shop.example
check on=workstation within=120 note='Its ports can be reached from worker-1, and large packets arrive' \
  -- network_check worker-1 worker-3 10250

precondition on=workstation within=30 note='The clocks of worker-3 and the workstation differ by at most 2 s' \
  -- assert_clock worker-3
precondition on=workstation within=60 every=5 note='The cluster has no node of this name' \
  -- node_assert_absent worker-3
precondition on=worker-3 within=60 note='kubelet, kubeadm and the container runtime are ready, and there are no leftovers of an older cluster' \
  -- kubeadm_assert_can_be_node
precondition on=worker-3 within=120 note='The preflight checks of `kubeadm join` pass' \
  -- kubeadm_assert_preflight
precondition on=workstation within=120 note='Its kubelet can get the settings of its model' \
  -- kubelet_assert_like worker-3 worker control-1
precondition on=worker-3 within=30 every=5 note='The machine reaches the API at https://api.shop.example:6443' \
  -- api_assert_responds https://api.shop.example:6443
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible worker-3 worker control-1

run on=workstation within=120 note='Copy hosts to worker-3' \
  -- install_file hosts worker-3 /etc/hosts.replank root:root 0644
run on=worker-3 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=workstation within=120 note='Save the flags of its model'\''s kubelet that the spec lacks, for the join' \
  -- kubelet_copy_flags worker-3 worker control-1
run on=workstation within=600 note='Copy those files (their content is not shown)' \
  -- recipe_copy worker-3 worker control-1

verify on=worker-3 within=120 note='Its name resolves to its address' \
  -- assert_resolves worker-3 10.40.0.23

rollback on=worker-3 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
