#!/usr/bin/env bash
# Made by replank 0.2.0 for step 40-add-control-plane/master-1.
# Caused by line 81, column 20 of the spec: /spec/target/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 40-add-control-plane/master-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Promote master-1 to control plane'
reach master-1 root@10.200.20.101 22

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=master-1 expect='the datastore is in reach' within=60 \
  note='It is not a control plane yet, and reaches the datastore' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-1\.$' /etc/kubernetes/replank/kubeadm.yaml && [ ! /var/backups/replank/relocate-masters/run -nt /etc/kubernetes/replank/kubeadm.yaml ]; then
  echo 'the datastore is in reach: this step was begun before'
  exit 0
fi
for name in kube-apiserver kube-controller-manager kube-scheduler; do
  test ! -e /etc/kubernetes/manifests/$name.yaml || { echo "a $name is set up here already" >&2; exit 1; }
done
timeout 5 bash -c ': </dev/tcp/10.200.20.101/2379'
timeout 5 bash -c ': </dev/tcp/10.200.20.102/2379'
timeout 5 bash -c ': </dev/tcp/10.200.20.103/2379'
echo 'the datastore is in reach'
COMMAND

precondition on=master-1 expect='^ok' within=60 every=5 \
  note='It reaches the API at its endpoint, and the certificate covers that address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
curl --globoff --silent --show-error --cacert /etc/kubernetes/pki/ca.crt --max-time 5 https://10.200.20.241:443/readyz
COMMAND

precondition on=workstation expect='pods move, and find room' within=60 every=5 \
  note='The other nodes have room for its pods' <<'COMMAND'
set -euo pipefail
moving=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get pods -A --field-selector=spec.nodeName=master-1,status.phase=Running --no-headers -o custom-columns=KIND:.metadata.ownerReferences[0].kind | awk 'NF && $1 != "DaemonSet" && $1 != "Node" { n++ } END { print n + 0 }')
nodes=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable}{range .spec.taints[*]} {.key}:{.effect}{end}{"\n"}{end}')
pods=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get pods -A --field-selector=status.phase=Running --no-headers -o custom-columns=NODE:.spec.nodeName)
# A node has no room if it is cordoned, or has a taint that this node lacks. The pods here tolerate the taints of this node.
own=$(awk '$1 == "master-1"' <<< "$nodes")
room=$({ awk -v own="$own " '$1 != "master-1" && $1 != "master-2" && $1 != "master-3" && $3 != "true" {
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
bound=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get pv -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}' |
  awk '{ for (i = 2; i <= NF; i++) if ($i == "master-1") print $1 }')
if [ -n "$bound" ]; then printf 'these volumes lie on master-1 and would be out of reach:\n%s\n' "$bound" >&2; exit 1; fi
echo 'no volume is bound to it'
COMMAND

run on=workstation expect='are cordoned' within=300 every=5 \
  note='Cordon the nodes that become control planes or leave' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters"
noted="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/40-add-control-plane.master-1.node"
if [ ! -e "$noted" ]; then
  labels=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get node 'master-1' --show-labels --no-headers | awk '{ print $NF }')
  taints=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get node 'master-1' -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}')
  closed=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get node 'master-1' -o jsonpath='{.spec.unschedulable}')
  tr ',' '\n' <<< "$labels" | awk '/^node-role\.kubernetes\.io\/(master|control-plane)=/ || /^node\.kubernetes\.io\/exclude-from-external-load-balancers=/ { print "label", $0 }' > "$noted.part"
  awk '/^node-role\.kubernetes\.io\/(master|control-plane)=/ { print "taint", $0 }' <<< "$taints" >> "$noted.part"
  echo "closed ${closed:-false}" >> "$noted.part"
  mv -f "$noted.part" "$noted"
fi
takes_pods=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,CLOSED:.spec.unschedulable | awk '$2 != "true" { print $1 }')
closing=$(grep -xF -e 'master-1' -e 'master-2' -e 'master-3' <<< "$takes_pods" || true)
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters"
note="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/40-add-control-plane.master-1.cordoned"
{ if [ -e "$note" ]; then cat "$note"; fi; printf '%s\n' "$closing"; } | awk 'NF && !seen[$0]++' > "$note.part"
mv -f "$note.part" "$note"
while read -r name; do
  if [ -n "$name" ]; then kubectl --server=https://10.200.20.11:6443 --request-timeout=20s cordon "$name" < /dev/null; fi
