#!/usr/bin/env bash
# Made by replank 0.2.0 for step 40-add-control-plane/server-2.
# Caused by line 36, column 30 of the spec: /spec/target/controlPlane/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 40-add-control-plane/server-2` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=one-becomes-three

commands() {
title 'Add server-2 as a server'
reach server-1 root@10.30.0.11 22
reach server-2 root@10.30.0.12 22

precondition on=server-1 expect='1 other members, all voting and started' within=60 every=5 \
  note='No other change of etcd members is in progress' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://10.30.0.11:2379' "$@"; }
etcdctl member list | awk -F', ' -v own='https://10.30.0.12:2380' '
  $4 == own { next }
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 1 }'
etcdctl endpoint health
COMMAND

precondition on=server-2 expect='the others are in reach|begun before' within=60 \
  note='It can reach the other servers, and has no data of another cluster' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.12' | grep -q . || { echo 'stop: this machine is not server-2 (10.30.0.12)' >&2; exit 1; }
timeout 5 bash -c ': </dev/tcp/10.30.0.11/6443'
timeout 5 bash -c ': </dev/tcp/10.30.0.11/2380'
if grep -qs '^# Made by replank .* for step 40-add-control-plane/server-2\.$' /etc/rancher/k3s/config.yaml && [ ! /var/backups/replank/one-becomes-three/run -nt /etc/rancher/k3s/config.yaml ]; then echo 'this step was begun before'; exit 0; fi
test ! -e /var/lib/rancher/k3s/server/db/etcd || { echo 'with /var/lib/rancher/k3s/server/db/etcd on disk k3s would not join, but go on with what lies there' >&2; exit 1; }
echo 'the others are in reach'
COMMAND

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get --raw=/readyz
COMMAND

run on=workstation expect='the name is free' within=60 \
  note='Delete the node-password Secret of an earlier node with this name' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'server-2' <<< "$nodes" || true)
if [ "$found" = 0 ]; then kubectl --server=https://10.30.0.11:6443 --request-timeout=20s -n kube-system delete secret 'server-2.node-password.k3s' --ignore-not-found; fi
echo 'the name is free, or its own'
COMMAND

run on=workstation expect='switched off by file' within=60 \
  note='Disable the components that are disabled on server-1 by `.skip` files' <<'COMMAND'
set -euo pipefail
files=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11 'find /var/lib/rancher/k3s/server -maxdepth 3 -path "*/manifests/*.skip"' </dev/null)
if [ -n "$files" ]; then
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.12 "sh -c 'install -d -m 0700 /var/lib/rancher/k3s/server; exec xargs -n 1 install -D -m 0600 /dev/null'" <<< "$files"
fi
echo "switched off by file: ${files:-nothing}"
COMMAND

run on=workstation within=120 \
  note='Copy the token of the running servers' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11 'cat /var/lib/rancher/k3s/server/token' </dev/null |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.12 "sh -c 'mkdir -p /etc/rancher/k3s; umask 077; cat > /etc/rancher/k3s/join-token.replank-new'"
COMMAND

run on=server-2 expect='the token is in its place' within=60 \
  note='Use this token; the command stops if the server already has a different one' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.12' | grep -q . || { echo 'stop: this machine is not server-2 (10.30.0.12)' >&2; exit 1; }
new='/etc/rancher/k3s/join-token.replank-new'
# A token may be written with the authority's digest before the password, or without. A server that reads another password starts no more.
password() { sed 's/.*://' "$1"; }
for known in '/etc/rancher/k3s/join-token' '/var/lib/rancher/k3s/server/token'; do
  if [ -s "$known" ] && [ "$(password "$known")" != "$(password "$new")" ]; then
    rm -f "$new"
    echo "$known holds another token: with it, or with the new one, this server would not start" >&2
    exit 1
  fi
done
if [ -s '/etc/rancher/k3s/join-token' ]; then rm -f "$new"; else mv -f "$new" '/etc/rancher/k3s/join-token'; fi
echo 'the token is in its place'
COMMAND

