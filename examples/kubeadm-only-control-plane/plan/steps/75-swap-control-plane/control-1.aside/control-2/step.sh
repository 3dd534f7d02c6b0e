#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/control-1.aside/control-2
title 'Point the kubelet of control-2 at https://10.40.0.12:6443'
setting PLAN_API_SERVER https://10.40.0.11:6443

precondition on=control-2 within=60 every=5 note='The machine reaches the API at the new address, and the certificate is trusted' \
  -- api_assert_responds https://10.40.0.12:6443 /etc/kubernetes/pki/ca.crt

run on=control-2 within=180 note='Back up the kubelet'\''s kubeconfigs, change the address in them, and restart the kubelet' \
  -- kubelet_repoint https://10.40.0.12:6443 https://10.40.0.12:6443
run on=control-2 within=180 note='Back up the other kubeconfigs, and change the addresses in them' \
  -- control_plane_repoint_kubeconfigs https://10.40.0.12:6443 https://10.40.0.12:6443

verify on=workstation within=360 every=5 note='The kubelet has reported since the restart, and the node is Ready' \
  -- node_wait_reported control-2
verify on=control-2 within=60 every=5 note='admin.conf reaches the API' \
  -- control_plane_assert_admin_access

rollback on=control-2 within=180 note='Restore the kubelet'\''s kubeconfigs, and restart the kubelet' \
  -- kubelet_restore
rollback on=control-2 within=180 note='Restore the other kubeconfigs' \
  -- control_plane_restore_kubeconfigs https://10.40.0.12:6443
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
