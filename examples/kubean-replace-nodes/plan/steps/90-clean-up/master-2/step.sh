#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/master-2
title 'Clean up master-2'
asks 'This step cannot be rolled back. master-2 can join again only as a new machine.'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=60 every=5 note='The Node object is gone' \
  -- node_assert_unknown master-2
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=master-2 within=120 note='Stop the services and processes that were left running' \
  -- kubespray_stop_leftovers
run on=workstation within=60 note='Move kubeconfigs of this cluster from the home directories to the backups' \
  -- node_move_kubeconfigs master-2
run on=workstation within=900 note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' \
  -- backup_move_to_workstation master-2

verify on=master-2 within=60 every=5 note='Nothing of the cluster is left on it' \
  -- kubespray_assert_clean
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