run on=workstation within=120 \
  note='Copy config.yaml to server-2' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/server-2/config.yaml' 'root@10.30.0.12:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.12 'install -D -o root -g root -m 0600 replank-incoming /etc/rancher/k3s/config.yaml.replank-new && mv -f /etc/rancher/k3s/config.yaml.replank-new /etc/rancher/k3s/config.yaml && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy install.env to server-2' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/server-2/install.env' 'root@10.30.0.12:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.12 'install -D -o root -g root -m 0600 replank-incoming /etc/rancher/k3s/install.env.replank-new && mv -f /etc/rancher/k3s/install.env.replank-new /etc/rancher/k3s/install.env && rm -f replank-incoming'
COMMAND

run on=server-2 expect='the API server is ready' within=720 \
  note='Install and start k3s in a clean environment' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.12' | grep -q . || { echo 'stop: this machine is not server-2 (10.30.0.12)' >&2; exit 1; }
test -s '/etc/rancher/k3s/join-token' || { echo 'no token in /etc/rancher/k3s/join-token on server-2' >&2; exit 1; }
env -i PATH="$PATH" HOME=/root sh -c 'set -a; . /etc/rancher/k3s/install.env; set +a; exec sh "$1"' sh '/opt/k3s/vendor/install-k3s.sh'
systemctl daemon-reload
flags=$(systemctl cat k3s | grep -oE -e '--(server|cluster-init|cluster-reset|token)([^a-z-]|$)' || true)
[ -z "$flags" ] || { printf 'the unit still has flags that count more than the configuration:\n%s\n' "$flags" >&2; exit 1; }
systemctl restart --no-block k3s
for _ in $(seq 300); do
  if [ "$(/usr/local/bin/k3s kubectl --request-timeout=5s get --raw=/readyz 2>/dev/null)" = ok ]; then echo 'the API server is ready'; exit 0; fi
  sleep 2
done
systemctl status --no-pager --lines=0 k3s >&2 || true
journalctl --no-pager -u k3s -n 40 >&2 || true
echo 'not ready within 600 s' >&2
exit 1
COMMAND

run on=workstation expect='reachable from all' within=180 \
  note='Every other member can reach its peer port' <<'COMMAND'
set -euo pipefail
while read -r name reach; do
  $reach 'timeout 5 bash -c ": </dev/tcp/10.30.0.12/2380"' || { echo "$name cannot reach 10.30.0.12:2380" >&2; exit 1; }
done <<'MEMBERS'
server-1 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11
MEMBERS
echo 'reachable from all'
COMMAND

verify on=server-1 expect='2 members, all voting and started' within=600 every=5 \
  note='An existing member reports it as a voter' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://10.30.0.11:2379,https://10.30.0.12:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 2 }'
etcdctl endpoint health
etcdctl endpoint status -w fields |
  awk -F' : ' '/^"ClusterID"/ { seen[$2] = 1 } END { for (id in seen) n++; if (n != 1) print n + 0, "clusters"; exit n != 1 }'
COMMAND

verify on=server-1 expect='^OK$' within=60 every=5 \
  note='etcd accepts a write, and no alarm is set' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://10.30.0.11:2379,https://10.30.0.12:2379' "$@"; }
etcdctl put 'replank/one-becomes-three' '40-add-control-plane/server-2'
alarms=$(etcdctl alarm list)
[ -z "$alarms" ] || { echo "$alarms" >&2; exit 1; }
COMMAND

verify on=workstation expect='condition met' within=300 every=2 \
  note='The node has registered, and is Ready' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.30.0.11:6443 --request-timeout=0 wait --for=condition=Ready 'node/server-2' --timeout=60s
COMMAND

verify on=workstation expect='a pod has run' within=240 every=60 \
  note='A pod with the pod network runs on it; the pod is deleted again' <<'COMMAND'
