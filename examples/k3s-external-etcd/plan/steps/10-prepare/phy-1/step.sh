#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/phy-1
title 'Prepare phy-1 and remove its older installation'
asks 'This step cannot be rolled back completely. The older installation on phy-1 is removed with its data, and cannot be brought back.'
setting PLAN_API_SERVER https://10.20.0.11:10443

check on=workstation within=120 note='It serves, or gets, every port that the holder serves at the virtual IP' \
  -- services_assert_candidate vm-1,vm-2,vm-3 phy-1 10.20.0.100
check on=workstation within=120 note='Its ports can be reached from vm-1, and large packets arrive' \
  -- network_check vm-1 phy-1 2379 2380 10250 10443

precondition on=workstation within=30 note='The clocks of phy-1 and the workstation differ by at most 2 s' \
  -- assert_clock phy-1
precondition on=vm-1 within=120 every=5 note='phy-1 is not an etcd member' \
  -- etcd_assert_not_member phy-1 vm-1,vm-2,vm-3
precondition on=vm-1 within=120 note='The etcd program that will be copied is the one that the cluster runs' \
  -- etcd_service_assert_program
precondition on=workstation within=120 note='No other service on phy-1 uses the program that will be replaced' \
  -- etcd_service_assert_program_unused vm-1 phy-1
precondition on=phy-1 within=120 note='keepalived is installed, recent enough and not in use' \
  -- keepalived_assert_unused
precondition on=phy-1 within=120 note='Its address is on the interface LAN1, and curl is installed' \
  -- keepalived_assert_interface
precondition on=workstation within=120 note='VRRP advertisements of the other candidates arrive' \
  -- keepalived_assert_vrrp vm-1 phy-1
precondition on=workstation within=60 every=5 note='The cluster has no node with this name or address' \
  -- node_assert_unknown phy-1
precondition on=phy-1 within=120 note='The files to install are present, and Docker runs' \
  -- k3s_assert_media /opt/k3s/vendor/k3s /opt/k3s/vendor/k3s-airgap-images-amd64.tar /opt/k3s/image/k3s-ecology-customized-airgap-images.tar \
  /opt/k3s/image/k3s-ecology-vendor-airgap-images.tar
precondition on=phy-1 within=60 note='Removing the older k3s affects no other service on the machine' \
  -- k3s_assert_killall_is_safe
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible phy-1 control-plane vm-1
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=120 note='Copy hosts to phy-1' \
  -- install_file hosts phy-1 /etc/hosts.replank root:root 0644
run on=phy-1 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=phy-1 within=120 note='Stop and disable an old etcd; its data is renamed, not deleted' \
  -- etcd_set_aside
run on=workstation within=300 note='Copy the cluster'\''s own etcd and etcdctl' \
  -- etcd_copy_programs vm-1 phy-1 etcd etcdctl
run on=phy-1 within=120 note='Back up the previous configuration of keepalived, including its password' \
  -- keepalived_backup
run on=workstation within=120 note='Copy the VRRP password from a current candidate, unless this machine has one' \
  -- keepalived_copy_password vm-1 phy-1
run on=phy-1 within=120 note='Write the authentication block that keepalived.conf includes' \
  -- keepalived_write_authentication
run on=phy-1 within=900 note='Remove the older k3s and its containers; other containers are kept' \
  -- k3s_remove_leftovers
run on=phy-1 within=120 note='Install the k3s binary' \
  -- k3s_install_binary /opt/k3s/vendor/k3s
run on=workstation within=60 note='The SELinux policy of k3s is installed on phy-1, if its model has it' \
  -- k3s_assert_selinux_like phy-1 control-plane vm-1
run on=phy-1 within=1800 note='Load the container images' \
  -- k3s_load_images /var/lib/rancher/k3s /opt/k3s/vendor/k3s-airgap-images-amd64.tar /opt/k3s/image/k3s-ecology-customized-airgap-images.tar \
  /opt/k3s/image/k3s-ecology-vendor-airgap-images.tar

verify on=phy-1 within=120 note='Its name resolves to its address' \
  -- assert_resolves phy-1 10.20.0.21
verify on=phy-1 within=120 note='The ports of etcd are free' \
  -- assert_ports_free 2379 2380
verify on=workstation within=120 every=5 note='The installed version of etcd is that of the cluster' \
  -- etcd_assert_same_version vm-1 phy-1 3.4.0 etcd --version
verify on=workstation within=60 every=5 note='The cluster runs the same k3s release' \
  -- k3s_assert_cluster_version

rollback on=phy-1 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
rollback on=phy-1 within=120 note='Restore the programs that were replaced' \
  -- etcd_restore_programs
rollback on=phy-1 within=120 note='Restore the previous configuration of keepalived' \
  -- keepalived_restore_files
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
