#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 62-rebuild-workers/centos-worker2/add
title 'Add centos-worker2 to the cluster'
asks 'This step cannot be rolled back. To undo this step, remove centos-worker2 again, in an operation of its own: compile a plan whose target does not '\
'list it. Nothing else has to be undone first, and the cluster can be used as usual meanwhile.'
setting PLAN_API_SERVER https://10.6.1.11:6443

precondition on=workstation expect='no other operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-62-centos-worker2-add" ? 1 : substr($1, length($1)) + 0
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
precondition on=workstation expect='nobody (asks|knows it)' within=60 every=5 note='The machine is not yet registered in the cluster or in etcd' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-62-centos-worker2-add" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ]; then echo "nobody asks: this step was begun before, attempt $last, ${status:-not taken up yet}"; exit 0; fi
nodes=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'centos-worker2' <<< "$nodes" || true)
[ "$found" = 0 ] || { echo 'a node of this name is there; one that is not ready counts as well' >&2; exit 1; }
same=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='10.6.1.22' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
[ -z "$same" ] || { echo "10.6.1.22 is a node already, called $same" >&2; exit 1; }
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.11 "env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.12:2379,https://10.6.1.13:2379' member list" </dev/null)
case $members in *', https://10.6.1.22:2380,'*) echo 'https://10.6.1.22:2380 is registered as a member: remove that member by its ID first' >&2; exit 1 ;; esac
echo 'nobody knows it'
COMMAND
precondition on=centos-master1 expect='members, all voting and started' within=60 every=5 note='All other etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.12:2379,https://10.6.1.13:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.6.1.11:2380 https://10.6.1.12:2380 https://10.6.1.13:2380' -v known='' -v besides='https://10.6.1.22:2380' '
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
kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get --raw=/readyz
COMMAND
precondition on=centos-worker2 expect='this is centos-worker2' within=60 note='It responds, and is the machine of the plan' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.22' | grep -q . || { echo 'stop: this machine is not centos-worker2 (10.6.1.22)' >&2; exit 1; }
command -v python3 || command -v python || ls /usr/libexec/platform-python
echo 'this is centos-worker2'
COMMAND

run on=workstation expect='nothing is (left|touched|cleared away)|half a join is cleared away' within=600 \
  note='Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-62-centos-worker2-add" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ] && [ "$status" != Failed ]; then echo "nothing is touched: attempt $last, ${status:-not taken up yet}"; exit 0; fi
# The manifest alone counts as well: there kubespray would run `kubeadm reset` (roles/kubernetes/control-plane/tasks/kubeadm-secondary.yml).
found=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.22 'bash -c "ls /var/lib/kubelet/config.yaml /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null || true"' </dev/null)
case $found in *config.yaml* | *kube-apiserver.yaml*) ;; *) echo 'nothing is left of an earlier attempt'; exit 0 ;; esac
found=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.22 'bash -c "if test -e /etc/kubernetes/kubelet.conf && systemctl is-active --quiet kubelet; then echo it has joined; fi"' </dev/null)
case $found in *'it has joined'*) echo 'nothing is cleared away: its kubelet runs'; exit 0 ;; esac
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.22 'bash -s' <<'HALF_JOINED'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.6.1.22' | grep -q . || { echo 'stop: this machine is not centos-worker2 (10.6.1.22)' >&2; exit 1; }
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
run on=workstation expect='has succeeded' within=5520 note='Run the operation that adds it, and wait until it finishes' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "centos" && $1 ~ /^centos-to-ubuntu-62-centos-worker2-add(-0[2-9])?$/ {
    number = $1 == "centos-to-ubuntu-62-centos-worker2-add" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" = 0 ] || [ "$status" = Failed ]; then
  last=$((last + 1))
  [ "$last" -le 9 ] || { echo 'nine attempts have failed: find the cause, and delete those operations' >&2; exit 1; }
  attempt='centos-to-ubuntu-62-centos-worker2-add'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
  sed "s/centos-to-ubuntu-62-centos-worker2-add/$attempt/g" 'steps/62-rebuild-workers/centos-worker2/add/gather-facts.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply -f -
  sed "s/centos-to-ubuntu-62-centos-worker2-add/$attempt/g" 'steps/62-rebuild-workers/centos-worker2/add/operation.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create -f -
else
  attempt='centos-to-ubuntu-62-centos-worker2-add'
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
while [ "$SECONDS" -lt 5400 ]; do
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
echo "$attempt has not ended within 5400 s; run this step again to go on waiting" >&2
exit 1
COMMAND
run on=workstation expect='it has its labels and taints again' within=300 \
  note='Restore its labels and taints (annotations are not restored: set those yourself)' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
shown=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-worker2' --no-headers --show-labels)
labels=$(awk '{ print $NF }' <<< "$shown" | tr ',' '\n' | { grep -vE '^(<none>|kubernetes\.io/(hostname|os|arch)=.*|beta\.kubernetes\.io/.*|node-role\.kubernetes\.io/(control-plane|master)=.*|node\.kubernetes\.io/exclude-from-external-load-balancers=.*|feature\.node\.kubernetes\.io/.*)$' || true; })
shown=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-worker2' -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}')
taints=$(grep -vE '^(node\.kubernetes\.io|node-role\.kubernetes\.io)/' <<< "$shown" || true)
kept() { if [ -e "$1" ]; then cat "$1"; fi; }
labels=$(awk -F= 'NR == FNR { there[$1] = 1; next } NF && !($1 in there)' <(printf '%s\n' "$labels") <(kept "$notes/centos-worker2.labels"))
taints=$(awk 'NR == FNR { there[$0] = 1; next } NF && !($0 in there)' <(printf '%s\n' "$taints") <(kept "$notes/centos-worker2.taints"))
while read -r label; do
  [ -z "$label" ] || kubectl --server=https://10.6.1.11:6443 --request-timeout=20s label node 'centos-worker2' "$label" </dev/null
