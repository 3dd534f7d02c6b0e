#!/usr/bin/env bash
# The recreation of a volume cordons all other nodes. It is interrupted on 200 nodes, where a call of kubectl takes 0.1 s.
source "$(dirname "$0")/lab/world.sh"
plan k3s-replace-dead-server
step=$(jq -r 'first(.steps[] | select(any(.run[]; .call[0] == "volume_recreate")) | .id)' plan.json); at "$step"
edit 'first(.[] | select(.kind == "Node")) as $node | . + [range(200) as $i | $node | .metadata.name = "w-\($i)"]'
printf old > "/root/replank-backups/$PLAN_MIGRATION/${step//\//.}.volume"; mkdir /lab/cordoned
hook 'case $call in *" cordon "*) cd /lab/cordoned; touch ${call##* cordon }; exit ;; *" uncordon "*) /bin/sleep 0.1; cd /lab/cordoned; rm -f ${call##* uncordon }; exit ;; esac'
bash "steps/$step/step.sh" "$(command_id "$step" volume_recreate)" > /lab/out 2>&1 & first=$!
await called 'get pvc'; kill "$first"; wait "$first"; /bin/sleep 2
[ -z "$(ls /lab/cordoned)" ] || wrong "$(find /lab/cordoned -type f | wc -l) nodes stay cordoned"
right 'none is cordoned'
