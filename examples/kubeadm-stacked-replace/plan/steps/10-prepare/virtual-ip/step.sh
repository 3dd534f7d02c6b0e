#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/virtual-ip
title 'Check the current holder of the virtual IP 10.40.0.100'

check on=control-1 within=120 note='The file of the plan has the health checks and settings of keepalived on control-1' \
  -- keepalived_check_scripts
check on=control-2 within=120 note='The file of the plan has the health checks and settings of keepalived on control-2' \
  -- keepalived_check_scripts
check on=control-3 within=120 note='The file of the plan has the health checks and settings of keepalived on control-3' \
  -- keepalived_check_scripts

precondition on=control-1 within=120 note='keepalived on control-1 is configured as expected, and serves nothing else' \
  -- keepalived_assert_settings stops '<150'
precondition on=control-2 within=120 note='keepalived on control-2 is configured as expected, and serves nothing else' \
  -- keepalived_assert_settings stays '<150'
precondition on=control-3 within=120 note='keepalived on control-3 is configured as expected, and serves nothing else' \
  -- keepalived_assert_settings stays '<150'
precondition on=control-1 within=120 note='The certificate of control-1 covers the virtual IP' \
  -- api_assert_certificate_covers api.shop.example 8443
precondition on=control-2 within=120 note='The certificate of control-2 covers the virtual IP' \
  -- api_assert_certificate_covers api.shop.example 8443
precondition on=control-3 within=120 note='The certificate of control-3 covers the virtual IP' \
  -- api_assert_certificate_covers api.shop.example 8443
precondition on=control-1 within=60 note='HAProxy on control-1 forwards to the API, and serves nothing else' \
  -- balancer_assert_only_api
precondition on=control-2 within=60 note='HAProxy on control-2 forwards to the API, and serves nothing else' \
  -- balancer_assert_only_api
precondition on=control-3 within=60 note='HAProxy on control-3 forwards to the API, and serves nothing else' \
  -- balancer_assert_only_api

run on=workstation within=60 note='Exactly one machine holds the address' \
  -- vip_assert_holder control-1,control-2,control-3

verify on=workstation within=60 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://10.40.0.100:8443 api.shop.example

rollback on=workstation within=120 note='Nothing in the cluster was changed' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
