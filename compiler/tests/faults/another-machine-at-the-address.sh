#!/usr/bin/env bash
# After the first step, the address of worker-1 leads to another machine. Neither transport may run a command there.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 70-remove-nodes/worker-1; node worker-3 10.40.0.23
machine stranger 10.40.0.21; unit stranger kubelet /usr/bin/kubelet
run next --yes && wrong 'the step passes'
grep -q 'expected worker-1 with the machine ID' /lab/out || wrong 'no message'
call workstation on_machine worker-1 kubeadm_leave && wrong 'on_machine passes'
called '^stranger: kubeadm' && wrong 'kubeadm ran on the other machine'
right refused
