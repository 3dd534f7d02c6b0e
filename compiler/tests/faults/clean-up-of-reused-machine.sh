#!/usr/bin/env bash
# node-3 was removed, and has joined again as node-9 before its clean-up. A running k3s must not be uninstalled.
source "$(dirname "$0")/lab/world.sh"
plan k3s-replace-one; at 90-clean-up/node-3
forget_node node-3; node node-9 192.168.40.13; echo node-9 > /m/node-3/etc/hostname
k3s_server node-3; touch /m/node-3/run/{active,enabled}/k3s; mkdir -p "$data/storage/pvc-1"; echo rows > "$data/storage/pvc-1/table"
watch 'get nodes' 6 run next --yes; status=$?
forget_node node-9; call node-3 k3s_clean_up && wrong 'a k3s that runs is uninstalled'
[ -e "$data/storage/pvc-1/table" ] && [ -e /m/node-3/run/active/k3s ] || wrong "exit $status: k3s and the volumes of the Ready node node-9 are deleted"
right refused
