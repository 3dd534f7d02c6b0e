#!/usr/bin/env bash
# Made by replank 0.2.0 for step 40-add-control-plane/control-4.
# Caused by line 59, column 42 of the spec: /spec/target/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 40-add-control-plane/control-4` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-control-1

commands() {
title 'Add control-4 as a control plane and etcd member'
reach control-2 root@10.40.0.12 22
reach control-4 root@10.40.0.14 22

precondition on=control-2 expect='3 other members, all voting and started' within=60 every=5 \
  note='All other members are voters and healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379,https://10.40.0.12:2379,https://10.40.0.13:2379' "$@"; }
etcdctl member list | awk -F', ' -v own='https://10.40.0.14:2380' '
  $4 == own { next }
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
etcdctl endpoint health
COMMAND

precondition on=control-4 expect='^ok' within=60 every=5 \
  note='It is not part of a cluster yet, and reaches the API at https://api.shop.example:8443' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
if ! { grep -qs '^# Made by replank .* for step 40-add-control-plane/control-4\.$' /etc/kubernetes/replank/join.yaml && [ ! /var/backups/replank/replace-control-1/run -nt /etc/kubernetes/replank/join.yaml ]; }; then
  found=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/replank/joined 2> /dev/null || true)
  [ -z "$found" ] || { printf 'an older cluster is here:\n%s\n' "$found" >&2; exit 1; }
  found=$(find '/var/lib/etcd/' -mindepth 1 -maxdepth 1 ! -name lost+found 2> /dev/null || true)
  [ -z "$found" ] || { echo "old data lies in /var/lib/etcd: $found" >&2; exit 1; }
fi
curl --globoff --silent --show-error --insecure --max-time 5 https://api.shop.example:8443/readyz
COMMAND

run on=workstation within=1800 \
  note='If an earlier attempt has failed: remove its member and its node, and reset the machine' <<'COMMAND'
set -euo pipefail
if ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'test -e /etc/kubernetes/replank/joined' </dev/null; then echo 'it has joined before'; exit 0; fi
attempt=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'bash -s' <<'ASK'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
if ! { grep -qs '^# Made by replank .* for step 40-add-control-plane/control-4\.$' /etc/kubernetes/replank/join.yaml && [ ! /var/backups/replank/replace-control-1/run -nt /etc/kubernetes/replank/join.yaml ]; }; then echo none; exit 0; fi
flock /etc/kubernetes/replank true
if [ -e /etc/kubernetes/replank/joined ]; then echo joined; else echo failed; fi
ASK
)
if [ "$attempt" != failed ]; then echo 'no attempt has failed'; exit 0; fi
ready=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get node 'control-4' --ignore-not-found -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" = True ]; then
  workloads="${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/40-add-control-plane.control-4.workloads"
  ready_pods() {
    kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
      awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "control-4" }
        END { for (key in ready) print key, ready[key], on_node[key] }'
  }
  if [ ! -e "$workloads" ]; then
    mkdir -p "${workloads%/*}"
    ready_pods | awk '$5 > 0 { print $1, $2, $3, $4 }' | sort > "$workloads.part"
    mv -f "$workloads.part" "$workloads"
  fi
  kubectl --server=https://10.40.0.12:6443 --request-timeout=0 drain 'control-4' --ignore-daemonsets --delete-emptydir-data --timeout=900s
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
fi
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'bash -s' <<'STOP'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
rm -f /etc/kubernetes/replank/joined
rm -f /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
for _ in $(seq 45); do
  pgrep -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' > /dev/null || break
  sleep 2
done
STOP
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'bash -s' <<'REMOVE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379,https://10.40.0.12:2379,https://10.40.0.13:2379' "$@"; }
(
  for _ in $(seq 6); do
    leader=$({ env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379,https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379' endpoint status -w fields 2>/dev/null || true; } |
      awk -F' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member == leader) print $2 }')
    if [ -n "$leader" ] && [ "$leader" != 'https://10.40.0.14:2379' ]; then echo "the leader is $leader"; exit 0; fi
    heir=$(etcdctl member list | awk -F', ' -v url='https://10.40.0.12:2380' '$4 == url { print $1 }')
    if [ -n "$leader" ]; then env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.14:2379' move-leader "$heir" || true; fi
    sleep 2
  done
  echo 'control-4 still leads' >&2
  exit 1
)
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='https://10.40.0.14:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'control-4 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
REMOVE
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 "env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379' member list" </dev/null)
case $members in '' | *', https://10.40.0.14:2380,'*) echo 'control-4 is still a member: nothing is deleted' >&2; exit 1 ;; esac
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'bash -s' <<'RESET'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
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
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s delete node 'control-4' --ignore-not-found
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'rm -rf -- /etc/kubernetes/replank' </dev/null
COMMAND

