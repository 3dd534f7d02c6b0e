#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 50-move-virtual-ip/node-1
title 'Set the priority of keepalived on node-1 to 250'

check on=workstation within=120 note='keepalived accepts the configuration of the plan, and SELinux allows its health check' \
  -- keepalived_check_step_file node-1

precondition on=node-1 within=60 every=5 note='keepalived runs' \
  -- keepalived_assert_runs
precondition on=node-1 within=60 every=5 note='The API responds on this machine' \
  -- api_assert_responds https://127.0.0.1:6443

run on=node-1 within=120 note='Back up the previous configuration of keepalived, including its password' \
  -- keepalived_backup
run on=workstation within=120 note='Copy the VRRP password from a current candidate, unless this machine has one' \
  -- keepalived_copy_password node-1 node-1
run on=node-1 within=120 note='Write the authentication block that keepalived.conf includes' \
  -- keepalived_write_authentication
run on=node-1 within=120 note='Back up the previous configuration' \
  -- keepalived_backup
run on=workstation within=120 note='Copy check_apiserver.sh to node-1' \
  -- install_file check_apiserver.sh node-1 /etc/keepalived/check_apiserver.sh root:root 0755
run on=workstation within=120 note='Copy keepalived.conf to node-1' \
  -- install_file keepalived.conf node-1 /etc/keepalived/keepalived.conf root:root 0644
run on=node-1 within=180 note='Check the configuration, then reload keepalived' \
  -- keepalived_apply

verify on=workstation within=60 every=5 note='Exactly one machine holds the address' \
  -- vip_assert_holder node-2,node-3,node-1

rollback on=node-1 within=120 note='Restore the previous configuration, and reload keepalived' \
  -- keepalived_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
