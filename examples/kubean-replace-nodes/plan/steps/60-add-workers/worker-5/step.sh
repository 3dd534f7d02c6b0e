#!/usr/bin/env bash
# Made by replank 0.2.0 for step 60-add-workers/worker-5.
# Caused by line 48, column 35 of the spec: /spec/target/workers/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 60-add-workers/worker-5` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-racks

commands() {
title 'Add worker-5 to the cluster'
asks This step cannot be rolled back whole. 'To undo this step, remove worker-5 again, in an operation of its own: compile a plan whose target does not list it. Nothing else has to be undone first, and the cluster can be used as usual meanwhile.'
reach etcd-3 root@10.8.0.23 22
reach worker-5 root@10.8.0.35 22

precondition on=workstation expect='no other operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-60-worker-5(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-60-worker-5(-0[2-9])?$/ {
    number = $1 == "new-racks-60-worker-5" ? 1 : substr($1, length($1)) + 0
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
own=$(planned 'steps/60-add-workers/worker-5/hosts-conf.yaml' 'hosts\.yml')
check 'billing-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'billing-vars-conf' 'group_vars\.yml' group_vars.yml ''
if [ "$last" -gt 0 ]; then echo "this step was begun before: attempt $last, ${status:-not taken up yet}"; fi
echo 'no other operation is under way'
COMMAND

precondition on=workstation expect='nobody (asks|knows it)' within=60 every=5 \
  note='The machine is not yet registered in the cluster or in etcd' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-60-worker-5(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-60-worker-5(-0[2-9])?$/ {
    number = $1 == "new-racks-60-worker-5" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ]; then echo "nobody asks: this step was begun before, attempt $last, ${status:-not taken up yet}"; exit 0; fi
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-5' <<< "$nodes" || true)
[ "$found" = 0 ] || { echo 'a node of this name is there; one that is not ready counts as well' >&2; exit 1; }
same=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='10.8.0.35' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
[ -z "$same" ] || { echo "10.8.0.35 is a node already, called $same" >&2; exit 1; }
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.23 "env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' member list" </dev/null)
case $members in *', https://10.8.0.35:2380,'*) echo 'https://10.8.0.35:2380 is registered as a member: remove that member by its ID first' >&2; exit 1 ;; esac
echo 'nobody knows it'
COMMAND

precondition on=etcd-3 expect='members, all voting and started' within=60 every=5 \
  note='All other etcd members are healthy voters' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/ssl/etcd/ssl/ca.pem --cert=/etc/ssl/etcd/ssl/admin-etcd-3.pem --key=/etc/ssl/etcd/ssl/admin-etcd-3-key.pem --endpoints='https://10.8.0.21:2379,https://10.8.0.22:2379,https://10.8.0.23:2379,https://10.8.0.24:2379,https://10.8.0.25:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://10.8.0.21:2380 https://10.8.0.22:2380 https://10.8.0.23:2380 https://10.8.0.24:2380 https://10.8.0.25:2380' -v known='' -v besides='https://10.8.0.35:2380' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=worker-5 expect='this is worker-5' within=60 \
  note='It responds, and is the machine of the plan' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.35' | grep -q . || { echo 'stop: this machine is not worker-5 (10.8.0.35)' >&2; exit 1; }
command -v python3 || command -v python || ls /usr/libexec/platform-python
echo 'this is worker-5'
COMMAND

run on=workstation expect='nothing is (left|touched|cleared away)|half a join is cleared away' within=600 \
  note='Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-60-worker-5(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-60-worker-5(-0[2-9])?$/ {
    number = $1 == "new-racks-60-worker-5" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" -gt 0 ] && [ "$status" != Failed ]; then echo "nothing is touched: attempt $last, ${status:-not taken up yet}"; exit 0; fi
