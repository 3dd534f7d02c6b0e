#!/usr/bin/env bash
# The API now belongs to another cluster. No step and no rollback begins, and no single command changes it.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 60-add-workers/worker-3
sed -i s/uid-of-the-cluster/another-uid/ /lab/objects.json
run next && wrong 'the step passes'
grep -q 'expected the cluster of this run' /lab/out || wrong 'no message'
run back 10-prepare/worker-3 && wrong 'the rollback passes'
call workstation node_delete worker-1 && wrong 'the node is deleted'
called 'kubeadm join|delete node' && wrong 'something was changed'
right refused
