#!/usr/bin/env bash
# The new machine has joined by hand. The check names it as a member, and has no advice to reset it.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; node worker-3 10.40.0.23; /usr/sbin/ip addr add 10.40.0.23/32 dev lo
mkdir -p /m/worker-3/etc/kubernetes; echo joined > /m/worker-3/etc/kubernetes/kubelet.conf
run check && wrong 'the check passes'
grep -q 'member/worker-3' /lab/out && ! grep -q 'kubeadm reset' /lab/out || wrong 'the report'
right 'no such advice'
