#!/usr/bin/env bash
# Made by replank 0.2.0 for step 75-swap-control-plane/master-1.
# Caused by line 41, column 20 of the spec: /spec/source/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 75-swap-control-plane/master-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-racks

commands() {
title 'Remove master-1 from the cluster'
asks This step takes something away, and cannot be rolled back. 'To bring master-1 back, add it as a new machine: compile a plan whose target lists it.'
reach etcd-3 root@10.8.0.23 22
reach master-1 root@10.8.0.11 22
reach master-3 root@10.8.0.13 22
reach master-4 root@10.8.0.14 22
reach master-5 root@10.8.0.15 22

precondition on=workstation expect='no other operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-75-master-1(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-75-master-1(-0[2-9])?$/ {
    number = $1 == "new-racks-75-master-1" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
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
own=$(planned 'steps/75-swap-control-plane/master-1/hosts-conf.yaml' 'hosts\.yml')
check 'billing-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'billing-vars-conf' 'group_vars\.yml' group_vars.yml ''
if [ "$last" -gt 0 ]; then echo "this step was begun before: attempt $last, ${status:-not taken up yet}"; fi
echo 'no other operation is under way'
COMMAND

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=etcd-3 expect='members, all voting and started' within=60 every=5 \
  note='All other etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.8.0.21:2380 https://10.8.0.22:2380 https://10.8.0.23:2380 https://10.8.0.24:2380 https://10.8.0.25:2380' -v known='' -v besides='https://10.8.0.11:2380' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND

precondition on=workstation expect='there is a backup' within=120 \
  note='There is a backup from the last 24 hours' <<'COMMAND'
set -euo pipefail
for file in etcd-latest.db kubean.yaml; do
  test -s "${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/$file" || { echo "no ${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/$file: back up first" >&2; exit 1; }
done
[ -n "$(find "${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/etcd-latest.db" -mmin -1440)" ] || { echo 'the snapshot of etcd is older than a day: on etcd-3, as root, take one of now with: env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints=https://10.8.0.23:2379 snapshot save /root/etcd-latest.db; then move that file to ~/replank-backups/new-racks/etcd-latest.db on the workstation' >&2; exit 1; }
echo 'there is a backup'
COMMAND

precondition on=workstation expect='all 12 listed machines answer' within=301 every=10 \
  note='Every machine of the inventory responds: one that does not would stop every playbook' <<'COMMAND'
set -euo pipefail
one() { name=$1; shift 2; "$@" true || { echo "no answer from $name" >&2; return 1; }; }
export -f one
list='steps/75-swap-control-plane/master-1/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") listed machines answer"
COMMAND

precondition on=workstation expect='no more than before' within=900 every=15 \
  note='No more pods are Pending than before the first removal' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
pending=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Pending --no-headers -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name)
count=$(awk 'NF { n++ } END { print n + 0 }' <<< "$pending")
before=$count
if [ -e "$notes/pending" ]; then before=$(cat "$notes/pending"); fi
[ "$count" -le "$before" ] || { printf '%s pods wait for a place, and %s did before the first removal:\n%s\n' "$count" "$before" "$pending" >&2; exit 1; }
echo "$count pods wait for a place, no more than before"
COMMAND

precondition on=workstation expect='pods move, and find room' within=60 every=5 \
  note='The other nodes have room for its pods' <<'COMMAND'
set -euo pipefail
moving=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=master-1,status.phase=Running --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind | awk 'NF && $1 != "DaemonSet" && $1 != "Node" { n++ } END { print n + 0 }')
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable}{range .spec.taints[*]} {.key}:{.effect}{end}{"\n"}{end}')
pods=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Running --no-headers -o custom-columns=NODE:.spec.nodeName)
# A node has no room if it is cordoned, or has a taint that this node lacks. The pods here tolerate the taints of this node.
own=$(awk '$1 == "master-1"' <<< "$nodes")
room=$({ awk -v own="$own " '$1 != "master-1" && $3 != "true" {
    for (i = 3; i <= NF; i++) if ($i ~ /:(NoSchedule|NoExecute)$/ && !index(own, " " $i " ")) next
    print "node", $1, $2
  }' <<< "$nodes"; awk '{ print "pod", $1 }' <<< "$pods"; } |
  awk '$1 == "node" { room[$2] = $3 } $1 == "pod" && ($2 in room) { room[$2]-- } END { for (name in room) if (room[name] > 0) sum += room[name]; print sum + 0 }')
