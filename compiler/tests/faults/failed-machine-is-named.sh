#!/usr/bin/env bash
# A machine dies in its drain. run.sh prints a command, which reads the record and writes the spec for the rest.
# shellcheck source=/dev/null
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 70-remove-nodes/worker-1; node worker-3 10.40.0.23
cp /checkout/examples/kubeadm-workers/migration.yaml /own-name.yaml; ln -s /replank /lab/bin/replank
# shellcheck disable=SC2016
hook 'case $call in ssh*10.40.0.21*) echo "ssh: connect to host 10.40.0.21 port 22: ${CAUSE:-No route to host}" >&2; exit 255 ;; esac'
CAUSE='Connection refused' run next --yes && broken 'the step passes'
grep -q 'replank continue' /lab/out && wrong 'a machine that refuses the connection counts as failed'
run next --yes && broken 'the step passes'
command=$(grep -x '  replank continue /own-name.yaml --plan /plan --failed worker-1 -o /rest.yaml' /lab/out) || wrong 'no command'
eval "$command" > /lab/out 2>&1 || wrong 'the command fails'
grep -q 'worker-1: .*state: failed' /rest.yaml && replank compile /rest.yaml -o /rest > /lab/out 2>&1 || wrong 'no spec with the failed machine'
grep -q '^25-recover-failed/worker-1' /rest/steps/index && ! grep -q '/worker-3 ' /rest/steps/index || wrong 'not the rest of the plan'
right 'the printed command leads to a plan'
