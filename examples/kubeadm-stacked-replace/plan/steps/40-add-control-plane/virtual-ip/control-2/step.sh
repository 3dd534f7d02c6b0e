#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/virtual-ip/control-2
title 'Set the priority of keepalived on control-2 to 250'

check on=workstation within=120 note='keepalived accepts the configuration of the plan, and SELinux allows its health check' \
  -- keepalived_check_step_file control-2

precondition on=control-2 within=60 every=5 note='keepalived runs' \
  -- keepalived_assert_runs
precondition on=control-2 within=60 every=5 note='The API responds on this machine' \
  -- api_assert_responds https://127.0.0.1:8443

run on=control-2 within=120 note='Back up the previous configuration of keepalived, including its password' \
  -- keepalived_backup
run on=workstation within=120 note='Copy the VRRP password from a current candidate, unless this machine has one' \
  -- keepalived_copy_password control-1 control-2
run on=control-2 within=120 note='Write the authentication block that keepalived.conf includes' \
  -- keepalived_write_authentication
run on=control-2 within=120 note='Back up the previous configuration' \
  -- keepalived_backup
run on=workstation within=120 note='Copy check_apiserver.sh to control-2' \
  -- install_file check_apiserver.sh control-2 /etc/keepalived/check_apiserver.sh root:root 0755
run on=workstation within=120 note='Copy keepalived.conf to control-2' \
  -- install_file keepalived.conf control-2 /etc/keepalived/keepalived.conf root:root 0644
run on=control-2 within=180 note='Check the configuration, then reload keepalived' \
  -- keepalived_apply

verify on=workstation within=60 every=5 note='Exactly one machine holds the address' \
  -- vip_assert_holder control-1,control-3,control-2

rollback on=control-2 within=120 note='Restore the previous configuration, and reload keepalived' \
  -- keepalived_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
