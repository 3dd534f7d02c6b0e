#!/usr/bin/env bash
# Longhorn has no other node for a replica. The eviction must wait for it, and its rollback must restore the settings of the node.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; at 70-remove-nodes/worker-1
settings() { jq -c '.[] | select(.apiVersion == "longhorn.io/v1beta2" and .kind == "Node") | .spec' /lab/objects.json; }
add '{"apiVersion":"longhorn.io/v1beta2","kind":"Node","metadata":{"name":"worker-1","namespace":"longhorn-system"},"spec":{"allowScheduling":true}}'
add '{"kind":"Replica","metadata":{"name":"db-r","namespace":"longhorn-system"},"spec":{"volumeName":"db","nodeID":"worker-1"}}'
watch kubectl 8 call workstation longhorn_evict worker-1 && wrong 'the drain may begin while a replica is on the node'
[ "$(settings)" = '{"allowScheduling":false,"evictionRequested":true}' ] || wrong "no eviction is requested: $(settings)"
edit 'map(select(.kind != "Replica"))'
call workstation longhorn_evict worker-1 || wrong 'the second attempt fails without a replica'
call workstation longhorn_undo_evict worker-1 || wrong 'the rollback fails'
[ "$(settings)" = '{"allowScheduling":true,"evictionRequested":false}' ] || wrong "the settings are not restored: $(settings)"
right waits
