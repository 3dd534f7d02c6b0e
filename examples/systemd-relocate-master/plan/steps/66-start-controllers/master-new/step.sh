#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 66-start-controllers/master-new
title 'Start the controller manager and the scheduler on master-new'

precondition on=workstation expect='reported: all 3 nodes' within=600 note='All 3 nodes are reporting now' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
reports() {
  timeout 60 kubectl --server=http://10.17.33.20:8080 get nodes -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.status.conditions[?(@.type=="Ready")].status}{" "}{.status.conditions[?(@.type=="Ready")].lastHeartbeatTime}{"\n"}{end}' | sort
}
wanted=$(printf '%s\n' 'l-33-39' 'l-33-40' 'l-33-41')
before=$(reports)
missing=$wanted
for _ in $(seq 40); do
  sleep 5
  now=$(reports) || continue
  # A report is news if it is not the one of before, word for word.
  heard=$(comm -13 <(printf '%s\n' "$before") <(printf '%s\n' "$now") | awk '$2 == "True" { print $1 }' | sort)
  missing=$(comm -23 <(printf '%s\n' "$missing" | sort) <(printf '%s\n' "$heard"))
  if [ -z "$missing" ]; then echo 'reported: all 3 nodes'; exit 0; fi
done
printf 'not reported within three minutes:\n%s\n' "$missing" >&2
exit 1
COMMAND

run on=master-new expect='both run' within=240 note='Start both, and enable them at boot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
for unit in kube-controller kube-scheduler; do
  systemctl enable "$unit"
  timeout 90 systemctl start "$unit"
done
sleep 5
for unit in kube-controller kube-scheduler; do
  systemctl is-active --quiet "$unit" || { journalctl --no-pager -u "$unit" -n 30 >&2 || true; echo "$unit does not run" >&2; exit 1; }
done
echo 'both run'
COMMAND

verify on=workstation expect='^ready: 3$' within=120 every=5 note='All nodes are Ready' <<'COMMAND'
set -euo pipefail
ready=$(timeout 60 kubectl --server=http://10.17.33.20:8080 get nodes --no-headers | awk '$2 ~ /^Ready/' | grep -c . || true)
echo "ready: $ready"
[ "$ready" = 3 ]
COMMAND

rollback on=master-new expect='no controller runs' within=240 <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
for unit in kube-scheduler kube-controller; do
  systemctl disable "$unit" 2>/dev/null || true
  timeout 90 systemctl stop "$unit"
done
echo 'no controller runs'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