[ "$moving" -le "$room" ] || { echo "$moving pods would move, and there is room for $room" >&2; exit 1; }
echo "$moving pods move, and find room: $room"
COMMAND

precondition on=workstation expect='every pod has somebody who makes it anew' within=60 every=5 \
  note='It runs no bare pods (pods without a controller): kubespray would delete them for good' <<'COMMAND'
set -euo pipefail
pods=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=master-1 --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind,PHASE:.status.phase,NAMESPACE:.metadata.namespace,NAME:.metadata.name)
bare=$(awk '$1 == "<none>" && $2 != "Succeeded" && $2 != "Failed" { print $3 "/" $4 }' <<< "$pods")
if [ -n "$bare" ]; then printf 'kubespray drains with --force, which deletes these pods for ever:\n%s\n' "$bare" >&2; exit 1; fi
echo 'every pod has somebody who makes it anew'
COMMAND

precondition on=workstation expect='no volume is bound to it' within=60 every=5 \
  note='No volume is bound to it' <<'COMMAND'
set -euo pipefail
bound=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pv -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}' |
  awk '{ for (i = 2; i <= NF; i++) if ($i == "master-1") print $1 }')
if [ -n "$bound" ]; then printf 'these volumes lie on master-1 and would be lost:\n%s\n' "$bound" >&2; exit 1; fi
echo 'no volume is bound to it'
COMMAND

precondition on=master-1 expect='nobody else loses anything here' within=60 \
  note='It runs no containers outside Kubernetes and no nginx service: the reset would delete them' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.11' | grep -q . || { echo 'stop: this machine is not master-1 (10.8.0.11)' >&2; exit 1; }
if command -v docker > /dev/null && all=$(docker ps -aq --filter name=. 2>/dev/null); then
  others=$(grep -vxF -f <(docker ps -aq --filter name=^k8s_) <<< "$all" || true)
  if [ -n "$others" ]; then echo "these containers are of no pod, and would be deleted with their volumes (docker ps -a): ${others//$'\n'/, }" >&2; exit 1; fi
fi
if systemctl is-active --quiet nginx; then echo 'an nginx runs here as a service, and /etc/nginx would be deleted' >&2; exit 1; fi
echo 'nobody else loses anything here'
COMMAND

run on=master-3 expect='ok$' within=120 every=5 \
  note='Point the kubeconfigs on master-3 at its own API server, if they name another machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.13' | grep -q . || { echo 'stop: this machine is not master-3 (10.8.0.13)' >&2; exit 1; }
