#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/storage/1/volumes/1/on. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 61-recover-volumes/monitor-minio/export-monitor-minio-1
title 'Recreate PVC export-monitor-minio-1 of monitor-minio on lzx-test-add-node'
asks 'This step cannot be rolled back completely. Once the PVC is deleted, the data on the old volume is gone, as the spec permits. The rollback only '\
'uncordons the nodes; the step must then be repeated.'

precondition on=workstation expect='the step (begins|has begun before)' within=60 every=5 note='The volume of the PVC is on the machine that the plan names' \
  <<'COMMAND'
set -euo pipefail
if [ -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume" ]; then echo 'the step has begun before: it is gone on with'; exit 0; fi
lies_on() { kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get pv "$1" --ignore-not-found -o jsonpath='{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}'; }
found=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc 'export-monitor-minio-1' -o jsonpath='{.status.phase}{" "}{.spec.volumeName}')
read -r phase volume <<< "$found"
[ "$phase" = Bound ] || { echo "the claim is $phase, not Bound" >&2; exit 1; }
machines=$(lies_on "$volume")
case " $machines " in
  *' lzx-ha-env '*) ;;
  *) echo "$volume lies on ${machines:-no machine in particular}, and the spec says lzx-ha-env" >&2; exit 1 ;;
esac
echo 'the step begins: the claim lies on lzx-ha-env'
COMMAND
precondition on=workstation expect='the spec declares every claim' within=60 every=5 note='The StatefulSet has as many replicas as the spec declares' \
  <<'COMMAND'
set -euo pipefail
replicas=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get statefulset 'monitor-minio' -o jsonpath='{.spec.replicas}')
[ "$replicas" = 4 ] || { echo "the StatefulSet has $replicas pods, the spec declares the claims of 4" >&2; exit 1; }
echo 'the spec declares every claim: 4 pods'
COMMAND
precondition on=workstation expect='lzx-test-add-node takes pods' within=120 every=10 note='The node that gets the volume is schedulable' <<'COMMAND'
set -euo pipefail
found=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node 'lzx-test-add-node' -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}{" "}{.spec.unschedulable}{" "}{.spec.taints[*].effect}')
case "$found " in
  *' true '* | *' NoSchedule '* | *' NoExecute '*) echo "lzx-test-add-node takes no pods: $found" >&2; exit 1 ;;
  'True '*) echo 'lzx-test-add-node takes pods' ;;
  *) echo 'lzx-test-add-node is not ready' >&2; exit 1 ;;
esac
COMMAND
precondition on=workstation expect='nothing else keeps the pod off lzx-test-add-node' within=120 every=5 \
  note='No other PVC binds the pod to another machine' <<'COMMAND'
set -euo pipefail
lies_on() { kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get pv "$1" --ignore-not-found -o jsonpath='{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}'; }
beside=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pods -o jsonpath='{range .items[*]}{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
  awk -v claim='export-monitor-minio-1' 'index(" " $0 " ", " " claim " ") { for (i = 1; i <= NF; i++) if ($i != claim && !seen[$i]++) print $i }')
for other in $beside; do
  bound=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc "$other" --ignore-not-found -o jsonpath='{.spec.volumeName}')
  if [ -z "$bound" ]; then continue; fi
  machines=$(lies_on "$bound")
  case " $machines " in *' lzx-test-add-node '*) continue ;; esac
  for machine in $machines; do
    # What is no node, such as a zone, keeps nobody off a machine.
    node=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node "$machine" --ignore-not-found -o name)
    if [ -n "$node" ] || [ "$machine" = 'lzx-ha-env' ]; then
      echo "whoever mounts export-monitor-minio-1 mounts $other as well, whose volume lies on $machine: no pod could run on lzx-test-add-node" >&2
      exit 1
    fi
  done
