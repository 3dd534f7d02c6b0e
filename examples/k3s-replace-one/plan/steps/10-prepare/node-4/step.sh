#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/node-4
title 'Prepare node-4'
setting PLAN_API_SERVER https://192.168.40.11:6443

check on=workstation within=120 note='It serves, or gets, every port that the holder serves at the virtual IP' \
  -- services_assert_candidate node-1,node-2,node-3 node-4 192.168.40.10
check on=workstation within=120 note='Its ports can be reached from node-1, and large packets arrive' \
  -- network_check node-1 node-4 2379 2380 6443 10250

precondition on=workstation within=30 note='The clocks of node-4 and the workstation differ by at most 2 s' \
  -- assert_clock node-4
precondition on=workstation within=120 note='node-4 has valid certificates for etcd, or a member has the CA key to issue them' \
  -- etcd_assert_certificates_possible node-1,node-2,node-3 node-4 member
precondition on=node-1 within=120 every=5 note='node-4 is not an etcd member' \
  -- etcd_assert_not_member node-4 node-1,node-2,node-3
precondition on=node-4 within=120 note='No etcd runs here, and the data directory is empty' \
  -- etcd_assert_absent
precondition on=node-1 within=120 note='The etcd program that will be copied is the one that the cluster runs' \
  -- etcd_service_assert_program
precondition on=workstation within=120 note='No other service on node-4 uses the program that will be replaced' \
  -- etcd_service_assert_program_unused node-1 node-4
precondition on=node-4 within=120 note='keepalived is installed, recent enough and not in use' \
  -- keepalived_assert_unused
precondition on=node-4 within=120 note='Its address is on the interface eth0, and curl is installed' \
  -- keepalived_assert_interface
precondition on=workstation within=120 note='VRRP advertisements of the other candidates arrive' \
  -- keepalived_assert_vrrp node-1 node-4
precondition on=workstation within=60 every=5 note='The cluster has no node with this name or address' \
  -- node_assert_unknown node-4
precondition on=node-4 within=120 note='The files to install are present' \
  -- k3s_assert_media /opt/k3s/vendor/k3s /opt/k3s/vendor/k3s-airgap-images-amd64.tar.zst
precondition on=node-4 within=120 note='No older Kubernetes is installed' \
  -- k3s_assert_absent
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible node-4 control-plane node-1

run on=workstation within=120 note='Copy hosts to node-4' \
  -- install_file hosts node-4 /etc/hosts.replank root:root 0644
run on=node-4 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=workstation within=120 note='Issue the etcd certificates that node-4 lacks; no key leaves its machine' \
  -- etcd_issue_certificates node-1,node-2,node-3 node-4 member
run on=workstation within=300 note='Copy the cluster'\''s own etcd and etcdctl' \
  -- etcd_copy_programs node-1 node-4 etcd etcdctl
run on=node-4 within=120 note='Create the user that runs etcd, and check that it can read the keys' \
  -- etcd_create_user
run on=node-4 within=120 note='Back up the previous configuration of keepalived, including its password' \
  -- keepalived_backup
run on=workstation within=120 note='Copy the VRRP password from a current candidate, unless this machine has one' \
  -- keepalived_copy_password node-1 node-4
run on=node-4 within=120 note='Write the authentication block that keepalived.conf includes' \
  -- keepalived_write_authentication
run on=node-4 within=120 note='Install the k3s binary' \
  -- k3s_install_binary /opt/k3s/vendor/k3s
run on=workstation within=60 note='The SELinux policy of k3s is installed on node-4, if its model has it' \
  -- k3s_assert_selinux_like node-4 control-plane node-1
run on=node-4 within=1800 note='Load the container images' \
  -- k3s_load_images /var/lib/rancher/k3s /opt/k3s/vendor/k3s-airgap-images-amd64.tar.zst

verify on=node-4 within=120 note='Its name resolves to its address' \
  -- assert_resolves node-4 192.168.40.14
verify on=node-4 within=120 note='The certificates are valid, and issued for this machine' \
  -- etcd_assert_certificates
verify on=workstation within=120 every=5 note='The installed version of etcd is that of the cluster' \
  -- etcd_assert_same_version node-1 node-4 3.4.0 etcd --version
verify on=workstation within=60 every=5 note='The cluster runs the same k3s release' \
  -- k3s_assert_cluster_version

rollback on=node-4 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
rollback on=node-4 within=120 note='Restore the programs that were replaced' \
  -- etcd_restore_programs
rollback on=node-4 within=120 note='Restore the previous configuration of keepalived' \
  -- keepalived_restore_files
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
