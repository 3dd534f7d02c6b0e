#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/control-plane
title 'Back up the units and files of the control plane'
setting PLAN_API_SERVER http://10.17.33.30:8080

precondition on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready http://10.17.33.30:8080

run on=workstation within=300 note='Copy the units and the files that they read' \
  -- binaries_back_up master-old kube-apiserver,kube-controller,kube-scheduler,kube-proxy,flanneld
run on=workstation within=300 note='Save the nodes, Services, endpoints and replication controllers of the cluster' \
  -- binaries_back_up_objects

verify on=workstation within=120 note='The copy can be read, and has the unit of the API server' \
  -- binaries_assert_backup master-old kube-apiserver

rollback on=workstation within=120 \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
