#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/cloud-node
title 'Confirm that cloud-node is still off'
asks 'This step cannot be rolled back. cloud-node can join again only as a new machine, with an empty disk.'
setting PLAN_API_SERVER https://192.168.0.244:6443

precondition on=workstation within=60 every=5 note='The Node object is gone' \
  -- node_assert_absent cloud-node
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=120 note='The machine is still off; wipe its disk before it is used again' \
  -- fence_assert_silent cloud-node

verify on=cloud-node-2 within=60 every=5 note='No etcd member has its address' \
  -- etcd_assert_not_member cloud-node cloud-node-2,cloud-node-3,cloud-replacement
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
