#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/control-plane
title 'Back up the certificates and the operator'\''s objects'

precondition on=centos-master1 within=120 note='The CA key is where kubespray stores it' \
  -- assert_files /etc/kubernetes/ssl/ca.key /etc/kubernetes/admin.conf

run on=workstation within=300 note='Copy the control plane'\''s files to the workstation' \
  -- kubespray_back_up_control_plane centos-master1 /etc/kubernetes
run on=workstation within=120 note='Back up the operator'\''s objects' \
  -- kubean_back_up_settings

verify on=workstation within=120 note='Both copies contain what a restore needs' \
  -- kubespray_assert_backups centos-master1

rollback on=workstation within=120 note='The cluster was not changed; the backups are kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
