#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/virtualIp/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 50-move-virtual-ip/hand-over
title 'Hand over the virtual IP 192.168.40.10'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'

precondition on=node-1 within=60 every=5 note='node-1 is ready to take the address' \
  -- handover_assert_ready
precondition on=node-2 within=60 every=5 note='node-2 is ready to take the address' \
  -- handover_assert_ready
precondition on=node-4 within=60 every=5 note='node-4 is ready to take the address' \
  -- handover_assert_ready

run on=workstation within=120 note='Record which machine holds the address, for the rollback' \
  -- handover_record_holder node-1,node-2,node-3,node-4
run on=node-3 within=60 note='node-3: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=node-3 within=120 note='node-3: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder

verify on=workstation within=60 every=5 note='Exactly one machine holds the address, and it is a remaining candidate' \
  -- vip_assert_holder node-1,node-2,node-3,node-4 node-1,node-2,node-4
verify on=workstation within=90 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://192.168.40.10:6443
verify on=node-3 within=180 every=5 note='node-3 serves its own API again' \
  -- handover_assert_done

rollback on=workstation within=240 \
  note='If a candidate that this step stopped held the address: release it on the remaining candidates, and let that one take it' \
  -- handover_return node-3 node-4,node-2,node-1
rollback on=node-3 within=120 note='node-3: make it a candidate again' \
  -- handover_restore_candidate
rollback on=workstation within=120 note='Start keepalived again on the remaining candidates' \
  -- handover_finish_rollback node-1,node-2,node-4
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
