#!/usr/bin/env bash
# A lost connection is named as the cause, without the remedies for other causes.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 70-remove-nodes/worker-1; node worker-3 10.40.0.23
hook 'case $call in ssh*10.40.0.21*" run."*) exit 255 ;; esac'
run next --yes && broken 'the step passes'
grep -q 'ssh connection to worker-1, found none, or one that was lost' /lab/out || wrong 'no cause'
[ "$(sed -n '/FAILED/,$p' /lab/out | wc -w)" -lt 60 ] || wrong 'too long'
right short
