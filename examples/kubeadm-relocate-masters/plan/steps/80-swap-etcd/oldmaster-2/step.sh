#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/etcd/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 80-swap-etcd/oldmaster-2
title 'Remove oldmaster-2 from etcd'
asks 'This step cannot be rolled back. A removed member cannot come back with its old ID and data. To get oldmaster-2 back, add it as a new member: swap '\
'source and target in the spec, and compile a new plan.'
setting PLAN_API_SERVER https://10.200.20.101:6443

precondition on=master-1 within=60 every=5 note='All other members are voters and healthy' \
  -- etcd_assert_healthy oldmaster-3,master-1,master-2,master-3 oldmaster-2
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=master-1 within=600 note='Take a snapshot before the change' \
  -- etcd_snapshot
run on=master-1 within=240 note='Move the leader to a remaining member, if necessary' \
  -- etcd_move_leader oldmaster-2 oldmaster-3,master-1,master-2,master-3 master-1
run on=master-1 within=300 note='Remove the member from etcd' \
  -- etcd_remove_member oldmaster-2 oldmaster-3,master-1,master-2,master-3
run on=master-1 within=60 every=5 note='The other members work without it and accept writes' \
  -- etcd_assert_writable oldmaster-3,master-1,master-2,master-3
run on=oldmaster-2 within=120 note='Stop and disable etcd there, and delete its data' \
  -- etcd_uninstall oldmaster-3,master-1,master-2,master-3

verify on=master-1 within=60 every=5 note='The machine is not an etcd member any more' \
  -- etcd_assert_not_member oldmaster-2 oldmaster-3,master-1,master-2,master-3
verify on=master-1 within=120 every=5 note='The other members are healthy voters and accept writes' \
  -- etcd_assert_writable oldmaster-3,master-1,master-2,master-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
