#!/usr/bin/env bash
# Made by replank 0.2.0 for step 75-swap-control-plane/control-1.
# Caused by line 54, column 20 of the spec: /spec/source/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 75-swap-control-plane/control-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-control-1

commands() {
title 'Drain and remove the control plane control-1'
asks This step takes something away, and cannot be rolled back. 'A removed member cannot come back with its ID and data. To have control-1 in the cluster again, compile a plan whose target lists it.'
reach control-2 root@10.40.0.12 22
reach control-1 root@10.40.0.11 22

precondition on=control-2 expect='3 other members, all voting and started' within=60 every=5 \
  note='All other members are voters and healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379' "$@"; }
etcdctl member list | awk -F', ' -v own='https://10.40.0.11:2380' '
  $4 == own { next }
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
etcdctl endpoint health
COMMAND

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=workstation expect='pods move, and find room' within=60 every=5 \
  note='The other nodes have room for its pods' <<'COMMAND'
set -euo pipefail
moving=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=control-1,status.phase=Running --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind | awk 'NF && $1 != "DaemonSet" && $1 != "Node" { n++ } END { print n + 0 }')
nodes=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable}{range .spec.taints[*]} {.key}:{.effect}{end}{"\n"}{end}')
pods=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Running --no-headers -o custom-columns=NODE:.spec.nodeName)
# A node has no room if it is cordoned, or has a taint that this node lacks. The pods here tolerate the taints of this node.
own=$(awk '$1 == "control-1"' <<< "$nodes")
room=$({ awk -v own="$own " '$1 != "control-1" && $3 != "true" {
    for (i = 3; i <= NF; i++) if ($i ~ /:(NoSchedule|NoExecute)$/ && !index(own, " " $i " ")) next
    print "node", $1, $2
  }' <<< "$nodes"; awk '{ print "pod", $1 }' <<< "$pods"; } |
  awk '$1 == "node" { room[$2] = $3 } $1 == "pod" && ($2 in room) { room[$2]-- } END { for (name in room) if (room[name] > 0) sum += room[name]; print sum + 0 }')
[ "$moving" -le "$room" ] || { echo "$moving pods would move, and there is room for $room" >&2; exit 1; }
echo "$moving pods move, and find room: $room"
COMMAND

precondition on=workstation expect='no volume is bound to it' within=60 every=5 \
  note='No volume is bound to it' <<'COMMAND'
set -euo pipefail
bound=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get pv -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}' |
  awk '{ for (i = 2; i <= NF; i++) if ($i == "control-1") print $1 }')
if [ -n "$bound" ]; then printf 'these volumes lie on control-1 and would be out of reach:\n%s\n' "$bound" >&2; exit 1; fi
echo 'no volume is bound to it'
COMMAND

run on=workstation expect='are cordoned' within=300 every=5 \
  note='Cordon the nodes that leave' <<'COMMAND'
set -euo pipefail
takes_pods=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,CLOSED:.spec.unschedulable | awk '$2 != "true" { print $1 }')
closing=$(grep -xF -e 'control-1' <<< "$takes_pods" || true)
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1"
note="${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/75-swap-control-plane.control-1.cordoned"
{ if [ -e "$note" ]; then cat "$note"; fi; printf '%s\n' "$closing"; } | awk 'NF && !seen[$0]++' > "$note.part"
mv -f "$note.part" "$note"
while read -r name; do
  if [ -n "$name" ]; then kubectl --server=https://10.40.0.12:6443 --request-timeout=20s cordon "$name" < /dev/null; fi
done <<< "$closing"
echo 'the nodes that leave are cordoned'
COMMAND

run on=workstation within=120 every=5 \
  note='Save how many Ready pods its workloads have' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/75-swap-control-plane.control-1.workloads"
ready_pods() {
  kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
    awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "control-1" }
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
node=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get node 'control-1' --ignore-not-found -o name)
if [ -z "$node" ]; then echo 'drained: the node is gone already'; exit 0; fi
kubectl --server=https://10.40.0.12:6443 --request-timeout=0 drain 'control-1' --ignore-daemonsets --delete-emptydir-data --timeout=900s
echo 'control-1 is drained'
COMMAND

run on=workstation expect='as ready as before' within=700 \
  note='Wait until the evicted workloads are as ready as before' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/75-swap-control-plane.control-1.workloads"