run on=control-2 within=600 \
  note='Take a snapshot of etcd' <<'COMMAND'
set -euo pipefail
install -d -m 0700 /var/backups/replank/replace-control-1
file=/var/backups/replank/replace-control-1/etcd-before-40-add-control-plane.control-4.db
env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=300s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379' snapshot save "$file.part"
chmod 0600 "$file.part"
mv -f "$file.part" "$file"
COMMAND

run on=workstation within=120 \
  note='Copy join.yaml to control-4' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/control-4/join.yaml' 'root@10.40.0.14:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'install -D -o root -g root -m 0600 replank-incoming /etc/kubernetes/replank/join.yaml.replank-new && mv -f /etc/kubernetes/replank/join.yaml.replank-new /etc/kubernetes/replank/join.yaml && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy the CA certificates and keys and the service account key (their content is not shown)' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'tar -C /etc/kubernetes/pki -chf - ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key' </dev/null |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'mkdir -p -m 0755 /etc/kubernetes/pki && tar -C /etc/kubernetes/pki --no-same-owner -xpf -'
COMMAND

run on=workstation expect='it has joined' within=1800 \
  note='Join as a control plane; if that fails, remove a member that has not become a running voter' <<'COMMAND'
set -euo pipefail
if ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'test -e /etc/kubernetes/replank/joined' </dev/null; then echo 'it has joined before'; exit 0; fi
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'bash -s' <<'MAKE' | ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'install -D -m 0600 /dev/stdin /etc/kubernetes/replank/discovery.conf'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
token=$(kubeadm token create --kubeconfig /etc/kubernetes/admin.conf --ttl 1h --description 'replank replace-control-1 control-4')
file=$(mktemp)
trap 'rm -f "$file"' EXIT
kubectl --kubeconfig="$file" config set-cluster 'kubernetes' --server=https://api.shop.example:8443 --certificate-authority=/etc/kubernetes/pki/ca.crt --embed-certs > /dev/null
kubectl --kubeconfig="$file" config set-credentials joiner --token="$token" > /dev/null
kubectl --kubeconfig="$file" config set-context joiner --cluster='kubernetes' --user=joiner > /dev/null
kubectl --kubeconfig="$file" config use-context joiner > /dev/null
cat "$file"
MAKE
if ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'bash -s' <<'JOIN'; then echo 'it has joined'; exit 0; fi
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
exec 9< /etc/kubernetes/replank
flock 9
runtimes=0
for path in /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
  if [ -S "$path" ]; then runtimes=$((runtimes + 1)); fi
done
socket=$({ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' || true)
[ -n "$socket" ] || socket=$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2>/dev/null | tr -d "\"'" || true)
if [ -n "$socket" ]; then export CONTAINER_RUNTIME_ENDPOINT=$socket IMAGE_SERVICE_ENDPOINT=$socket; fi
if [ "$runtimes" != 1 ] && [ -n "$socket" ]; then sed -i "/^ *criSocket:/d; s|^nodeRegistration:|&\n  criSocket: $socket|" /etc/kubernetes/replank/join.yaml; fi
# kubeadm refuses a data directory that is not empty.
rmdir '/var/lib/etcd/lost+found' 2> /dev/null || true
systemctl stop kubelet
systemctl enable kubelet
kubeadm join --config /etc/kubernetes/replank/join.yaml </dev/null 2>&1 |
  # etcd refuses to promote the learner until it has all data, and kubeadm logs each try as a warning.
  sed -u '/can only promote a learner member which is in sync with leader/d'
touch /etc/kubernetes/replank/joined
rm -f /etc/kubernetes/replank/discovery.conf
JOIN
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'bash -s' <<'REMOVE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379,https://10.40.0.12:2379,https://10.40.0.13:2379' "$@"; }
id=$(etcdctl member list | awk -F', ' -v url='https://10.40.0.14:2380' '$4 == url && ($2 != "started" || $6 == "true") { print $1 }')
if [ -n "$id" ]; then etcdctl member remove "$id"; fi
REMOVE
echo 'kubeadm join has failed' >&2
exit 1
COMMAND

run on=workstation within=60 every=5 \
  note='Delete the token of the join' <<'COMMAND'
