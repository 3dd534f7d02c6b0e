#!/usr/bin/env bash
# Another migration of the same cluster begins on the same workstation. It ends the first one only after a prompt.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 60-add-workers/worker-3
sed 's/name: new-worker/name: second/' /checkout/examples/kubeadm-workers/migration.yaml > /migration.yaml
/replank compile /migration.yaml -o /second > /lab/out 2>&1 && cd /second || broken 'the spec'
run next && wrong 'no prompt'
grep -q 'The migration new-worker of this cluster is not finished' /lab/out || wrong 'no message'
REPLANK_RECORD=/colleague run next && wrong 'a colleague ends it'
REPLANK_RECORD=/colleague run take-over --yes && REPLANK_RECORD=/colleague run next || wrong 'take-over'
cd /plan && run next && wrong 'the first goes on without its backups'
right prompted