umask 077
for file in /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /root/.kube/config; do
  [ -f "$file" ] || continue
  awk -v others=' https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.14:6443 https://10.8.0.15:6443 ' -v own='https://10.8.0.13:6443' '
    { url = $2; gsub(/["\047]/, "", url) }
    $1 == "server:" && index(others, " " url " ") { sub(/server:.*/, "server: " own) }
    { print }' "$file" > "$file.replank-new"
  if [ "$(cat "$file.replank-new")" != "$(cat "$file")" ]; then
    kubectl --kubeconfig="$file.replank-new" --request-timeout=20s get --raw=/readyz > /dev/null
    install -D -m 0600 "$file" "/var/backups/replank/new-racks/75-swap-control-plane.master-1$file"
    cat "$file.replank-new" > "$file"
    echo "$file now names https://10.8.0.13:6443"
  fi
  rm -f -- "$file.replank-new"
done
kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s get --raw=/readyz
COMMAND

run on=master-4 expect='ok$' within=120 every=5 \
  note='Point the kubeconfigs on master-4 at its own API server, if they name another machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.14' | grep -q . || { echo 'stop: this machine is not master-4 (10.8.0.14)' >&2; exit 1; }
umask 077
for file in /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /root/.kube/config; do
  [ -f "$file" ] || continue
  awk -v others=' https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.13:6443 https://10.8.0.15:6443 ' -v own='https://10.8.0.14:6443' '
    { url = $2; gsub(/["\047]/, "", url) }
    $1 == "server:" && index(others, " " url " ") { sub(/server:.*/, "server: " own) }
    { print }' "$file" > "$file.replank-new"
  if [ "$(cat "$file.replank-new")" != "$(cat "$file")" ]; then
    kubectl --kubeconfig="$file.replank-new" --request-timeout=20s get --raw=/readyz > /dev/null
    install -D -m 0600 "$file" "/var/backups/replank/new-racks/75-swap-control-plane.master-1$file"
    cat "$file.replank-new" > "$file"
    echo "$file now names https://10.8.0.14:6443"
  fi
  rm -f -- "$file.replank-new"
done
kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s get --raw=/readyz
COMMAND

run on=master-5 expect='ok$' within=120 every=5 \
  note='Point the kubeconfigs on master-5 at its own API server, if they name another machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.15' | grep -q . || { echo 'stop: this machine is not master-5 (10.8.0.15)' >&2; exit 1; }
umask 077
for file in /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /root/.kube/config; do
  [ -f "$file" ] || continue
  awk -v others=' https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.13:6443 https://10.8.0.14:6443 ' -v own='https://10.8.0.15:6443' '
    { url = $2; gsub(/["\047]/, "", url) }
    $1 == "server:" && index(others, " " url " ") { sub(/server:.*/, "server: " own) }
    { print }' "$file" > "$file.replank-new"
  if [ "$(cat "$file.replank-new")" != "$(cat "$file")" ]; then
    kubectl --kubeconfig="$file.replank-new" --request-timeout=20s get --raw=/readyz > /dev/null
    install -D -m 0600 "$file" "/var/backups/replank/new-racks/75-swap-control-plane.master-1$file"
    cat "$file.replank-new" > "$file"
    echo "$file now names https://10.8.0.15:6443"
  fi
  rm -f -- "$file.replank-new"
done
kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s get --raw=/readyz
COMMAND

run on=workstation expect='before the first removal' within=60 \
  note='Record how many pods are Pending before the first removal' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
umask 077
mkdir -p "$notes"
if [ ! -e "$notes/pending" ]; then
  pending=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Pending --no-headers -o custom-columns=NAME:.metadata.name)
  awk 'NF { n++ } END { print n + 0 }' <<< "$pending" > "$notes/pending.part"
  mv "$notes/pending.part" "$notes/pending"
fi
echo "before the first removal: $(cat "$notes/pending")"
COMMAND

run on=workstation within=120 every=5 \
  note='Save how many Ready pods its workloads have' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/75-swap-control-plane.master-1.workloads"
ready_pods() {
  kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
    awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "master-1" }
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
node=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get node 'master-1' --ignore-not-found -o name)
if [ -z "$node" ]; then echo 'drained: the node is gone already'; exit 0; fi
kubectl --server=https://10.8.0.13:6443 --request-timeout=0 drain 'master-1' --ignore-daemonsets --delete-emptydir-data --timeout=900s
echo 'master-1 is drained'
COMMAND

run on=workstation expect='as ready as before' within=700 \
  note='Wait until the evicted workloads are as ready as before' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/75-swap-control-plane.master-1.workloads"
ready_pods() {
  kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
    awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "master-1" }
      END { for (key in ready) print key, ready[key], on_node[key] }'
}
deadline=$((SECONDS + 600))
shown=
while [ -s "$workloads" ]; do
  if ready=$(ready_pods) && wanted=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get replicasets,statefulsets,replicationcontrollers -A -o jsonpath='{range .items[*]}{.metadata.namespace} {.kind} {.metadata.name} {.spec.replicas}{"\n"}{end}'); then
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

run on=workstation expect='has succeeded' within=7320 \
  note='Run the operation that removes it, and wait until it finishes' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-75-master-1(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-75-master-1(-0[2-9])?$/ {
    number = $1 == "new-racks-75-master-1" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" = 0 ] || [ "$status" = Failed ]; then
  last=$((last + 1))
  [ "$last" -le 9 ] || { echo 'nine attempts have failed: find the cause, and delete those operations' >&2; exit 1; }
  attempt='new-racks-75-master-1'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
  sed "s/new-racks-75-master-1/$attempt/g" 'steps/75-swap-control-plane/master-1/operation.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create -f -
else
  attempt='new-racks-75-master-1'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
fi
log_command() { echo "kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system logs job/kubean-$attempt-job"; }
job_log() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system logs "job/kubean-$attempt-job" "$@" || true; }
job_pods() {
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get pods -l "job-name=kubean-$attempt-job" -o jsonpath='{range .items[*]}{.status.phase} {.status.containerStatuses[*].state.waiting.reason} {.status.conditions[*].message}{"\n"}{end}'
}
next_report=60
show_progress() {
  local pods task
  [ "$SECONDS" -ge "$next_report" ] && pods=$(job_pods) || return 0
  next_report=$((SECONDS + 60))
  case $pods in
    *Running* | *Succeeded* | *Failed*)
      task=$(job_log --tail=500 2> /dev/null | awk 'match($0, /(TASK|PLAY) \[.*\]/) { last = substr($0, RSTART, RLENGTH) } END { print last }')
      echo "minute $((SECONDS / 60)), last in its log: ${task:-no task yet}" ;;
    *)
      echo "minute $((SECONDS / 60)): the pod of $attempt does not run: ${pods:-the Job has no pod}"
      [ "$SECONDS" -lt 300 ] || { echo "the pod of $attempt has not started within five minutes: remove the cause, and run this step again to go on waiting" >&2; exit 1; } ;;
  esac
}
show_failure() {
  local pods log fatal
  if pods=$(job_pods) && [ -z "$pods" ]; then
    echo "$attempt has failed, and has no pod. Either the operator rejected it (see the operator's log), or the pod was deleted and the playbook stopped at an unknown task"
    return
  fi
  log=$(job_log --tail=5000)
  fatal=$(awk '/TASK \[/ { printf "%s", found; found = ""; task = $0 "\n" } /(fatal|failed): \[/ || is_open { found = found task substr($0, 1, 4000) "\n"; task = "" }
    /(fatal|failed): \[.*[{]$/ { is_open = 1 } /^[}]/ { is_open = 0 }
    /\.\.\.ignoring/ { found = "" } END { printf "%s", found }' <<< "$log" | tail -n 40)
  if [ -n "$fatal" ]; then echo "$fatal"; else tail -n 60 <<< "$log"; fi
  echo "$attempt has failed; all of its log: $(log_command)"
}
echo "to follow its log: $(log_command) -f"
SECONDS=0
while [ "$SECONDS" -lt 7200 ]; do
  # A request that fails is repeated; nothing is concluded from it.
  if answer=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io "$attempt" --ignore-not-found -o jsonpath='{.metadata.name} {.status.status}'); then
    case $answer in
      *' Succeeded') echo "$attempt has succeeded"; exit 0 ;;
      *' Failed') show_failure >&2; exit 1 ;;
      '') echo "somebody has deleted $attempt: whether it ended is not known" >&2; exit 1 ;;
      *' ')
        if [ "$SECONDS" -ge 300 ]; then
          echo "the operator has not taken up $attempt within five minutes: it does not run, or it misses something that the operation names; see its log, and kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s describe clusteroperations.kubean.io $attempt" >&2
          exit 1
        fi ;;
      *) show_progress ;;
    esac
  fi
  sleep 10
