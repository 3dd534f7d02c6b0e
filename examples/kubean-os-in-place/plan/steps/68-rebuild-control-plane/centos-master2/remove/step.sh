#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/controlPlane/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/centos-master2/remove
title 'Remove centos-master2 from the cluster'
asks 'This step cannot be rolled back. The identity and the data of a removed etcd member cannot be used again. centos-master2 joins again in the next '\
'steps, as a new machine.'
setting PLAN_API_SERVER https://10.6.1.11:6443

precondition on=workstation expect='no other operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-68-centos-master2-remove(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-68-centos-master2-remove(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-68-centos-master2-remove" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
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
own=
check 'centos-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'centos-vars-conf' 'group_vars\.yml' group_vars.yml ''
if [ "$last" -gt 0 ]; then echo "this step was begun before: attempt $last, ${status:-not taken up yet}"; fi
echo 'no other operation is under way'
COMMAND
precondition on=workstation expect='^ok' within=60 every=5 note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get --raw=/readyz
COMMAND
precondition on=centos-master1 expect='members, all voting and started' within=60 every=5 note='All other etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.13:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.6.1.11:2380 https://10.6.1.13:2380' -v known='' -v besides='https://10.6.1.12:2380' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND
precondition on=workstation expect='there is a backup' within=120 note='There is a backup from the last 24 hours' <<'COMMAND'
set -euo pipefail
for file in etcd-latest.db kubean.yaml; do
  test -s "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/$file" || { echo "no ${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/$file: back up first" >&2; exit 1; }
done
[ -n "$(find "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/etcd-latest.db" -mmin -1440)" ] || { echo 'the snapshot of etcd is older than a day: on centos-master1, as root, take one of now with: env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints=https://10.6.1.11:2379 snapshot save /root/etcd-latest.db; then move that file to ~/replank-backups/centos-to-ubuntu/etcd-latest.db on the workstation' >&2; exit 1; }
echo 'there is a backup'
COMMAND
precondition on=centos-master2 expect='it runs' within=60 note='It still runs the operating system that is to be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.12' | grep -q . || { echo 'stop: this machine is not centos-master2 (10.6.1.12)' >&2; exit 1; }
is_system() {
  local wanted='22.04' version=${2,,}
  [ "$1" = 'ubuntu' ] && [ -n "$version" ] || return 1
  case $wanted in "$version" | "$version".* | "$version"-*) return 0 ;; esac
  case $version in "$wanted".*) return 0 ;; esac
  return 1
}
. /etc/os-release
if is_system "${ID:-}" "${VERSION_ID:-}"; then echo 'it runs ubuntu-22.04 already: it has been rebuilt already' >&2; exit 1; fi
echo "it runs ${PRETTY_NAME:-another system}"
COMMAND
precondition on=workstation expect='all 5 listed machines answer' within=300 every=10 \
  note='Every machine of the inventory responds: one that does not would stop every playbook' <<'COMMAND'
set -euo pipefail
one() { name=$1; shift 2; "$@" true || { echo "no answer from $name" >&2; return 1; }; }
export -f one
list='steps/68-rebuild-control-plane/centos-master2/remove/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") listed machines answer"
COMMAND
precondition on=workstation expect='no more than before' within=900 every=15 note='No more pods are Pending than before the first removal' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
pending=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Pending --no-headers -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name)
count=$(awk 'NF { n++ } END { print n + 0 }' <<< "$pending")
before=$count
if [ -e "$notes/pending" ]; then before=$(cat "$notes/pending"); fi
[ "$count" -le "$before" ] || { printf '%s pods wait for a place, and %s did before the first removal:\n%s\n' "$count" "$before" "$pending" >&2; exit 1; }
echo "$count pods wait for a place, no more than before"
COMMAND
precondition on=workstation expect='pods move, and find room' within=60 every=5 note='The other nodes have room for its pods' <<'COMMAND'
set -euo pipefail
moving=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=centos-master2,status.phase=Running --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind | awk 'NF && $1 != "DaemonSet" && $1 != "Node" { n++ } END { print n + 0 }')
nodes=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable}{range .spec.taints[*]} {.key}:{.effect}{end}{"\n"}{end}')
pods=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Running --no-headers -o custom-columns=NODE:.spec.nodeName)
# A node has no room if it is cordoned, or has a taint that this node lacks. The pods here tolerate the taints of this node.
own=$(awk '$1 == "centos-master2"' <<< "$nodes")
room=$({ awk -v own="$own " '$1 != "centos-master2" && $3 != "true" {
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
pods=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=centos-master2 --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind,PHASE:.status.phase,NAMESPACE:.metadata.namespace,NAME:.metadata.name)
bare=$(awk '$1 == "<none>" && $2 != "Succeeded" && $2 != "Failed" { print $3 "/" $4 }' <<< "$pods")
if [ -n "$bare" ]; then printf 'kubespray drains with --force, which deletes these pods for ever:\n%s\n' "$bare" >&2; exit 1; fi
echo 'every pod has somebody who makes it anew'
COMMAND
precondition on=workstation expect='no volume is bound to it' within=60 every=5 note='No volume is bound to it' <<'COMMAND'
set -euo pipefail
bound=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get pv -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}' |
  awk '{ for (i = 2; i <= NF; i++) if ($i == "centos-master2") print $1 }')
