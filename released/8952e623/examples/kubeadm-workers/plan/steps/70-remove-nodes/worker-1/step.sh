#!/usr/bin/env bash
# Made by replank 0.2.0 for step 70-remove-nodes/worker-1.
# Caused by line 19, column 71 of the spec: /spec/source/workers/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 70-remove-nodes/worker-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-worker

commands() {
title 'Drain and remove worker-1'
asks This step takes something away, and cannot be rolled back. 'kubeadm keeps no copy of what it resets. To bring worker-1 back, add it as a new machine: compile a plan whose target lists it.'
reach worker-1 root@10.40.0.21 22

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://api.shop.example:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=workstation expect='pods move, and find room' within=60 \
  note='The other nodes have room for its pods' <<'COMMAND'
set -euo pipefail
moving=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=worker-1,status.phase=Running --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind | awk 'NF && $1 != "DaemonSet" && $1 != "Node" { n++ } END { print n + 0 }')
nodes=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable} {.spec.taints[*].effect}{"\n"}{end}')
pods=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Running --no-headers -o custom-columns=NODE:.spec.nodeName)
# A node that is closed, or tainted against pods, has no room for any.
room=$({ awk '$1 != "worker-1" && !/ (true|NoSchedule|NoExecute)( |$)/ { print "node", $1, $2 }' <<< "$nodes"; awk '{ print "pod", $1 }' <<< "$pods"; } |
  awk '$1 == "node" { room[$2] = $3 } $1 == "pod" && ($2 in room) { room[$2]-- } END { for (name in room) if (room[name] > 0) sum += room[name]; print sum + 0 }')
[ "$moving" -le "$room" ] || { echo "$moving pods would move, and there is room for $room" >&2; exit 1; }
echo "$moving pods move, and find room: $room"
COMMAND

precondition on=workstation expect='no volume is bound to it' within=60 \
  note='No volume is bound to it' <<'COMMAND'
set -euo pipefail
bound=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get pv -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}' |
  awk '{ for (i = 2; i <= NF; i++) if ($i == "worker-1") print $1 }')
if [ -n "$bound" ]; then printf 'these volumes lie on worker-1 and would be out of reach:\n%s\n' "$bound" >&2; exit 1; fi
echo 'no volume is bound to it'
COMMAND

precondition on=worker-1 expect='it is only a worker' within=60 \
  note='It runs no part of the control plane, and does not have the address of the API' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.21' | grep -q . || { echo 'stop: this machine is not worker-1 (10.40.0.21)' >&2; exit 1; }
more() { echo "it is more than a worker: $1" >&2; exit 1; }
pods=$(grep -lsE 'image"?:.*(etcd|kube-apiserver|kube-vip|keepalived|haproxy)' /etc/kubernetes/manifests/* || true)
[ -z "$pods" ] || more "it has the static pod $pods"
[ -z "$(ss -ltn 'sport = :2380' | sed 1d)" ] || more 'something listens on the peer port of etcd, 2380'
addresses=$(getent ahosts 'api.shop.example' | awk '$1 !~ /^(127\.|::1$)/ { print $1 }' | sort -u || true)
for address in $addresses; do
  [ -z "$(ip -o addr show to "$address" | awk '$2 != "kube-ipvs0"')" ] || more "it has $address, the address of the API"
  if grep -rqswF "$address" /etc/keepalived; then more "its keepalived names $address, the address of the API"; fi
done
echo 'it is only a worker'
COMMAND

run on=workstation expect='are cordoned' within=300 \
  note='Cordon the nodes that leave' <<'COMMAND'
set -euo pipefail
takes_pods=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,CLOSED:.spec.unschedulable | awk '$2 != "true" { print $1 }')
closing=$(grep -xF -e 'worker-1' <<< "$takes_pods" || true)
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/new-worker"
note="${REPLANK_RECORD:-$HOME/replank-backups}/new-worker/70-remove-nodes.worker-1.cordoned"
{ if [ -e "$note" ]; then cat "$note"; fi; printf '%s\n' "$closing"; } | awk 'NF && !seen[$0]++' > "$note.part"
mv -f "$note.part" "$note"
while read -r name; do
  if [ -n "$name" ]; then kubectl --server=https://api.shop.example:6443 --request-timeout=20s cordon "$name" < /dev/null; fi
done <<< "$closing"
echo 'the nodes that leave are cordoned'
COMMAND

run on=workstation expect=drained within=960 \
  note='Drain the node' <<'COMMAND'
set -euo pipefail
node=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get node 'worker-1' --ignore-not-found -o name)
if [ -z "$node" ]; then echo 'drained: the node is gone already'; exit 0; fi
kubectl --server=https://api.shop.example:6443 --request-timeout=0 drain 'worker-1' --ignore-daemonsets --delete-emptydir-data --timeout=900s
echo 'worker-1 is drained'
COMMAND

run on=worker-1 expect='has taken everything away' within=600 \
  note='Reset the machine with kubeadm; this cannot be undone' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.21' | grep -q . || { echo 'stop: this machine is not worker-1 (10.40.0.21)' >&2; exit 1; }
noted=/var/backups/replank/new-worker/cri-socket
mkdir -p /var/backups/replank/new-worker
{ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
  sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' > "$noted.part" || true
if [ -s "$noted.part" ]; then mv "$noted.part" "$noted"; else rm -f "$noted.part"; fi
socket=$(cat "$noted" 2>/dev/null || true)
empty=$(mktemp -d)
kubeadm reset --force --skip-phases=remove-etcd-member --cert-dir="$empty" ${socket:+"--cri-socket=$socket"}
rmdir "$empty"
rm -f /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt /etc/kubernetes/pki/front-proxy-client.key
systemctl disable --now kubelet
echo 'kubeadm has taken everything away'
COMMAND

run on=workstation within=120 \
  note='Delete the Node object' <<'COMMAND'
set -euo pipefail
kubectl --server=https://api.shop.example:6443 --request-timeout=20s delete node 'worker-1' --ignore-not-found
COMMAND

verify on=workstation expect='nodes called worker-1: 0' within=60 \
  note='The Node object is gone and does not come back' <<'COMMAND'
set -euo pipefail
sleep 10
nodes=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-1' <<< "$nodes" || true)
echo "nodes called worker-1: $found"
[ "$found" = 0 ]
COMMAND

trouble 'Volumes are bound to the node (`these volumes lie on …`)' 'A drain does not move their data. Move the data with the application'\''s own tools, as a hook before this phase, and compile again.'
trouble 'The drain does not finish, or fails because of a pod without a controller' 'A PodDisruptionBudget or a bare pod (a pod without a controller) blocks the drain. Solve this for that pod; `--force` would delete a bare pod for good. To stop here instead, uncordon the node.'
trouble 'The step was interrupted' 'Run this step again: what is already done is skipped.'
trouble '`it is more than a worker`' 'The cluster may depend on what the message names. Move it to a machine that stays, remove it from worker-1, and run this step again.'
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
    { while read -r; do :; done <&5; kill "$$"; } > /dev/null 2>&1 9>&- &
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
  local -A count=() login=()
  local name='' address='' ssh='' filled='' attached='' what machine
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  what=${1:-show} machine=${2:-}
  commands
  case $what in
    list | show) ;;
    *) echo "stop: this step has no command $what" >&2; exit 64 ;;
  esac
}

# The last line: a file that arrived in part does nothing.
main "$@"; exit
