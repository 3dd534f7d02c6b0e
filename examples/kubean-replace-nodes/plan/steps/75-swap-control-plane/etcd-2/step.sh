#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/etcd/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/etcd-2
title 'Remove etcd-2 from the cluster'
asks 'This step cannot be rolled back. The identity and the data of a removed etcd member cannot be used again. To bring etcd-2 back, add it as a new '\
'machine: compile a plan whose target lists it.'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=60 every=5 note='No other operation is running, and the inventory is unchanged since the plan wrote it' \
  -- kubean_assert_idle new-racks-75-etcd-2
precondition on=workstation within=60 every=5 note='The API is available without etcd-2' \
  -- api_assert_ready https://10.8.0.13:6443
precondition on=etcd-3 within=60 every=5 note='All other etcd members are healthy voters' \
  -- etcd_assert_healthy etcd-1,etcd-3,etcd-4,etcd-5 etcd-2
precondition on=workstation within=120 note='There is a backup from the last 24 hours' \
  -- kubespray_assert_recent_backup etcd-3
precondition on=workstation within=301 every=10 note='Every machine of the inventory responds: one that does not would stop every playbook' \
  -- workstation_assert_machines
precondition on=etcd-2 within=60 note='The machine runs no containers outside Kubernetes and no nginx service: the reset would delete them' \
  -- kubespray_assert_can_reset
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save etcd-2 worker
run on=workstation within=300 note='If kube-vip holds addresses there, move them to another node' \
  -- kube_vip_move etcd-2 master-3
run on=etcd-3 within=600 every=10 note='Take a snapshot of etcd before the change' \
  -- etcd_snapshot
run on=etcd-3 within=240 note='If it is the etcd leader, move the leader to a remaining member' \
  -- etcd_move_leader etcd-2 etcd-1,etcd-3,etcd-4,etcd-5 etcd-5
run on=workstation within=7320 note='Run the operation that removes it, and wait until it finishes' \
  -- kubean_operate new-racks-75-etcd-2 7200
run on=workstation within=120 every=5 note='Delete any address of the cluster that kube-vip has left there' \
  -- services_release_addresses etcd-2

verify on=etcd-3 within=120 every=5 note='The machine is not an etcd member any more' \
  -- etcd_assert_not_member etcd-2 etcd-1,etcd-3,etcd-4,etcd-5
verify on=etcd-3 within=120 every=5 note='The other etcd members are healthy voters and accept writes' \
  -- etcd_assert_writable etcd-1,etcd-3,etcd-4,etcd-5
verify on=etcd-2 within=60 every=5 note='No component of the cluster runs on it any more' \
  -- kubespray_assert_stopped 2379 2380 10250
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
