#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/workstation
title 'Check the plan, the machines and the cluster'
setting PLAN_API_SERVER https://10.8.0.13:6443

check on=workstation within=120 note='Neither Argo CD nor Flux would revert an object that the plan changes' \
  -- gitops_check kubean_kubectl kubean-system/configmap/billing-hosts-conf kubean-system/configmap/billing-vars-conf
check on=workstation within=900 note='Every drain can end, and nothing depends on a machine that leaves' \
  -- workloads_check
check on=master-1 within=120 note='No certificate expires within 30 days' \
  -- check_certificates
check on=master-2 within=120 note='No certificate expires within 30 days' \
  -- check_certificates
check on=master-3 within=120 note='No certificate expires within 30 days' \
  -- check_certificates
check on=workstation within=1800 note='Other machines have, or get, the files of those that are reset' \
  -- configuration_check
check on=workstation within=600 note='The LoadBalancer Services respond to the workstation' \
  -- services_check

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
  -- workstation_assert_nodes worker-2
precondition on=workstation within=1800 note='At the address of each node is the machine of that node, and no other machine is a node' \
  -- workstation_assert_identities
precondition on=workstation within=300 note='The etcd members that take snapshots have space for them' \
  -- etcd_check_snapshot_space etcd-1 etcd-3
precondition on=workstation within=60 every=5 note='The operator does not run in the cluster that is migrated' \
  -- kubean_assert_other_cluster
precondition on=workstation within=60 every=5 note='The operator'\''s objects for this cluster are those of the spec' \
  -- kubean_assert_objects billing-ssh-auth
precondition on=workstation within=60 every=5 note='The version of the operator is v0.34.0' \
  -- kubean_assert_operator v0.34.0
precondition on=workstation within=60 every=5 note='The API server and all kubelets run v1.33.8' \
  -- kubespray_assert_version v1.33.8
precondition on=workstation within=60 every=5 note='The last operation used the same image, and no operation is running' \
  -- kubean_assert_last_image ghcr.io/kubean-io/spray-job:v0.34.0
precondition on=workstation within=60 every=5 note='The operator keeps at least as many operations as this plan needs' \
  -- kubean_assert_operations_limit 50

run on=workstation within=120 note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' \
  -- record_start
run on=workstation within=1800 note='Note the ID of every machine, and create the backup directory of this run there' \
  -- record_start_on_machines
run on=workstation within=600 every=5 note='Record the ports that respond at virtual IPs and LoadBalancer addresses' \
  -- services_record

verify on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready https://10.8.0.13:6443

rollback on=workstation within=120 note='Nothing in the cluster was changed; the record is kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
