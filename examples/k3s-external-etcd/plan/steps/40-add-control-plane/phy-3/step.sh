#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/phy-3
title 'Add phy-3 as a control plane'
setting PLAN_API_SERVER https://10.20.0.21:10443

precondition on=phy-3 within=60 note='The machine can reach the datastore' \
  -- k3s_assert_datastore phy-1,phy-2
precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.20.0.21:10443

run on=workstation within=60 note='Delete the node-password Secret of an earlier node with this name' \
  -- k3s_free_node_name phy-3
run on=workstation within=60 note='Disable the components that are disabled on phy-1 by `.skip` files' \
  -- k3s_copy_skip_files phy-1 phy-3
run on=workstation within=120 note='Copy the token, and the secret settings of the running servers; stop if this server has a different one' \
  -- k3s_give_server_token phy-1 phy-3
run on=workstation within=120 note='Copy config.yaml to phy-3' \
  -- install_file config.yaml phy-3 /etc/rancher/k3s/config.yaml root:root 0600
run on=workstation within=120 note='Copy install.env to phy-3' \
  -- install_file install.env phy-3 /etc/rancher/k3s/install.env root:root 0600
run on=workstation within=600 note='Copy the files of its model (their content is not shown)' \
  -- recipe_copy phy-3 control-plane phy-1
run on=phy-3 within=420 note='Install and start k3s in a clean environment' \
  -- k3s_start k3s 300

verify on=workstation within=300 every=5 note='Copy the static pods of its model, if there are any' \
  -- recipe_copy_pods phy-3 control-plane phy-1
verify on=workstation within=180 every=2 \
  note='A node that joins again gets its labels and taints back; a control plane is excluded from load balancers only if its model is' \
  -- model_apply_metadata phy-3 control-plane phy-1
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready phy-3
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts phy-3
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons phy-3
verify on=workstation within=120 every=5 note='Its own API server is ready' \
  -- api_assert_ready https://10.20.0.23:10443
verify on=phy-3 within=60 every=5 note='Its certificate includes the virtual IP' \
  -- api_assert_certificate_covers 10.20.0.100 10443

rollback on=phy-3 within=300 note='Stop and uninstall k3s' \
  -- k3s_undo_start k3s
rollback on=workstation within=120 every=5 note='Delete the Node object' \
  -- node_delete phy-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
