#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 72-demote-control-planes/oldmaster-2
title 'Demote oldmaster-2 to worker'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'
setting PLAN_API_SERVER https://10.200.20.101:6443

precondition on=workstation within=120 note='No workload is configured with the address of this API server' \
  -- references_assert_api_unused oldmaster-2
precondition on=workstation within=60 every=5 note='The API is available without oldmaster-2' \
  -- api_assert_ready https://10.200.20.101:6443
precondition on=oldmaster-2 within=60 every=5 note='keepalived does not run on it' \
  -- keepalived_assert_stopped
precondition on=oldmaster-2 within=60 every=5 note='The machine reaches the API at its endpoint' \
  -- api_assert_responds https://10.200.20.241:443 /etc/kubernetes/pki/ca.crt

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save oldmaster-2 control-plane
run on=workstation within=120 note='Back up its configuration to the workstation; the machine itself must not keep the keys' \
  -- control_plane_backup_for_demotion oldmaster-2
run on=oldmaster-2 within=180 note='Point its kubelet at the API endpoint' \
  -- kubelet_set_server https://10.200.20.241:443
run on=oldmaster-2 within=180 note='Delete the static pod manifests, then the keys of the cluster' \
  -- control_plane_remove
run on=workstation within=60 note='Remove the labels and taints of a control plane, and uncordon the node' \
  -- control_plane_set_marks oldmaster-2

verify on=oldmaster-2 within=60 every=5 note='Nothing listens on the ports of a control plane any more' \
  -- assert_ports_free 6443 443 10257 10259
verify on=workstation within=360 every=5 note='Its kubelet has reported through the endpoint, and the node is Ready' \
  -- node_wait_reported oldmaster-2
verify on=workstation within=120 every=5 note='The endpoints of the `kubernetes` Service are exactly the running API servers' \
  -- api_assert_endpoints 10.200.20.101 10.200.20.102 10.200.20.103 10.200.20.13
verify on=workstation within=180 every=5 note='Every kubelet still renews its Lease' \
  -- node_assert_all_report

rollback on=workstation within=900 note='Restore its files, restart the kubelet, and restore the labels and taints of the node' \
  -- control_plane_undo_demotion oldmaster-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
