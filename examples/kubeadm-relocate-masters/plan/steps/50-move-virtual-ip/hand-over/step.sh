#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 50-move-virtual-ip/hand-over
title 'Hand over the virtual IP 10.200.20.241'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'

precondition on=master-1 within=60 every=5 note='master-1 is ready to take the address' \
  -- handover_assert_ready
precondition on=master-2 within=60 every=5 note='master-2 is ready to take the address' \
  -- handover_assert_ready
precondition on=master-3 within=60 every=5 note='master-3 is ready to take the address' \
  -- handover_assert_ready

run on=workstation within=120 note='Record which machine holds the address, for the rollback' \
  -- handover_record_holder oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2,master-3
run on=oldmaster-1 within=60 note='oldmaster-1: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=oldmaster-2 within=60 note='oldmaster-2: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=oldmaster-3 within=60 note='oldmaster-3: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=oldmaster-1 within=120 note='oldmaster-1: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder balancer_retire
run on=oldmaster-2 within=120 note='oldmaster-2: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder balancer_retire
run on=oldmaster-3 within=120 note='oldmaster-3: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder balancer_retire

verify on=workstation within=60 every=5 note='Exactly one machine holds the address, and it is a remaining candidate' \
  -- vip_assert_holder oldmaster-1,oldmaster-2,oldmaster-3,master-1,master-2,master-3 master-1,master-2,master-3
verify on=workstation within=90 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://10.200.20.241:443
verify on=oldmaster-1 within=180 every=5 note='oldmaster-1 forwards no traffic any more' \
  -- handover_assert_done retired
verify on=oldmaster-2 within=180 every=5 note='oldmaster-2 forwards no traffic any more' \
  -- handover_assert_done retired
verify on=oldmaster-3 within=180 every=5 note='oldmaster-3 forwards no traffic any more' \
  -- handover_assert_done retired

rollback on=oldmaster-1 within=120 note='oldmaster-1: start nginx before the address comes back' \
  -- balancer_undo_retire
rollback on=oldmaster-2 within=120 note='oldmaster-2: start nginx before the address comes back' \
  -- balancer_undo_retire
rollback on=oldmaster-3 within=120 note='oldmaster-3: start nginx before the address comes back' \
  -- balancer_undo_retire
rollback on=workstation within=240 \
  note='If a candidate that this step stopped held the address: release it on the remaining candidates, and let that one take it' \
  -- handover_return oldmaster-1,oldmaster-2,oldmaster-3 master-3,master-2,master-1
rollback on=oldmaster-1 within=120 note='oldmaster-1: make it a candidate again' \
  -- handover_restore_candidate balancer_undo_retire
rollback on=oldmaster-2 within=120 note='oldmaster-2: make it a candidate again' \
  -- handover_restore_candidate balancer_undo_retire
rollback on=oldmaster-3 within=120 note='oldmaster-3: make it a candidate again' \
  -- handover_restore_candidate balancer_undo_retire
rollback on=workstation within=120 note='Start nginx and keepalived again on the remaining candidates' \
  -- handover_finish_rollback master-1,master-2,master-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
