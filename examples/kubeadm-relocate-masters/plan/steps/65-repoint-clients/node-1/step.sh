#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 65-repoint-clients/node-1
title 'Point the kubelet of node-1 at https://10.200.20.241:443'
setting PLAN_API_SERVER https://10.200.20.101:6443

precondition on=node-1 within=60 every=5 note='The machine reaches the API at the new address, and the certificate is trusted' \
  -- api_assert_responds https://10.200.20.241:443 /etc/kubernetes/pki/ca.crt

run on=node-1 within=180 note='Back up the kubelet'\''s kubeconfigs, change the address in them, and restart the kubelet' \
  -- kubelet_repoint https://10.200.20.241:443

verify on=workstation within=360 every=5 note='The kubelet has reported since the restart, and the node is Ready' \
  -- node_wait_reported node-1

rollback on=node-1 within=180 note='Restore the kubelet'\''s kubeconfigs, and restart the kubelet' \
  -- kubelet_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
