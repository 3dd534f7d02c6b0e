#!/usr/bin/env bash
# SIGKILL for the whole process group of run.sh, during a drain on the workstation and during a reset on the machine.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 70-remove-nodes/worker-1; node worker-3 10.40.0.23
for pattern in '*" drain "*' '"kubeadm reset"*'; do
  unhook; rm -f /lab/busy; hook "case \$call in $pattern) exec timeout 100 flock /lab/busy /bin/sleep 100 ;; esac"
  setsid bash run.sh next --yes > /lab/out 2>&1 & first=$!
  await test -e /lab/busy; kill -KILL -- "-$first"
  flock -w 8 /lab/busy true || wrong "$pattern goes on"
done
unhook; run next --yes || wrong 'the step cannot be repeated'
right ended
