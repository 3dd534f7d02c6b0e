#!/usr/bin/env bash
# Made by replank 0.2.0 for step 70-remove-nodes/vm-3.
# Caused by line 54, column 32 of the spec: /spec/source/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 70-remove-nodes/vm-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=uecm-tier-1

commands() {
title 'Drain and remove vm-3'
asks 'This step takes something away. It can be rolled back until the next step begins.'
reach vm-3 root@10.20.0.13 22

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=workstation expect='pods move, and find room' within=60 every=5 \
  note='The other nodes have room for its pods' <<'COMMAND'
set -euo pipefail
moving=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=vm-3,status.phase=Running --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind | awk 'NF && $1 != "DaemonSet" && $1 != "Node" { n++ } END { print n + 0 }')
nodes=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable}{range .spec.taints[*]} {.key}:{.effect}{end}{"\n"}{end}')
pods=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get pods -A --field-selector=status.phase=Running --no-headers -o custom-columns=NODE:.spec.nodeName)
# A node has no room if it is cordoned, or has a taint that this node lacks. The pods here tolerate the taints of this node.
own=$(awk '$1 == "vm-3"' <<< "$nodes")
room=$({ awk -v own="$own " '$1 != "vm-3" && $3 != "true" {
    for (i = 3; i <= NF; i++) if ($i ~ /:(NoSchedule|NoExecute)$/ && !index(own, " " $i " ")) next
    print "node", $1, $2
  }' <<< "$nodes"; awk '{ print "pod", $1 }' <<< "$pods"; } |
  awk '$1 == "node" { room[$2] = $3 } $1 == "pod" && ($2 in room) { room[$2]-- } END { for (name in room) if (room[name] > 0) sum += room[name]; print sum + 0 }')
[ "$moving" -le "$room" ] || { echo "$moving pods would move, and there is room for $room" >&2; exit 1; }
echo "$moving pods move, and find room: $room"
COMMAND

precondition on=workstation expect='no volume is bound to it' within=60 every=5 \
  note='No volume is bound to this node' <<'COMMAND'
set -euo pipefail
bound=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get pv -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}' |
  awk '{ for (i = 2; i <= NF; i++) if ($i == "vm-3") print $1 }')
if [ -n "$bound" ]; then printf 'these volumes lie on vm-3 and would be out of reach:\n%s\n' "$bound" >&2; exit 1; fi
echo 'no volume is bound to it'
COMMAND

precondition on=vm-3 expect='k3s alone is hit' within=60 \
  note='Stopping the containers of k3s affects no other service on the machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
for unit in /etc/systemd/system/k3s*.service; do
  other=${unit##*/}
  case $other in k3s.service | k3s-agent.service) continue ;; esac
  if [ -e "$unit" ] && systemctl is-active --quiet "$other"; then
    echo "k3s-killall.sh would stop $other as well: stop it, or give it a name that does not begin with k3s" >&2
    exit 1
  fi
