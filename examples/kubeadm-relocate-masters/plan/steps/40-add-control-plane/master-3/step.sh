#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/master-3
title 'Promote master-3 to control plane'
setting PLAN_API_SERVER https://10.200.20.101:6443

precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.200.20.101:6443
precondition on=master-3 within=60 note='The machine is not a control plane yet, and reaches the datastore' \
  -- control_plane_assert_can_start master-1,master-2,master-3
precondition on=master-3 within=60 every=5 note='The machine reaches the API at its endpoint, and the certificate covers that address' \
  -- api_assert_responds https://10.200.20.241:443 /etc/kubernetes/pki/ca.crt
precondition on=workstation within=60 every=5 note='The other nodes have room for its pods' \
  -- node_assert_capacity master-3 master-3
precondition on=workstation within=60 every=5 note='No local PersistentVolume is bound to the node' \
  -- node_assert_no_volumes master-3

run on=workstation within=900 note='Archive the configuration of the machine on the workstation' \
  -- configuration_save master-3 worker
run on=workstation within=120 every=5 note='Save the labels and taints of the node' \
  -- control_plane_save_marks master-3
run on=workstation within=300 every=5 note='Cordon the nodes that become control planes or will be removed' \
  -- node_cordon master-3
run on=workstation within=1900 every=5 note='No workload and no replicated storage is worse than before the first removal' \
  -- workloads_wait_no_worse master-3
run on=workstation within=120 every=5 note='Record how many Ready pods the workloads on the node have' \
  -- node_save_workloads master-3
run on=workstation within=960 note='Drain the node' \
  -- node_drain master-3
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads master-3
run on=workstation within=120 note='Copy kubeadm.yaml to master-3' \
  -- install_file kubeadm.yaml master-3 /etc/kubernetes/replank/kubeadm.yaml root:root 0600
run on=workstation within=600 note='Copy the files of its model (their content is not shown)' \
  -- recipe_copy master-3 control-plane master-1
run on=workstation within=120 note='Copy the CA certificates and keys and the service account key (their content is not shown)' \
  -- control_plane_copy_keys master-1 master-3
run on=master-3 within=420 note='Issue its certificates and kubeconfigs, and start its static pods' \
  -- control_plane_start 10.200.20.241
run on=master-3 within=180 note='Point its kubelet at the API endpoint instead of a single control plane' \
  -- kubelet_repoint https://10.200.20.241:443
run on=workstation within=60 note='Set the labels and taints of this Kubernetes release, and uncordon the node' \
  -- control_plane_mark master-3 label node-role.kubernetes.io/control-plane= label node.kubernetes.io/exclude-from-external-load-balancers= taint \
  node-role.kubernetes.io/control-plane=:NoSchedule

verify on=workstation within=300 every=5 note='Copy the static pods of its model, if there are any' \
  -- recipe_copy_pods master-3 control-plane master-1
verify on=workstation within=180 every=2 \
  note='A node that joins again gets its labels and taints back; a control plane is excluded from load balancers only if its model is' \
  -- model_apply_metadata master-3 control-plane master-1
verify on=workstation within=360 every=5 note='The kubelet has reported, and the node is Ready' \
  -- node_wait_reported master-3
verify on=workstation within=120 every=5 note='Its own API server is ready' \
  -- api_assert_ready https://10.200.20.103:6443
verify on=master-3 within=60 every=5 note='Its certificate covers the API endpoint' \
  -- api_assert_certificate_covers 10.200.20.241 6443
verify on=master-3 within=60 every=5 note='Its API server uses the etcd members of this step, and no others' \
  -- control_plane_assert_uses master-1,master-2,master-3

rollback on=master-3 within=480 note='Stop its static pods, delete its keys, and restore the previous address in its kubelet' \
  -- control_plane_undo_start kubelet_restore
rollback on=workstation within=120 note='Restore the previous labels and taints of the node' \
  -- control_plane_restore_marks master-3
rollback on=workstation within=120 note='Uncordon the nodes that this step has cordoned' \
  -- node_uncordon
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