done <<< "$labels"
while read -r taint; do
  [ -z "$taint" ] || kubectl --server=https://10.6.1.11:6443 --request-timeout=20s taint node 'centos-worker2' "$taint" --overwrite </dev/null
done <<< "$taints"
echo 'it has its labels and taints again'
COMMAND

verify on=workstation expect='centos-worker2 is ready, on' within=300 every=5 \
  note='The node is Ready and schedulable, and runs the cluster'\''s Kubernetes release' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.6.1.11:6443 --request-timeout=0 wait --for=condition=Ready 'node/centos-worker2' --timeout=240s
found=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-worker2' -o jsonpath='{.status.nodeInfo.kubeletVersion}/{.spec.unschedulable}')
case $found in
  'v1.27.5/' | 'v1.27.5+'*/) ;;
  */true) echo 'it is ready, and takes no pods: kubectl uncordon it when nobody has a reason' >&2; exit 1 ;;
  *) echo "its kubelet is ${found%/*}, and the cluster runs v1.27.5" >&2; exit 1 ;;
esac
# What the node says of its system is what the machine itself says: no kubelet of a former life answers.
theirs=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-worker2' -o jsonpath='{.status.nodeInfo.osImage}')
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.22 '. /etc/os-release; echo "$PRETTY_NAME"' </dev/null | tail -n 1)
[ "$theirs" = "$ours" ] || { echo "the node reports $theirs, and the machine runs $ours" >&2; exit 1; }
echo "centos-worker2 is ready, on $ours"
COMMAND
verify on=workstation expect='no label and no taint is missing' within=120 every=5 note='It has all the labels and taints that it had before' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
shown=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-worker2' --no-headers --show-labels)
labels=$(awk '{ print $NF }' <<< "$shown" | tr ',' '\n' | { grep -vE '^(<none>|kubernetes\.io/(hostname|os|arch)=.*|beta\.kubernetes\.io/.*|node-role\.kubernetes\.io/(control-plane|master)=.*|node\.kubernetes\.io/exclude-from-external-load-balancers=.*|feature\.node\.kubernetes\.io/.*)$' || true; })
shown=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get node 'centos-worker2' -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}')
taints=$(grep -vE '^(node\.kubernetes\.io|node-role\.kubernetes\.io)/' <<< "$shown" || true)
kept() { if [ -e "$1" ]; then cat "$1"; fi; }
labels=$(awk -F= 'NR == FNR { there[$1] = 1; next } NF && !($1 in there)' <(printf '%s\n' "$labels") <(kept "$notes/centos-worker2.labels"))
taints=$(awk 'NR == FNR { there[$0] = 1; next } NF && !($0 in there)' <(printf '%s\n' "$taints") <(kept "$notes/centos-worker2.taints"))
[ -z "$labels$taints" ] || { printf 'it had these, and lacks them now:\n%s\n%s\n' "$labels" "$taints" >&2; exit 1; }
echo 'no label and no taint is missing'
COMMAND
verify on=workstation expect='pods of DaemonSets, all ready' within=900 every=15 note='The node'\''s pods of DaemonSets in kube-system are ready' \
  <<'COMMAND'
set -euo pipefail
pods=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s -n kube-system get pods --field-selector=spec.nodeName=centos-worker2 -o jsonpath='{range .items[*]}{.metadata.ownerReferences[0].kind} {.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}')
awk '$1 == "DaemonSet" { n++; if ($3 != "True") { bad = 1; print $2 " is not ready" } } END { print n + 0, "pods of DaemonSets" (bad ? "" : ", all ready"); exit bad }' <<< "$pods"
COMMAND
verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready centos-worker2
verify on=workstation within=240 every=60 note='A pod with the pod network runs on it; the pod is deleted again' \
  -- node_assert_pod_starts centos-worker2
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh"
