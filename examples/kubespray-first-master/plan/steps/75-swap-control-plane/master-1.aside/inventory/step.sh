#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/master-1.aside/inventory
title 'Change the order of the inventory'

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubespray_assert_idle '' own

run on=workstation within=120 note='Back up the current inventory, then replace it with that of this step' \
  -- kubespray_apply_inventory

verify on=workstation within=60 every=5 note='The inventory has the new order' \
  -- kubespray_assert_order

rollback on=workstation within=120 note='Restore the previous inventory' \
  -- kubespray_restore_inventory
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
