#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/master-1
title 'Prepare master-1'
setting PLAN_API_SERVER https://10.200.20.11:6443

check on=workstation within=120 note='It serves, or gets, every port that the holder serves at the virtual IP' \
  -- services_assert_candidate oldmaster-1,oldmaster-2,oldmaster-3 master-1 10.200.20.241 443
check on=workstation within=120 note='Its ports can be reached from oldmaster-1, and large packets arrive' \
  -- network_check oldmaster-1 master-1 443 2379 2380 6443 10250

precondition on=workstation within=30 note='The clocks of master-1 and the workstation differ by at most 2 s' \
  -- assert_clock master-1
precondition on=oldmaster-1 within=120 every=5 note='master-1 is not an etcd member' \
  -- etcd_assert_not_member master-1 oldmaster-1,oldmaster-2,oldmaster-3
precondition on=master-1 within=120 note='No etcd runs here, and the data directory is empty' \
  -- etcd_assert_absent
precondition on=oldmaster-1 within=120 note='The etcd program that will be copied is the one that the cluster runs' \
  -- etcd_service_assert_program
precondition on=workstation within=120 note='No other service on master-1 uses the program that will be replaced' \
  -- etcd_service_assert_program_unused oldmaster-1 master-1
precondition on=master-1 within=120 note='keepalived is installed, recent enough and not in use' \
  -- keepalived_assert_unused
precondition on=master-1 within=120 note='Its address is on the interface eth0, and curl is installed' \
  -- keepalived_assert_interface
precondition on=workstation within=120 note='VRRP advertisements of the other candidates arrive' \
  -- keepalived_assert_vrrp oldmaster-1 master-1
precondition on=master-1 within=60 note='nginx has its stream module, and the port is free' \
  -- balancer_assert_possible
precondition on=master-1 within=60 note='kubeadm has the cluster'\''s release, the ports are free, and the machine has no certificates of another one' \
  -- control_plane_assert_possible
precondition on=master-1 within=60 note='/etc/fstab is valid, and the file system for the data of etcd is mounted again after a reboot' \
  -- control_plane_assert_mounts
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible master-1 control-plane oldmaster-1

run on=workstation within=120 note='Copy hosts to master-1' \
  -- install_file hosts master-1 /etc/hosts.replank root:root 0644
run on=master-1 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=workstation within=300 note='Copy the cluster'\''s own etcd and etcdctl' \
  -- etcd_copy_programs oldmaster-1 master-1 etcd etcdctl
run on=master-1 within=120 note='Create the user that runs etcd, and check that it can read the keys' \
  -- etcd_create_user
run on=master-1 within=120 note='Back up the previous configuration of keepalived, including its password' \
  -- keepalived_backup
run on=workstation within=120 note='Copy the VRRP password from a current candidate, unless this machine has one' \
  -- keepalived_copy_password oldmaster-1 master-1
run on=master-1 within=120 note='Write the authentication block that keepalived.conf includes' \
  -- keepalived_write_authentication
run on=master-1 within=1800 note='Pull the images of the control plane' \
  -- control_plane_pull_images registry.k8s.io

verify on=master-1 within=120 note='Its name resolves to its address' \
  -- assert_resolves master-1 10.200.20.101
verify on=workstation within=120 every=5 note='The installed version of etcd is that of the cluster' \
  -- etcd_assert_same_version oldmaster-1 master-1 3.4.0 etcd --version

rollback on=master-1 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
rollback on=master-1 within=120 note='Restore the programs that were replaced' \
  -- etcd_restore_programs
rollback on=master-1 within=120 note='Restore the previous configuration of keepalived' \
  -- keepalived_restore_files
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
