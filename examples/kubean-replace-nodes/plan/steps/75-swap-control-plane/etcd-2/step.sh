#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/etcd/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/etcd-2
title 'Remove etcd-2 from the cluster'
asks 'This step cannot be rolled back. The identity and the data of a removed etcd member cannot be used again. To bring etcd-2 back, add it as a new '\
'machine: compile a plan whose target lists it.'

precondition on=workstation expect='no other operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-75-etcd-2(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-75-etcd-2(-0[2-9])?$/ {
    number = $1 == "new-racks-75-etcd-2" ? 1 : substr($1, length($1)) + 0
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
own=
check 'billing-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'billing-vars-conf' 'group_vars\.yml' group_vars.yml ''
if [ "$last" -gt 0 ]; then echo "this step was begun before: attempt $last, ${status:-not taken up yet}"; fi
echo 'no other operation is under way'
COMMAND
precondition on=workstation expect='^ok' within=60 every=5 note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get --raw=/readyz
COMMAND
precondition on=etcd-3 expect='members, all voting and started' within=60 every=5 note='All other etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.8.0.21:2380 https://10.8.0.23:2380 https://10.8.0.24:2380 https://10.8.0.25:2380' -v known='' -v besides='https://10.8.0.22:2380' '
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
  test -s "${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/$file" || { echo "no ${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/$file: back up first" >&2; exit 1; }
done
[ -n "$(find "${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/etcd-latest.db" -mmin -1440)" ] || { echo 'the snapshot of etcd is older than a day: on etcd-3, as root, take one of now with: env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints=https://10.8.0.23:2379 snapshot save /root/etcd-latest.db; then move that file to ~/replank-backups/new-racks/etcd-latest.db on the workstation' >&2; exit 1; }
echo 'there is a backup'
COMMAND
precondition on=workstation expect='all 11 listed machines answer' within=301 every=10 \
  note='Every machine of the inventory responds: one that does not would stop every playbook' <<'COMMAND'
set -euo pipefail
one() { name=$1; shift 2; "$@" true || { echo "no answer from $name" >&2; return 1; }; }
export -f one
list='steps/75-swap-control-plane/etcd-2/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") listed machines answer"
COMMAND
precondition on=etcd-2 expect='nobody else loses anything here' within=60 \
  note='It runs no containers outside Kubernetes and no nginx service: the reset would delete them' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.22' | grep -q . || { echo 'stop: this machine is not etcd-2 (10.8.0.22)' >&2; exit 1; }
if command -v docker > /dev/null && all=$(docker ps -aq --filter name=. 2>/dev/null); then
  others=$(grep -vxF -f <(docker ps -aq --filter name=^k8s_) <<< "$all" || true)
  if [ -n "$others" ]; then echo "these containers are of no pod, and would be deleted with their volumes (docker ps -a): ${others//$'\n'/, }" >&2; exit 1; fi
fi
if systemctl is-active --quiet nginx; then echo 'an nginx runs here as a service, and /etc/nginx would be deleted' >&2; exit 1; fi
echo 'nobody else loses anything here'
COMMAND

run on=etcd-3 expect='the leader is' within=240 note='If it is the etcd leader, move the leader to a member that stays' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
for _ in $(seq 6); do
  leader=$({ env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' endpoint status -w fields 2>/dev/null || true; } |
    awk -F' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member == leader) print $2 }')
  if [ -n "$leader" ] && [ "$leader" != 'https://10.8.0.22:2379' ]; then echo "the leader is $leader"; exit 0; fi
  heir=$(etcdctl member list | awk -F', ' -v url='https://10.8.0.25:2380' '$4 == url { print $1 }')
  if [ -n "$leader" ]; then env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.22:2379' move-leader "$heir" || true; fi
  sleep 2
done
echo 'etcd-2 still leads' >&2
exit 1
COMMAND
run on=workstation expect='has succeeded' within=7320 note='Run the operation that removes it, and wait until it finishes' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-75-etcd-2(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-75-etcd-2(-0[2-9])?$/ {
    number = $1 == "new-racks-75-etcd-2" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" = 0 ] || [ "$status" = Failed ]; then
  last=$((last + 1))
  [ "$last" -le 9 ] || { echo 'nine attempts have failed: find the cause, and delete those operations' >&2; exit 1; }
  attempt='new-racks-75-etcd-2'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
  sed "s/new-racks-75-etcd-2/$attempt/g" 'steps/75-swap-control-plane/etcd-2/operation.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create -f -
else
  attempt='new-racks-75-etcd-2'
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

verify on=etcd-3 expect='4 members, all voting and started' within=120 every=5 note='The other machines are the only etcd members, and are healthy' \
  <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
members=$(etcdctl member list)
case $members in *', https://10.8.0.22:2380,'*) echo 'etcd-2 is still a member' >&2; exit 1 ;; esac
etcdctl member list | awk -F', ' -v expected=' https://10.8.0.21:2380 https://10.8.0.23:2380 https://10.8.0.24:2380 https://10.8.0.25:2380' -v known='' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND
verify on=etcd-2 expect='nothing of the cluster runs here' within=60 every=5 note='No component of the cluster runs on it any more' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.22' | grep -q . || { echo 'stop: this machine is not etcd-2 (10.8.0.22)' >&2; exit 1; }
if systemctl is-active --quiet kubelet; then echo 'the kubelet still runs' >&2; exit 1; fi
ports='2379 2380 10250'
for port in $ports; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "something still listens on port $port: $taken" >&2; exit 1; }
done
echo 'nothing of the cluster runs here'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
