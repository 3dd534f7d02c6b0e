#!/usr/bin/env bash
# The playbooks of kubespray outlive run.sh. Until they end, a colleague cannot take the run over and start them a second time.
source "$(dirname "$0")/lab/world.sh"
plan kubespray-first-master
step=$(jq -r 'first(.steps[] | select(.operation.lines and any(.run[]; .call[0] == "kubespray_operate"))).id' plan.json); at "$step"
export REPLANK_CHECKOUT=/kubespray REPLANK_VIRTUAL_ENV=/kubespray REPLANK_INVENTORY=/kubespray/inventory.ini
mkdir -p /kubespray/bin; touch /kubespray/{cluster.yml,inventory.ini}; ln -s /usr/bin/true /kubespray/bin/ansible-inventory
printf '#!/bin/bash\necho playbook >> /lab/calls; until [ -e /lab/go ]; do /bin/sleep 0.2; done\n' > /kubespray/bin/ansible-playbook; chmod +x /kubespray/bin/ansible-playbook
attempt=/root/replank-backups/$PLAN_MIGRATION/kubespray/operation/1
PLAN_STEP=$step bash call.sh kubespray_start "$attempt" > /lab/out 2>&1 || broken 'the operation'
await called '^playbook'
locks() { cat /m/*/var/backups/replank/*/shared/lock 2> /dev/null; }
is_locked() { [ "$(locks | grep -c "the playbooks of $step")" = 3 ]; }
colleague() { REPLANK_RECORD=/colleague run "$@"; }
await is_locked
run for-a-playbook drop || broken 'the end of run.sh'
is_locked || wrong 'the end of run.sh has released the lock'
rm /m/*/var/backups/replank/*/shared/lock; await is_locked
colleague take-over && wrong 'take-over succeeds while the playbooks run'
grep -q "the cluster is locked: the playbooks of $step on workstation" /lab/out || wrong 'the playbooks are not named'
touch /lab/go; await test -e "$attempt/status"
run for-a-playbook drop; [ -z "$(locks)" ] || wrong 'the lock outlives the playbooks'
colleague take-over || wrong 'take-over after the playbooks'
right 'locked while the playbooks ran'
