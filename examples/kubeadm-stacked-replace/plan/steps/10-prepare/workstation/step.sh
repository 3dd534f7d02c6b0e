#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/workstation
title 'Check the plan, the machines and the cluster'
setting PLAN_API_SERVER https://10.40.0.12:6443

check on=control-2 within=120 every=5 note='All etcd members are healthy and hold the same data, and their release can change members safely' \
  -- stacked_check_etcd control-1,control-2,control-3 ''
check on=workstation within=900 note='Every drain can end, and nothing depends on a machine that leaves' \
  -- workloads_check
check on=control-1 within=120 note='No certificate expires within 30 days' \
  -- check_certificates
check on=control-2 within=120 note='No certificate expires within 30 days' \
  -- check_certificates
check on=control-3 within=120 note='No certificate expires within 30 days' \
  -- check_certificates
check on=workstation within=1800 note='Other machines have, or get, the files of those that are reset' \
  -- configuration_check
check on=workstation within=1800 note='Each machine that joins has its images, or can get them' \
  -- images_check control-2 cat own
check on=workstation within=600 note='The LoadBalancer Services respond to the workstation' \
  -- services_check 10.40.0.100 8443 control-1,control-2,control-3

precondition on=workstation within=120 note='The files of the plan are unchanged since it was compiled' \
  -- workstation_assert_plan_unchanged
precondition on=workstation within=60 note='This release of kubectl supports the options that the plan uses' \
  -- workstation_assert_kubectl
precondition on=workstation within=1800 note='ssh and sudo work on every machine, and each has its address and the programs that the plan runs' \
  -- workstation_assert_programs
precondition on=workstation within=1800 note='No machine has an unfinished run from another workstation' \
  -- record_assert_no_other_run
precondition on=workstation within=60 every=5 note='The workstation has a kubeconfig, and the API responds' \
  -- workstation_assert_api
precondition on=workstation within=60 every=5 note='The nodes of the cluster are those in the spec, and all are Ready' \
  -- workstation_assert_nodes
precondition on=workstation within=1800 note='At the address of each node is the machine of that node, and no other machine is a node' \
  -- workstation_assert_identities
precondition on=workstation within=300 note='The etcd members that take snapshots have space for them' \
  -- etcd_check_snapshot_space control-1 control-2
precondition on=workstation within=60 every=5 note='The cluster'\''s configuration is the one in the spec' \
  -- kubeadm_assert_configuration
precondition on=workstation within=60 every=5 note='All kubelets are of v1.34.4, or at most two minor releases older' \
  -- kubeadm_assert_node_versions
precondition on=workstation within=60 note='The control plane of control-1 runs with the flags of the spec, and no others' \
  -- control_plane_assert_flags control-1
precondition on=workstation within=60 note='The control plane of control-2 runs with the flags of the spec, and no others' \
  -- control_plane_assert_flags control-2
precondition on=workstation within=60 note='The control plane of control-3 runs with the flags of the spec, and no others' \
  -- control_plane_assert_flags control-3
precondition on=control-2 within=120 note='The spec describes the patches of control-2' \
  -- kubeadm_assert_patches_are_known
precondition on=workstation within=60 every=5 note='cluster-info directs new nodes to https://api.shop.example:8443' \
  -- kubeadm_assert_cluster_info https://api.shop.example:8443
precondition on=workstation within=1800 note='Neither the workstation, kube-proxy nor a node reaches the API through a control plane that will be removed' \
  -- kubeadm_assert_no_clients control-1 control-1
precondition on=control-1 within=60 note='etcd on control-1 runs with the data directory and the flags of the cluster'\''s configuration' \
  -- stacked_assert_member_flags
precondition on=control-2 within=60 note='etcd on control-2 runs with the data directory and the flags of the cluster'\''s configuration' \
  -- stacked_assert_member_flags
precondition on=control-3 within=60 note='etcd on control-3 runs with the data directory and the flags of the cluster'\''s configuration' \
  -- stacked_assert_member_flags

run on=workstation within=120 note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' \
  -- record_start
run on=workstation within=1800 note='Note the ID of every machine, and create the backup directory of this run there' \
  -- record_start_on_machines
run on=control-1 within=120 note='Copy etcdctl out of the pod, unless it is in /opt/replank/bin' \
  -- stacked_copy_etcdctl
run on=control-2 within=120 note='Copy etcdctl out of the pod, unless it is in /opt/replank/bin' \
  -- stacked_copy_etcdctl
run on=control-3 within=120 note='Copy etcdctl out of the pod, unless it is in /opt/replank/bin' \
  -- stacked_copy_etcdctl
run on=workstation within=600 every=5 note='Record the ports that respond at virtual IPs and LoadBalancer addresses' \
  -- services_record 10.40.0.100 8443 control-1,control-2,control-3

verify on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready https://10.40.0.12:6443

rollback on=workstation within=120 note='Nothing in the cluster was changed; the record is kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
