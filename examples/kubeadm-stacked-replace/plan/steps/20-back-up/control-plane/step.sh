#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/control-plane
title 'Back up the certificates and manifests of the control planes'

precondition on=control-1 within=60 note='control-1 has all keys, and its CA certificate is valid for more than 30 days' \
  -- control_plane_assert_keys
precondition on=control-2 within=60 note='control-2 has all keys, and its CA certificate is valid for more than 30 days' \
  -- control_plane_assert_keys
precondition on=control-3 within=60 note='control-3 has all keys, and its CA certificate is valid for more than 30 days' \
  -- control_plane_assert_keys
precondition on=workstation within=300 note='All control planes have the same keys' \
  -- control_plane_assert_same_keys control-1,control-2,control-3

run on=workstation within=300 note='Back up /etc/kubernetes of control-1' \
  -- control_plane_back_up control-1
run on=workstation within=300 note='Back up /etc/kubernetes of control-2' \
  -- control_plane_back_up control-2
run on=workstation within=300 note='Back up /etc/kubernetes of control-3' \
  -- control_plane_back_up control-3

verify on=workstation within=120 note='The backup of control-1 can be read' \
  -- control_plane_assert_backup control-1
verify on=workstation within=120 note='The backup of control-2 can be read' \
  -- control_plane_assert_backup control-2
verify on=workstation within=120 note='The backup of control-3 can be read' \
  -- control_plane_assert_backup control-3

rollback on=workstation within=120 note='The cluster was not changed; the backups are kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
