#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/master-new
title 'Prepare master-new'

precondition on=workstation within=30 note='The clocks of master-new and the workstation differ by at most 2 s' \
  -- assert_clock master-new
precondition on=master-new within=120 note='No control plane runs here' \
  -- units_assert_stopped kube-apiserver kube-controller kube-scheduler kube-proxy flanneld
precondition on=master-new within=120 note='The ports of the control plane are free' \
  -- assert_ports_free 8080 6443 10252 10251
precondition on=master-old within=120 note='kube-apiserver of master-old runs with the flags from the spec' \
  -- binaries_assert_flags kube-apiserver moves etcd-servers insecure-port=8080 insecure-bind-address=0.0.0.0 service-cluster-ip-range=172.16.0.0/13
precondition on=master-old within=120 note='kube-controller of master-old runs with the flags from the spec' \
  -- binaries_assert_flags kube-controller moves master
precondition on=master-old within=120 note='kube-scheduler of master-old runs with the flags from the spec' \
  -- binaries_assert_flags kube-scheduler moves master
precondition on=master-old within=120 note='kube-proxy of master-old runs with the flags from the spec' \
  -- binaries_assert_flags kube-proxy moves master masquerade-all=true proxy-mode=iptables
precondition on=master-old within=120 note='flanneld of master-old runs with the flags from the spec' \
  -- binaries_assert_flags flanneld moves etcd-endpoints etcd-prefix=/flannel/network
precondition on=master-old within=120 note='The unit files on master-old can be moved to the backups later' \
  -- units_assert_movable kube-apiserver kube-controller kube-scheduler kube-proxy flanneld
precondition on=master-old within=60 note='No other service on master-old requires the units that will be stopped there permanently' \
  -- units_assert_not_required kube-apiserver,kube-controller,kube-scheduler,kube-proxy,flanneld kube-controller kube-scheduler kube-apiserver
precondition on=master-new within=120 every=5 note='The machine can reach etcd' \
  -- binaries_assert_reach_etcd etcd-old-1,etcd-old-2,etcd-old-3

run on=workstation within=120 note='Copy hosts to master-new' \
  -- install_file hosts master-new /etc/hosts.replank root:root 0644
run on=master-new within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=workstation within=900 note='Copy the programs from master-old' \
  -- binaries_copy master-old master-new 0755 /usr/sbin/domeos/k8s/current/kube-apiserver /usr/sbin/domeos/k8s/current/kube-controller-manager \
  /usr/sbin/domeos/k8s/current/kube-scheduler /usr/sbin/domeos/k8s/current/kube-proxy /usr/sbin/domeos/flannel/current/flanneld

verify on=master-new within=120 note='Its name resolves to its address' \
  -- assert_resolves master-new 10.17.33.20

rollback on=master-new within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
