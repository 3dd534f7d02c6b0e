#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/centos-master1.aside/apply
title 'Configure every machine from the inventory'
asks 'This step cannot be rolled back. The machines are configured from the inventory as it is; there is nothing to undo. To apply a different inventory, '\
'run another operation.'

precondition on=workstation expect='no other operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-68-centos-master1-aside-apply(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-68-centos-master1-aside-apply(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-68-centos-master1-aside-apply" ? 1 : substr($1, length($1)) + 0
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
precondition on=workstation expect='^ok' within=60 every=5 note='The API is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get --raw=/readyz
COMMAND
precondition on=centos-master1 expect='members, all voting and started' within=60 every=5 note='All etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.12:2379,https://10.6.1.13:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.6.1.11:2380 https://10.6.1.12:2380 https://10.6.1.13:2380' -v known='' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND

run on=workstation expect='has succeeded' within=7620 note='Run the operation, and wait until it finishes' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-68-centos-master1-aside-apply(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-68-centos-master1-aside-apply(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-68-centos-master1-aside-apply" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" = 0 ] || [ "$status" = Failed ]; then
  last=$((last + 1))
  [ "$last" -le 9 ] || { echo 'nine attempts have failed: find the cause, and delete those operations' >&2; exit 1; }
  attempt='centos-to-ubuntu-68-centos-master1-aside-apply'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
  sed "s/centos-to-ubuntu-68-centos-master1-aside-apply/$attempt/g" 'steps/68-rebuild-control-plane/centos-master1.aside/apply/operation.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create -f -
else
  attempt='centos-to-ubuntu-68-centos-master1-aside-apply'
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
while [ "$SECONDS" -lt 7500 ]; do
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
echo "$attempt has not ended within 7500 s; run this step again to go on waiting" >&2
exit 1
COMMAND

verify on=workstation expect='nodes, all ready' within=300 every=10 note='All nodes are Ready' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get nodes --no-headers)
awk '$2 !~ /^Ready(,|$)/ { bad = 1; print $1 " is " $2 } { n++ } END { print n + 0, "nodes" (bad ? "" : ", all ready"); exit bad }' <<< "$nodes"
COMMAND
verify on=workstation expect='^ok' within=180 every=5 note='Every API server is available' <<'COMMAND'
set -euo pipefail
for server in https://10.6.1.11:6443 https://10.6.1.12:6443 https://10.6.1.13:6443; do
  answer=$(kubectl --server="$server" --request-timeout=20s get --raw=/readyz) || answer=
  [ "$answer" = ok ] || { echo "$server does not serve: $answer" >&2; exit 1; }
done
echo 'ok, every API server serves'
COMMAND
verify on=centos-master1 expect='members, all voting and started' within=120 every=5 note='All etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.12:2379,https://10.6.1.13:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.6.1.11:2380 https://10.6.1.12:2380 https://10.6.1.13:2380' -v known='' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh"
