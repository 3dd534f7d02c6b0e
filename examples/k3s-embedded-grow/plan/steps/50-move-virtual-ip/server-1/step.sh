#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 50-move-virtual-ip/server-1
title 'Start keepalived on server-1 with priority 250'

check on=workstation within=120 note='keepalived accepts the configuration of the plan, and SELinux allows its health check' \
  -- keepalived_check_step_file server-1

precondition on=server-1 within=30 note='No machine uses the address yet' \
  -- keepalived_assert_address_unused
precondition on=server-1 within=60 every=5 note='The API responds on this machine' \
  -- api_assert_responds https://127.0.0.1:6443

run on=server-1 within=120 note='Create /etc/keepalived, and back up the files that are already in it' \
  -- keepalived_backup
run on=workstation within=120 note='Copy check_apiserver.sh to server-1' \
  -- install_file check_apiserver.sh server-1 /etc/keepalived/check_apiserver.sh root:root 0755
run on=workstation within=120 note='Copy keepalived.conf to server-1' \
  -- install_file keepalived.conf server-1 /etc/keepalived/keepalived.conf root:root 0644
run on=server-1 within=180 note='Check the configuration, then start keepalived' \
  -- keepalived_start

verify on=workstation within=60 every=5 note='This machine holds the virtual IP' \
  -- vip_assert_holder server-1 server-1

rollback on=server-1 within=120 note='Stop keepalived, and restore its previous files' \
  -- keepalived_undo_start
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
