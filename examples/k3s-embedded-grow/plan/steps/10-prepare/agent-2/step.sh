#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/agent-2
title 'Prepare agent-2'
setting PLAN_API_SERVER https://10.30.0.11:6443

check on=workstation within=120 note='Its ports can be reached from agent-1, and large packets arrive' \
  -- network_check agent-1 agent-2 10250

precondition on=workstation within=30 note='The clocks of agent-2 and the workstation differ by at most 2 s' \
  -- assert_clock agent-2
precondition on=workstation within=60 every=5 note='The cluster has no node with this name or address' \
  -- node_assert_unknown agent-2
precondition on=agent-2 within=120 note='The files to install are present' \
  -- k3s_assert_media /opt/k3s/vendor/k3s
precondition on=agent-2 within=120 note='No older Kubernetes is installed' \
  -- k3s_assert_absent
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible agent-2 worker server-1

run on=workstation within=120 note='Copy hosts to agent-2' \
  -- install_file hosts agent-2 /etc/hosts.replank root:root 0644
run on=agent-2 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=agent-2 within=120 note='Install the k3s binary' \
  -- k3s_install_binary /opt/k3s/vendor/k3s
run on=workstation within=60 note='The SELinux policy of k3s is installed on agent-2, if its model has it' \
  -- k3s_assert_selinux_like agent-2 worker server-1
run on=workstation within=600 note='Copy those files (their content is not shown)' \
  -- recipe_copy agent-2 worker server-1

verify on=agent-2 within=120 note='Its name resolves to its address' \
  -- assert_resolves agent-2 10.30.0.22
verify on=workstation within=60 every=5 note='The cluster runs the same k3s release' \
  -- k3s_assert_cluster_version

rollback on=agent-2 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
