#!/usr/bin/env bash
# A plan with a hook before its first step replaces a plan that has begun. The hook runs once.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 10-prepare/worker-3
{ cat /checkout/examples/kubeadm-workers/migration.yaml
  echo '  hooks: [{id: packages, at: {before: prepare}, on: workstation, title: Install, run: [{shell: echo ran >> /lab/hook}]}]'; } > /migration.yaml
/replank compile /migration.yaml -o /second > /lab/out 2>&1 && cd /second || broken 'the spec'
timeout 60 bash run.sh until 2 --yes > /lab/out 2>&1 || wrong "exit $?"
[ "$(cat /lab/hook)" = ran ] || wrong 'the hook is repeated'
right once