done
others=$(ps -eo args= | awk '/^[^ ]*containerd-shim/ && !/\/run\/k3s\// && !/-namespace moby/')
[ -z "$others" ] || { printf 'k3s-killall.sh would take the network away from containers that are not of k3s; stop or move them first:\n%s\n' "$others" >&2; exit 1; }
if grep -qsE '^ *do_unmount.*(/var/lib/rancher/k3s|K3S_DATA_DIR)' /usr/local/bin/k3s-killall.sh; then
  while read -r device disk _; do
    case $device in /dev/*) ;; *) continue ;; esac
    case $disk in /var/lib/rancher/k3s | /var/lib/rancher/k3s/*) ;; *) continue ;; esac
    if [ -e "/etc/systemd/system/$(systemd-escape -p --suffix=mount "$disk")" ] || awk -v disk="$disk" '$2 == disk { found = 1 } END { exit !found }' /etc/fstab; then continue; fi
    echo "k3s-killall.sh would unmount $disk, and nothing says how to mount it again: write it into /etc/fstab" >&2
    exit 1
  done < /proc/self/mounts
fi
case $(readlink -f '/mnt/disks/etcd' || true) in
  /var/lib/rancher/k3s/*) echo '/mnt/disks/etcd lies below /var/lib/rancher/k3s, which goes with k3s: move the data of etcd first' >&2; exit 1 ;;
esac
echo 'k3s alone is hit'
COMMAND

run on=workstation expect='are cordoned' within=300 every=5 \
  note='Cordon the nodes that will be removed' <<'COMMAND'
set -euo pipefail
takes_pods=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,CLOSED:.spec.unschedulable | awk '$2 != "true" { print $1 }')
closing=$(grep -xF -e 'vm-3' <<< "$takes_pods" || true)
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1"
note="${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/70-remove-nodes.vm-3.cordoned"
{ if [ -e "$note" ]; then cat "$note"; fi; printf '%s\n' "$closing"; } | awk 'NF && !seen[$0]++' > "$note.part"
mv -f "$note.part" "$note"
while read -r name; do
  if [ -n "$name" ]; then kubectl --server=https://10.20.0.21:10443 --request-timeout=20s cordon "$name" < /dev/null; fi
done <<< "$closing"
echo 'the nodes that leave are cordoned'
COMMAND

run on=workstation within=120 every=5 \
  note='Save how many Ready pods its workloads have' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/70-remove-nodes.vm-3.workloads"
ready_pods() {
  kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
    awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "vm-3" }
      END { for (key in ready) print key, ready[key], on_node[key] }'
}
if [ ! -e "$workloads" ]; then
  mkdir -p "${workloads%/*}"
  ready_pods | awk '$5 > 0 { print $1, $2, $3, $4 }' | sort > "$workloads.part"
  mv -f "$workloads.part" "$workloads"
fi
COMMAND

run on=workstation expect=drained within=960 \
  note='Drain the node' <<'COMMAND'
set -euo pipefail
node=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get node 'vm-3' --ignore-not-found -o name)
if [ -z "$node" ]; then echo 'drained: the node is gone already'; exit 0; fi
kubectl --server=https://10.20.0.21:10443 --request-timeout=0 drain 'vm-3' --ignore-daemonsets --delete-emptydir-data --timeout=900s
echo 'vm-3 is drained'
COMMAND

run on=workstation expect='as ready as before' within=700 \
  note='Wait until the evicted workloads are as ready as before' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/70-remove-nodes.vm-3.workloads"
ready_pods() {
  kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
    awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "vm-3" }
      END { for (key in ready) print key, ready[key], on_node[key] }'
}
deadline=$((SECONDS + 600))
shown=
while [ -s "$workloads" ]; do
  if ready=$(ready_pods) && wanted=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get replicasets,statefulsets,replicationcontrollers -A -o jsonpath='{range .items[*]}{.metadata.namespace} {.kind} {.metadata.name} {.spec.replicas}{"\n"}{end}'); then
    missing=$(awk '{ key = $1 " " $2 " " $3 } list == "ready" { ready[key] = $4 } list == "wanted" { wanted[key] = $4 }
      list == "before" { least = wanted[key] + 0 < $4 ? wanted[key] + 0 : $4; if (ready[key] + 0 < least) print $2, $1 "/" $3 ":", ready[key] + 0, "of", least, "pods are Ready" }' \
      list=ready <(echo "$ready") list=wanted <(echo "$wanted") list=before "$workloads")
    [ -n "$missing" ] || break
    [ "$missing" = "$shown" ] || echo "$missing"
    shown=$missing
  fi
  [ "$SECONDS" -lt "$deadline" ] || { printf 'evicted workloads are not as ready as before the drain; the numbers from before are in %s\n%s\n' "$workloads" "$shown" >&2; exit 1; }
  sleep 2
done
rm -f "$workloads"
echo 'the evicted workloads are as ready as before'
COMMAND

run on=vm-3 expect='k3s is stopped' within=300 \
  note='Stop and disable k3s there' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
if systemctl cat k3s >/dev/null 2>&1; then systemctl disable --now k3s; fi
if systemctl is-active --quiet k3s; then exit 1; fi
# Containers of DaemonSets would run on beside a cluster that no longer has them.
if [ -x /usr/local/bin/k3s-killall.sh ]; then
  # Its exit status is that of its last command, which restores IPv6 rules and fails where there are none.
  /usr/local/bin/k3s-killall.sh > /dev/null || echo 'k3s-killall.sh ended with an error' >&2
fi
for disk in $(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2>/dev/null || true); do
  if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi
done
for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do
  if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi
done
docker ps -q --filter name=^k8s_ | xargs -r docker rm -f > /dev/null
echo 'k3s is stopped'
COMMAND

run on=workstation within=120 every=5 \
  note='Delete the Node object' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.20.0.21:10443 --request-timeout=20s delete node 'vm-3' --ignore-not-found
COMMAND

verify on=workstation expect='nodes called vm-3: 0' within=60 every=5 \
  note='The Node object is gone, and the node has not registered again' <<'COMMAND'
set -euo pipefail
sleep 10
nodes=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'vm-3' <<< "$nodes" || true)
echo "nodes called vm-3: $found"
[ "$found" = 0 ]
COMMAND

verify on=workstation expect='the API is published where it is served' within=120 every=5 \
  note='The endpoints of the `kubernetes` Service are exactly the running API servers' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
published=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
published=$(tr ' ' '\n' <<< "$published" | sort | tr '\n' ' ')
[ "$published" = '10.20.0.21 10.20.0.22 10.20.0.23 ' ] || { echo "the endpoints are $published, expected 10.20.0.21 10.20.0.22 10.20.0.23" >&2; exit 1; }
echo 'the API is published where it is served'
COMMAND

rollback on=vm-3 within=120 \
  note='Start k3s again; the node registers itself' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
for disk in $(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2>/dev/null || true); do
  if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi
done
for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do
  if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi
done
systemctl enable k3s
systemctl start --no-block k3s
COMMAND

rollback on=workstation expect='take pods as before this step' within=300 \
  note='Uncordon the nodes that this step cordoned, and no others' <<'COMMAND'
set -euo pipefail
note="${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/70-remove-nodes.vm-3.cordoned"
for _ in $(seq 36); do
  # Nothing is concluded from a question that is not answered: it is asked again.
  nodes=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name) || nodes=
  if grep -qxF 'vm-3' <<< "$nodes"; then
    # Without the note the step closed nothing. A node that was deleted comes back open, also one that was closed before.
    if [ -e "$note" ]; then
      grep -qxF 'vm-3' "$note" || kubectl --server=https://10.20.0.21:10443 --request-timeout=20s cordon 'vm-3'
      while read -r name; do
        if grep -qxF "$name" <<< "$nodes"; then kubectl --server=https://10.20.0.21:10443 --request-timeout=20s uncordon "$name" < /dev/null; fi
      done < "$note"
      rm -f "$note"
    fi
    echo 'the nodes take pods as before this step'
    exit 0
  fi
  sleep 5
done
echo 'vm-3 has not registered within three minutes' >&2
exit 1
COMMAND

trouble '`these volumes lie on …`: volumes are bound to the node' 'A drain does not move them. Move the data by the means of the application, as a hook before this phase, and compile the plan again.'
trouble 'The drain does not finish, or fails because of a pod without a controller' 'A PodDisruptionBudget or a bare pod blocks the drain. Solve it for that pod; `--force` would delete a bare pod for good. To give up, run the rollback.'
trouble 'The step was interrupted' 'Run it again: draining a drained node and deleting a deleted one change nothing.'
trouble 'The drain repeats `Cannot evict pod`, or `evicted workloads are not as ready as before`' 'The replacements of evicted pods do not become Ready. vm-3 still runs, and `kubectl uncordon vm-3` lets pods return to it. `kubectl get pods -A -o wide` shows the replacements and their nodes, and `kubectl describe pod` the cause. If a workload may have fewer pods from now on, scale it down, or delete its line from the file that the message names. Then run this step again.'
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