ready_pods() {
  kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
    awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "control-1" }
      END { for (key in ready) print key, ready[key], on_node[key] }'
}
deadline=$((SECONDS + 600))
shown=
while [ -s "$workloads" ]; do
  if ready=$(ready_pods) && wanted=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get replicasets,statefulsets,replicationcontrollers -A -o jsonpath='{range .items[*]}{.metadata.namespace} {.kind} {.metadata.name} {.spec.replicas}{"\n"}{end}'); then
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

run on=control-2 within=600 \
  note='Take a snapshot of etcd' <<'COMMAND'
set -euo pipefail
install -d -m 0700 /var/backups/replank/replace-control-1
file=/var/backups/replank/replace-control-1/etcd-before-75-swap-control-plane.control-1.db
env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=300s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379' snapshot save "$file.part"
chmod 0600 "$file.part"
mv -f "$file.part" "$file"
COMMAND

run on=control-1 within=180 \
  note='Stop its API server, controller manager and scheduler, and HAProxy' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.11' | grep -q . || { echo 'stop: this machine is not control-1 (10.40.0.11)' >&2; exit 1; }
systemctl disable --now haproxy
rm -f /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
for _ in $(seq 45); do
  pgrep -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' > /dev/null || break
  sleep 2
done
COMMAND

run on=control-2 expect='the leader is' within=240 \
  note='Move the leader of etcd to control-4, if necessary' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379' "$@"; }
for _ in $(seq 6); do
  leader=$({ env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379,https://10.40.0.11:2379' endpoint status -w fields 2>/dev/null || true; } |
    awk -F' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member == leader) print $2 }')
  if [ -n "$leader" ] && [ "$leader" != 'https://10.40.0.11:2379' ]; then echo "the leader is $leader"; exit 0; fi
  heir=$(etcdctl member list | awk -F', ' -v url='https://10.40.0.14:2380' '$4 == url { print $1 }')
  if [ -n "$leader" ]; then env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379' move-leader "$heir" || true; fi
  sleep 2
done
echo 'control-1 still leads' >&2
exit 1
COMMAND

run on=control-2 expect='is no member' within=300 \
  note='Remove its member from etcd, if all others are still healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379' "$@"; }
etcdctl endpoint health
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='https://10.40.0.11:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'control-1 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND

run on=control-2 expect='3 members, all voting and started' within=60 every=5 \
  note='The other members work without it and accept writes' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
etcdctl put 'replank/replace-control-1' '75-swap-control-plane/control-1'
COMMAND

run on=workstation within=900 \
  note='Reset the machine with kubeadm, and delete its etcd data; this cannot be undone' <<'COMMAND'
set -euo pipefail
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 "env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379' member list" </dev/null)
case $members in '' | *', https://10.40.0.11:2380,'*) echo 'control-1 is still a member: nothing is deleted' >&2; exit 1 ;; esac
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.11 'bash -s' <<'RESET'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.40.0.11' | grep -q . || { echo 'stop: this machine is not control-1 (10.40.0.11)' >&2; exit 1; }
noted=/var/backups/replank/replace-control-1/cri-socket
mkdir -p /var/backups/replank/replace-control-1
{ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
  sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' > "$noted.part" || true
if [ -s "$noted.part" ]; then mv "$noted.part" "$noted"; else rm -f "$noted.part"; fi
socket=$(cat "$noted" 2>/dev/null || true)
empty=$(mktemp -d)
kubeadm reset --force --skip-phases=remove-etcd-member --cert-dir="$empty" ${socket:+"--cri-socket=$socket"}
rmdir "$empty"
since=
if [ -e /etc/kubernetes/replank/join.yaml ]; then since=/etc/kubernetes/replank/join.yaml; fi
for file in /etc/cni/net.d/*; do
  case ${file##*/} in '*' | *podman* | nerdctl* | *crio* | *loopback*) continue ;; esac
  if [ -n "$since" ] && [ "$since" -nt "$file" ]; then continue; fi
  mkdir -p /var/backups/replank/replace-control-1/cni
  cp -a "$file" /var/backups/replank/replace-control-1/cni/
  rm -rf -- /etc/cni/net.d/"${file##*/}"
