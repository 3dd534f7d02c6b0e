#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/workstation
title 'Check the plan, the machines and the cluster'
setting PLAN_API_SERVER https://10.30.0.11:6443

check on=workstation within=300 every=5 note='All etcd members are healthy and hold the same data, and their release can change members safely' \
  -- k3s_check_etcd server-1 server-1,server-2,server-3,agent-2 server-1 ''
check on=server-1 within=120 note='No certificate expires within 30 days' \
  -- check_certificates
check on=workstation within=1800 note='Each machine that joins has its images, or can get them' \
  -- images_check server-1 cat copied /var/lib/rancher/k3s/agent/images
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
  -- workstation_assert_nodes
precondition on=workstation within=1800 note='At the address of each node is the machine of that node, and no other machine is a node' \
  -- workstation_assert_identities
precondition on=workstation within=300 note='The etcd members that take snapshots have space for them' \
  -- etcd_check_snapshot_space server-1 server-1
precondition on=workstation within=300 note='/opt/k3s/vendor/install-k3s.sh is on every server, or can be copied from another machine' \
  -- k3s_provide_file check /opt/k3s/vendor/install-k3s.sh script server-1 server-2,server-3,agent-2
precondition on=workstation within=300 note='/usr/local/bin/etcdctl is on every server, or can be copied from another machine' \
  -- k3s_provide_file check /usr/local/bin/etcdctl program server-1 server-2,server-3,agent-2
precondition on=workstation within=300 note='/usr/local/bin/etcdutl is on every server, or can be copied from another machine' \
  -- k3s_provide_file check /usr/local/bin/etcdutl optional server-1 server-2,server-3,agent-2

run on=workstation within=120 note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' \
  -- record_start
run on=workstation within=1800 note='Note the ID of every machine, and create the backup directory of this run there' \
  -- record_start_on_machines
run on=workstation within=600 note='Copy /opt/k3s/vendor/install-k3s.sh to the servers that lack it' \
  -- k3s_provide_file copy /opt/k3s/vendor/install-k3s.sh script server-1 server-2,server-3,agent-2
run on=workstation within=600 note='Copy /usr/local/bin/etcdctl to the servers that lack it' \
  -- k3s_provide_file copy /usr/local/bin/etcdctl program server-1 server-2,server-3,agent-2
run on=workstation within=600 note='Copy /usr/local/bin/etcdutl to the servers that lack it' \
  -- k3s_provide_file copy /usr/local/bin/etcdutl optional server-1 server-2,server-3,agent-2
run on=workstation within=600 every=5 note='Record the ports that respond at virtual IPs and LoadBalancer addresses' \
  -- services_record

verify on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready https://10.30.0.11:6443

rollback on=workstation within=120 note='Nothing in the cluster was changed; the record is kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