set -euo pipefail
description=$(printf %s 'replank replace-control-1 control-4' | base64 | tr -d '\n')
tokens=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token --no-headers -o custom-columns=NAME:.metadata.name,DESCRIPTION:.data.description)
ids=$(awk -v description="$description" '$2 == description && sub(/^bootstrap-token-/, "") { print $1 }' <<< "$tokens")
while read -r id; do
  [ -z "$id" ] || kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system delete secret "bootstrap-token-$id" --ignore-not-found < /dev/null
done <<< "$ids"
COMMAND

run on=control-4 expect='etcdctl version' within=120 every=5 \
  note='Copy etcdctl out of its pod, for later steps' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
pid=$(ss -ltnp 'sport = :2379' | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p)
test -n "$pid" || { echo 'no etcd listens on port 2379' >&2; exit 1; }
inside=/proc/$pid/root$(dirname "$(readlink "/proc/$pid/exe")")
for program in etcdctl etcdutl; do
  if [ -x "$inside/$program" ] && [ ! -x "/opt/replank/bin/$program" ]; then
    install -D -m 0755 "$inside/$program" "/opt/replank/bin/$program.replank-new"
    mv "/opt/replank/bin/$program.replank-new" "/opt/replank/bin/$program"
  fi
done
ETCDCTL_API=3 /opt/replank/bin/etcdctl version
COMMAND

verify on=control-2 expect='4 members, all voting and started' within=120 every=5 \
  note='Its member is a started voter, and all members are healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379,https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 4 }'
etcdctl endpoint health
COMMAND

verify on=workstation expect='^ok' within=300 every=5 \
  note='Its own API server is ready' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.40.0.14:6443 --request-timeout=20s get --raw=/readyz 2>&1 |
  sed 's/.*Forbidden.*/the API server is starting, and has not loaded its authorization rules yet/'
COMMAND

verify on=workstation expect='condition met' within=300 every=2 \
  note='The node has registered, and is Ready' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.40.0.12:6443 --request-timeout=0 wait --for=condition=Ready 'node/control-4' --timeout=60s
COMMAND

verify on=workstation expect='a pod has run' within=240 every=60 \
  note='A pod with the pod network runs on it; the pod is deleted again' <<'COMMAND'
set -euo pipefail
pod=replank-probe-$(cksum <<< 'control-4' | cut -d ' ' -f 1)
images=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get node 'control-4' -o jsonpath='{.status.images[*].names[*]}')
image=$(tr ' ' '\n' <<< "$images" | awk '/pause:[^@]*$/ && !found { found = $0 } END { print found ? found : "registry.k8s.io/pause:3.10" }')
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system run "$pod" --image="$image" --image-pull-policy=Never --restart=Never --overrides='{"apiVersion": "v1", "spec": {"nodeName": "control-4", "tolerations": [{"operator": "Exists"}], "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 0, "activeDeadlineSeconds": 300}}'
result=failed
deadline=$((SECONDS + 180))
while [ "$SECONDS" -lt "$deadline" ]; do
  state=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system get pod "$pod" --no-headers -o custom-columns='IP:.status.podIP,PHASE:.status.phase,REASON:.status.containerStatuses[0].state.waiting.reason' || true)
  case $state in '<none>'*) ;; *Running* | *Image*) result=started; break ;; esac
  sleep 2
done
if [ "$result" = failed ]; then
  kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system get events --field-selector "involvedObject.name=$pod" --no-headers -o custom-columns=REASON:.reason,MESSAGE:.message | tail -n 3 >&2 || true
fi
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
[ "$result" = started ] || { echo 'no pod with the pod network starts on control-4 within three minutes' >&2; exit 1; }
echo "a pod has run on control-4, at ${state%% *}"
COMMAND

rollback on=workstation within=1800 \
  note='Drain the node, remove its member from etcd, reset the machine, and delete the Node object' <<'COMMAND'
set -euo pipefail
attempt=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'bash -s' <<'ASK'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
if ! { grep -qs '^# Made by replank .* for step 40-add-control-plane/control-4\.$' /etc/kubernetes/replank/join.yaml && [ ! /var/backups/replank/replace-control-1/run -nt /etc/kubernetes/replank/join.yaml ]; }; then echo none; exit 0; fi
flock /etc/kubernetes/replank true
if [ -e /etc/kubernetes/replank/joined ]; then echo joined; else echo failed; fi
ASK
)
if [ "$attempt" = none ]; then echo 'nothing to take back: the step had not begun here'; exit 0; fi
ready=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get node 'control-4' --ignore-not-found -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" = True ]; then
  workloads="${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/40-add-control-plane.control-4.workloads"
  ready_pods() {
    kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
      awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "control-4" }
        END { for (key in ready) print key, ready[key], on_node[key] }'
  }
  if [ ! -e "$workloads" ]; then
    mkdir -p "${workloads%/*}"
    ready_pods | awk '$5 > 0 { print $1, $2, $3, $4 }' | sort > "$workloads.part"
    mv -f "$workloads.part" "$workloads"
  fi
  kubectl --server=https://10.40.0.12:6443 --request-timeout=0 drain 'control-4' --ignore-daemonsets --delete-emptydir-data --timeout=900s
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
fi
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'bash -s' <<'STOP'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
rm -f /etc/kubernetes/replank/joined
rm -f /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
for _ in $(seq 45); do
  pgrep -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' > /dev/null || break
  sleep 2
