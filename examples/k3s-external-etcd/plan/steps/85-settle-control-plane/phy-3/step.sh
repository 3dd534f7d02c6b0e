#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 85-settle-control-plane/phy-3
title 'Restart the API server of phy-3 with the configuration of the plan'
setting PLAN_API_SERVER https://10.20.0.21:10443

precondition on=phy-3 within=60 note='The machine can reach the datastore' \
  -- assert_reaches_machines phy-1,phy-2,phy-3,phy-4,phy-5 2379
precondition on=phy-3 within=60 note='It runs v1.24.17+k3s1, and has the install script' \
  -- k3s_assert_reconfigurable
precondition on=workstation within=60 note='The running server has exactly the options in the spec' \
  -- k3s_assert_settings phy-3 k3s

run on=workstation within=120 note='Copy the token, and the secret settings of the running servers; stop if this server has a different one' \
  -- k3s_give_server_token phy-1 phy-3
run on=phy-3 within=120 note='Back up the current configuration' \
  -- k3s_backup_configuration k3s
run on=workstation within=120 note='Copy config.yaml to phy-3' \
  -- install_file config.yaml phy-3 /etc/rancher/k3s/config.yaml root:root 0600
run on=workstation within=120 note='Copy install.env to phy-3' \
  -- install_file install.env phy-3 /etc/rancher/k3s/install.env root:root 0600
run on=phy-3 within=120 note='Install the configuration' \
  -- k3s_reconfigure k3s
run on=phy-3 within=600 note='Restart k3s, and wait until its API server is ready' \
  -- k3s_restart k3s keepalived_pause
run on=phy-3 within=60 note='Start keepalived again, if this step stopped it' \
  -- keepalived_resume

verify on=workstation within=120 every=5 note='Its own API server is ready' \
  -- api_assert_ready https://10.20.0.23:10443
verify on=workstation within=360 every=5 note='The kubelet has reported since the restart, and the node is Ready' \
  -- node_wait_reported phy-3
verify on=phy-3 within=60 every=5 note='Its certificate includes the virtual IP' \
  -- api_assert_certificate_covers 10.20.0.100 10443

rollback on=phy-3 within=600 note='Restore the previous configuration and restart' \
  -- k3s_restore_configuration k3s_restart k3s keepalived_pause
rollback on=phy-3 within=60 note='Start keepalived again, if this step stopped it' \
  -- keepalived_resume
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
