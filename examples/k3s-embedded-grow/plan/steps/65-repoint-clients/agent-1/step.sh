#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 65-repoint-clients/agent-1
title 'Point the worker agent-1 at https://10.30.0.100:6443'
setting PLAN_API_SERVER https://10.30.0.11:6443

precondition on=agent-1 within=60 every=5 note='The machine can reach the join address' \
  -- assert_reaches 10.30.0.100 6443
precondition on=workstation within=60 note='The running agent has exactly the options in the spec' \
  -- k3s_assert_settings agent-1 k3s-agent

run on=workstation within=120 note='Write the token that the agent has to its file' \
  -- k3s_keep_agent_token server-1 agent-1
run on=agent-1 within=120 note='Back up the current configuration' \
  -- k3s_backup_configuration k3s-agent
run on=workstation within=120 note='Copy the install script from server-1, unless it is there' \
  -- k3s_provide_file copy /opt/k3s/vendor/install-k3s.sh script agent-1 server-1
run on=workstation within=120 note='Copy config.yaml to agent-1' \
  -- install_file config.yaml agent-1 /etc/rancher/k3s/config.yaml root:root 0600
run on=workstation within=120 note='Copy install.env to agent-1' \
  -- install_file install.env agent-1 /etc/rancher/k3s/install.env root:root 0600
run on=agent-1 within=120 note='Install the configuration' \
  -- k3s_reconfigure k3s-agent
run on=agent-1 within=930 note='Restart the agent' \
  -- k3s_restart k3s-agent

verify on=workstation within=360 every=5 note='The kubelet has reported since the restart, and the node is Ready' \
  -- node_wait_reported agent-1

rollback on=agent-1 within=930 note='Restore the previous configuration and restart the agent' \
  -- k3s_restore_configuration k3s_restart k3s-agent
rollback on=workstation within=360 every=5 note='The kubelet has reported since the restart, and the node is Ready' \
  -- node_wait_reported agent-1
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
