#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 90-clean-up/master-old
title 'Clean up master-old'
asks 'This step cannot be rolled back. The configuration, keys and data of the cluster on master-old are deleted. master-old can join again only as a new '\
'machine.'

precondition on=master-old within=120 note='No component of the control plane runs here' \
  -- units_assert_stopped kube-apiserver kube-controller kube-scheduler

run on=master-old within=240 note='Delete the disabled units' \
  -- units_delete_retired 52-hand-over-control-plane/master-new kube-apiserver kube-controller kube-scheduler kube-proxy flanneld
run on=master-old within=120 note='List the units and files that are kept on the machine' \
  -- binaries_report_leftovers flanneld
run on=master-old within=120 note='Remove the names of the cluster from /etc/hosts' \
  -- hosts_write_block
run on=workstation within=900 note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' \
  -- backup_move_to_workstation master-old

verify on=master-old within=120 note='The ports of the cluster are free' \
  -- assert_no_cluster_services 8080 4012 4010
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
