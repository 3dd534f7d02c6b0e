#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/control-1.withdraw/hand-over
title 'Hand over the virtual IP 10.40.0.100'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'

precondition on=control-2 within=60 every=5 note='control-2 is ready to take the address' \
  -- handover_assert_ready
precondition on=control-3 within=60 every=5 note='control-3 is ready to take the address' \
  -- handover_assert_ready
precondition on=control-4 within=60 every=5 note='control-4 is ready to take the address' \
  -- handover_assert_ready

run on=workstation within=120 note='Record which machine holds the address, for the rollback' \
  -- handover_record_holder control-1,control-2,control-3,control-4
run on=control-1 within=60 note='control-1: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=control-1 within=120 note='control-1: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder balancer_retire

verify on=workstation within=60 every=5 note='Exactly one machine holds the address, and it is a remaining candidate' \
  -- vip_assert_holder control-1,control-2,control-3,control-4 control-2,control-3,control-4
verify on=workstation within=90 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://10.40.0.100:8443 api.shop.example
verify on=control-1 within=180 every=5 note='control-1 forwards no traffic any more' \
  -- handover_assert_done retired

rollback on=control-1 within=120 note='control-1: start HAProxy before the address comes back' \
  -- balancer_undo_retire
rollback on=workstation within=240 \
  note='If a candidate that this step stopped held the address: release it on the remaining candidates, and let that one take it' \
  -- handover_return control-1 control-4,control-3,control-2
rollback on=control-1 within=120 note='control-1: make it a candidate again' \
  -- handover_restore_candidate balancer_undo_retire
rollback on=workstation within=120 note='Start HAProxy and keepalived again on the remaining candidates' \
  -- handover_finish_rollback control-2,control-3,control-4
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
