#!/usr/bin/env bash
# A colleague has only the plan. They see the true state, get no advice to reset a member, and take the run over. The first record is then refused.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 60-add-workers/worker-3; node worker-3 10.40.0.23; /usr/sbin/ip addr add 10.40.0.23/32 dev lo
run next || broken 'the join'
echo SECRET > "/root/replank-backups/$PLAN_MIGRATION/60-add-workers.worker-3.tar.gz"; run back 70-remove-nodes/worker-1
bash run.sh for-a-playbook drop
colleague() { REPLANK_RECORD=/colleague run "$@"; }
colleague status; grep -q '^3 of 5 steps' /lab/out || wrong 'status'
colleague check; grep -q 'kubeadm reset' /lab/out && wrong 'the check advises a reset'
colleague next --yes && wrong 'next runs without the record'
grep -q 'run.sh take-over' /lab/out || wrong 'no advice'
for shared in /m/*/var/backups/replank/*/shared; do echo '1 9999999999 a step that still runs' > "$shared/lock"; done
for attempt in first second; do
  colleague take-over && wrong "the $attempt take-over of a locked cluster succeeds"
  grep -q 'the cluster is locked' /lab/out || wrong 'the lock is not named'
done
rm /m/*/var/backups/replank/*/shared/lock
colleague take-over || wrong 'take-over'
grep -rq SECRET /colleague && wrong 'a backup has travelled'
colleague back 60-add-workers/worker-3 && wrong 'a rollback runs without its backup'
colleague next --yes || wrong 'the next step'
run next --yes && wrong 'the old record goes on'
grep -q 'out of date' /lab/out && [ "$(grep -c '^worker-1: kubeadm reset' /lab/calls)" = 1 ] || wrong 'the old record'
right 'taken over'
