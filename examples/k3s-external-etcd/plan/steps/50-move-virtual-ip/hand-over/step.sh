#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 50-move-virtual-ip/hand-over
title 'Hand over the virtual IP 10.20.0.100'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'

precondition on=phy-1 within=60 every=5 note='phy-1 is ready to take the address' \
  -- handover_assert_ready
precondition on=phy-2 within=60 every=5 note='phy-2 is ready to take the address' \
  -- handover_assert_ready
precondition on=phy-3 within=60 every=5 note='phy-3 is ready to take the address' \
  -- handover_assert_ready

run on=workstation within=120 note='Record which machine holds the address, for the rollback' \
  -- handover_record_holder vm-1,vm-2,vm-3,phy-1,phy-2,phy-3
run on=vm-1 within=60 note='vm-1: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=vm-2 within=60 note='vm-2: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=vm-3 within=60 note='vm-3: stop keepalived, unless the machine holds the address' \
  -- handover_stop_backup
run on=vm-1 within=120 note='vm-1: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder
run on=vm-2 within=120 note='vm-2: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder
run on=vm-3 within=120 note='vm-3: if the machine holds the address, close its connections and release the address' \
  -- handover_stop_holder

verify on=workstation within=60 every=5 note='Exactly one machine holds the address, and it is a remaining candidate' \
  -- vip_assert_holder vm-1,vm-2,vm-3,phy-1,phy-2,phy-3 phy-1,phy-2,phy-3
verify on=workstation within=90 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://10.20.0.100:10443
verify on=vm-1 within=180 every=5 note='vm-1 serves its own API again' \
  -- handover_assert_done
verify on=vm-2 within=180 every=5 note='vm-2 serves its own API again' \
  -- handover_assert_done
verify on=vm-3 within=180 every=5 note='vm-3 serves its own API again' \
  -- handover_assert_done

rollback on=workstation within=240 \
  note='If a candidate that this step stopped held the address: release it on the remaining candidates, and let that one take it' \
  -- handover_return vm-1,vm-2,vm-3 phy-3,phy-2,phy-1
rollback on=vm-1 within=120 note='vm-1: make it a candidate again' \
  -- handover_restore_candidate
rollback on=vm-2 within=120 note='vm-2: make it a candidate again' \
  -- handover_restore_candidate
rollback on=vm-3 within=120 note='vm-3: make it a candidate again' \
  -- handover_restore_candidate
rollback on=workstation within=120 note='Start keepalived again on the remaining candidates' \
  -- handover_finish_rollback phy-1,phy-2,phy-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
