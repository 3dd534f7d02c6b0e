#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/control-plane
title 'Back up the token and the certificates of k3s'

precondition on=workstation within=60 note='vm-1, which will be removed: the settings that other machines take over match the spec' \
  -- k3s_assert_settings vm-1 k3s leaves
precondition on=workstation within=60 note='vm-2, which will be removed: the settings that other machines take over match the spec' \
  -- k3s_assert_settings vm-2 k3s leaves
precondition on=workstation within=60 note='vm-3, which will be removed: the settings that other machines take over match the spec' \
  -- k3s_assert_settings vm-3 k3s leaves
precondition on=vm-1 within=120 note='The server token is where k3s keeps it' \
  -- assert_files /var/lib/rancher/k3s/server/token

run on=workstation within=300 note='Copy the token, the certificates and the configuration to the workstation' \
  -- k3s_back_up vm-1

verify on=workstation within=120 note='The backup contains the token' \
  -- k3s_assert_backup vm-1

rollback on=workstation within=120 note='Nothing in the cluster was changed; the backup is kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
