#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/etcd/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 30-grow-etcd/etcd-4
title 'Add etcd-4 to the cluster'
asks 'This step cannot be rolled back. To undo this step, remove etcd-4 again, in an operation of its own: compile a plan whose target does not list it. '\
'Nothing else has to be undone first, and the cluster can be used as usual meanwhile.'

precondition on=workstation expect='no other operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-30-etcd-4(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-30-etcd-4(-0[2-9])?$/ {
    number = $1 == "new-racks-30-etcd-4" ? 1 : substr($1, length($1)) + 0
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
own=$(planned 'steps/30-grow-etcd/etcd-4/hosts-conf.yaml' 'hosts\.yml')
check 'billing-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'billing-vars-conf' 'group_vars\.yml' group_vars.yml ''
if [ "$last" -gt 0 ]; then echo "this step was begun before: attempt $last, ${status:-not taken up yet}"; fi
echo 'no other operation is under way'
COMMAND
precondition on=workstation expect='nobody (asks|knows it)' within=60 every=5 note='The machine is not yet registered in the cluster or in etcd' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-30-etcd-4(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-30-etcd-4(-0[2-9])?$/ {
    number = $1 == "new-racks-30-etcd-4" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ]; then echo "nobody asks: this step was begun before, attempt $last, ${status:-not taken up yet}"; exit 0; fi
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'etcd-4' <<< "$nodes" || true)
[ "$found" = 0 ] || { echo 'a node of this name is there; one that is not ready counts as well' >&2; exit 1; }
same=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='10.8.0.24' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
[ -z "$same" ] || { echo "10.8.0.24 is a node already, called $same" >&2; exit 1; }
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.23 "env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379' member list" </dev/null)
case $members in *', https://10.8.0.24:2380,'*) echo 'https://10.8.0.24:2380 is registered as a member: remove that member by its ID first' >&2; exit 1 ;; esac
echo 'nobody knows it'
COMMAND
precondition on=etcd-3 expect='members, all voting and started' within=60 every=5 note='All other etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.8.0.21:2380 https://10.8.0.22:2380 https://10.8.0.23:2380' -v known='' -v besides='https://10.8.0.24:2380' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND
precondition on=workstation expect='^ok' within=60 every=5 note='The API is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get --raw=/readyz
COMMAND
precondition on=etcd-4 expect='this is etcd-4' within=60 note='It responds, and is the machine of the plan' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.24' | grep -q . || { echo 'stop: this machine is not etcd-4 (10.8.0.24)' >&2; exit 1; }
command -v python3 || command -v python || ls /usr/libexec/platform-python
echo 'this is etcd-4'
COMMAND

run on=workstation expect='nothing is (left|touched|cleared away)|half a join is cleared away' within=600 \
  note='Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-30-etcd-4(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-30-etcd-4(-0[2-9])?$/ {
    number = $1 == "new-racks-30-etcd-4" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ] && [ "$status" != Failed ]; then echo "nothing is touched: attempt $last, ${status:-not taken up yet}"; exit 0; fi
# The manifest alone counts as well: there kubespray would run `kubeadm reset` (roles/kubernetes/control-plane/tasks/kubeadm-secondary.yml).
found=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.24 'bash -c "ls /var/lib/kubelet/config.yaml /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null || true"' </dev/null)
case $found in *config.yaml* | *kube-apiserver.yaml*) ;; *) echo 'nothing is left of an earlier attempt'; exit 0 ;; esac
found=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.24 'bash -c "if test -e /etc/kubernetes/kubelet.conf && systemctl is-active --quiet kubelet; then echo it has joined; fi"' </dev/null)
case $found in *'it has joined'*) echo 'nothing is cleared away: its kubelet runs'; exit 0 ;; esac
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.24 'bash -s' <<'HALF_JOINED'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.8.0.24' | grep -q . || { echo 'stop: this machine is not etcd-4 (10.8.0.24)' >&2; exit 1; }
rm -f /etc/kubernetes/manifests/*
# The kubelet ends pods whose manifests are gone. When it has stopped, nobody does.
for _ in $(seq 30); do
  if ! systemctl is-active --quiet kubelet || [ -z "$(ss -ltn 'sport = :6443' | sed 1d)" ]; then break; fi
  sleep 2
done
if systemctl cat kubelet >/dev/null 2>&1; then systemctl stop kubelet; fi
for process in /proc/[0-9]*; do
  if grep -qs kubepods "$process/cgroup"; then kill -9 "${process##*/}" 2>/dev/null || true; fi
