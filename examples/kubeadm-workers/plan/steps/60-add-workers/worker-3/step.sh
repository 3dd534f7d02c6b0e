#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 60-add-workers/worker-3
title 'Add worker-3 as a worker'
setting PLAN_API_SERVER https://api.shop.example:6443

precondition on=worker-3 within=60 every=5 note='The machine reaches the API at the join address' \
  -- api_assert_responds https://api.shop.example:6443

run on=workstation within=120 note='Copy join.yaml to worker-3' \
  -- install_file join.yaml worker-3 /etc/kubernetes/replank/join.yaml root:root 0600
run on=workstation within=600 note='Join the cluster' \
  -- kubeadm_join worker-3 control-1
run on=workstation within=60 every=5 note='Delete the bootstrap token of the join' \
  -- bootstrap_revoke_token worker-3

verify on=workstation within=300 every=5 note='Copy the static pods of its model, if there are any' \
  -- recipe_copy_pods worker-3 worker control-1
verify on=workstation within=180 every=2 \
  note='A node that joins again gets its labels and taints back; a control plane is excluded from load balancers only if its model is' \
  -- model_apply_metadata worker-3 worker control-1
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready worker-3
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts worker-3
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons worker-3
verify on=workstation within=120 every=5 note='The API server reaches its kubelet' \
  -- node_assert_kubelet_reached worker-3

rollback on=worker-3 within=300 note='Reset the machine' \
  -- kubeadm_undo_join
rollback on=workstation within=120 every=5 note='Delete the Node object' \
  -- node_delete worker-3
rollback on=workstation within=60 every=5 note='Delete the bootstrap token of the join' \
  -- bootstrap_revoke_token worker-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
