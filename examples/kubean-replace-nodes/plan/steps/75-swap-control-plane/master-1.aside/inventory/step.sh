#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/master-1.aside/inventory
title 'Change the order of the inventory'

precondition on=workstation expect='no operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" { print $1 }' <<< "$operations")
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
check() {
  [ -e "$notes/$3" ] || { echo "no $notes/$3: the plan has not put its inventory in place from this workstation; follow it where it was begun, or bring $notes from there" >&2; exit 1; }
  local found
  found=$(live "$1" "$2") || exit 1
  if [ "$found" = "$(cat "$notes/$3")" ]; then return 0; fi
  if [ -n "$4" ] && [ "$found" = "$4" ]; then return 0; fi
  echo "$1 was changed since the plan put it in place (< the plan's, > found):" >&2
  { diff "$notes/$3" - <<< "$found" || true; } | { grep -viE 'pass|secret|token|key' || true; } >&2
  exit 1
}
own=$(planned 'steps/75-swap-control-plane/master-1.aside/inventory/hosts-conf.yaml' 'hosts\.yml')
check 'billing-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'billing-vars-conf' 'group_vars\.yml' group_vars.yml ''
echo 'no operation is under way'
COMMAND

run on=workstation expect='the operator works with the inventory of this step' within=120 \
  note='Back up the current inventory, then replace it with that of this step' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
umask 077
mkdir -p "$notes"
wanted=$(planned 'steps/75-swap-control-plane/master-1.aside/inventory/hosts-conf.yaml' 'hosts\.yml')
found=$(live 'billing-hosts-conf' 'hosts\.yml')
[ -n "$wanted" ] && [ -n "$found" ] || { echo 'no hosts.yml in the plan, or none in billing-hosts-conf' >&2; exit 1; }
if [ "$found" != "$wanted" ]; then
  if [ ! -e "$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml" ]; then
    printf '%s\n' "$found" > "$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml.part"
    mv "$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml.part" "$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml"
  fi
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f 'steps/75-swap-control-plane/master-1.aside/inventory/hosts-conf.yaml'
  found=$(live 'billing-hosts-conf' 'hosts\.yml')
  [ "$found" = "$wanted" ] || { echo 'billing-hosts-conf does not hold what was applied' >&2; exit 1; }
fi
printf '%s\n' "$wanted" > "$notes/hosts.yml.part"
mv "$notes/hosts.yml.part" "$notes/hosts.yml"
echo 'the operator works with the inventory of this step'
COMMAND

verify on=workstation expect='the order is that of the plan' within=60 every=5 note='The new order is in effect' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
found=$(live 'billing-hosts-conf' 'hosts\.yml')
wanted=$(planned 'steps/75-swap-control-plane/master-1.aside/inventory/hosts-conf.yaml' 'hosts\.yml')
[ "$found" = "$wanted" ]
awk '
  /^ *(kube_control_plane|etcd): *$/ { group = $1; next }
  group && /^ *hosts: *$/ { match($0, /^ */); depth = RLENGTH; line = group; next }
  line { match($0, /^ */); if (RLENGTH > depth) { name = $1; sub(/:$/, "", name); line = line " " name; next } print line; line = group = "" }
  END { if (line) print line }' <<< "$found"
echo 'the order is that of the plan'
COMMAND

rollback on=workstation within=120 note='Restore the previous order' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
umask 077
if [ -e "$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml" ]; then
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system create configmap 'billing-hosts-conf' --from-file='hosts.yml'="$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml" --dry-run=client -o yaml |
    kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f -
  cp "$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml" "$notes/hosts.yml.part"
  mv "$notes/hosts.yml.part" "$notes/hosts.yml"
  rm -f "$notes/75-swap-control-plane.master-1.aside.inventory.hosts.yml"
fi
echo 'the order is that of before'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh"
