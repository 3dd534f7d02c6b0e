#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/control-2
title 'Prepare control-2'
setting PLAN_API_SERVER https://10.40.0.11:6443

check on=control-2 within=120 note='No proxy is in the way to the API' \
  -- network_check_proxy 10.40.0.11 10.40.0.11
check on=workstation within=120 note='Its ports can be reached from control-1, and large packets arrive' \
  -- network_check control-1 control-2 2379 2380 6443 10250

precondition on=workstation within=30 note='The clocks of control-2 and the workstation differ by at most 2 s' \
  -- assert_clock control-2
precondition on=workstation within=60 every=5 note='The cluster has no node of this name' \
  -- node_assert_absent control-2
precondition on=control-2 within=60 note='kubelet, kubeadm and the container runtime are ready, and there are no leftovers of an older cluster' \
  -- kubeadm_assert_can_be_node
precondition on=control-2 within=120 note='The preflight checks of `kubeadm join` pass' \
  -- kubeadm_assert_preflight
precondition on=workstation within=120 note='Its kubelet can get the settings of its model' \
  -- kubelet_assert_like control-2 control-plane control-1
precondition on=control-2 within=60 note='kubeadm has the cluster'\''s release, the ports are free, and the machine has no certificates of another one' \
  -- control_plane_assert_possible
precondition on=control-2 within=60 note='/etc/fstab is valid, and the file system for the data of etcd is mounted again after a reboot' \
  -- control_plane_assert_mounts
precondition on=control-2 within=120 note='The machine has no etcd data, its etcd ports are free, and it reaches every control plane' \
  -- stacked_assert_possible control-1
precondition on=control-1 within=60 note='No firewall blocks connections from control-1 to the etcd ports of control-2' \
  -- network_assert_open control-2 2379 2380
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible control-2 control-plane control-1

run on=workstation within=120 note='Copy hosts to control-2' \
  -- install_file hosts control-2 /etc/hosts.replank root:root 0644
run on=control-2 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=workstation within=120 note='Save the flags of its model'\''s kubelet that the spec lacks, for the join' \
  -- kubelet_copy_flags control-2 control-plane control-1
run on=control-2 within=1800 note='Pull the images of the control plane' \
  -- control_plane_pull_images '' '' ''

verify on=control-2 within=120 note='Its name resolves to its address' \
  -- assert_resolves control-2 10.40.0.12

rollback on=control-2 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
