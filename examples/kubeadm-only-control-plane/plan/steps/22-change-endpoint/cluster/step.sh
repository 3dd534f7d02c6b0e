#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 22-change-endpoint/cluster
title 'Make the address of control-1 the endpoint of the cluster'
setting PLAN_API_SERVER https://10.40.0.11:6443

precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.40.0.11:6443
precondition on=control-1 within=60 every=5 note='The API responds at https://10.40.0.11:6443, with a certificate for that address' \
  -- api_assert_responds https://10.40.0.11:6443 /etc/kubernetes/pki/ca.crt

run on=workstation within=120 note='Back up the objects that this step changes' \
  -- objects_backup kube-system/configmap/kubeadm-config kube-public/configmap/cluster-info
run on=workstation within=120 note='Copy kubeadm.yaml to control-1' \
  -- install_file kubeadm.yaml control-1 /etc/kubernetes/replank/kubeadm.yaml root:root 0600
run on=control-1 within=120 note='Upload the configuration with the current addresses' \
  -- kubeadm_upload_configuration
run on=workstation within=120 note='Point cluster-info at the API endpoint' \
  -- configmap_set_server kube-public cluster-info kubeconfig https://10.40.0.11:6443

verify on=workstation within=60 every=5 note='cluster-info names the API endpoint' \
  -- kubeadm_assert_cluster_info https://10.40.0.11:6443

rollback on=workstation within=120 note='Restore the objects from their backups' \
  -- objects_restore kube-system/configmap/kubeadm-config kube-public/configmap/cluster-info
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
