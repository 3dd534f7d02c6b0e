#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/inventory
title 'Give the operator the inventory and variables of this plan'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=60 every=5 note='No operation is running' \
  -- kubean_find_attempt ''
precondition on=workstation within=60 note='The operator'\''s inventory contains no passwords' \
  -- kubean_assert_no_passwords
precondition on=workstation within=120 note='No setting that the operator has today gets lost' \
  -- kubean_assert_settings_kept
precondition on=workstation within=120 every=5 note='The cluster'\''s DNS was not changed by hand: kubespray would revert the changes' \
  -- dns_assert_as_applied coredns nodelocaldns
precondition on=workstation within=1800 note='No registry and no runtime configured in containerd gets lost (8 machines at a time)' \
  -- containerd_assert_settings_kept

run on=workstation within=120 note='Back up the configuration of the cluster'\''s DNS' \
  -- dns_back_up coredns nodelocaldns
run on=workstation within=1800 note='Back up containerd'\''s configuration on each machine (8 at a time)' \
  -- containerd_back_up
run on=workstation within=180 note='Back up the operator'\''s inventory and variables, then replace them with those of the plan' \
  -- kubean_apply group_vars.yml hosts.yml

verify on=workstation within=60 every=5 note='The operator has the reviewed inventory and variables' \
  -- kubean_assert_unchanged

rollback on=workstation within=180 note='Restore the operator'\''s previous inventory and variables' \
  -- kubean_restore_originals
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
