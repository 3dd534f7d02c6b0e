#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/server-3
title 'Add server-3 as a server'
setting PLAN_API_SERVER https://10.30.0.11:6443

precondition on=server-1 within=60 every=5 note='All etcd members are healthy voters, and no other membership change is in progress' \
  -- etcd_assert_healthy server-1,server-2 server-3
precondition on=server-3 within=60 note='The machine can reach the other servers, and has no data of another cluster' \
  -- k3s_assert_can_join server-1,server-2 10.30.0.11 6443
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.30.0.11:6443

run on=workstation within=60 note='Delete the node-password Secret of an earlier node with this name' \
  -- k3s_free_node_name server-3
run on=workstation within=60 note='Disable the components that are disabled on server-1 by `.skip` files' \
  -- k3s_copy_skip_files server-1 server-3
run on=workstation within=120 note='Copy the token, and the secret settings of the running servers; stop if this server has a different one' \
  -- k3s_give_server_token server-1 server-3
run on=server-1 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=workstation within=120 note='Copy config.yaml to server-3' \
  -- install_file config.yaml server-3 /etc/rancher/k3s/config.yaml root:root 0600
run on=workstation within=120 note='Copy install.env to server-3' \
  -- install_file install.env server-3 /etc/rancher/k3s/install.env root:root 0600
run on=workstation within=600 note='Copy the files of its model (their content is not shown)' \
  -- recipe_copy server-3 control-plane server-1
run on=server-3 within=720 note='Install and start k3s in a clean environment' \
  -- k3s_join_server
run on=workstation within=180 note='Every other member can reach its peer port' \
  -- on_machines server-1,server-2 assert_reaches 10.30.0.13 2380

verify on=server-1 within=600 every=5 note='All etcd members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable server-1,server-2,server-3
verify on=workstation within=300 every=5 note='Copy the static pods of its model, if there are any' \
  -- recipe_copy_pods server-3 control-plane server-1
verify on=workstation within=180 every=2 \
  note='A node that joins again gets its labels and taints back; a control plane is excluded from load balancers only if its model is' \
  -- model_apply_metadata server-3 control-plane server-1
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready server-3
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts server-3
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons server-3
verify on=workstation within=240 every=5 note='Its own API server is ready' \
  -- api_assert_ready https://10.30.0.13:6443
verify on=workstation within=240 every=5 note='Its node is labelled as an etcd member' \
  -- k3s_assert_etcd_label server-3
verify on=server-3 within=60 every=5 note='Its certificate includes the virtual IP' \
  -- api_assert_certificate_covers 10.30.0.100 6443

rollback on=server-3 within=60 note='Prevent k3s from restarting there: without its member, it would join etcd again as a new one' \
  -- k3s_prevent_restart
rollback on=server-1 within=300 note='Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it' \
  -- etcd_remove_member server-3 server-1,server-2
rollback on=server-3 within=300 note='Stop and uninstall k3s, and delete the data of this server' \
  -- k3s_undo_join_server
rollback on=workstation within=120 note='Delete the Node object and its node-password Secret' \
  -- node_delete_with_password server-3
rollback on=workstation within=300 note='Wait until the Node object is gone' \
  -- node_wait_deleted server-3
rollback on=server-1 within=60 every=5 note='etcd has the same members as before this step' \
  -- etcd_assert_writable server-1,server-2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
