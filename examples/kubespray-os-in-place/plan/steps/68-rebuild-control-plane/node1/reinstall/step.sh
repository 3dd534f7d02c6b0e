#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/node1/reinstall
title 'Reinstall node1 with rocky-9'
asks 'This step cannot be rolled back. What was on the disk is gone. node1 is not part of the cluster at this point; you can install another operating '\
'system in the same way.'
setting PLAN_API_SERVER https://10.50.0.12:6443

precondition on=workstation within=60 every=5 note='The cluster has no Node object for it any more' \
  -- node_assert_absent node1
precondition on=node2 within=60 every=5 note='The machine is not an etcd member' \
  -- etcd_assert_not_member node1 node2,node3
precondition on=workstation within=120 note='There is a backup from the last 24 hours' \
  -- kubespray_assert_recent_backup node2

run on=workstation within=14520 note='Reinstall the machine with rocky-9 now; this command only waits for the result, for up to four hours' \
  -- os_wait_for_reinstallation node1 rocky 9 'your key'

verify on=node1 within=60 note='The machine has its host name and address, and the new operating system' \
  -- os_assert rocky 9
verify on=workstation within=300 every=15 note='The clocks of node1 and the workstation differ by at most 2 s' \
  -- assert_clock node1
verify on=node1 within=60 note='The machine has what kubespray needs to install Kubernetes' \
  -- kubespray_assert_requirements
verify on=node1 within=120 note='No leftovers of an older cluster are on it' \
  -- kubespray_assert_no_cluster
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
