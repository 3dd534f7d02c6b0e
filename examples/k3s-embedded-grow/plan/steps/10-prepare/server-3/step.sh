#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/server-3
title 'Prepare server-3'
setting PLAN_API_SERVER https://10.30.0.11:6443

check on=workstation within=120 note='Its ports can be reached from server-1, and large packets arrive' \
  -- network_check server-1 server-3 2379 2380 6443 10250

precondition on=workstation within=30 note='The clocks of server-3 and the workstation differ by at most 2 s' \
  -- assert_clock server-3
precondition on=server-3 within=120 note='keepalived is installed, recent enough and not in use' \
  -- keepalived_assert_unused
precondition on=server-3 within=120 note='Its address is on the interface eth0, and curl is installed' \
  -- keepalived_assert_interface
precondition on=server-3 within=120 note='The password file is in place: up to 8 letters and digits, the same on every candidate' \
  -- assert_files /etc/keepalived/vrrp-password
precondition on=workstation within=60 every=5 note='The cluster has no node with this name or address' \
  -- node_assert_unknown server-3
precondition on=server-3 within=120 note='The files to install are present' \
  -- k3s_assert_media /opt/k3s/vendor/k3s
precondition on=server-3 within=120 note='No older Kubernetes is installed' \
  -- k3s_assert_absent
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible server-3 control-plane server-1
precondition on=server-1 within=60 every=5 note='server-3 is not an etcd member' \
  -- k3s_assert_not_member server-3 server-1
precondition on=server-3 within=60 note='etcdctl of the same minor version as the etcd in k3s is installed; k3s does not contain it' \
  -- assert_programs /usr/local/bin/etcdctl
precondition on=server-3 within=120 note='The ports of etcd and the API server are free' \
  -- assert_ports_free 2379 2380 6443

run on=workstation within=120 note='Copy hosts to server-3' \
  -- install_file hosts server-3 /etc/hosts.replank root:root 0644
run on=server-3 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=server-3 within=120 note='Back up the previous configuration of keepalived, including its password' \
  -- keepalived_backup
run on=server-3 within=120 note='Write the authentication block that keepalived.conf includes' \
  -- keepalived_write_authentication
run on=server-3 within=120 note='Install the k3s binary' \
  -- k3s_install_binary /opt/k3s/vendor/k3s
run on=workstation within=60 note='The SELinux policy of k3s is installed on server-3, if its model has it' \
  -- k3s_assert_selinux_like server-3 control-plane server-1

verify on=server-3 within=120 note='Its name resolves to its address' \
  -- assert_resolves server-3 10.30.0.13
verify on=workstation within=60 every=5 note='The cluster runs the same k3s release' \
  -- k3s_assert_cluster_version

rollback on=server-3 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
rollback on=server-3 within=120 note='Restore the previous configuration of keepalived' \
  -- keepalived_restore_files
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