done <<< "$closing"
echo 'the nodes that leave are cordoned'
COMMAND

run on=workstation within=120 every=5 \
  note='Save how many Ready pods its workloads have' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/40-add-control-plane.master-1.workloads"
ready_pods() {
  kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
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
node=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get node 'master-1' --ignore-not-found -o name)
if [ -z "$node" ]; then echo 'drained: the node is gone already'; exit 0; fi
kubectl --server=https://10.200.20.11:6443 --request-timeout=0 drain 'master-1' --ignore-daemonsets --delete-emptydir-data --timeout=900s
echo 'master-1 is drained'
COMMAND

run on=workstation expect='as ready as before' within=700 \
  note='Wait until the evicted workloads are as ready as before' <<'COMMAND'
set -euo pipefail
workloads="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/40-add-control-plane.master-1.workloads"
ready_pods() {
  kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get pods -A --no-headers -o custom-columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name,NODE:.spec.nodeName,DELETED:.metadata.deletionTimestamp,READY:.status.conditions[?(@.type=="Ready")].status' |
    awk '$2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ { key = $1 " " $2 " " $3; ready[key] += $5 == "<none>" && $6 == "True"; on_node[key] += $4 == "master-1" }
      END { for (key in ready) print key, ready[key], on_node[key] }'
}
deadline=$((SECONDS + 600))
shown=
while [ -s "$workloads" ]; do
  if ready=$(ready_pods) && wanted=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get replicasets,statefulsets,replicationcontrollers -A -o jsonpath='{range .items[*]}{.metadata.namespace} {.kind} {.metadata.name} {.spec.replicas}{"\n"}{end}'); then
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

run on=workstation within=120 \
  note='Copy kubeadm.yaml to master-1' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-1/kubeadm.yaml' 'root@10.200.20.101:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.101 'install -D -o root -g root -m 0600 replank-incoming /etc/kubernetes/replank/kubeadm.yaml.replank-new && mv -f /etc/kubernetes/replank/kubeadm.yaml.replank-new /etc/kubernetes/replank/kubeadm.yaml && rm -f replank-incoming'
COMMAND

run on=workstation expect='the keys are those of' within=120 \
  note='Copy the CA certificates and keys and the service account key (their content is not shown)' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11 'tar -C /etc/kubernetes/pki -cf - ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key' </dev/null |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.101 'mkdir -p -m 0755 /etc/kubernetes/pki && tar -C /etc/kubernetes/pki --no-same-owner -xpf -'
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11 'sha256sum /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key' </dev/null)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.101 'sha256sum /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key' </dev/null)
[ "$theirs" = "$ours" ] || { echo 'the keys did not arrive whole' >&2; exit 1; }
echo 'the keys are those of oldmaster-1'
COMMAND

run on=master-1 expect='the API server is ready' within=420 \
  note='Issue its certificates and kubeconfigs, and start its static pods' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
config=/etc/kubernetes/replank/kubeadm.yaml
runtimes=0
for path in /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
  if [ -S "$path" ]; then runtimes=$((runtimes + 1)); fi
done
socket=$({ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' || true)
[ -n "$socket" ] || socket=$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2>/dev/null | tr -d "\"'" || true)
if [ -n "$socket" ]; then export CONTAINER_RUNTIME_ENDPOINT=$socket IMAGE_SERVICE_ENDPOINT=$socket; fi
if [ "$runtimes" != 1 ] && [ -n "$socket" ]; then sed -i "/^ *criSocket:/d; s|^nodeRegistration:|&\n  criSocket: $socket|" "$config"; fi
for certificate in apiserver apiserver-kubelet-client front-proxy-client; do
  kubeadm init phase certs "$certificate" --config "$config"
done
# From v3.2 on openssl ends with 1 where the certificate does not cover the address (apps/x509.c).
names=$(openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -checkip 10.200.20.241) || [ -n "$names" ]
case $names in *'does match certificate'*) ;; *) echo "its certificate does not cover 10.200.20.241; one of an earlier day lies there" >&2; exit 1 ;; esac
for file in admin controller-manager scheduler; do
  kubeadm init phase kubeconfig "$file" --config "$config"
