#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/inventory
title 'Check the inventory with Ansible, and save it'
setting PLAN_API_SERVER https://10.40.0.12:6443

precondition on=workstation within=60 every=5 note='No playbook of a plan runs with this inventory' \
  -- kubespray_find_attempt ''
precondition on=workstation within=310 note='Each host of the inventory is the machine of the spec, and Ansible becomes root there' \
  -- kubespray_assert_login_of_all
precondition on=workstation within=120 every=5 note='The cluster'\''s DNS was not changed by hand: kubespray would revert the changes' \
  -- dns_assert_as_applied coredns nodelocaldns
precondition on=workstation within=1800 note='No registry and no runtime configured in containerd gets lost (8 machines at a time)' \
  -- containerd_assert_settings_kept

run on=workstation within=120 note='Back up the configuration of the cluster'\''s DNS' \
  -- dns_back_up coredns nodelocaldns
run on=workstation within=1800 note='Back up containerd'\''s configuration on each machine (8 at a time)' \
  -- containerd_back_up
run on=workstation within=60 note='Save a copy of the inventory, and take out the machines that have not joined' \
  -- kubespray_apply_inventory

verify on=workstation within=121 note='`ansible-inventory` reports the groups of the source' \
  -- kubespray_assert_order

rollback on=workstation within=60 note='Restore the previous inventory' \
  -- kubespray_restore_inventory
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
