#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 50-move-virtual-ip/phy-1
title 'Start keepalived on phy-1 with priority 250'

check on=workstation within=120 note='keepalived accepts the configuration of the plan, and SELinux allows its health check' \
  -- keepalived_check_step_file phy-1

precondition on=phy-1 within=60 every=5 note='The API responds on this machine' \
  -- api_assert_responds https://127.0.0.1:10443
precondition on=workstation within=120 note='It serves every port that the holder serves at the virtual IP' \
  -- services_assert_candidate vm-1,vm-2,vm-3 phy-1 10.20.0.100

run on=phy-1 within=120 note='Create /etc/keepalived, and back up the files that are already in it' \
  -- keepalived_backup
run on=workstation within=120 note='Copy check_apiserver.sh to phy-1' \
  -- install_file check_apiserver.sh phy-1 /etc/keepalived/check_apiserver.sh root:root 0755
run on=workstation within=120 note='Copy keepalived.conf to phy-1' \
  -- install_file keepalived.conf phy-1 /etc/keepalived/keepalived.conf root:root 0644
run on=phy-1 within=180 note='Check the configuration, then start keepalived' \
  -- keepalived_start

verify on=workstation within=60 every=5 note='The virtual IP has not moved' \
  -- vip_assert_holder vm-1,vm-2,vm-3,phy-1 vm-1,vm-2,vm-3

rollback on=phy-1 within=120 note='Stop keepalived, and restore its previous files' \
  -- keepalived_undo_start
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