set -euo pipefail
pod=replank-probe-$(cksum <<< 'server-2' | cut -d ' ' -f 1)
images=$(kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get node 'server-2' -o jsonpath='{.status.images[*].names[*]}')
image=$(tr ' ' '\n' <<< "$images" | awk '/pause:[^@]*$/ && !found { found = $0 } END { print found ? found : "registry.k8s.io/pause:3.10" }')
kubectl --server=https://10.30.0.11:6443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
kubectl --server=https://10.30.0.11:6443 --request-timeout=20s -n kube-system run "$pod" --image="$image" --image-pull-policy=Never --restart=Never --overrides='{"apiVersion": "v1", "spec": {"nodeName": "server-2", "tolerations": [{"operator": "Exists"}], "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 0, "activeDeadlineSeconds": 300}}'
result=failed
deadline=$((SECONDS + 180))
while [ "$SECONDS" -lt "$deadline" ]; do
  state=$(kubectl --server=https://10.30.0.11:6443 --request-timeout=20s -n kube-system get pod "$pod" --no-headers -o custom-columns='IP:.status.podIP,PHASE:.status.phase,REASON:.status.containerStatuses[0].state.waiting.reason' || true)
  case $state in '<none>'*) ;; *Running* | *Image*) result=started; break ;; esac
  sleep 2
done
if [ "$result" = failed ]; then
  kubectl --server=https://10.30.0.11:6443 --request-timeout=20s -n kube-system get events --field-selector "involvedObject.name=$pod" --no-headers -o custom-columns=REASON:.reason,MESSAGE:.message | tail -n 3 >&2 || true
fi
kubectl --server=https://10.30.0.11:6443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
[ "$result" = started ] || { echo 'no pod with the pod network starts on server-2 within three minutes' >&2; exit 1; }
echo "a pod has run on server-2, at ${state%% *}"
COMMAND

verify on=workstation expect='^ok' within=240 every=5 \
  note='Its API server is ready, and its node is labelled as an etcd member' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.30.0.12:6443 --request-timeout=20s get --raw=/readyz
members=$(kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get nodes -l node-role.kubernetes.io/etcd=true --no-headers -o custom-columns=NAME:.metadata.name)
grep -qx 'server-2' <<< "$members" || { echo 'its node is not marked as a member of etcd: deleting it would not remove the member' >&2; exit 1; }
COMMAND

verify on=server-2 expect='does match certificate' within=60 every=5 \
  note='Its certificate includes the virtual IP' <<'COMMAND'
set -euo pipefail
openssl s_client -connect 10.30.0.12:6443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 10.30.0.100
COMMAND

rollback on=server-2 expect='starts no more' within=60 \
  note='Prevent k3s from restarting there: without its member, it would join etcd again as a new one' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.12' | grep -q . || { echo 'stop: this machine is not server-2 (10.30.0.12)' >&2; exit 1; }
if systemctl cat k3s >/dev/null 2>&1; then
  install -d -m 0755 /run/systemd/system/k3s.service.d
  printf '[Service]\nRestart=no\n' > /run/systemd/system/k3s.service.d/replank.conf
  systemctl daemon-reload
  systemctl disable k3s
fi
echo 'k3s starts no more by itself'
COMMAND

rollback on=server-1 expect='is no member' within=300 \
  note='Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://10.30.0.11:2379' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='https://10.30.0.12:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'server-2 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND

rollback on=server-2 within=300 \
  note='Stop and uninstall k3s, and delete the data of this server' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.12' | grep -q . || { echo 'stop: this machine is not server-2 (10.30.0.12)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 40-add-control-plane/server-2\.$' /etc/rancher/k3s/install.env && [ ! /var/backups/replank/one-becomes-three/run -nt /etc/rancher/k3s/install.env ]; then
  if systemctl cat k3s >/dev/null 2>&1; then systemctl disable --now k3s; fi
  if [ -x /usr/local/bin/k3s-killall.sh ]; then
    # Its exit status is that of its last command, which restores IPv6 rules and fails where there are none.
    /usr/local/bin/k3s-killall.sh > /dev/null || echo 'k3s-killall.sh ended with an error' >&2
  fi
  for disk in $(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2>/dev/null || true); do
    if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi
  done
  for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do
    if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi
  done
  if systemctl is-active --quiet k3s; then echo 'k3s still runs' >&2; exit 1; fi
  rm -f /etc/systemd/system/k3s.service /etc/systemd/system/k3s.service.env
  systemctl daemon-reload
  rm -f /usr/local/bin/k3s-uninstall.sh /usr/local/bin/k3s-killall.sh
  rm -rf -- /etc/rancher/k3s/k3s.yaml /var/lib/rancher/k3s/server
  rm -f /etc/rancher/k3s/config.yaml /etc/rancher/k3s/install.env
