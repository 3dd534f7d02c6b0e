#!/usr/bin/env bash
# Made by replank 0.2.0 for step 61-recover-volumes/monitor-minio/export-monitor-minio-1.
# Caused by line 65, column 47 of the spec: /spec/storage/1/volumes/1/on. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 61-recover-volumes/monitor-minio/export-monitor-minio-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-dead-server

commands() {
title 'Recreate PVC export-monitor-minio-1 of monitor-minio on lzx-test-add-node'
asks This step cannot be rolled back whole. 'Once the PVC is deleted, the data on the old volume is gone, as the spec permits. The rollback only uncordons the nodes; the step must then be repeated.'

precondition on=workstation expect='the step (begins|has begun before)' within=60 every=5 \
  note='The volume of the PVC is on the machine that the plan names' <<'COMMAND'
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

precondition on=workstation expect='the spec declares every claim' within=60 every=5 \
  note='The StatefulSet has as many replicas as the spec declares' <<'COMMAND'
set -euo pipefail
replicas=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get statefulset 'monitor-minio' -o jsonpath='{.spec.replicas}')
[ "$replicas" = 4 ] || { echo "the StatefulSet has $replicas pods, the spec declares the claims of 4" >&2; exit 1; }
echo 'the spec declares every claim: 4 pods'
COMMAND

precondition on=workstation expect='lzx-test-add-node takes pods' within=120 every=10 \
  note='The node that gets the volume is schedulable' <<'COMMAND'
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

precondition on=workstation expect='other volumes in use: 3' within=300 every=10 \
  note='The other volumes are in use by pods that are Ready' <<'COMMAND'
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

run on=workstation expect='the old volume is' within=120 \
  note='Back up the objects of the PVC and its volume' <<'COMMAND'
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

run on=workstation expect='the old volume is gone' within=900 \
  note='Delete the old volume' <<'COMMAND'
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

verify on=workstation expect='the pod is ready on lzx-test-add-node' within=900 every=10 \
  note='Its pod is Ready on lzx-test-add-node' <<'COMMAND'
set -euo pipefail
mounting() {
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pods -o jsonpath='{range .items[*]}{.metadata.name}{"|"}{.spec.nodeName}{"|"}{.status.conditions[?(@.type=="Ready")].status}{"|"}{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
    awk -F'|' -v claim="$1" 'index(" " $4 " ", " " claim " ") { print $1, ($2 == "" ? "-" : $2), ($3 == "" ? "-" : $3) }'
}
pods=$(mounting 'export-monitor-minio-1')
grep -q ' lzx-test-add-node True$' <<< "$pods" || { printf 'not ready on lzx-test-add-node: %s\n' "$pods" >&2; exit 1; }
echo 'the pod is ready on lzx-test-add-node'
COMMAND

verify on=workstation expect='no node is left closed' within=120 \
  note='Every node that this step cordoned is schedulable again' <<'COMMAND'
set -euo pipefail
if [ -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.cordoned" ]; then echo 'still closed:' >&2; cat "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.cordoned" >&2; exit 1; fi
echo 'no node is left closed'
COMMAND

rollback on=workstation expect='take pods as before this step' within=600 \
  note='Uncordon the nodes that this step cordoned, and no others' <<'COMMAND'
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

rollback on=workstation within=120 \
  note='If nothing was deleted, reset the step as if it had not begun' <<'COMMAND'
set -euo pipefail
if [ -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume" ]; then
  found=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n 'onecloud-monitoring' get pvc 'export-monitor-minio-1' --ignore-not-found -o jsonpath='{.spec.volumeName}{" "}{.metadata.deletionTimestamp}')
  if [ "$found" = "$(cat "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume") " ]; then
    rm -f "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume"
  fi
fi
if [ -e "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/61-recover-volumes.monitor-minio.export-monitor-minio-1.volume" ]; then echo 'the claim was deleted: do the step again'; else echo 'the claim is as before this step'; fi
COMMAND

trouble 'Another PVC of its pod is on another machine' 'Nothing was deleted. A pod cannot run on two machines, so its PVCs cannot be moved one by one. Move the application by its own means, and remove it from `storage` in the spec.'
trouble 'The new volume is on another machine, or the pod stays Pending' '`kubectl describe pod` shows the reason. A storage class that binds immediately (`volumeBindingMode: Immediate`) chooses a machine before the pod is scheduled. A node selector or an anti-affinity rule may keep the pod off lzx-test-add-node. A class without a provisioner needs a volume that is created there by hand. Correct that, and run the step again.'
trouble 'The old volume still exists' 'A finalizer blocks the deletion: `kubectl get pv -o yaml` shows which. Its driver must release the volume, or be informed that the machine is gone. A helper pod that waits for lzx-ha-env may be deleted.'
trouble 'The step was interrupted' 'Run it again from its preconditions: it continues where it stopped, and uncordons the nodes that it has cordoned. To leave the step for now, run the rollback, which uncordons them as well.'
}

# From here on all step.sh are alike. Without arguments, this file prints its commands for people to copy. `step.sh run.2` runs the second command
# of `run` on this machine. A batch takes the name of the machine as well: `step.sh run.2 worker-7`.

machines() {
  local row
  while read -r -a row; do
    if [ "${row[0]}" = "$machine" ]; then name=${row[0]} address=${row[1]} ssh=${row[2]}; fi
  done
  if [ -z "$name" ]; then echo "stop: this step is about one of several machines: add its name, not '$machine'" >&2; exit 64; fi
}