done
echo "$attempt has not ended within 7200 s; run this step again to go on waiting" >&2
exit 1
COMMAND

run on=workstation expect='the operator works with the inventory of this step' within=120 \
  note='Remove master-1 from the inventory' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
umask 077
mkdir -p "$notes"
wanted=$(planned 'steps/75-swap-control-plane/master-1/hosts-conf.yaml' 'hosts\.yml')
found=$(live 'billing-hosts-conf' 'hosts\.yml')
[ -n "$wanted" ] && [ -n "$found" ] || { echo 'no hosts.yml in the plan, or none in billing-hosts-conf' >&2; exit 1; }
if [ "$found" != "$wanted" ]; then
  if [ ! -e "$notes/75-swap-control-plane.master-1.hosts.yml" ]; then
    printf '%s\n' "$found" > "$notes/75-swap-control-plane.master-1.hosts.yml.part"
    mv "$notes/75-swap-control-plane.master-1.hosts.yml.part" "$notes/75-swap-control-plane.master-1.hosts.yml"
  fi
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f 'steps/75-swap-control-plane/master-1/hosts-conf.yaml'
  found=$(live 'billing-hosts-conf' 'hosts\.yml')
  [ "$found" = "$wanted" ] || { echo 'billing-hosts-conf does not hold what was applied' >&2; exit 1; }
