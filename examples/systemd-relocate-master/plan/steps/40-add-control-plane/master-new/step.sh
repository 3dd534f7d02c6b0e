#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/master-new
title 'Install the control plane on master-new without starting it'

precondition on=master-new within=120 note='The programs are in place' \
  -- assert_programs /usr/sbin/domeos/k8s/current/kube-apiserver /usr/sbin/domeos/k8s/current/kube-controller-manager \
  /usr/sbin/domeos/k8s/current/kube-scheduler /usr/sbin/domeos/k8s/current/kube-proxy /usr/sbin/domeos/flannel/current/flanneld
precondition on=master-new within=120 note='No control plane runs here' \
  -- units_assert_stopped kube-apiserver kube-controller kube-scheduler kube-proxy flanneld

run on=workstation within=120 note='Copy kube-apiserver.service to master-new' \
  -- install_file kube-apiserver.service master-new /etc/systemd/system/kube-apiserver.service root:root 0644
run on=workstation within=120 note='Copy kube-apiserver.env to master-new' \
  -- install_file kube-apiserver.env master-new /etc/sysconfig/kube-apiserver root:root 0644
run on=workstation within=120 note='Copy kube-controller-manager.service to master-new' \
  -- install_file kube-controller-manager.service master-new /etc/systemd/system/kube-controller.service root:root 0644
run on=workstation within=120 note='Copy kube-controller-manager.env to master-new' \
  -- install_file kube-controller-manager.env master-new /etc/sysconfig/kube-controller root:root 0644
run on=workstation within=120 note='Copy kube-scheduler.service to master-new' \
  -- install_file kube-scheduler.service master-new /etc/systemd/system/kube-scheduler.service root:root 0644
run on=workstation within=120 note='Copy kube-scheduler.env to master-new' \
  -- install_file kube-scheduler.env master-new /etc/sysconfig/kube-scheduler root:root 0644
run on=workstation within=120 note='Copy kube-proxy.service to master-new' \
  -- install_file kube-proxy.service master-new /etc/systemd/system/kube-proxy.service root:root 0644
run on=workstation within=120 note='Copy kube-proxy.env to master-new' \
  -- install_file kube-proxy.env master-new /etc/sysconfig/kube-proxy root:root 0644
run on=workstation within=120 note='Copy flanneld.service to master-new' \
  -- install_file flanneld.service master-new /etc/systemd/system/flanneld.service root:root 0644
run on=workstation within=120 note='Copy flanneld.env to master-new' \
  -- install_file flanneld.env master-new /etc/sysconfig/flanneld root:root 0644
run on=master-new within=120 note='Reload systemd' \
  -- binaries_reload_units

verify on=master-new within=120 note='The units are installed, none of them runs, and none starts at boot' \
  -- units_assert_dormant kube-apiserver kube-controller kube-scheduler kube-proxy flanneld

rollback on=master-new within=120 \
  -- binaries_undo_install kube-apiserver kube-controller kube-scheduler kube-proxy flanneld
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
