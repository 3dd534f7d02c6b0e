#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/master-1
title 'Remove master-1 from the cluster'
asks 'This step cannot be rolled back. To bring master-1 back, add it as a new machine: compile a plan whose target lists it.'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=120 note='No workload is configured with the address of this API server' \
  -- references_assert_api_unused master-1
precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubean_assert_idle new-racks-75-master-1 own
precondition on=workstation within=60 every=5 note='The API is available without master-1' \
  -- api_assert_ready https://10.8.0.13:6443
precondition on=etcd-3 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy etcd-1,etcd-2,etcd-3,etcd-4,etcd-5 master-1
precondition on=workstation within=120 note='There is a backup from the last 24 hours' \
  -- kubespray_assert_recent_backup etcd-3
precondition on=workstation within=301 every=10 note='Every machine of the inventory responds: one that does not would stop every playbook' \
  -- workstation_assert_machines
precondition on=workstation within=900 every=15 note='No more pods are Pending than before the first removal' \
  -- kubespray_assert_no_more_pending_pods
precondition on=workstation within=60 every=5 note='The other nodes have room for its pods' \
  -- node_assert_capacity master-1 master-1
precondition on=workstation within=60 every=5 note='The machine runs no bare pods (pods without a controller): kubespray would delete them permanently' \
  -- kubespray_assert_no_bare_pods master-1
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes master-1
precondition on=master-1 within=60 note='The machine runs no containers outside Kubernetes and no nginx service: the reset would delete them' \
  -- kubespray_assert_can_reset
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save master-1 control-plane
run on=workstation within=300 note='If kube-vip holds addresses there, move them to another node' \
  -- kube_vip_move master-1 master-3
run on=master-3 within=120 every=5 note='Point the kubeconfigs on master-3 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.8.0.13:6443 https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.14:6443 https://10.8.0.15:6443
run on=master-4 within=120 every=5 note='Point the kubeconfigs on master-4 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.8.0.14:6443 https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.13:6443 https://10.8.0.15:6443
run on=master-5 within=120 every=5 note='Point the kubeconfigs on master-5 at its own API server, if they name another machine' \
  -- kubespray_use_own_api_server https://10.8.0.15:6443 https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.13:6443 https://10.8.0.14:6443
run on=workstation within=60 note='Record which pods are Pending before the first removal' \
  -- kubespray_save_pending_pods
run on=workstation within=1900 every=5 note='No workload and no replicated storage is worse than before the first removal' \
  -- workloads_wait_no_worse master-1
run on=workstation within=43300 note='If the node has replicas of Longhorn, move them to other nodes' \
  -- longhorn_evict master-1
run on=workstation within=120 every=5 note='Record how many Ready pods the workloads on the node have' \
  -- node_save_workloads master-1
run on=workstation within=960 note='Drain the node' \
  -- node_drain master-1
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads master-1
run on=workstation within=7320 note='Run the operation that removes it, and wait until it finishes' \
  -- kubean_operate new-racks-75-master-1 7200
run on=workstation within=120 note='Remove master-1 from the inventory' \
  -- kubean_apply_inventory
run on=workstation within=120 every=5 note='Delete any address of the cluster that kube-vip has left there' \
  -- services_release_addresses master-1

verify on=workstation within=60 every=5 note='The Node object is gone and does not come back' \
  -- node_assert_gone master-1
verify on=master-1 within=60 every=5 note='No component of the cluster runs on it any more' \
  -- kubespray_assert_stopped 6443 10250
verify on=workstation within=180 every=5 note='The API is available' \
  -- api_assert_ready https://10.8.0.13:6443
verify on=workstation within=180 every=5 note='The endpoints of the `kubernetes` Service do not include this machine' \
  -- api_assert_endpoint 10.8.0.11 absent
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
