#!/usr/bin/env bash
# The plan of `replank continue` has the name of the first one, whose progress is on the workstation and on the machines.
# shellcheck source=/dev/null
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; run next || broken 'the first step'
{ cat /checkout/examples/kubeadm-workers/migration.yaml; echo '# The rest.'; } > /migration.yaml
{ /replank compile /migration.yaml -o /second > /lab/out 2>&1 && cd /second && ! cmp -s SHA256SUMS /plan/SHA256SUMS; } || broken 'the spec'
run next && wrong 'no prompt'
run next --yes || wrong 'the second plan does not begin'
cd /plan && run until 60-add-workers/worker-3 && wrong 'the first goes on'
right begun