done
echo 'nothing else keeps the pod off lzx-test-add-node'
COMMAND
precondition on=workstation expect='other volumes in use: 3' within=300 every=10 note='The other volumes are in use by pods that are Ready' <<'COMMAND'
set -euo pipefail
mounting() {
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pods -o jsonpath='{range .items[*]}{.metadata.name}{"|"}{.spec.nodeName}{"|"}{.status.conditions[?(@.type=="Ready")].status}{"|"}{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
    awk -F'|' -v claim="$1" 'index(" " $4 " ", " " claim " ") { print $1, ($2 == "" ? "-" : $2), ($3 == "" ? "-" : $3) }'
}
while read -r claim; do
  pods=$(mounting "$claim" < /dev/null)
  grep -q ' True$' <<< "$pods" || { echo "no ready pod mounts $claim" >&2; exit 1; }
done <<'CLAIMS'
export-monitor-minio-0
export-monitor-minio-2
export-monitor-minio-3
CLAIMS
echo 'other volumes in use: 3'
COMMAND

run on=workstation expect='the old volume is' within=120 note='Back up the objects of the PVC and its volume' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server"
# Without what the API server itself adds, which it would refuse when the object is made again.
keep() { sed -e '/^status:/,$d' -e '/^  resourceVersion:/d' -e '/^  uid:/d' -e '/^  creationTimestamp:/d' > "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.$1.yaml"; }
# A second run must not take the new volume for the old one.
if [ ! -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume" ]; then
  old=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc 'export-monitor-minio-1' -o jsonpath='{.spec.volumeName}')
  [ -n "$old" ]
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc 'export-monitor-minio-1' -o yaml | keep claim
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get pv "$old" -o yaml | keep object
  printf '%s' "$old" > "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume.part"
  mv -f "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume.part" "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume"
fi
old=$(cat "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume")
echo "the old volume is $old"
COMMAND
run on=workstation expect='the new volume lies on lzx-test-add-node' within=1800 \
  note='Delete the PVC, then its pod, while only lzx-test-add-node is schedulable' <<'COMMAND'
set -euo pipefail
lies_on() { kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get pv "$1" --ignore-not-found -o jsonpath='{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}'; }
mounting() {
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pods -o jsonpath='{range .items[*]}{.metadata.name}{"|"}{.spec.nodeName}{"|"}{.status.conditions[?(@.type=="Ready")].status}{"|"}{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
    awk -F'|' -v claim="$1" 'index(" " $4 " ", " " claim " ") { print $1, ($2 == "" ? "-" : $2), ($3 == "" ? "-" : $3) }'
}
begin_anew() {
  mounting 'export-monitor-minio-1' | while read -r pod _; do kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' delete pod "$pod" --wait=false --ignore-not-found < /dev/null; done
}
old=$(cat "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume")
takes_pods=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,CLOSED:.spec.unschedulable | awk '$2 != "true" && $1 != "lzx-test-add-node" { print $1 }')
# Noted before it is done, and as a whole: these nodes are opened again and no others. A second run forgets nobody.
umask 077
closed="${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.cordoned"
{ if [ -e "$closed" ]; then cat "$closed"; fi; printf '%s\n' "$takes_pods"; } | awk 'NF && !seen[$0]++' > "$closed.part"
mv -f "$closed.part" "$closed"
# However this ends, the nodes take pods again.
open_again() {
  ended=$? shut=0
  while read -r name; do kubectl --server=https://192.168.0.244:6443 --request-timeout=20s uncordon "$name" < /dev/null || shut=1; done < "$closed"
  if [ "$shut" = 0 ]; then rm -f "$closed"; else echo 'some nodes are still closed: the way back opens them' >&2; exit 1; fi
  exit "$ended"
}
trap open_again EXIT
while read -r name; do kubectl --server=https://192.168.0.244:6443 --request-timeout=20s cordon "$name" < /dev/null; done < "$closed"
asked=
for turn in $(seq 120); do
  # Nothing is concluded from a question that is not answered: it is asked again.
  found=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc 'export-monitor-minio-1' --ignore-not-found -o jsonpath='{.metadata.name}{" "}{.spec.volumeName}') || { sleep 5; continue; }
  read -r name volume <<< "$found"
  if [ -z "$name" ]; then
    # Whoever was made while the old claim was still going has found none: it is made once more.
    if [ $((turn % 6)) = 0 ]; then begin_anew; fi
  elif [ "$volume" = "$old" ]; then
    # The claim first and without waiting: it goes when nobody mounts it any more.
    if [ -z "$asked" ]; then
      kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' delete pvc 'export-monitor-minio-1' --wait=false
      begin_anew
      asked=yes
    fi
  elif [ -n "$volume" ]; then
    machines=$(lies_on "$volume")
    case " $machines " in *' lzx-test-add-node '*) ;; *) echo "the new volume $volume lies on ${machines:-no machine in particular}" >&2; exit 1 ;; esac
    pods=$(mounting 'export-monitor-minio-1')
    if grep -q ' lzx-test-add-node ' <<< "$pods"; then echo 'the new volume lies on lzx-test-add-node, and its pod with it'; exit 0; fi
  fi
  sleep 5
