#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 25-recover-failed/worker-2
title 'Remove worker-2 from the cluster'
asks 'This step cannot be rolled back. To bring worker-2 back, add it as a new machine: compile a plan whose target lists it.'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubean_assert_idle new-racks-25-worker-2 own
precondition on=workstation within=60 every=5 note='The API is available without worker-2' \
  -- api_assert_ready https://10.8.0.13:6443
precondition on=etcd-3 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy etcd-1,etcd-2,etcd-3 worker-2
precondition on=workstation within=120 note='There is a backup from the last 24 hours' \
  -- kubespray_assert_recent_backup etcd-3
precondition on=workstation within=301 every=10 note='Every machine of the inventory responds: one that does not would stop every playbook' \
  -- workstation_assert_machines
precondition on=workstation within=900 every=15 note='No more pods are Pending than before the first removal' \
  -- kubespray_assert_no_more_pending_pods
precondition on=workstation within=120 every=5 note='The machine is off: nothing responds at its address, and its node is not Ready' \
  -- kubespray_assert_off worker-2
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes worker-2
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=master-1 within=120 every=5 note='Point the kubeconfigs on master-1 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.13:6443 https://10.8.0.14:6443 https://10.8.0.15:6443
run on=master-2 within=120 every=5 note='Point the kubeconfigs on master-2 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.8.0.12:6443 https://10.8.0.11:6443 https://10.8.0.13:6443 https://10.8.0.14:6443 https://10.8.0.15:6443
run on=master-3 within=120 every=5 note='Point the kubeconfigs on master-3 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.8.0.13:6443 https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.14:6443 https://10.8.0.15:6443
run on=workstation within=60 note='Record which pods are Pending before the first removal' \
  -- kubespray_save_pending_pods
run on=workstation within=5520 note='Run the operation that removes it, and wait until it finishes' \
  -- kubean_operate new-racks-25-worker-2 5400
run on=workstation within=120 note='Remove worker-2 from the inventory' \
  -- kubean_apply_inventory

verify on=workstation within=60 every=5 note='The Node object is gone and does not come back' \
  -- node_assert_stays_absent worker-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
