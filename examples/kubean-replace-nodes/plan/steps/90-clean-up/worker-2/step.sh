#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/worker-2
title 'Clean up worker-2'
asks 'This step cannot be rolled back. worker-2 can join again only as a new machine.'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=60 every=5 note='The Node object is gone' \
  -- node_assert_absent worker-2
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=120 note='The machine is still off; wipe its disk before it is used again' \
  -- fence_assert_silent worker-2

verify on=workstation within=60 every=5 note='The cluster has no node of this name' \
  -- node_assert_absent worker-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
