#!/usr/bin/env bash
# All machines have one machine ID. That is a plan like any other, unless addresses are swapped: before the first step, or after it.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; /usr/sbin/ip addr add 10.40.0.23/32 dev lo
for file in /m/*/etc/machine-id; do echo 0123abcd > "$file"; done
edit '(.[] | select(.kind == "Node") | .status.nodeInfo.machineID) = "0123abcd"'
swap() { for name in "$1=10.40.0.21" "$2=10.40.0.22"; do echo "${name#*=}" > "/m/${name%=*}/etc/addresses"; ln -sfn "/m/${name%=*}" "/at/${name#*=}"; done; }
addresses() { edit --arg a "$1" --arg b "$2" 'map(if .kind == "Node" then .status.addresses[0].address |= ({($a): $b, ($b): $a}[.] // .) else . end)'; }
swap worker-2 worker-1; addresses 10.40.0.21 10.40.0.22
command_of 10-prepare/workstation workstation_assert_identities && wrong 'swapped clones pass the first step'
swap worker-1 worker-2; addresses 10.40.0.21 10.40.0.22
run next || wrong 'clones are refused'
swap worker-2 worker-1
call workstation on_machine worker-1 kubeadm_leave && wrong 'the other clone is reset'
right 'told apart'
