#!/usr/bin/env bash
# A plan for another cluster with the same name (the default of kubeadm is `kubernetes`) begins on the same workstation.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 70-remove-nodes/worker-1
cp -r /plan /staging; cd /staging || exit 2; grep -rl 'new-worker\|10[.]40[.]\|shop[.]example' . | xargs sed -i 's/new-worker/staging/g; s/10[.]40[.]/10.99./g; s/shop[.]example/staging.example/g'; resum
cp /lab/objects.json /tmp/own; sed -i 's/10[.]40[.]/10.99./g; s/shop[.]example/staging.example/g; s/uid-of-the-cluster/another-uid/' /lab/objects.json
for name in "${!PLAN_MACHINES[@]}"; do
  address=${PLAN_MACHINES[$name]%% *}; machine "staging-$name" "${address/10.40./10.99.}"; cp -r "/m/$name/etc/"{hostname,machine-id,kubernetes} "/m/staging-$name/etc/" 2> /dev/null
done
run next; status=$?
mv /tmp/own /lab/objects.json; cd /plan || exit 2; run status
grep -q '^3 of 5' /lab/out || wrong "the other plan exits with $status, without a prompt; this one now has: $(sed -n 2p /lab/out)"
right 'the record is kept'
