#!/usr/bin/env bash
# Held: node-3 and node-30, 192.168.40.13 and 192.168.40.130, shell syntax in objects, and mounted volumes of pods.
source "$(dirname "$0")/lab/world.sh"
plan k3s-replace-one; at 90-clean-up/node-3; node node-30 192.168.40.130; node node-40 192.168.40.140
add '{"kind":"PersistentVolume","metadata":{"name":"a"},"spec":{"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["node-30"]}]}]}}}}'
add '{"kind":"Endpoints","metadata":{"name":"kubernetes","namespace":"default"},"subsets":[{"addresses":[{"ip":"192.168.40.130"}]}]}'
add '{"kind":"ConfigMap","metadata":{"name":"a","namespace":"shop"},"data":{"a":"192.168.40.130 $(touch /tmp/evaluated)"}}'
add '{"kind":"Pod","metadata":{"name":"a","namespace":"shop","annotations":{"a":"`touch /tmp/evaluated`"},"ownerReferences":[{"kind":"ReplicaSet","name":"a[$(touch /tmp/evaluated)]"}]},
  "spec":{"nodeName":"node-3","volumes":[{"name":"a","hostPath":{"path":"/a$(touch /tmp/evaluated)"}}]},"status":{"phase":"Running"}}'
for words in 'node_assert_absent node-4' 'node_assert_unknown node-4' 'node_assert_no_volumes node-3' 'api_assert_endpoint 192.168.40.13 absent' \
  'node_cordon node-3' 'wave_cordon 1 node-3 node-3,node-4' 'node_save_workloads node-3' 'node_wait_for_workloads node-3'; do
  read -r -a list <<< "$words"; call workstation "${list[@]}" || wrong "$words"
done
called 'cordon .*node-[34]0' && wrong 'another node is cordoned'
command_of 10-prepare/workstation workloads_check || wrong workloads_check
[ ! -e /tmp/evaluated ] || wrong 'text was evaluated'
forget_node node-3; k3s_server node-3
for path in 'pods/0a-1b/volumes/kubernetes.io~local-volume/a b' pods/0a-1b/volume-subpaths/a/b/0 plugins/kubernetes.io/csi/a/globalmount; do
  mkdir -p /m/node-3/srv "/m/node-3/var/lib/kubelet/$path"; echo rows > /m/node-3/srv/table; mount --bind /m/node-3/srv "/m/node-3/var/lib/kubelet/$path"
done
run next --yes && [ -e /m/node-3/srv/table ] || wrong 'a mounted volume'
right held
