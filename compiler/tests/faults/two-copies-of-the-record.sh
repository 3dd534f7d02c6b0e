#!/usr/bin/env bash
# Two workstations have the same record, and start the same step.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 60-add-workers/worker-3; node worker-3 10.40.0.23; cp -r /root/replank-backups /copy
hook 'case $call in "kubeadm join --config"*) touch /lab/joining; until [ -e /lab/go ]; do /bin/sleep 0.2; done ;; esac'
bash run.sh next > /tmp/first 2>&1 & first=$!
await test -e /lab/joining
REPLANK_RECORD=/copy run next && wrong 'both run'
grep -q 'the cluster is locked: 60-add-workers/worker-3 by' /lab/out || wrong 'no message'
touch /lab/go; wait "$first" || wrong "the first has failed: $(cat /tmp/first)"
right 'one at a time'
