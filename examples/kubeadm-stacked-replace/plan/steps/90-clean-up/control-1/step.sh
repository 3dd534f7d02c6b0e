#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/control-1
title 'Clean up control-1'
asks 'This step cannot be rolled back. The configuration, keys and data of the cluster on control-1 are deleted. control-1 can join again only as a new '\
'machine.'
setting PLAN_API_SERVER https://10.40.0.12:6443

precondition on=workstation within=60 every=5 note='The Node object is gone' \
  -- node_assert_unknown control-1
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=control-1 within=120 note='Delete the keys and the configuration that the cluster left' \
  -- kubeadm_clean_up ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key apiserver.crt apiserver.key apiserver-kubelet-client.crt \
  apiserver-kubelet-client.key front-proxy-client.crt front-proxy-client.key etcd/ca.crt etcd/healthcheck-client.crt etcd/healthcheck-client.key \
  etcd/server.crt etcd/server.key
run on=control-1 within=120 note='Delete the configuration of HAProxy, if a plan wrote it' \
  -- balancer_delete_file
run on=workstation within=60 note='Move kubeconfigs of this cluster from the home directories to the backups' \
  -- node_move_kubeconfigs control-1
run on=control-1 within=120 note='Delete the keepalived configuration of the cluster, if it has one' \
  -- keepalived_clean_up
run on=control-1 within=120 note='Remove the names of the cluster from /etc/hosts' \
  -- hosts_write_block
run on=workstation within=900 note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' \
  -- backup_move_to_workstation control-1

verify on=control-1 within=120 note='The ports of the cluster are free' \
  -- assert_no_cluster_services 6443 2379 2380
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