done
for name in controller-manager scheduler; do
  file=/etc/kubernetes/$name.conf
  [ -e "$file" ] || continue
  cluster=$(kubectl config view --kubeconfig="$file" --minify -o jsonpath='{.clusters[0].name}')
  kubectl config set-cluster "$cluster" --server=https://10.200.20.101:6443 --kubeconfig="$file"
done
kubeadm init phase control-plane all --config "$config"
for _ in $(seq 150); do
  if [ "$(curl --globoff --silent --insecure --max-time 5 https://10.200.20.101:6443/readyz)" = ok ]; then echo 'the API server is ready'; exit 0; fi
  sleep 2
done
for log in /var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log; do if [ -e "$log" ]; then tail -n 20 "$log" >&2; fi; done
journalctl --no-pager -u kubelet -n 20 >&2 || true
echo 'not ready within 300 s' >&2
exit 1
COMMAND

run on=master-1 expect='the kubelet goes by' within=180 \
  note='Point its kubelet at the endpoint of the API instead of a single control plane' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
umask 077
mkdir -p /var/backups/replank/relocate-masters
archive=/var/backups/replank/relocate-masters/40-add-control-plane.master-1.tar.gz
if [ ! -e "$archive" ]; then
  found=$(cd / && ls etc/kubernetes/kubelet.conf etc/kubernetes/bootstrap-kubelet.conf 2>/dev/null || true)
  # shellcheck disable=SC2086
  tar -C / -czf "$archive.part" $found
  mv "$archive.part" "$archive"
fi
for file in /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf; do
  [ -e "$file" ] || continue
  cluster=$(kubectl config view --kubeconfig="$file" --minify -o jsonpath='{.clusters[0].name}')
  kubectl config set-cluster "$cluster" --server=https://10.200.20.241:443 --kubeconfig="$file"
done
before=$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)
systemctl restart --no-block kubelet
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" != "$before" ] || { echo 'kubelet was not restarted within two minutes' >&2; exit 1; }
echo 'the kubelet goes by https://10.200.20.241:443'
COMMAND

run on=workstation expect='is marked' within=60 \
  note='Set the labels and taints of this Kubernetes release, and uncordon the node' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.11:6443 --request-timeout=20s label --overwrite node 'master-1' 'node-role.kubernetes.io/control-plane='
kubectl --server=https://10.200.20.11:6443 --request-timeout=20s label --overwrite node 'master-1' 'node.kubernetes.io/exclude-from-external-load-balancers='
kubectl --server=https://10.200.20.11:6443 --request-timeout=20s taint --overwrite node 'master-1' 'node-role.kubernetes.io/control-plane=:NoSchedule'
kubectl --server=https://10.200.20.11:6443 --request-timeout=20s uncordon 'master-1'
echo 'it is marked as a control plane'
COMMAND

verify on=workstation expect='condition met' within=360 every=5 \
  note='The node is Ready, and its own API server is available' <<'COMMAND'
