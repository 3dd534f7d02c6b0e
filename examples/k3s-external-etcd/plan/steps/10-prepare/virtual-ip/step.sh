#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/virtual-ip
title 'Check the current holder of the virtual IP 10.20.0.100'

check on=vm-1 within=120 note='The file of the plan has the health checks and settings of keepalived on vm-1' \
  -- keepalived_check_scripts
check on=vm-2 within=120 note='The file of the plan has the health checks and settings of keepalived on vm-2' \
  -- keepalived_check_scripts
check on=vm-3 within=120 note='The file of the plan has the health checks and settings of keepalived on vm-3' \
  -- keepalived_check_scripts

precondition on=vm-1 within=120 note='keepalived on vm-1 is configured as expected, and serves nothing else' \
  -- keepalived_assert_settings stops '<150'
precondition on=vm-2 within=120 note='keepalived on vm-2 is configured as expected, and serves nothing else' \
  -- keepalived_assert_settings stops '<150'
precondition on=vm-3 within=120 note='keepalived on vm-3 is configured as expected, and serves nothing else' \
  -- keepalived_assert_settings stops '<150'
precondition on=vm-1 within=120 note='The certificate of vm-1 covers the virtual IP' \
  -- api_assert_certificate_covers 10.20.0.100 10443
precondition on=vm-2 within=120 note='The certificate of vm-2 covers the virtual IP' \
  -- api_assert_certificate_covers 10.20.0.100 10443
precondition on=vm-3 within=120 note='The certificate of vm-3 covers the virtual IP' \
  -- api_assert_certificate_covers 10.20.0.100 10443

run on=workstation within=60 note='Exactly one machine holds the address' \
  -- vip_assert_holder vm-1,vm-2,vm-3

verify on=workstation within=60 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://10.20.0.100:10443

rollback on=workstation within=120 note='Nothing in the cluster was changed' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
