#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 85-settle-control-plane/cluster
title 'Update kubeadm-config, cluster-info and the monitoring endpoints'
setting PLAN_API_SERVER https://10.200.20.101:6443

precondition on=workstation within=60 every=5 note='The API is available' \
  -- api_assert_ready https://10.200.20.101:6443
precondition on=master-1 within=60 every=5 note='The API responds at https://10.200.20.241:443, with a certificate for that address' \
  -- api_assert_responds https://10.200.20.241:443 /etc/kubernetes/pki/ca.crt

run on=workstation within=120 note='Back up the objects that this step changes' \
  -- objects_backup kube-system/configmap/kubeadm-config kube-public/configmap/cluster-info monitoring/endpoints/kube-apiserver-exporter
run on=workstation within=120 note='Copy kubeadm.yaml to master-1' \
  -- install_file kubeadm.yaml master-1 /etc/kubernetes/replank/kubeadm.yaml root:root 0600
run on=master-1 within=120 note='Upload the configuration with the current addresses' \
  -- kubeadm_upload_configuration
run on=workstation within=120 note='Point cluster-info at the API endpoint' \
  -- configmap_set_server kube-public cluster-info kubeconfig https://10.200.20.241:443
run on=workstation within=60 note='Point the Endpoints monitoring/kube-apiserver-exporter at the current API servers' \
  -- endpoints_set monitoring kube-apiserver-exporter '[{"ip":"10.200.20.101"},{"ip":"10.200.20.102"},{"ip":"10.200.20.103"}]' \
  '[{"name":"https","port":6443,"protocol":"TCP"}]'

verify on=workstation within=60 every=5 note='cluster-info names the API endpoint' \
  -- kubeadm_assert_cluster_info https://10.200.20.241:443
verify on=workstation within=60 every=5 note='kubeadm-config lists the etcd members of the target, and no others' \
  -- kubeadm_assert_etcd_endpoints master-1,master-2,master-3
verify on=workstation within=60 every=5 note='The Endpoints monitoring/kube-apiserver-exporter have the addresses of the current API servers' \
  -- endpoints_assert monitoring kube-apiserver-exporter 10.200.20.101 10.200.20.102 10.200.20.103

rollback on=workstation within=120 note='Restore the objects from their backups' \
  -- objects_restore kube-system/configmap/kubeadm-config kube-public/configmap/cluster-info monitoring/endpoints/kube-apiserver-exporter
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
