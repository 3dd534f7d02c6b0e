#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/control-2
title 'Add control-2 as a control plane and etcd member'
setting PLAN_API_SERVER https://10.40.0.11:6443

precondition on=control-1 within=60 every=5 note='All other members are voters and healthy' \
  -- etcd_assert_healthy control-1 control-2
precondition on=control-2 within=60 every=5 note='The machine is not part of a cluster yet, and reaches the API at https://10.40.0.11:6443' \
  -- stacked_assert_can_join

run on=workstation within=1800 note='If an earlier attempt has failed: remove its member and its node, and reset the machine' \
  -- stacked_clear_failed_join control-2 control-1 control-1
run on=control-1 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=workstation within=600 note='Copy that snapshot to the workstation: etcd has only one member' \
  -- etcd_fetch_snapshot control-1 etcd-before-40-add-control-plane.control-2.db
run on=workstation within=120 note='Copy join.yaml to control-2' \
  -- install_file join.yaml control-2 /etc/kubernetes/replank/join.yaml root:root 0600
run on=workstation within=600 note='Copy the files of its model (their content is not shown)' \
  -- recipe_copy control-2 control-plane control-1
run on=workstation within=120 note='Copy the CA certificates and keys and the service account key (their content is not shown)' \
  -- control_plane_copy_keys control-1 control-2 etcd/ca.crt etcd/ca.key
run on=workstation within=1800 note='Join as a control plane; if that fails, remove a member that has not become a running voter' \
  -- stacked_join control-2 control-1 control-1 control-1
run on=workstation within=60 every=5 note='Delete the bootstrap token of the join' \
  -- bootstrap_revoke_token control-2
run on=control-2 within=120 every=5 note='Copy etcdctl out of its pod, for later steps' \
  -- stacked_copy_etcdctl

verify on=control-1 within=120 every=5 note='All etcd members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable control-1,control-2
verify on=workstation within=300 every=5 note='Its own API server is ready' \
  -- api_assert_ready https://10.40.0.12:6443
verify on=workstation within=300 every=5 note='Copy the static pods of its model, if there are any' \
  -- recipe_copy_pods control-2 control-plane control-1
verify on=workstation within=180 every=2 \
  note='A node that joins again gets its labels and taints back; a control plane is excluded from load balancers only if its model is' \
  -- model_apply_metadata control-2 control-plane control-1
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready control-2
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts control-2
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons control-2
verify on=workstation within=120 every=5 note='The API server reaches its kubelet' \
  -- node_assert_kubelet_reached control-2

rollback on=workstation within=1800 note='Drain the node, remove its member from etcd, reset the machine, and delete the Node object' \
  -- stacked_undo_join control-2 control-1 control-1
rollback on=workstation within=60 every=5 note='Delete the bootstrap token of the join' \
  -- bootstrap_revoke_token control-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