# The manifest alone counts as well: there kubespray would run `kubeadm reset` (roles/kubernetes/control-plane/tasks/kubeadm-secondary.yml).
found=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.35 'bash -c "ls /var/lib/kubelet/config.yaml /etc/kubernetes/manifests/kube-apiserver.yaml 2>/dev/null || true"' </dev/null)
case $found in *config.yaml* | *kube-apiserver.yaml*) ;; *) echo 'nothing is left of an earlier attempt'; exit 0 ;; esac
found=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.35 'bash -c "if test -e /etc/kubernetes/kubelet.conf && systemctl is-active --quiet kubelet; then echo it has joined; fi"' </dev/null)
case $found in *'it has joined'*) echo 'nothing is cleared away: its kubelet runs'; exit 0 ;; esac
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.35 'bash -s' <<'HALF_JOINED'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.8.0.35' | grep -q . || { echo 'stop: this machine is not worker-5 (10.8.0.35)' >&2; exit 1; }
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

run on=workstation expect='the operator works with the inventory of this step' within=120 \
  note='Add the machine to the inventory' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
umask 077
mkdir -p "$notes"
wanted=$(planned 'steps/60-add-workers/worker-5/hosts-conf.yaml' 'hosts\.yml')
found=$(live 'billing-hosts-conf' 'hosts\.yml')
[ -n "$wanted" ] && [ -n "$found" ] || { echo 'no hosts.yml in the plan, or none in billing-hosts-conf' >&2; exit 1; }
if [ "$found" != "$wanted" ]; then
  if [ ! -e "$notes/60-add-workers.worker-5.hosts.yml" ]; then
    printf '%s\n' "$found" > "$notes/60-add-workers.worker-5.hosts.yml.part"
    mv "$notes/60-add-workers.worker-5.hosts.yml.part" "$notes/60-add-workers.worker-5.hosts.yml"
  fi
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f 'steps/60-add-workers/worker-5/hosts-conf.yaml'
  found=$(live 'billing-hosts-conf' 'hosts\.yml')
  [ "$found" = "$wanted" ] || { echo 'billing-hosts-conf does not hold what was applied' >&2; exit 1; }
fi
printf '%s\n' "$wanted" > "$notes/hosts.yml.part"
mv "$notes/hosts.yml.part" "$notes/hosts.yml"
echo 'the operator works with the inventory of this step'
COMMAND

run on=workstation expect='has succeeded' within=5520 \
  note='Run the operation that adds it, and wait until it finishes' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" && $1 !~ /^new-racks-60-worker-5(-0[2-9])?$/ { print $1 }' <<< "$operations")
read -r last status <<< "$(awk '
  $2 == "billing" && $1 ~ /^new-racks-60-worker-5(-0[2-9])?$/ {
    number = $1 == "new-racks-60-worker-5" ? 1 : substr($1, length($1)) + 0
    if (number > last) { last = number; status = $3 }
  }
  END { print last + 0, status }' <<< "$operations")"
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
if [ "$last" = 0 ] || [ "$status" = Failed ]; then
  last=$((last + 1))
  [ "$last" -le 9 ] || { echo 'nine attempts have failed: find the cause, and delete those operations' >&2; exit 1; }
  attempt='new-racks-60-worker-5'
  if [ "$last" -gt 1 ]; then attempt="$attempt-0$last"; fi
  sed "s/new-racks-60-worker-5/$attempt/g" 'steps/60-add-workers/worker-5/operation.yaml' | kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create -f -
else
  attempt='new-racks-60-worker-5'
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

verify on=workstation expect='worker-5 is ready, on' within=300 every=5 \
  note='The node is Ready and schedulable, and runs the cluster'\''s Kubernetes release' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=0 wait --for=condition=Ready 'node/worker-5' --timeout=240s
found=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get node 'worker-5' -o jsonpath='{.status.nodeInfo.kubeletVersion}/{.spec.unschedulable}')
case $found in
  'v1.33.8/' | 'v1.33.8+'*/) ;;
  */true) echo 'it is ready, and takes no pods: kubectl uncordon it when nobody has a reason' >&2; exit 1 ;;
  *) echo "its kubelet is ${found%/*}, and the cluster runs v1.33.8" >&2; exit 1 ;;
