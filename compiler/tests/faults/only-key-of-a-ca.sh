#!/usr/bin/env bash
# The machine that leaves has the only key of the etcd CA.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 90-clean-up/worker-1; forget_node worker-1; rm /m/worker-1/run/active/kubelet
mkdir /m/worker-1/etc/kubernetes/pki/etcd; echo key > /m/worker-1/etc/kubernetes/pki/etcd/ca.key
run next --yes || broken 'the clean-up'
tar -xzOf /root/replank-backups/*/*.backups.tar.gz --wildcards '*authorities.tar.gz' | tar -tz | grep -q etcd/ca.key || wrong 'it is in no backup'
grep -q 'note: .*etcd/ca.key' /lab/out || wrong 'no note'
right saved
