#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 52-hand-over-control-plane/master-new
title 'Hand the API over from master-old to master-new'
asks 'This step removes a member, a node or data. It can be rolled back until the next step begins.'

precondition on=workstation within=60 every=5 note='The old API server responds, or this step was started before' \
  -- binaries_assert_can_hand_over master-old http://10.17.33.30:8080 kube-controller
precondition on=master-new within=120 note='The new control plane is installed' \
  -- binaries_assert_installed 40-add-control-plane/master-new kube-apiserver kube-controller kube-scheduler kube-proxy flanneld
precondition on=master-new within=180 every=5 note='The machine can reach etcd' \
  -- binaries_assert_reach_etcd etcd-old-1,etcd-old-2,etcd-old-3,etcd-new-1,etcd-new-2,etcd-new-3

run on=master-old within=600 note='Stop the control plane on master-old permanently: the controllers first, the API server last' \
  -- binaries_retire kube-controller kube-scheduler kube-apiserver kube-proxy flanneld
run on=master-new within=300 note='Start the API server and flannel on master-new, but not the controller manager and the scheduler' \
  -- binaries_start_api http://10.17.33.20:8080 kube-apiserver flanneld
run on=master-new within=120 note='Start kube-proxy' \
  -- units_start kube-proxy

verify on=workstation within=120 every=5 note='The new API server lists every node, and the old one does not respond any more' \
  -- binaries_assert_api_moved http://10.17.33.30:8080 http://10.17.33.20:8080
verify on=workstation within=60 note='The controller manager and the scheduler are stopped on both machines' \
  -- on_machines master-old,master-new units_assert_stopped kube-controller kube-scheduler

rollback on=master-new within=300 note='Stop the new API server' \
  -- units_stop kube-proxy flanneld kube-apiserver
rollback on=master-new within=120 note='Nothing listens on its port any more' \
  -- assert_ports_free 8080
rollback on=master-old within=600 note='Restore the old control plane' \
  -- binaries_reinstate http://10.17.33.30:8080 kube-controller kube-scheduler kube-apiserver kube-proxy flanneld
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
