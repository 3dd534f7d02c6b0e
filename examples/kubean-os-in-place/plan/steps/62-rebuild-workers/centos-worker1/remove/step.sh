#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/workers/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 62-rebuild-workers/centos-worker1/remove
title 'Remove centos-worker1 from the cluster'
asks 'This step cannot be rolled back. centos-worker1 joins again in the next steps, as a new machine.'
setting PLAN_API_SERVER https://10.6.1.11:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubean_assert_idle centos-to-ubuntu-62-centos-worker1-remove
precondition on=workstation within=60 every=5 note='The API is available without centos-worker1' \
  -- api_assert_ready https://10.6.1.11:6443
precondition on=centos-master1 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy centos-master1,centos-master2,centos-master3 centos-worker1
precondition on=workstation within=120 note='There is a backup from the last 24 hours' \
  -- kubespray_assert_recent_backup centos-master1
precondition on=centos-worker1 within=60 note='The machine still runs the operating system that is to be replaced' \
  -- kubespray_assert_system is-not ubuntu 22.04
precondition on=workstation within=300 every=10 note='Every machine of the inventory responds: one that does not would stop every playbook' \
  -- workstation_assert_machines
precondition on=workstation within=900 every=15 note='No more pods are Pending than before the first removal' \
  -- kubespray_assert_no_more_pending_pods
precondition on=workstation within=60 every=5 note='The other nodes have room for its pods' \
  -- node_assert_capacity centos-worker1 centos-worker1
precondition on=workstation within=60 every=5 note='The machine runs no bare pods (pods without a controller): kubespray would delete them permanently' \
  -- kubespray_assert_no_bare_pods centos-worker1
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes centos-worker1
precondition on=centos-worker1 within=60 note='The machine runs no containers outside Kubernetes and no nginx service: the reset would delete them' \
  -- kubespray_assert_can_reset
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save centos-worker1 worker
run on=workstation within=300 note='If kube-vip holds addresses there, move them to another node' \
  -- kube_vip_move centos-worker1 centos-master1
run on=workstation within=60 note='Record which pods are Pending before the first removal' \
  -- kubespray_save_pending_pods
run on=workstation within=60 note='Save its labels and taints (annotations are not saved: write down those that you need)' \
  -- kubespray_save_labels centos-worker1
run on=workstation within=1900 every=5 note='No workload and no replicated storage is worse than before the first removal' \
  -- workloads_wait_no_worse centos-worker1
run on=workstation within=120 every=5 note='Record how many Ready pods the workloads on the node have' \
  -- node_save_workloads centos-worker1
run on=workstation within=960 note='Drain the node' \
  -- node_drain centos-worker1
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads centos-worker1
run on=workstation within=5520 note='Run the operation that removes it, and wait until it finishes' \
  -- kubean_operate centos-to-ubuntu-62-centos-worker1-remove 5400 gather-services.yaml
run on=workstation within=120 every=5 note='Delete any address of the cluster that kube-vip has left there' \
  -- services_release_addresses centos-worker1

verify on=workstation within=60 every=5 note='The Node object is gone and does not come back' \
  -- node_assert_gone centos-worker1
verify on=centos-worker1 within=60 every=5 note='No component of the cluster runs on it any more' \
  -- kubespray_assert_stopped 10250
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