set -euo pipefail
renewed() { kubectl --server=https://10.200.20.11:6443 --request-timeout=20s -n kube-node-lease get lease 'master-1' --ignore-not-found -o jsonpath='{.spec.renewTime}'; }
before=$(renewed)
deadline=$((SECONDS + 120))
until now=$(renewed) && [ -n "$now" ] && [ "$now" != "$before" ]; do
  [ "$SECONDS" -lt "$deadline" ] || { echo 'the kubelet of master-1 has not renewed its Lease for two minutes' >&2; exit 1; }
  sleep 2
done
kubectl --server=https://10.200.20.11:6443 --request-timeout=0 wait --for=condition=Ready 'node/master-1' --timeout=180s
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get --raw=/readyz
COMMAND

verify on=master-1 expect='does match certificate' within=60 every=5 \
  note='Its certificate covers the endpoint of the API' <<'COMMAND'
set -euo pipefail
openssl s_client -connect 10.200.20.101:6443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 10.200.20.241
COMMAND

verify on=master-1 expect=etcd-servers within=60 every=5 \
  note='Its API server uses the etcd members of this step, and no others' <<'COMMAND'
set -euo pipefail
pid=$(pgrep -x kube-apiserver | sed -n 1p)
tr '\0' '\n' < "/proc/$pid/cmdline" | grep -xF -- '--etcd-servers=http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379'
COMMAND

rollback on=master-1 expect='it is no control plane' within=480 \
  note='Stop its static pods, delete its keys, and restore the previous address in its kubelet' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-1\.$' /etc/kubernetes/replank/kubeadm.yaml && [ ! /var/backups/replank/relocate-masters/run -nt /etc/kubernetes/replank/kubeadm.yaml ]; then
  rm -f /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
  for _ in $(seq 60); do
    pgrep -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' > /dev/null || break
    sleep 2
  done
  if pgrep -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' > /dev/null; then echo 'a part of the control plane still runs' >&2; exit 1; fi
  rm -f /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf
  rm -f /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt /etc/kubernetes/pki/front-proxy-client.key
  archive=/var/backups/replank/relocate-masters/40-add-control-plane.master-1.tar.gz
  if [ -e "$archive" ]; then
    tar -tzf "$archive" > /dev/null
    tar -C / -xzpf "$archive"
    before=$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)
    systemctl restart --no-block kubelet
    for _ in $(seq 60); do
      [ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" = "$before" ] || break
      sleep 2
    done
    [ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" != "$before" ] || { echo 'kubelet was not restarted within two minutes' >&2; exit 1; }
    mv -f "$archive" "$archive".brought-back
  fi
  rm -rf -- /etc/kubernetes/replank
else
  echo 'nothing to take back: the step had not begun here'
fi
echo 'it is no control plane'
COMMAND

rollback on=workstation within=120 \
  note='Restore the node'\''s previous labels and taints, and uncordon the nodes that this step has cordoned' <<'COMMAND'
set -euo pipefail
noted="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/40-add-control-plane.master-1.node"
if [ -e "$noted" ]; then
  labels=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get node 'master-1' --show-labels --no-headers | awk '{ print $NF }')
  for label in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane node.kubernetes.io/exclude-from-external-load-balancers; do
    case ",$labels" in *",$label="*) grep -qF "label $label=" "$noted" || kubectl --server=https://10.200.20.11:6443 --request-timeout=20s label node 'master-1' "$label-" ;; esac
  done
  taints=$(kubectl --server=https://10.200.20.11:6443 --request-timeout=20s get node 'master-1' -o jsonpath='{.spec.taints[*].key}')
  for taint in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane; do
    case " $taints " in *" $taint "*) grep -qF "taint $taint=" "$noted" || kubectl --server=https://10.200.20.11:6443 --request-timeout=20s taint node 'master-1' "$taint-" ;; esac
  done
  while read -r kind mark; do
    case $kind in
      label | taint) kubectl --server=https://10.200.20.11:6443 --request-timeout=20s "$kind" --overwrite node 'master-1' "$mark" < /dev/null ;;
      closed) if [ "$mark" = true ]; then kubectl --server=https://10.200.20.11:6443 --request-timeout=20s cordon 'master-1' < /dev/null; else kubectl --server=https://10.200.20.11:6443 --request-timeout=20s uncordon 'master-1' < /dev/null; fi ;;
    esac
  done < "$noted"
  rm -f "$noted"
fi
note="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/40-add-control-plane.master-1.cordoned"
if [ -e "$note" ]; then
  while read -r name; do
    if [ -n "$name" ]; then kubectl --server=https://10.200.20.11:6443 --request-timeout=20s uncordon "$name" < /dev/null; fi
  done < "$note"
  rm -f "$note"
fi
echo 'the nodes take pods as before this step'
COMMAND

trouble '`its certificate does not cover …`' 'kubeadm never overwrites a certificate. Move apiserver.crt and apiserver.key out of /etc/kubernetes/pki on master-1, and run this step again. `kubeadm certs renew` does not help: it keeps the old names.'
trouble 'The certificate at the endpoint of the API does not cover that address' 'The certificates of the current control planes were issued without this address. On one control plane after the other: add 10.200.20.241 to `apiServer.certSANs` in the cluster'\''s own configuration, move apiserver.crt and apiserver.key out of /etc/kubernetes/pki, run `kubeadm init phase certs apiserver --config FILE`, and stop its kube-apiserver with `crictl stop`; the kubelet starts it again. Then run this step again.'
trouble 'The API server does not become ready' 'Read its log: `crictl ps -a --name kube-apiserver`, then `crictl logs <id>`. Usually the certificate files for etcd are the wrong ones, or the configuration names a file that this machine does not have (audit policy, encryption): copy it from oldmaster-1.'
trouble 'The step was interrupted' 'Run this step again from its preconditions: kubeadm'\''s phases keep what exists already, and files are replaced as a whole.'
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
