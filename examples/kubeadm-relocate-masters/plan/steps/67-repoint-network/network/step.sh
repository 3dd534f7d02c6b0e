#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 67-repoint-network/network
title 'Point Calico at the new etcd members'
setting PLAN_API_SERVER https://10.200.20.101:6443

precondition on=workstation within=180 every=5 note='Calico is healthy on all nodes, and its DaemonSet uses RollingUpdate' \
  -- calico_assert_ready kube-system calico-node calico-kube-controllers
precondition on=workstation within=60 every=5 note='Only its ConfigMap contains addresses of etcd members' \
  -- calico_assert_uses_configmap kube-system calico-node calico-kube-controllers

run on=workstation within=60 note='Back up the ConfigMap, then write the new members into it' \
  -- calico_set_endpoints kube-system calico-config http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379
run on=master-1 within=60 note='Point calicoctl on master-1 at the new members, if it has a configuration file' \
  -- calicoctl_set_endpoints http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379
run on=master-2 within=60 note='Point calicoctl on master-2 at the new members, if it has a configuration file' \
  -- calicoctl_set_endpoints http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379
run on=master-3 within=60 note='Point calicoctl on master-3 at the new members, if it has a configuration file' \
  -- calicoctl_set_endpoints http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379
run on=workstation within=4260 note='Restart calico-node (rolling update) and calico-kube-controllers' \
  -- calico_restart kube-system calico-node calico-kube-controllers

verify on=workstation within=60 every=5 note='The ConfigMap contains the new members' \
  -- calico_assert_endpoints kube-system calico-config http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379

rollback on=master-1 within=60 note='Restore the configuration of calicoctl on master-1' \
  -- calicoctl_restore
rollback on=master-2 within=60 note='Restore the configuration of calicoctl on master-2' \
  -- calicoctl_restore
rollback on=master-3 within=60 note='Restore the configuration of calicoctl on master-3' \
  -- calicoctl_restore
rollback on=workstation within=4320 note='Restore the ConfigMap, and restart Calico' \
  -- calico_restore kube-system calico-node calico-kube-controllers calico-config
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