fi
printf '%s\n' "$wanted" > "$notes/hosts.yml.part"
mv "$notes/hosts.yml.part" "$notes/hosts.yml"
echo 'the operator works with the inventory of this step'
COMMAND

verify on=workstation expect='nodes called master-1: 0' within=60 every=5 \
  note='The Node object is gone and does not come back' <<'COMMAND'
set -euo pipefail
sleep 10
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'master-1' <<< "$nodes" || true)
echo "nodes called master-1: $found"
[ "$found" = 0 ]
COMMAND

verify on=master-1 expect='nothing of the cluster runs here' within=60 every=5 \
  note='No component of the cluster runs on it any more' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.11' | grep -q . || { echo 'stop: this machine is not master-1 (10.8.0.11)' >&2; exit 1; }
if systemctl is-active --quiet kubelet; then echo 'the kubelet still runs' >&2; exit 1; fi
ports='6443 10250'
for port in $ports; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "something still listens on port $port: $taken" >&2; exit 1; }
done
echo 'nothing of the cluster runs here'
COMMAND

verify on=workstation expect='the endpoints' within=180 every=5 \
  note='The API is available, and the endpoints of the `kubernetes` Service do not include this machine' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get --raw=/readyz
published=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
case " $published " in
  *' 10.8.0.11 '*) echo "the endpoints are $published" >&2; exit 1 ;;
  '  ') echo 'the Service has no endpoints' >&2; exit 1 ;;
esac
echo "the endpoints are $published"
COMMAND

trouble 'The operation failed' 'Read its log from the first `fatal:` on and fix the cause. If a PodDisruptionBudget blocks the drain, the drain fails after three attempts of six minutes each: solve this for the pod that the log names. Then run this step again from its preconditions.'
trouble 'The step was interrupted' 'The operation continues without the workstation. Run this step again: it waits for the operation that is running and does not start another one.'
trouble 'The operation succeeded, but the node still exists' 'The operation is left over from an earlier run, or its inventory did not list the machine. Compare the operation'\''s inventory with that of the plan, delete the operation by its name, and run this step again.'
trouble 'Volumes are bound to the node (`these volumes lie on …`), or a bare pod runs on it (`kubespray drains with --force …`)' 'A drain does not move them. Move the data with the application'\''s own tools, or delete the pod yourself if it is not needed any more, and run this step again.'
trouble 'Containers outside Kubernetes, or an nginx service, run on master-1' 'Nothing has been deleted. The reset deletes all Docker containers with their volumes, /var/lib/docker and /etc/nginx, no matter what they belong to. Move them to another machine, or remove them yourself if they are not needed any more, and run this step again.'
trouble 'kubectl on a control plane does not reach the API' 'kubespray needs /etc/kubernetes/admin.conf on the control planes that stay. Check that the API server of that machine runs, and that `server:` in the file is its address or that of the load balancer. Then run this step again. The files from before this step are in /var/backups/replank/new-racks.'
trouble 'The drain repeats `Cannot evict pod`, or `evicted workloads are not as ready as before`' 'The replacements of evicted pods do not become Ready. master-1 still runs, and `kubectl uncordon master-1` lets pods return to it. `kubectl get pods -A -o wide` shows the replacements and their nodes, and `kubectl describe pod` the cause. If a workload may have fewer pods from now on, scale it down, or delete its line from the file that the message names. Then run this step again.'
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
