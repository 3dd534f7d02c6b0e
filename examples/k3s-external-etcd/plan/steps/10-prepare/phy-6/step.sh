#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/workers/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/phy-6
title 'Prepare phy-6 and remove its older installation'
asks 'This step cannot be rolled back completely. The older installation on phy-6 is removed with its data, and cannot be brought back.'
setting PLAN_API_SERVER https://10.20.0.11:10443

check on=workstation within=120 note='Its ports can be reached from vm-1, and large packets arrive' \
  -- network_check vm-1 phy-6 10250

precondition on=workstation within=30 note='The clocks of phy-6 and the workstation differ by at most 2 s' \
  -- assert_clock phy-6
precondition on=workstation within=60 every=5 note='The cluster has no node with this name or address' \
  -- node_assert_unknown phy-6
precondition on=phy-6 within=120 note='The files to install are present, and Docker runs' \
  -- k3s_assert_media /opt/k3s/vendor/k3s /opt/k3s/vendor/k3s-airgap-images-amd64.tar /opt/k3s/image/k3s-ecology-customized-airgap-images.tar \
  /opt/k3s/image/k3s-ecology-vendor-airgap-images.tar
precondition on=phy-6 within=60 note='Removing the older k3s affects no other service on the machine' \
  -- k3s_assert_killall_is_safe
precondition on=workstation within=120 note='The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here' \
  -- recipe_assert_compatible phy-6 worker vm-1
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=120 note='Copy hosts to phy-6' \
  -- install_file hosts phy-6 /etc/hosts.replank root:root 0644
run on=phy-6 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=phy-6 within=900 note='Remove the older k3s and its containers; other containers are kept' \
  -- k3s_remove_leftovers
run on=phy-6 within=120 note='Install the k3s binary' \
  -- k3s_install_binary /opt/k3s/vendor/k3s
run on=workstation within=60 note='The SELinux policy of k3s is installed on phy-6, if its model has it' \
  -- k3s_assert_selinux_like phy-6 worker vm-1
run on=phy-6 within=1800 note='Load the container images' \
  -- k3s_load_images /var/lib/rancher/k3s /opt/k3s/vendor/k3s-airgap-images-amd64.tar /opt/k3s/image/k3s-ecology-customized-airgap-images.tar \
  /opt/k3s/image/k3s-ecology-vendor-airgap-images.tar
run on=workstation within=600 note='Copy those files (their content is not shown)' \
  -- recipe_copy phy-6 worker vm-1

verify on=phy-6 within=120 note='Its name resolves to its address' \
  -- assert_resolves phy-6 10.20.0.26
verify on=workstation within=60 every=5 note='The cluster runs the same k3s release' \
  -- k3s_assert_cluster_version

rollback on=phy-6 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
