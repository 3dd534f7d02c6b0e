#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 60-add-workers/agent-2
title 'Add agent-2 as a worker'
setting PLAN_API_SERVER https://10.30.0.11:6443

precondition on=agent-2 within=60 every=5 note='The machine can reach the join address' \
  -- assert_reaches 10.30.0.100 6443

run on=workstation within=60 note='Delete the node-password Secret of an earlier node with this name' \
  -- k3s_free_node_name agent-2
run on=workstation within=120 note='Copy the token of the running servers, unless the agent has one' \
  -- k3s_copy_token server-1 agent-2 k3s-agent
run on=workstation within=120 note='Copy config.yaml to agent-2' \
  -- install_file config.yaml agent-2 /etc/rancher/k3s/config.yaml root:root 0600
run on=workstation within=120 note='Copy install.env to agent-2' \
  -- install_file install.env agent-2 /etc/rancher/k3s/install.env root:root 0600
run on=agent-2 within=300 note='Install and start the agent in a clean environment' \
  -- k3s_start k3s-agent 180

verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready agent-2
verify on=workstation within=240 every=60 note='A test pod starts on the node and gets a pod IP; it is deleted again' \
  -- node_assert_pod_starts agent-2

rollback on=agent-2 within=300 note='Stop and uninstall the agent' \
  -- k3s_undo_start k3s-agent
rollback on=workstation within=120 every=5 note='Delete the Node object' \
  -- node_delete agent-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
