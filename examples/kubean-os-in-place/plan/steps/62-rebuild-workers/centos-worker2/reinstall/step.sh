#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 62-rebuild-workers/centos-worker2/reinstall
title 'Reinstall centos-worker2 with ubuntu-22.04'
asks 'This step cannot be rolled back. What was on the disk is gone. centos-worker2 is not part of the cluster at this point; you can install another '\
'operating system in the same way.'
setting PLAN_API_SERVER https://10.6.1.11:6443

precondition on=workstation within=60 every=5 note='The cluster has no Node object for it any more' \
  -- node_assert_absent centos-worker2
precondition on=centos-master1 within=60 every=5 note='The machine is not an etcd member' \
  -- etcd_assert_not_member centos-worker2 centos-master1,centos-master2,centos-master3
precondition on=workstation within=120 note='There is a backup from the last 24 hours' \
  -- kubespray_assert_recent_backup centos-master1

run on=workstation within=14520 note='Reinstall the machine with ubuntu-22.04 now; this command only waits for the result, for up to four hours' \
  -- os_wait_for_reinstallation centos-worker2 ubuntu 22.04 'your key and that of kubean'\''s operator'

verify on=centos-worker2 within=60 note='The machine has its host name and address, and the new operating system' \
  -- os_assert ubuntu 22.04
verify on=workstation within=300 every=15 note='The clocks of centos-worker2 and the workstation differ by at most 2 s' \
  -- assert_clock centos-worker2
verify on=centos-worker2 within=60 note='The machine has what kubespray needs to install Kubernetes' \
  -- kubespray_assert_requirements
verify on=centos-worker2 within=120 note='No leftovers of an older cluster are on it' \
  -- kubespray_assert_no_cluster
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