esac
# What the node says of its system is what the machine itself says: no kubelet of a former life answers.
theirs=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get node 'worker-5' -o jsonpath='{.status.nodeInfo.osImage}')
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.35 '. /etc/os-release; echo "$PRETTY_NAME"' </dev/null | tail -n 1)
[ "$theirs" = "$ours" ] || { echo "the node reports $theirs, and the machine runs $ours" >&2; exit 1; }
echo "worker-5 is ready, on $ours"
COMMAND

verify on=workstation expect='pods of DaemonSets, all ready' within=900 every=15 \
  note='The node'\''s pods of DaemonSets in kube-system are ready' <<'COMMAND'
set -euo pipefail
pods=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system get pods --field-selector=spec.nodeName=worker-5 -o jsonpath='{range .items[*]}{.metadata.ownerReferences[0].kind} {.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}')
awk '$1 == "DaemonSet" { n++; if ($3 != "True") { bad = 1; print $2 " is not ready" } } END { print n + 0, "pods of DaemonSets" (bad ? "" : ", all ready"); exit bad }' <<< "$pods"
COMMAND

verify on=workstation expect='condition met' within=300 every=2 \
  note='The node has registered, and is Ready' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=0 wait --for=condition=Ready 'node/worker-5' --timeout=60s
COMMAND

verify on=workstation expect='a pod has run' within=240 every=60 \
  note='A pod with the pod network runs on it; the pod is deleted again' <<'COMMAND'
set -euo pipefail
pod=replank-probe-$(cksum <<< 'worker-5' | cut -d ' ' -f 1)
images=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get node 'worker-5' -o jsonpath='{.status.images[*].names[*]}')
image=$(tr ' ' '\n' <<< "$images" | awk '/pause:[^@]*$/ && !found { found = $0 } END { print found ? found : "registry.k8s.io/pause:3.10" }')
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system run "$pod" --image="$image" --image-pull-policy=Never --restart=Never --overrides='{"apiVersion": "v1", "spec": {"nodeName": "worker-5", "tolerations": [{"operator": "Exists"}], "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 0, "activeDeadlineSeconds": 300}}'
result=failed
deadline=$((SECONDS + 180))
while [ "$SECONDS" -lt "$deadline" ]; do
  state=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system get pod "$pod" --no-headers -o custom-columns='IP:.status.podIP,PHASE:.status.phase,REASON:.status.containerStatuses[0].state.waiting.reason' || true)
  case $state in '<none>'*) ;; *Running* | *Image*) result=started; break ;; esac
  sleep 2
done
if [ "$result" = failed ]; then
  kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system get events --field-selector "involvedObject.name=$pod" --no-headers -o custom-columns=REASON:.reason,MESSAGE:.message | tail -n 3 >&2 || true
fi
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
[ "$result" = started ] || { echo 'no pod with the pod network starts on worker-5 within three minutes' >&2; exit 1; }
echo "a pod has run on worker-5, at ${state%% *}"
COMMAND

trouble 'The operation failed' 'Read its log from the first `fatal:` on and fix the cause. Then run this step again from its preconditions: it removes the leftovers of the failed join, because of which kubespray would treat the machine as joined, and starts a new attempt whose name has the next number (such as -02).'
trouble 'The operation succeeded, but the verification fails' 'An operation that succeeded is not repeated. Delete it (`kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s delete clusteroperations.kubean.io new-racks-60-worker-5`, or the name of the last attempt), wait until its Job `kubean-new-racks-60-worker-5-job` and its ConfigMaps are gone, and run this step again. If the preconditions then find a node or an etcd member, remove it by hand: `kubectl delete node worker-5`, `etcdctl member remove` with its ID.'
trouble 'The step was interrupted' 'The operation continues without the workstation. Run this step again: it waits for the operation that is running and does not start another one.'
trouble '`no pod with the pod network starts on …`' 'The lines above it are the events of the pod. `failed to find plugin`: the container runtime on worker-5 looks for CNI plugins in another directory than the one that has them (`bin_dir` of containerd). `already has an IP address`: the machine still has the bridge of an earlier cluster, so reboot it. Otherwise read the log of the network plugin'\''s pod on this node. Then run this step again.'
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