# Puts the words of the machine in the place of «…»; a text of a step with one machine has none.
fill() {
  filled=$1
  if [ -n "$name" ]; then
    filled=${filled//«name»/"$name"}
    filled=${filled//«address»/"$address"}
    filled=${filled//«ssh»/"$ssh"}
  fi
}

say() { local label=$1; shift; case $what in list) printf '%s' "$label"; printf '\t%s' "$@"; echo ;; esac; }
title() { fill "$1"; say title "$filled"; if [ "$what" = show ]; then printf '# %s\n' "$filled"; fi; }
asks() { fill "$1"; say asks "$filled"; }
trouble() { fill "$1"; local symptom=$filled; fill "$2"; say trouble "$symptom" "$filled"; }
reach() { fill "$1"; local who=$filled; fill "$2"; login[$who]="$filled $3"; }
precondition() { one preconditions "$@"; }
run() { one run "$@"; }
verify() { one verify "$@"; }
rollback() { one rollback "$@"; }

one() {
  local part=$1 text filled on='' expect='' within='' every='' note=''
  shift
  local "$@"
  count[$part]=$((${count[$part]:-0} + 1))
  local id=$part.${count[$part]}
  case $what in list | show | "$id") ;; *) return ;; esac
  fill "$on"; on=$filled
  fill "$note"; note=$filled
  fill "$expect"; expect=$filled
  if [ "$what" = list ]; then printf 'command\t%s\t%s\t%s\t%s\t%s\n' "$id" "$on" "${login[$on]:--}" "$within" "$note"; return; fi
  # Only what is wanted is read: bash takes its time, byte by byte.
  IFS= read -r -d '' text
  fill "${text%$'\n'}"; text=$filled
  case $what in
    show)
      printf '\n# %s on %s%s\n' "$id" "$on" "${note:+: $note}"
      printf '# must succeed within %s s%s%s\n' "$within" "${every:+; until then repeat it every $every s}" "${expect:+, and print a line that matches: $expect}"
      printf '(\n%s\n)\n' "$text"
      ;;
    *) here; exit ;;
  esac
}

# Runs `text` on this machine until it succeeds or its time is over. What it prints is passed on as it comes, from files: a service that it leaves
# behind may keep its output open.
here() {
  local files child='' guard='' relay status reason
  files=$(mktemp -d) || exit 1
  trap 'kill $guard 2> /dev/null; rm -rf "$files"' EXIT
  trap 'trap "" TERM; kill $child 2> /dev/null; wait $child 2> /dev/null; echo "ended, because the connection or run.sh has ended" >&2; exit 143' TERM HUP INT
  if [ "$on" != workstation ] && [ -w /run ] && type -P flock > /dev/null; then
    exec 9> "/run/replank.$migration.lock"
    flock -w 10 9 || { echo 'stop: a command of a plan still runs on this machine, from a try whose connection was lost: wait until it has ended' >&2; exit 75; }
  fi
  # The end of the input means that nobody waits for this command any more.
  if [ -n "$attached" ]; then
    { while read -r || [ "$?" -gt 128 ]; do :; done <&5; kill "$$"; } > /dev/null 2>&1 9>&- &
    guard=$!
  fi
  # A login by ssh or sudo may lack what the shell of root has.
  if [ "$on" != workstation ]; then export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"; fi
  SECONDS=0
  while :; do
    : > "$files/out"
    : > "$files/err"
    exec 3< "$files/out" 4< "$files/err"
    timeout -k 10 "$((within > SECONDS ? within - SECONDS : 1))" bash -c "$text" > "$files/out" 2> "$files/err" < /dev/null 3<&- 4<&- 5<&- 9>&- &
    child=$!
    while sleep 0.5 > /dev/null 2>&1 && kill -0 "$child" 2> /dev/null; do
      cat <&3
      cat <&4 >&2
    done 5<&- 9>&- &
    relay=$!
    wait "$child"
    status=$?
    { kill -KILL "$relay"; wait "$relay"; } 2> /dev/null
    child=''
    if [ -s "$files/out" ]; then cat <&3; fi
    if [ -s "$files/err" ]; then cat <&4 >&2; fi
    if [ "$status" -eq 0 ]; then
      if [ -z "$expect" ] || grep -Eq -- "$expect" "$files/out"; then exit 0; fi
      reason="no line of its output matches: $expect"
      status=1
    elif [ "$status" -eq 124 ] || [ "$status" -eq 137 ]; then
      reason="it did not end within $within s"
    else
      reason="it exited with $status"
    fi
    if [ -z "$every" ] || [ "$((SECONDS + every))" -ge "$within" ]; then break; fi
    sleep "$every" > /dev/null 2>&1 9>&- &
    child=$!
    wait "$child"
  done
  echo "failed: $reason" >&2
  exit "$status"
}

main() {
  set -uo pipefail
  # bash ends every `read` after TMOUT seconds, and hardened systems export it.
  unset TMOUT 2> /dev/null
  local -A count=() login=()
  local name='' address='' ssh='' filled='' attached='' what machine
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  what=${1:-show} machine=${2:-}
  # An unknown word, such as --dry-run, could be meant to prevent the command.
  if [ "$#" -gt 2 ] || [[ $machine == -* ]]; then echo "stop: expected a command and at most the name of a machine, found: $*" >&2; exit 64; fi
  commands
  case $what in
    list | show) ;;
    *) echo "stop: this step has no command $what" >&2; exit 64 ;;
  esac
}

# The last line: a file that arrived in part does nothing.
main "$@"; exit
