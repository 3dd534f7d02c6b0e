#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 50-move-virtual-ip/master-2
title 'Start keepalived on master-2 with priority 200'

check on=workstation within=120 note='keepalived accepts the configuration of the plan, and SELinux allows its health check' \
  -- keepalived_check_step_file master-2

precondition on=master-2 within=60 every=5 note='The API responds on this machine' \
  -- api_assert_responds https://127.0.0.1:443
precondition on=workstation within=120 note='It serves every port that the holder serves at the virtual IP' \
  -- services_assert_candidate oldmaster-1,oldmaster-2,oldmaster-3,master-1 master-2 10.200.20.241

run on=master-2 within=120 note='Create /etc/keepalived, and back up the files that are already in it' \
  -- keepalived_backup
run on=workstation within=120 note='Copy check_apiserver.sh to master-2' \
  -- install_file check_apiserver.sh master-2 /etc/keepalived/check_apiserver.sh root:root 0755
run on=workstation within=120 note='Copy keepalived.conf to master-2' \
  -- install_file keepalived.conf master-2 /etc/keepalived/keepalived.conf root:root 0644
run on=master-2 within=180 note='Check the configuration, then start keepalived' \
  -- keepalived_start

verify on=workstation within=60 every=5 note='The virtual IP has not moved' \
  -- vip_assert_holder oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2 oldmaster-1,oldmaster-2,oldmaster-3,master-1

rollback on=master-2 within=120 note='Stop keepalived, and restore its previous files' \
  -- keepalived_undo_start
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