else
  echo 'no k3s of this step is installed here: no unit is stopped or deleted'
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/server-2\.$' /etc/rancher/k3s/config.yaml && [ ! /var/backups/replank/one-becomes-three/run -nt /etc/rancher/k3s/config.yaml ]; then rm -f /etc/rancher/k3s/config.yaml; fi
fi
rm -f /run/systemd/system/k3s.service.d/replank.conf
systemctl daemon-reload
COMMAND

rollback on=workstation expect='no longer has' within=120 \
  note='Delete the Node object and its node-password Secret' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.30.0.11:6443 --request-timeout=20s delete node 'server-2' --ignore-not-found --wait=false
kubectl --server=https://10.30.0.11:6443 --request-timeout=20s -n kube-system delete secret 'server-2.node-password.k3s' --ignore-not-found
echo 'the cluster no longer has server-2'
COMMAND

rollback on=workstation expect='the node is gone' within=300 \
  note='Wait until the Node object is gone' <<'COMMAND'
set -euo pipefail
for try in $(seq 24); do
  deleted=$(kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get node 'server-2' --ignore-not-found -o jsonpath='{.metadata.deletionTimestamp}{" "}{.metadata.name}')
  case $deleted in
    '') echo 'the node is gone'; exit 0 ;;
    ' '*) echo 'server-2 is a node again: something there still runs' >&2; exit 1 ;;
  esac
  if [ "$try" = 12 ]; then
    echo 'its controllers have held it for a minute, and are no longer waited for' >&2
    kubectl --server=https://10.30.0.11:6443 --request-timeout=20s patch node 'server-2' --type=merge -p '{"metadata":{"finalizers":null}}'
  fi
  sleep 5
done
echo 'server-2 is still there after two minutes' >&2
exit 1
COMMAND

rollback on=server-1 expect='1 members, all voting and started' within=60 every=5 \
  note='etcd has the same members as before this step' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://10.30.0.11:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 1 }'
COMMAND

trouble '`Node password rejected, duplicate hostname`' 'The cluster still has the password of an earlier node with this name. Run the step again: it deletes that password as long as no node of this name exists.'
trouble 'It stays a learner' 'k3s promotes it when it has copied the data. Look at `journalctl -u k3s` there: usual causes are a slow disk, or a peer port that can be reached from one side only. If it does not become a voter, run the rollback.'
trouble 'The step was interrupted' 'Run it again from its preconditions. If k3s on server-2 keeps restarting, run the rollback first, then the step again.'
trouble 'No API server responds, and `member list` times out: etcd has lost its quorum' 'Do this in order:    1. On every server that still has its data, except for those that this plan has removed or had switched off, run `systemctl start k3s`. If a majority of the members runs, etcd recovers by itself and no data is lost: when the API responds again, run this step of the plan again from its preconditions.   2. Continue with this list only if no majority can be started. Stop k3s on **all** servers.   3. Choose the server with the newest data, and run there `sed -i '\''s/^server:/#&/'\'' /etc/rancher/k3s/config.yaml`.   4. On the same server, run `k3s server --cluster-reset`. It ends by itself, and this server is then the only member. If no server has complete data, restore the snapshot: run `k3s server --cluster-reset --cluster-reset-restore-path=/var/backups/replank/one-becomes-three/etcd-latest.db` instead. What was written after the snapshot is lost. The file is on server-1, and in `~/replank-backups/one-becomes-three` on the workstation; copy it to this server first, if it is not there.   5. On the same server, run `systemctl start k3s`, and wait until the API responds.   6. On each other server, one at a time, run `rm -rf /var/lib/rancher/k3s/server/db/etcd`, then `systemctl start k3s`. It joins again as a new member.   7. Describe the cluster as it is now under `source` in the spec, and compile a new plan.'
trouble '`no pod with the pod network starts on …`' 'The lines above it are the events of the pod. `failed to find plugin`: the container runtime on server-2 looks for CNI plugins in another directory than the one that has them (`bin_dir` of containerd). `already has an IP address`: the machine still has the bridge of an earlier cluster, so reboot it. Otherwise read the log of the network plugin'\''s pod on this node. Then run this step again.'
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
