#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/control-4.enter/control-4.virtual-ip
title 'Start keepalived on control-4 with priority 150'

check on=workstation within=120 note='keepalived accepts the configuration of the plan, and SELinux allows its health check' \
  -- keepalived_check_step_file control-4

precondition on=control-4 within=60 every=5 note='The API responds on this machine' \
  -- api_assert_responds https://127.0.0.1:8443
precondition on=workstation within=120 note='It serves every port that the holder serves at the virtual IP' \
  -- services_assert_candidate control-1,control-2,control-3 control-4 10.40.0.100

run on=control-4 within=120 note='Create /etc/keepalived, and back up the files that are already in it' \
  -- keepalived_backup
run on=workstation within=120 note='Copy check_apiserver.sh to control-4' \
  -- install_file check_apiserver.sh control-4 /etc/keepalived/check_apiserver.sh root:root 0755
run on=workstation within=120 note='Copy keepalived.conf to control-4' \
  -- install_file keepalived.conf control-4 /etc/keepalived/keepalived.conf root:root 0644
run on=control-4 within=180 note='Check the configuration, then start keepalived' \
  -- keepalived_start

verify on=workstation within=60 every=5 note='The virtual IP has not moved' \
  -- vip_assert_holder control-1,control-2,control-3,control-4 control-1,control-2,control-3

rollback on=control-4 within=120 note='Stop keepalived, and restore its previous files' \
  -- keepalived_undo_start
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
