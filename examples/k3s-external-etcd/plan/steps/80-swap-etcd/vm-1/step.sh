#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/etcd/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 80-swap-etcd/vm-1
title 'Remove vm-1 from etcd'
asks 'This step cannot be rolled back. A removed member cannot come back with its old ID and data. To get vm-1 back, add it as a new member: swap source '\
'and target in the spec, and compile a new plan.'
setting PLAN_API_SERVER https://10.20.0.21:10443

precondition on=phy-1 within=60 every=5 note='All other members are voters and healthy' \
  -- etcd_assert_healthy vm-2,vm-3,phy-1,phy-2 vm-1
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=phy-1 within=600 note='Take a snapshot before the change' \
  -- etcd_snapshot
run on=phy-1 within=240 note='Move the leader to a remaining member, if necessary' \
  -- etcd_move_leader vm-1 vm-2,vm-3,phy-1,phy-2 phy-1
run on=phy-1 within=300 note='Remove the member from etcd' \
  -- etcd_remove_member vm-1 vm-2,vm-3,phy-1,phy-2
run on=phy-1 within=60 every=5 note='The other members work without it and accept writes' \
  -- etcd_assert_writable vm-2,vm-3,phy-1,phy-2
run on=vm-1 within=120 note='Stop and disable etcd there, and delete its data' \
  -- etcd_uninstall vm-2,vm-3,phy-1,phy-2

verify on=phy-1 within=60 every=5 note='The machine is not an etcd member any more' \
  -- etcd_assert_not_member vm-1 vm-2,vm-3,phy-1,phy-2
verify on=phy-1 within=120 every=5 note='The other members are healthy voters and accept writes' \
  -- etcd_assert_writable vm-2,vm-3,phy-1,phy-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
