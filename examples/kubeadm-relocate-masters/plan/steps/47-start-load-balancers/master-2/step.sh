#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 47-start-load-balancers/master-2
title 'Start nginx on master-2'

check on=workstation within=120 note='nginx accepts the configuration of the plan' \
  -- balancer_check_step_file nginx.conf master-2

precondition on=master-2 within=60 every=5 note='The machine reaches all API servers of the list' \
  -- api_assert_servers_respond master-1,master-2,master-3

run on=master-2 within=120 note='Back up the configuration file of nginx, if there is one' \
  -- balancer_backup
run on=workstation within=120 note='Copy nginx.conf to master-2' \
  -- install_file nginx.conf master-2 /etc/nginx/nginx.conf root:root 0644
run on=master-2 within=120 note='Check the configuration, then start nginx' \
  -- balancer_start

verify on=master-2 within=60 every=5 note='The API responds through this nginx' \
  -- api_assert_responds https://127.0.0.1:443
verify on=master-2 within=120 note='nginx forwards to the API servers of this step, and to no others' \
  -- balancer_assert_upstreams master-1,master-2,master-3

rollback on=master-2 within=60 note='Restore the previous file and state of nginx' \
  -- balancer_undo_start
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
