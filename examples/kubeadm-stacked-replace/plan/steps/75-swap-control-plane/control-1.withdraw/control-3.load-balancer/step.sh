#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/control-1.withdraw/control-3.load-balancer
title 'Point HAProxy on control-3 to control-2, control-3, control-4'

check on=workstation within=120 note='HAProxy accepts the configuration of the plan' \
  -- balancer_check_step_file haproxy.cfg control-3
check on=workstation within=120 note='The file of the plan has the statements of the running one' \
  -- balancer_check_replaced_file haproxy.cfg control-3

precondition on=control-3 within=60 every=5 note='The machine reaches all API servers of the new list' \
  -- api_assert_servers_respond control-2,control-3,control-4

run on=control-3 within=120 note='Back up the configuration file of HAProxy' \
  -- balancer_backup
run on=workstation within=120 note='Copy haproxy.cfg to control-3' \
  -- install_file haproxy.cfg control-3 /etc/haproxy/haproxy.cfg root:root 0644
run on=control-3 within=60 note='Check the configuration, then reload HAProxy' \
  -- balancer_apply

verify on=control-3 within=60 every=5 note='The API responds through this HAProxy' \
  -- api_assert_responds https://127.0.0.1:8443
verify on=control-3 within=120 note='HAProxy forwards to the API servers of this step, and to no others' \
  -- balancer_assert_upstreams control-2,control-3,control-4

rollback on=control-3 within=60 note='Restore the previous file, and reload HAProxy' \
  -- balancer_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
