#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/cloud-replacement
title 'Prepare cloud-replacement'
setting PLAN_API_SERVER https://192.168.0.244:6443

precondition on=workstation within=30 note='The clocks of cloud-replacement and the workstation differ by at most 2 s' \
  -- assert_clock cloud-replacement
precondition on=cloud-replacement within=120 note='Its host name is the name that its node will have' \
  -- assert_hostname
precondition on=workstation within=60 every=5 note='The cluster has no node with this name or address' \
  -- node_assert_unknown cloud-replacement
precondition on=cloud-replacement within=60 note='No older Kubernetes is installed' \
  -- ocboot_assert_absent
precondition on=cloud-replacement within=60 note='The network interface in the spec has its address' \
  -- ocboot_assert_interface eth0
precondition on=cloud-node-2 within=60 note='The machine that runs ocboot can connect to it without a password' \
  -- ocboot_assert_logins cloud-replacement
precondition on=cloud-node-2 within=60 note='ocboot master-v3.11.10-0 is unpacked, and installs v1.28.5+k3s1' \
  -- ocboot_assert_release /opt/ocboot-master-v3.11.10-0 mytoken@yunionio
precondition on=cloud-node-2 within=60 every=5 note='This ocboot keeps the routing between pods' \
  -- ocboot_assert_keeps_routes /opt/ocboot-master-v3.11.10-0
precondition on=cloud-replacement within=60 note='etcdctl of the same minor version as the etcd in k3s is installed; k3s does not contain it' \
  -- assert_programs /usr/local/bin/etcdctl
precondition on=cloud-replacement within=120 note='The ports of etcd and the API server are free' \
  -- assert_ports_free 2379 2380 6443

run on=workstation within=120 note='Copy hosts to cloud-replacement' \
  -- install_file hosts cloud-replacement /etc/hosts.replank root:root 0644
run on=cloud-replacement within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=cloud-replacement within=60 note='The machine meets the requirements of ocboot' \
  -- ocboot_assert_requirements

verify on=cloud-replacement within=120 note='Its name resolves to its address' \
  -- assert_resolves cloud-replacement 192.168.0.239

rollback on=cloud-replacement within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