if [ -n "$bound" ]; then printf 'these volumes lie on centos-master2 and would be lost:\n%s\n' "$bound" >&2; exit 1; fi
echo 'no volume is bound to it'
COMMAND
precondition on=centos-master2 expect='nobody else loses anything here' within=60 \
  note='It runs no containers outside Kubernetes and no nginx service: the reset would delete them' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.12' | grep -q . || { echo 'stop: this machine is not centos-master2 (10.6.1.12)' >&2; exit 1; }
if command -v docker > /dev/null && all=$(docker ps -aq --filter name=. 2>/dev/null); then
  others=$(grep -vxF -f <(docker ps -aq --filter name=^k8s_) <<< "$all" || true)
  if [ -n "$others" ]; then echo "these containers are of no pod, and would be deleted with their volumes (docker ps -a): ${others//$'\n'/, }" >&2; exit 1; fi
fi
if systemctl is-active --quiet nginx; then echo 'an nginx runs here as a service, and /etc/nginx would be deleted' >&2; exit 1; fi
echo 'nobody else loses anything here'
COMMAND

run on=centos-master1 expect='ok$' within=120 every=5 note='Point the kubeconfigs on centos-master1 at its own API server, if they name another machine' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.11' | grep -q . || { echo 'stop: this machine is not centos-master1 (10.6.1.11)' >&2; exit 1; }
umask 077
for file in /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /root/.kube/config; do
  [ -f "$file" ] || continue
  awk -v others=' https://10.6.1.12:6443 https://10.6.1.13:6443 ' -v own='https://10.6.1.11:6443' '
    { url = $2; gsub(/["\047]/, "", url) }
    $1 == "server:" && index(others, " " url " ") { sub(/server:.*/, "server: " own) }
    { print }' "$file" > "$file.replank-new"
  if [ "$(cat "$file.replank-new")" != "$(cat "$file")" ]; then
    kubectl --kubeconfig="$file.replank-new" --request-timeout=20s get --raw=/readyz > /dev/null
    install -D -m 0600 "$file" "/var/backups/replank/centos-to-ubuntu/68-rebuild-control-plane.centos-master2.remove$file"
    cat "$file.replank-new" > "$file"
    echo "$file now names https://10.6.1.11:6443"
  fi
  rm -f -- "$file.replank-new"
done
kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s get --raw=/readyz
COMMAND
run on=centos-master3 expect='ok$' within=120 every=5 note='Point the kubeconfigs on centos-master3 at its own API server, if they name another machine' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.13' | grep -q . || { echo 'stop: this machine is not centos-master3 (10.6.1.13)' >&2; exit 1; }
umask 077
for file in /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /root/.kube/config; do
  [ -f "$file" ] || continue
  awk -v others=' https://10.6.1.11:6443 https://10.6.1.12:6443 ' -v own='https://10.6.1.13:6443' '
    { url = $2; gsub(/["\047]/, "", url) }
    $1 == "server:" && index(others, " " url " ") { sub(/server:.*/, "server: " own) }
    { print }' "$file" > "$file.replank-new"
  if [ "$(cat "$file.replank-new")" != "$(cat "$file")" ]; then
    kubectl --kubeconfig="$file.replank-new" --request-timeout=20s get --raw=/readyz > /dev/null
    install -D -m 0600 "$file" "/var/backups/replank/centos-to-ubuntu/68-rebuild-control-plane.centos-master2.remove$file"
    cat "$file.replank-new" > "$file"
    echo "$file now names https://10.6.1.13:6443"
  fi
  rm -f -- "$file.replank-new"
done
kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s get --raw=/readyz
COMMAND
run on=workstation expect='before the first removal' within=60 note='Record how many pods are Pending before the first removal' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
mkdir -p "$notes"
if [ ! -e "$notes/pending" ]; then
  pending=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Pending --no-headers -o custom-columns=NAME:.metadata.name)
  awk 'NF { n++ } END { print n + 0 }' <<< "$pending" > "$notes/pending.part"
  mv "$notes/pending.part" "$notes/pending"
fi
echo "before the first removal: $(cat "$notes/pending")"
COMMAND
run on=workstation expect='its labels and taints are' within=60 \
  note='Save its labels and taints (annotations are not saved: write down those that you need)' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
mkdir -p "$notes"
nodes=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'centos-master2' <<< "$nodes" || true)
if [ "$found" = 0 ]; then echo 'its labels and taints are as they were kept: the node is gone'; exit 0; fi
shown=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-master2' --no-headers --show-labels)
labels=$(awk '{ print $NF }' <<< "$shown" | tr ',' '\n' | { grep -vE '^(<none>|kubernetes\.io/(hostname|os|arch)=.*|beta\.kubernetes\.io/.*|node-role\.kubernetes\.io/(control-plane|master)=.*|node\.kubernetes\.io/exclude-from-external-load-balancers=.*|feature\.node\.kubernetes\.io/.*)$' || true; })
shown=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-master2' -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}')
taints=$(grep -vE '^(node\.kubernetes\.io|node-role\.kubernetes\.io)/' <<< "$shown" || true)
printf '%s\n' "$labels" > "$notes/centos-master2.labels.part"
printf '%s\n' "$taints" > "$notes/centos-master2.taints.part"
mv "$notes/centos-master2.labels.part" "$notes/centos-master2.labels"
mv "$notes/centos-master2.taints.part" "$notes/centos-master2.taints"
echo 'its labels and taints are kept'
COMMAND
run on=workstation within=120 every=5 note='Save how many Ready pods its workloads have' \
  -- node_save_workloads centos-master2
run on=workstation within=960 note='Drain the node' \
  -- node_drain centos-master2
run on=workstation within=700 note='Wait until the evicted workloads are as ready as before' \
  -- node_wait_for_workloads centos-master2
run on=centos-master1 expect='the leader is' within=240 note='If it is the etcd leader, move the leader to a member that stays' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.13:2379' "$@"; }
for _ in $(seq 6); do
  leader=$({ env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.12:2379,https://10.6.1.13:2379' endpoint status -w fields 2>/dev/null || true; } |
    awk -F' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member == leader) print $2 }')
  if [ -n "$leader" ] && [ "$leader" != 'https://10.6.1.12:2379' ]; then echo "the leader is $leader"; exit 0; fi
  heir=$(etcdctl member list | awk -F', ' -v url='https://10.6.1.13:2380' '$4 == url { print $1 }')
  if [ -n "$leader" ]; then env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.12:2379' move-leader "$heir" || true; fi
  sleep 2
done
echo 'centos-master2 still leads' >&2
exit 1
COMMAND
run on=workstation expect='has succeeded' within=7320 note='Run the operation that removes it, and wait until it finishes' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-68-centos-master2-remove(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-68-centos-master2-remove(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-68-centos-master2-remove" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" = 0 ] || [ "$status" = Failed ]; then
  last=$((last + 1))
  [ "$last" -le 9 ] || { echo 'nine attempts have failed: find the cause, and delete those operations' >&2; exit 1; }
  attempt='centos-to-ubuntu-68-centos-master2-remove'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
  sed "s/centos-to-ubuntu-68-centos-master2-remove/$attempt/g" 'steps/68-rebuild-control-plane/centos-master2/remove/gather-services.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply -f -
  sed "s/centos-to-ubuntu-68-centos-master2-remove/$attempt/g" 'steps/68-rebuild-control-plane/centos-master2/remove/clean-kube-apiserver.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply -f -
  sed "s/centos-to-ubuntu-68-centos-master2-remove/$attempt/g" 'steps/68-rebuild-control-plane/centos-master2/remove/operation.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create -f -
else
  attempt='centos-to-ubuntu-68-centos-master2-remove'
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

verify on=workstation expect='nodes called centos-master2: 0' within=60 every=5 note='The Node object is gone and does not come back' <<'COMMAND'
set -euo pipefail
sleep 10
nodes=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'centos-master2' <<< "$nodes" || true)
echo "nodes called centos-master2: $found"
[ "$found" = 0 ]
COMMAND
verify on=centos-master1 expect='2 members, all voting and started' within=120 every=5 note='The other machines are the only etcd members, and are healthy' \
  <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.13:2379' "$@"; }
members=$(etcdctl member list)
case $members in *', https://10.6.1.12:2380,'*) echo 'centos-master2 is still a member' >&2; exit 1 ;; esac
etcdctl member list | awk -F', ' -v expected=' https://10.6.1.11:2380 https://10.6.1.13:2380' -v known='' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND
verify on=centos-master2 expect='nothing of the cluster runs here' within=60 every=5 note='No component of the cluster runs on it any more' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.12' | grep -q . || { echo 'stop: this machine is not centos-master2 (10.6.1.12)' >&2; exit 1; }
if systemctl is-active --quiet kubelet; then echo 'the kubelet still runs' >&2; exit 1; fi
ports='6443 2379 2380 10250'
for port in $ports; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "something still listens on port $port: $taken" >&2; exit 1; }
done
echo 'nothing of the cluster runs here'
COMMAND
verify on=workstation expect='the endpoints' within=180 every=5 \
  note='The API is available, and the endpoints of the `kubernetes` Service do not include this machine' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get --raw=/readyz
published=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
case " $published " in
  *' 10.6.1.12 '*) echo "the endpoints are $published" >&2; exit 1 ;;
  '  ') echo 'the Service has no endpoints' >&2; exit 1 ;;
esac
echo "the endpoints are $published"
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh"