done
STOP
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'bash -s' <<'REMOVE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
etcdctl() { env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379,https://10.40.0.12:2379,https://10.40.0.13:2379' "$@"; }
(
  for _ in $(seq 6); do
    leader=$({ env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.11:2379,https://10.40.0.12:2379,https://10.40.0.13:2379,https://10.40.0.14:2379' endpoint status -w fields 2>/dev/null || true; } |
      awk -F' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member == leader) print $2 }')
    if [ -n "$leader" ] && [ "$leader" != 'https://10.40.0.14:2379' ]; then echo "the leader is $leader"; exit 0; fi
    heir=$(etcdctl member list | awk -F', ' -v url='https://10.40.0.12:2380' '$4 == url { print $1 }')
    if [ -n "$leader" ]; then env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.14:2379' move-leader "$heir" || true; fi
    sleep 2
  done
  echo 'control-4 still leads' >&2
  exit 1
)
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='https://10.40.0.14:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'control-4 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
REMOVE
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 "env -i ETCDCTL_API=3 /opt/replank/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt --key=/etc/kubernetes/pki/etcd/healthcheck-client.key --endpoints='https://10.40.0.12:2379' member list" </dev/null)
case $members in '' | *', https://10.40.0.14:2380,'*) echo 'control-4 is still a member: nothing is deleted' >&2; exit 1 ;; esac
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'bash -s' <<'RESET'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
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
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s delete node 'control-4' --ignore-not-found
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'rm -rf -- /etc/kubernetes/replank' </dev/null
COMMAND

rollback on=workstation within=60 every=5 \
  note='Delete the token of the join' <<'COMMAND'
set -euo pipefail
description=$(printf %s 'replank replace-control-1 control-4' | base64 | tr -d '\n')
tokens=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token --no-headers -o custom-columns=NAME:.metadata.name,DESCRIPTION:.data.description)
ids=$(awk -v description="$description" '$2 == description && sub(/^bootstrap-token-/, "") { print $1 }' <<< "$tokens")
while read -r id; do
  [ -z "$id" ] || kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system delete secret "bootstrap-token-$id" --ignore-not-found < /dev/null
done <<< "$ids"
COMMAND

trouble '`kubeadm join has failed`, or the step was interrupted' 'Read kubeadm'\''s output and, on control-4, `journalctl -u kubelet` and `crictl logs` of etcd. Fix the cause and run this step again: it first removes what the attempt has left. Never run `kubeadm reset` yourself: it can delete the data of a member that still counts.'
trouble '`not a started voter`, or `etcd cluster is not healthy`' 'etcd lists a member that is down, or a learner of an earlier join. Repair its machine; if there is none any more, remove it with `etcdctl member remove` and the ID that was printed.'
trouble 'The node does not become Ready' '`kubectl describe node control-4` shows the reason under Conditions, and lists the pods of the network plugin and kube-proxy. On control-4, read `journalctl -u kubelet`. Fix the cause and run this step again: it does not join twice.'
trouble 'etcd has lost its quorum: etcdctl times out, and the API does not respond' 'Do not reset any machine. First try to start the members that are down: `crictl ps -a --name etcd` and `crictl logs` show why they are. If half of them or more are lost for good, restore the newest snapshot (`20-back-up/etcd` took one, later ones are in /var/backups/replank/replace-control-1 on the control planes) as etcd'\''s page on disaster recovery describes, and compile a new plan.'
trouble '`no pod with the pod network starts on …`' 'The lines above it are the events of the pod. `failed to find plugin`: the container runtime on control-4 looks for CNI plugins in another directory than the one that has them (`bin_dir` of containerd). `already has an IP address`: the machine still has the bridge of an earlier cluster, so reboot it. Otherwise read the log of the network plugin'\''s pod on this node. Then run this step again.'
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