done
kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc,pods -o wide >&2 || true
echo 'claim and pod were not there again within ten minutes' >&2
exit 1
COMMAND
run on=workstation expect='the old volume is gone' within=900 note='Delete the old volume' <<'COMMAND'
set -euo pipefail
old=$(cat "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume")
asked=
for _ in $(seq 36); do
  phase=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get pv "$old" --ignore-not-found -o jsonpath='{.status.phase}') || phase=unknown
  case $phase in
    '') echo 'the old volume is gone'; exit 0 ;;
    Released | Failed)
      # Whoever would empty it waits for a machine that is gone.
      if [ -z "$asked" ]; then kubectl --server=https://192.168.0.244:6443 --request-timeout=20s delete pv "$old" --wait=false; asked=yes; fi
      ;;
  esac
  sleep 5
done
kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get pv "$old" >&2 || true
echo 'the old volume is still there after three minutes' >&2
exit 1
COMMAND

verify on=workstation expect='the pod is ready on lzx-test-add-node' within=900 every=10 note='Its pod is Ready on lzx-test-add-node' <<'COMMAND'
set -euo pipefail
mounting() {
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pods -o jsonpath='{range .items[*]}{.metadata.name}{"|"}{.spec.nodeName}{"|"}{.status.conditions[?(@.type=="Ready")].status}{"|"}{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
    awk -F'|' -v claim="$1" 'index(" " $4 " ", " " claim " ") { print $1, ($2 == "" ? "-" : $2), ($3 == "" ? "-" : $3) }'
}
pods=$(mounting 'export-monitor-minio-1')
grep -q ' lzx-test-add-node True$' <<< "$pods" || { printf 'not ready on lzx-test-add-node: %s\n' "$pods" >&2; exit 1; }
echo 'the pod is ready on lzx-test-add-node'
COMMAND
verify on=workstation expect='no node is left closed' within=120 note='Every node that this step cordoned is schedulable again' <<'COMMAND'
set -euo pipefail
if [ -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.cordoned" ]; then echo 'still closed:' >&2; cat "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.cordoned" >&2; exit 1; fi
echo 'no node is left closed'
COMMAND

rollback on=workstation expect='take pods as before this step' within=600 note='Uncordon the nodes that this step cordoned, and no others' <<'COMMAND'
set -euo pipefail
note="${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.cordoned"
if [ -e "$note" ]; then
  while read -r name; do
    if [ -n "$name" ]; then kubectl --server=https://192.168.0.244:6443 --request-timeout=20s uncordon "$name" < /dev/null; fi
  done < "$note"
  rm -f "$note"
fi
echo 'the nodes take pods as before this step'
COMMAND
rollback on=workstation within=120 note='If nothing was deleted, reset the step as if it had not begun' <<'COMMAND'
set -euo pipefail
if [ -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume" ]; then
  found=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc 'export-monitor-minio-1' --ignore-not-found -o jsonpath='{.spec.volumeName}{" "}{.metadata.deletionTimestamp}')
  if [ "$found" = "$(cat "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume") " ]; then
    rm -f "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume"
  fi
fi
if [ -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume" ]; then echo 'the claim was deleted: do the step again'; else echo 'the claim is as before this step'; fi
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh"
