#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/storage/0/volumes/1/on. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 61-recover-volumes/minio/export-minio-1
title 'Recreate PVC export-minio-1 of minio on cloud-replacement'
asks 'This step cannot be rolled back completely. Once the PVC is deleted, the data on the old volume is gone; the application still has the data on its '\
'other volumes. The rollback only uncordons the nodes; the step must then be repeated.'
setting PLAN_API_SERVER https://192.168.0.244:6443

precondition on=workstation within=60 every=5 note='The volume of the PVC is on the machine that the plan names' \
  -- volume_assert_claim_on onecloud-minio export-minio-1 cloud-node
precondition on=workstation within=60 every=5 note='The StatefulSet has as many replicas as the spec declares' \
  -- volume_assert_replicas onecloud-minio minio 4
precondition on=workstation within=120 every=10 note='The node that gets the volume is schedulable' \
  -- volume_assert_schedulable cloud-replacement
precondition on=workstation within=120 every=5 note='No other PVC binds the pod to another machine' \
  -- volume_assert_movable onecloud-minio export-minio-1 cloud-node cloud-replacement
precondition on=workstation within=300 every=10 note='The other volumes are in use by pods that are Ready' \
  -- volume_assert_in_use onecloud-minio export-minio-0 export-minio-2 export-minio-3
precondition on=workstation within=600 note='Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does' \
  -- services_assert_respond

run on=workstation within=120 note='Back up the objects of the PVC and its volume' \
  -- volume_back_up onecloud-minio export-minio-1
run on=workstation within=1800 note='Delete the PVC, then its pod, while only cloud-replacement is schedulable' \
  -- volume_recreate onecloud-minio export-minio-1 cloud-replacement
run on=workstation within=900 note='Delete the old volume' \
  -- volume_delete_old

verify on=workstation within=900 every=10 note='Its pod is Ready on cloud-replacement' \
  -- volume_assert_pod_ready onecloud-minio export-minio-1 cloud-replacement
verify on=workstation expect='Healing disk .* complete' within=3600 every=30 note='The data of the application is complete again' <<'COMMAND'
set -euo pipefail
# The kubeconfig of the workstation may contain the address of a removed machine.
kubectl() { command kubectl --server=https://192.168.0.244:6443 "$@"; }
kubectl -n onecloud-minio logs minio-1 --since=1h | grep -A99 'Healing disk'
COMMAND
verify on=workstation within=120 note='Every node that this step cordoned is schedulable again' \
  -- volume_assert_uncordoned

rollback on=workstation within=600 note='Uncordon the nodes that this step cordoned, and no others' \
  -- node_uncordon
rollback on=workstation within=120 note='If nothing was deleted, reset the step as if it had not begun' \
  -- volume_reset onecloud-minio export-minio-1
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