done
for link in $(ip -o link show | awk -F '[:@] *' '$2 ~ /^(cni0|flannel[.]1|flannel-(v6[.]1|wg|wg-v6)|vxlan(-v6)?[.]calico|cilium_(host|vxlan)|weave|kube-(bridge|dummy-if|ipvs0))$/ { print $2 }'); do ip link delete "$link"; done
# As kube-proxy does it: one transaction for each table, which leaves all other rules alone.
for tables in iptables ip6tables; do
  command -v "$tables-save" > /dev/null || continue
  "$tables-save" | awk -v own='^(KUBE-|cali-|FLANNEL-|CILIUM_)' '
    /^\*/ { print; chains = "" }
    /^:/ && substr($1, 2) ~ own { print $1, "- [0:0]"; chains = chains "-X " substr($1, 2) "\n" }
    $1 == "-A" && $2 !~ own && $(NF - 1) ~ /^-[jg]$/ && $NF ~ own { sub(/^-A/, "-D"); print }
    /^COMMIT/ { print chains $0 }' | "$tables-restore" --noflush || echo "rules of the cluster are left in $tables: a reboot removes them" >&2
done
rm -f /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt /etc/kubernetes/pki/front-proxy-client.key
systemctl disable --now kubelet
while IFS= read -r open; do
  path=$(readlink "$open" || true)
  if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then
    echo "another process keeps its data in /var/lib/etcd, and nothing is touched there: $(tr '\0' ' ' < "/proc/$(cut -d / -f 3 <<< "$open")/cmdline" | cut -c 1-200)" >&2
    exit 1
  fi
done <<< "$(find /proc/[0-9]*/fd \( -lname '*/member/wal/*' -o -lname '*/member/snap/db' \) 2>/dev/null || true)"
rm -rf -- '/var/lib/etcd/member'
rm -f /etc/kubernetes/pki/etcd/ca.crt /etc/kubernetes/pki/etcd/ca.key /etc/kubernetes/pki/etcd/server.crt /etc/kubernetes/pki/etcd/server.key /etc/kubernetes/pki/etcd/peer.crt /etc/kubernetes/pki/etcd/peer.key /etc/kubernetes/pki/etcd/healthcheck-client.crt /etc/kubernetes/pki/etcd/healthcheck-client.key /etc/kubernetes/pki/apiserver-etcd-client.crt /etc/kubernetes/pki/apiserver-etcd-client.key
RESET
COMMAND

run on=workstation within=120 every=5 \
  note='Delete the Node object' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s delete node 'control-1' --ignore-not-found
COMMAND

verify on=workstation expect='nodes called control-1: 0' within=60 every=5 \
  note='The Node object is gone and does not come back' <<'COMMAND'
set -euo pipefail
sleep 10
nodes=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'control-1' <<< "$nodes" || true)
echo "nodes called control-1: $found"
[ "$found" = 0 ]
COMMAND

verify on=workstation expect='the API is published where it is served' within=120 every=5 \
  note='The endpoints of the `kubernetes` Service are exactly the running API servers' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
published=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
published=$(tr ' ' '\n' <<< "$published" | sort | tr '\n' ' ')
[ "$published" = '10.40.0.12 10.40.0.13 10.40.0.14 ' ] || { echo "the endpoints are $published, expected 10.40.0.12 10.40.0.13 10.40.0.14" >&2; exit 1; }
echo 'the API is published where it is served'
COMMAND

trouble 'Volumes are bound to the node (`these volumes lie on …`)' 'A drain does not move their data. Move the data with the application'\''s own tools, as a hook before this phase, and compile again.'
trouble 'The drain does not finish, or fails because of a pod without a controller' 'A PodDisruptionBudget or a bare pod (a pod without a controller) blocks the drain. Solve this for that pod; `--force` would delete a bare pod for good. To stop here instead, uncordon the node.'
trouble 'The step was interrupted' 'Run this step again: what is already done is skipped.'
trouble 'etcd has lost its quorum: etcdctl times out, and the API does not respond' 'Do not reset any machine. First try to start the members that are down: `crictl ps -a --name etcd` and `crictl logs` show why they are. If half of them or more are lost for good, restore the newest snapshot (`20-back-up/etcd` took one, later ones are in /var/backups/replank/replace-control-1 on the control planes) as etcd'\''s page on disaster recovery describes, and compile a new plan.'
trouble 'The drain repeats `Cannot evict pod`, or `evicted workloads are not as ready as before`' 'The replacements of evicted pods do not become Ready. control-1 still runs, and `kubectl uncordon control-1` lets pods return to it. `kubectl get pods -A -o wide` shows the replacements and their nodes, and `kubectl describe pod` the cause. If a workload may have fewer pods from now on, scale it down, or delete its line from the file that the message names. Then run this step again.'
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