done
rm -rf /var/lib/kubelet/pki /etc/kubernetes/ssl/*
rm -f /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf
rm -f /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf
# Last: it says that there is something to clear away.
rm -f /var/lib/kubelet/config.yaml
HALF_JOINED
echo 'half a join is cleared away'
COMMAND
run on=workstation expect='nothing is (left|touched)|is taken out' within=180 \
  note='Remove the etcd member of a failed join, if it has never started or has lost its data' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-30-etcd-4(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-30-etcd-4(-0[2-9])?$/ {
    number = $1 == "new-racks-30-etcd-4" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ] && [ "$status" != Failed ]; then echo "nothing is touched: attempt $last, ${status:-not taken up yet}"; exit 0; fi
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.23 "env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379' member list" </dev/null)
read -r id state <<< "$(awk -F', ' -v own='https://10.8.0.24:2380' '$4 == own { print $1, $2 }' <<< "$members")"
if [ -z "$id" ]; then echo 'nothing is left of an earlier attempt'; exit 0; fi
if [ "$state" != unstarted ]; then
  found=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.24 'bash -c "if test -e /var/lib/etcd/member/snap/db; then echo its data is there; else echo its data is gone; fi"' </dev/null)
  case $found in
    *'its data is there'*) echo 'nothing is touched: it is a member, and goes on'; exit 0 ;;
    *'its data is gone'*) ;;
    *) echo 'etcd-4 does not say whether its member has its data' >&2; exit 1 ;;
  esac
fi
# What it has on disk belongs to that member, whose number never comes back.
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.24 'bash -s' <<'NEVER_STARTED'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.8.0.24' | grep -q . || { echo 'stop: this machine is not etcd-4 (10.8.0.24)' >&2; exit 1; }
systemctl stop etcd 2>/dev/null || true
rm -rf '/var/lib/etcd/member'
NEVER_STARTED
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.23 "env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379' member remove $id" </dev/null
echo "member $id is taken out"
COMMAND
run on=workstation expect='the operator works with the inventory of this step' within=120 note='Add the machine to the inventory' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
umask 077
mkdir -p "$notes"
wanted=$(planned 'steps/30-grow-etcd/etcd-4/hosts-conf.yaml' 'hosts\.yml')
found=$(live 'billing-hosts-conf' 'hosts\.yml')
[ -n "$wanted" ] && [ -n "$found" ] || { echo 'no hosts.yml in the plan, or none in billing-hosts-conf' >&2; exit 1; }
if [ "$found" != "$wanted" ]; then
  if [ ! -e "$notes/30-grow-etcd.etcd-4.hosts.yml" ]; then
    printf '%s\n' "$found" > "$notes/30-grow-etcd.etcd-4.hosts.yml.part"
    mv "$notes/30-grow-etcd.etcd-4.hosts.yml.part" "$notes/30-grow-etcd.etcd-4.hosts.yml"
  fi
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f 'steps/30-grow-etcd/etcd-4/hosts-conf.yaml'
  found=$(live 'billing-hosts-conf' 'hosts\.yml')
  [ "$found" = "$wanted" ] || { echo 'billing-hosts-conf does not hold what was applied' >&2; exit 1; }
fi
printf '%s\n' "$wanted" > "$notes/hosts.yml.part"
mv "$notes/hosts.yml.part" "$notes/hosts.yml"
echo 'the operator works with the inventory of this step'
COMMAND
run on=workstation within=120 every=5 note='Record which control planes are schedulable; after a failed attempt, uncordon them' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-30-etcd-4(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-30-etcd-4(-0[2-9])?$/ {
    number = $1 == "new-racks-30-etcd-4" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ] && [ "$status" != Failed ]; then echo "nothing is touched: attempt $last, ${status:-not taken up yet}"; exit 0; fi
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
file="$notes/new-racks-30-etcd-4.schedulable"
if [ "$last" = 0 ]; then
  mkdir -p "$notes"
  nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers)
  awk 'index(" etcd-1 etcd-2 etcd-3 etcd-4 master-1 master-2 master-3 ", " " $1 " ") && $2 !~ /SchedulingDisabled/ { print $1 }' <<< "$nodes" > "$file"
elif [ -e "$file" ]; then
  while read -r name; do kubectl --server=https://10.8.0.13:6443 --request-timeout=20s uncordon "$name" </dev/null; done < "$file"
fi
COMMAND
run on=workstation expect='has succeeded' within=7320 note='Run the operation that adds it, and wait until it finishes' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-30-etcd-4(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-30-etcd-4(-0[2-9])?$/ {
    number = $1 == "new-racks-30-etcd-4" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" = 0 ] || [ "$status" = Failed ]; then
  last=$((last + 1))
  [ "$last" -le 9 ] || { echo 'nine attempts have failed: find the cause, and delete those operations' >&2; exit 1; }
  attempt='new-racks-30-etcd-4'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
  sed "s/new-racks-30-etcd-4/$attempt/g" 'steps/30-grow-etcd/etcd-4/operation.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create -f -
else
  attempt='new-racks-30-etcd-4'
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

verify on=etcd-3 expect='4 members, all voting and started' within=180 every=5 note='All etcd members are healthy voters, including the new one' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379,https://10.8.0.24:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.8.0.21:2380 https://10.8.0.22:2380 https://10.8.0.23:2380 https://10.8.0.24:2380' -v known='' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
etcdctl endpoint status -w fields |
  awk -F' : ' '/^"ClusterID"/ { seen[$2] = 1 } END { for (id in seen) n++; if (n != 1) print n + 0, "clusters"; exit n != 1 }'
COMMAND
verify on=etcd-4 expect='its data is there' within=60 note='The data of its etcd member is on disk, so the member can restart' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.24' | grep -q . || { echo 'stop: this machine is not etcd-4 (10.8.0.24)' >&2; exit 1; }
# A member whose files were deleted answers as before, until it is started again.
test -e '/var/lib/etcd/member/snap/db' || { echo 'the data of its member is gone from /var/lib/etcd' >&2; exit 1; }
echo 'its data is there'
COMMAND
verify on=workstation expect='^ok' within=300 every=10 note='Every API server is configured with all etcd members, and reaches etcd' <<'COMMAND'
set -euo pipefail
servers=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system get pods -l component=kube-apiserver -o jsonpath='{range .items[*]}{.spec.nodeName} {.spec.containers[0].command}{"\n"}{end}')
[ -n "$servers" ] || { echo 'no API server is found' >&2; exit 1; }
missing=$(awk ' index($0, "https://10.8.0.21:2379") == 0 { print $1 " does not know https://10.8.0.21:2379" } index($0, "https://10.8.0.22:2379") == 0 { print $1 " does not know https://10.8.0.22:2379" } index($0, "https://10.8.0.23:2379") == 0 { print $1 " does not know https://10.8.0.23:2379" } index($0, "https://10.8.0.24:2379") == 0 { print $1 " does not know https://10.8.0.24:2379" }' <<< "$servers")
[ -z "$missing" ] || { echo "$missing" >&2; exit 1; }
for server in https://10.8.0.11:6443 https://10.8.0.12:6443 https://10.8.0.13:6443 ; do
  answer=$(kubectl --server="$server" --request-timeout=20s get --raw=/readyz/etcd) || answer=
  [ "$answer" = ok ] || { echo "$server does not reach etcd: $answer" >&2; exit 1; }
done
echo 'ok, every API server reaches etcd'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
