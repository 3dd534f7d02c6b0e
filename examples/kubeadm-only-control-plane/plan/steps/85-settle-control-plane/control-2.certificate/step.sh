#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 85-settle-control-plane/control-2.certificate
title 'Issue a new certificate for the API server of control-2'

precondition on=control-2 within=120 note='The machine has the CA key' \
  -- assert_files /etc/kubernetes/pki/ca.key
precondition on=control-2 within=60 every=5 note='Its API server is ready' \
  -- api_assert_responds https://10.40.0.12:6443

run on=control-2 within=120 note='Back up the current certificate' \
  -- backup_paths tar.gz /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key
run on=workstation within=120 note='Copy kubeadm.yaml to control-2' \
  -- install_file kubeadm.yaml control-2 /etc/kubernetes/replank/kubeadm.yaml root:root 0600
run on=control-2 within=120 note='Issue the certificate, compare its names, and put it in place' \
  -- control_plane_issue_certificate 10.40.0.11

verify on=control-2 within=150 every=5 note='The API server presents the certificate that is on its disk' \
  -- control_plane_assert_serves_certificate

rollback on=control-2 within=120 note='Restore the previous certificate' \
  -- control_plane_restore_certificate
rollback on=control-2 within=150 every=5 note='The API server presents the certificate that is on its disk' \
  -- control_plane_assert_serves_certificate
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
