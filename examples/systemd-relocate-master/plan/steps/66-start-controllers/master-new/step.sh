#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 66-start-controllers/master-new
title 'Start the controller manager and the scheduler on master-new'
setting PLAN_API_SERVER http://10.17.33.20:8080

precondition on=workstation within=600 note='Every node sends a new status report to the API server' \
  -- binaries_wait_for_reports nodes status

run on=master-new within=240 note='Start the controller manager and the scheduler, and enable them at boot' \
  -- units_start kube-controller kube-scheduler

verify on=workstation within=120 every=5 note='All nodes are Ready' \
  -- workstation_assert_nodes

rollback on=master-new within=240 \
  -- units_stop kube-scheduler kube-controller
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
