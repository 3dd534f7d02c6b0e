#!/usr/bin/env bash
# The rollback of a join resets the new worker, and is then interrupted. `next` must not remove the old worker.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 60-add-workers/worker-3; node worker-3 10.40.0.23
run next || broken 'the join'
hook 'case $call in kubectl*"delete node worker-3"*) exit 1 ;; esac'
watch 'delete node worker-3' 2 run back 60-add-workers/worker-3 --yes
called '^worker-3: kubeadm reset' || broken 'the rollback'
await test ! -e "/root/replank-backups/$PLAN_MIGRATION.lock"; unhook
run status; grep -q '^2 of 5 steps' /lab/out || wrong 'the join still counts as done'
watch '^worker-3: kubeadm join --config' 1 run next --yes
sed '/Join the cluster/q' /lab/out | grep -q 'Delete the Node object  done' || wrong 'the rollback is not completed first'
called '^worker-1: kubeadm reset' && wrong 'the join still counts as done: worker-3 and worker-1 are both reset'
right 'the removal did not begin'
