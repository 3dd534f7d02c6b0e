#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/workers/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 60-add-workers/phy-4
title 'Add phy-4 as a worker'
setting PLAN_API_SERVER https://10.20.0.21:10443

precondition on=phy-4 within=60 every=5 note='The machine can reach the join address' \
  -- assert_reaches 10.20.0.100 10443

run on=workstation within=60 note='Delete the node-password Secret of an earlier node with this name' \
  -- k3s_free_node_name phy-4
run on=workstation within=120 note='Give it a token of the kind that its model has; a bootstrap token is valid for one hour' \
  -- k3s_give_agent_token phy-1 phy-4
run on=workstation within=120 note='Copy config.yaml to phy-4' \
  -- install_file config.yaml phy-4 /etc/rancher/k3s/config.yaml root:root 0600
run on=workstation within=120 note='Copy install.env to phy-4' \
  -- install_file install.env phy-4 /etc/rancher/k3s/install.env root:root 0600
run on=phy-4 within=780 note='Install and start the agent in a clean environment' \
  -- k3s_start k3s-agent 180

verify on=workstation within=300 every=5 note='Copy the static pods of its model, if there are any' \
  -- recipe_copy_pods phy-4 worker phy-1
verify on=workstation within=180 every=2 \
  note='A node that joins again gets its labels and taints back; a control plane is excluded from load balancers only if its model is' \
  -- model_apply_metadata phy-4 worker phy-1
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready phy-4
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts phy-4
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons phy-4
verify on=workstation within=60 every=5 note='Delete the bootstrap token of the join' \
  -- bootstrap_revoke_token phy-4

rollback on=phy-4 within=300 note='Stop and uninstall the agent' \
  -- k3s_undo_start k3s-agent
rollback on=workstation within=120 every=5 note='Delete the Node object' \
  -- node_delete phy-4
rollback on=workstation within=60 every=5 note='Delete the bootstrap token of the join' \
  -- bootstrap_revoke_token phy-4
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
