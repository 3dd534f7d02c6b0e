#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/lzx-test-add-node
title 'Add lzx-test-add-node as a server with ocboot'
setting PLAN_API_SERVER https://192.168.0.244:6443

precondition on=workstation expect='the servers are those that ocboot is told of' within=60 every=5 \
  note='The control planes of the cluster are exactly those that ocboot is configured with, and all are Ready' <<'COMMAND'
set -euo pipefail
# Every node with this label counts, a dead one as well: ocboot waits for the number of those that it is told of.
nodes=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes -l node-role.kubernetes.io/control-plane=true --no-headers -o custom-columns=NAME:.metadata.name,READY:'.status.conditions[?(@.type=="Ready")].status')
awk -v expected=' lzx-ha-env-2 lzx-ha-env-3' -v newcomer='lzx-test-add-node' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1 }
  $1 == newcomer { print "this step was begun before"; next }
  !($1 in missing) { bad = 1; print $1 " is a control plane, and ocboot would not be told of it: delete its node first"; next }
  $2 != "True" { bad = 1; print $1 " is not ready" }
  { delete missing[$1] }
  END { for (name in missing) { bad = 1; print name " is no control plane" } exit bad }' <<< "$nodes"
[ -z "$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node 'lzx-ha-env' --ignore-not-found -o name)" ] || { echo 'the node of lzx-ha-env, which has failed, is still there' >&2; exit 1; }
echo 'the servers are those that ocboot is told of'
COMMAND
precondition on=lzx-ha-env-2 expect='2 other members, all voting and started' within=60 every=5 \
  note='All other etcd members are voters and respond, and no failed member is registered' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://192.168.0.244:2379,https://192.168.0.243:2379' "$@"; }
etcdctl member list | awk -F', ' -v own='https://192.168.0.239:2380' '
  $4 == own { next }
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 2 }'
etcdctl endpoint health
COMMAND
precondition on=lzx-ha-env-2 expect='fit for ocboot' within=60 note='lzx-ha-env-2 meets the requirements of ocboot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
[ "$(nproc)" -ge 4 ] || { echo "ocboot wants 4 processors, found $(nproc)" >&2; exit 1; }
memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
[ "$memory" -ge 5600 ] || { echo "ocboot wants 6 GB of memory, found $memory MiB" >&2; exit 1; }
case $(hostname) in localhost*) echo 'ocboot stops at a machine called localhost' >&2; exit 1 ;; esac
command -v python3 > /dev/null || { echo 'missing: python3, with which ocboot works on this machine' >&2; exit 1; }
echo 'fit for ocboot'
COMMAND
precondition on=lzx-ha-env-3 expect='fit for ocboot' within=60 note='lzx-ha-env-3 meets the requirements of ocboot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
[ "$(nproc)" -ge 4 ] || { echo "ocboot wants 4 processors, found $(nproc)" >&2; exit 1; }
memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
[ "$memory" -ge 5600 ] || { echo "ocboot wants 6 GB of memory, found $memory MiB" >&2; exit 1; }
case $(hostname) in localhost*) echo 'ocboot stops at a machine called localhost' >&2; exit 1 ;; esac
command -v python3 > /dev/null || { echo 'missing: python3, with which ocboot works on this machine' >&2; exit 1; }
echo 'fit for ocboot'
COMMAND
precondition on=lzx-test-add-node expect='fit for ocboot' within=60 note='lzx-test-add-node meets the requirements of ocboot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
[ "$(nproc)" -ge 4 ] || { echo "ocboot wants 4 processors, found $(nproc)" >&2; exit 1; }
memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
[ "$memory" -ge 5600 ] || { echo "ocboot wants 6 GB of memory, found $memory MiB" >&2; exit 1; }
case $(hostname) in localhost*) echo 'ocboot stops at a machine called localhost' >&2; exit 1 ;; esac
command -v python3 > /dev/null || { echo 'missing: python3, with which ocboot works on this machine' >&2; exit 1; }
echo 'fit for ocboot'
COMMAND
precondition on=lzx-ha-env-2 expect='the token is the one that ocboot writes' within=60 note='lzx-ha-env-2 has the token that ocboot writes into every unit' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
# Compared, and never shown. The whole form begins with K10 and a hash; what follows `server:` is the password.
token=$(cat /var/lib/rancher/k3s/server/token)
case $token in K10*:server:*) token=${token#*:server:} ;; esac
[ "$token" = 'mytoken@yunionio' ] || { echo 'the token of the cluster is another one: ocboot has a token of its own, and no key for it' >&2; exit 1; }
echo 'the token is the one that ocboot writes'
COMMAND
precondition on=lzx-ha-env-3 expect='the token is the one that ocboot writes' within=60 note='lzx-ha-env-3 has the token that ocboot writes into every unit' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
# Compared, and never shown. The whole form begins with K10 and a hash; what follows `server:` is the password.
token=$(cat /var/lib/rancher/k3s/server/token)
case $token in K10*:server:*) token=${token#*:server:} ;; esac
[ "$token" = 'mytoken@yunionio' ] || { echo 'the token of the cluster is another one: ocboot has a token of its own, and no key for it' >&2; exit 1; }
echo 'the token is the one that ocboot writes'
COMMAND
precondition on=workstation expect='the networks stay as they are' within=120 every=5 \
  note='The servers that stay run with the networks that ocboot will configure' <<'COMMAND'
set -euo pipefail
ran_with() { awk -v option="--$1" -v value="$2" '$0 == option && (getline next_word) > 0 { value = next_word } END { print value }' <<< "$words"; }
started_with() {
  words=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node "$name" -o jsonpath='{.metadata.annotations.k3s\.io/node-args}')
  case $words in '["server"'*) ;; *) echo "the node of $name does not say what its server was started with" >&2; return 1 ;; esac
  words=${words#'["'}
  words=${words%'"]'}
  words=${words//'","'/$'\n'}
}
for name in lzx-ha-env-2 lzx-ha-env-3; do
  started_with
  while read -r option otherwise expected; do
    found=$(ran_with "$option" "$otherwise")
    [ "$found" = "$expected" ] || { echo "$name runs with --$option $found, the spec says $expected" >&2; exit 1; }
  done <<'OPTIONS'
cluster-cidr 10.42.0.0/16 10.40.0.0/16
service-cidr 10.43.0.0/16 10.96.0.0/12
cluster-domain cluster.local cluster.local
OPTIONS
done
echo 'the networks stay as they are'
COMMAND
precondition on=workstation expect='the labels stay as they are' within=120 every=5 note='Their nodes have the labels that ocboot will set' <<'COMMAND'
set -euo pipefail
labelled() {
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node "$1" --no-headers -o custom-columns='CONTROLLER:.metadata.labels.onecloud\.yunion\.io/controller,HOST:.metadata.labels.onecloud\.yunion\.io/host' |
    awk '{ print ($1 == "enable" ? "controller" : "no-controller"), ($2 == "enable" ? "host" : "no-host") }'
}
for name in lzx-ha-env-2 lzx-ha-env-3; do
  found=$(labelled "$name")
  [ "$found" = 'controller host' ] || { echo "$name is $found by its labels, the spec says controller host: see asController and asHost" >&2; exit 1; }
done
echo 'the labels stay as they are'
COMMAND
precondition on=lzx-ha-env-2 expect='the interface is right' within=60 note='lzx-ha-env-2 has its address on eth0, or on the bridge of that interface' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
ip -o link show dev 'eth0' > /dev/null
held=$(ip -o addr show to '192.168.0.244' | awk '{ print $2 }')
case $held in 'eth0' | br0) ;; *) echo "192.168.0.244 is on $held, the spec says eth0" >&2; exit 1 ;; esac
# What the host's service was set up with.
if [ -e /etc/yunion/host.conf ]; then
  awk -v own='eth0/br0/192.168.0.244' '
    $1 == "-" { network = $2; gsub(/["\047]/, "", network); if (network == own || index(network, own "/") == 1) found = 1 }
    END { exit !found }' /etc/yunion/host.conf || { echo '/etc/yunion/host.conf has no network eth0/br0/192.168.0.244' >&2; exit 1; }
fi
echo 'the interface is right'
COMMAND
precondition on=lzx-ha-env-3 expect='the interface is right' within=60 note='lzx-ha-env-3 has its address on eth0, or on the bridge of that interface' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
ip -o link show dev 'eth0' > /dev/null
held=$(ip -o addr show to '192.168.0.243' | awk '{ print $2 }')
case $held in 'eth0' | br0) ;; *) echo "192.168.0.243 is on $held, the spec says eth0" >&2; exit 1 ;; esac
# What the host's service was set up with.
if [ -e /etc/yunion/host.conf ]; then
  awk -v own='eth0/br0/192.168.0.243' '
    $1 == "-" { network = $2; gsub(/["\047]/, "", network); if (network == own || index(network, own "/") == 1) found = 1 }
    END { exit !found }' /etc/yunion/host.conf || { echo '/etc/yunion/host.conf has no network eth0/br0/192.168.0.243' >&2; exit 1; }
fi
echo 'the interface is right'
COMMAND
precondition on=workstation expect='the clocks agree' within=120 note='The clocks of all machines agree' <<'COMMAND'
set -euo pipefail
while read -r name reach; do
  theirs=$($reach 'date +%s') || { echo "$name does not answer" >&2; exit 1; }
  skew=$(( theirs - $(date +%s) ))
  [ "${skew#-}" -le 2 ] || { echo "the clock of $name is off by $skew s" >&2; exit 1; }
done <<'MACHINES'
lzx-ha-env-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.244
lzx-ha-env-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.243
lzx-test-add-node ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.239
MACHINES
echo 'the clocks agree'
COMMAND
precondition on=lzx-ha-env-2 expect='ocboot is there, and reaches all' within=300 \
  note='ocboot master-v3.11.10-0 is unpacked, installs v1.28.5+k3s1, and can reach every machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
cd /opt/ocboot-master-v3.11.10-0
test -x ocboot.sh || { echo 'missing: /opt/ocboot-master-v3.11.10-0/ocboot.sh' >&2; exit 1; }
test -s run.py || { echo 'missing: /opt/ocboot-master-v3.11.10-0/run.py' >&2; exit 1; }
grep -qF '"v1.28.5+k3s1"' lib/k3s.py || { echo 'this ocboot does not install v1.28.5+k3s1, which runs' >&2; exit 1; }
grep -qF '"mytoken@yunionio"' lib/ocboot.py || { echo 'this ocboot writes another token into every unit' >&2; exit 1; }
while read -r name user address port; do
  timeout 30 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -p "$port" "$user@$address" true ||
    { echo "$name cannot be reached by ssh as $user@$address, port $port, without a password" >&2; exit 1; }
done <<'MACHINES'
lzx-ha-env-2 root 192.168.0.244 22
lzx-ha-env-3 root 192.168.0.243 22
lzx-test-add-node root 192.168.0.239 22
MACHINES
echo 'ocboot is there, and reaches all'
COMMAND
precondition on=lzx-ha-env-2 expect='the OnecloudCluster stays as it is' within=180 every=5 \
  note='The OnecloudCluster and its database match what ocboot will apply' <<'COMMAND'
set -euo pipefail
cloud() { /usr/local/bin/k3s kubectl --request-timeout=20s -n onecloud get onecloudclusters.onecloud.yunion.io default -o jsonpath="$1"; }
found=$(cloud '{.spec.version}')
[ "$found" = 'v3.11.9' ] || { echo "its version is $found, the spec says v3.11.9" >&2; exit 1; }
found=$(cloud '{.spec.productVersion}')
[ "$found" = 'Edge' ] || { echo "its product is $found, the spec says Edge" >&2; exit 1; }
found=$(cloud '{.spec.imageRepository}')
[ "$found" = 'registry.cn-beijing.aliyuncs.com/yunionio' ] || { echo "its image repository is $found, the spec says registry.cn-beijing.aliyuncs.com/yunionio" >&2; exit 1; }
found=$(cloud '{.spec.mysql.host}')
[ "$found" = '192.168.0.252' ] || { echo "the host of its database is $found, the spec says 192.168.0.252" >&2; exit 1; }
found=$(cloud '{.spec.mysql.port}')
[ "$found" = '3306' ] || { echo "the port of its database is $found, the spec says 3306" >&2; exit 1; }
found=$(cloud '{.spec.mysql.username}')
[ "$found" = 'root' ] || { echo "the user of its database is $found, the spec says root" >&2; exit 1; }
found=$(cloud '{.spec.region}')
[ "$found" = 'region0' ] || { echo "its region is $found, the spec says region0" >&2; exit 1; }
found=$(cloud '{.spec.zone}')
[ "$found" = 'zone0' ] || { echo "its zone is $found, the spec says zone0" >&2; exit 1; }
found=$(cloud '{.spec.loadBalancerEndpoint}')
[ "$found" = '192.168.0.66' ] || { echo "the address of its API is $found, the spec says 192.168.0.66" >&2; exit 1; }
[ "$(cloud '{.spec.onecloudServiceOperator.disable}')" = true ] || { echo 'its service operator is on, and ocboot would turn it off' >&2; exit 1; }
edition=$(cloud '{.metadata.annotations.onecloud\.yunion\.io/edition}')
[ "${edition:-ce}" = ce ] || { echo "its edition is $edition, and ocboot would mark it as ce" >&2; exit 1; }
# What was applied last and is not applied again is taken away. The text holds the password.
applied=$(cloud '{.metadata.annotations.kubectl\.kubernetes\.io/last-applied-configuration}')
for field in clickhouse useHyperImage ipv6Cluster; do
  case $applied in *"\"$field\":"*) echo "ocboot would take $field away from it" >&2; exit 1 ;; esac
done
[ "$(cloud '{.spec.glance.switchToS3}')" = true ] || { echo 'its images are not in MinIO, and ocboot would have them there' >&2; exit 1; }
minio=$(cloud '{.spec.minio.enable}')
[ "${minio:-false}" = true ] || { echo "minio.enable is ${minio:-false}, the spec says true" >&2; exit 1; }
password=$(cat '/root/.cloudpods-database-password')
# Compared, and never shown.
[ "$(cloud '{.spec.mysql.password}')" = "$password" ] || { echo 'the password of the database is another one' >&2; exit 1; }
timeout 5 bash -c ': </dev/tcp/192.168.0.252/3306' || { echo 'the database at 192.168.0.252:3306 is not reached' >&2; exit 1; }
echo 'the OnecloudCluster stays as it is'
COMMAND
precondition on=lzx-ha-env-2 expect='it stays as it is' within=60 every=5 \
  note='Resource management is set as ocboot will set it, which depends on the operating system of lzx-ha-env-2' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
cloud() { /usr/local/bin/k3s kubectl --request-timeout=20s -n onecloud get onecloudclusters.onecloud.yunion.io default -o jsonpath="$1"; }
# On Kylin ocboot turns it off.
expected=false
if grep -qiE '^ID=.*kylin' /etc/os-release; then expected=true; fi
found=$(cloud '{.spec.disableResourceManagement}')
[ "${found:-false}" = "$expected" ] || { echo "disableResourceManagement is ${found:-false}, and ocboot would write $expected" >&2; exit 1; }
echo 'it stays as it is'
COMMAND

run on=lzx-ha-env-2 expect=kept within=60 note='lzx-ha-env-2: back up what ocboot overwrites; the virtual IP moves here as well' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
install -d -m 0700 /var/backups/replank/replace-dead-server
archive=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.tar.gz
host=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.host
# A second run must not keep what the first has overwritten.
if [ -e "$archive" ]; then tar -tzf "$archive" > /dev/null; echo 'kept before'; exit 0; fi
found=$(cd / && ls etc/systemd/system/k3s.service etc/systemd/system/k3s.service.env etc/rancher/k3s/config.yaml var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml)
# They lie where a run of ocboot had its primary, and perhaps not here.
found+=$'\n'$(cd / && ls var/lib/rancher/k3s/server/manifests/{calico,traefik-config,traefik-ds}.yaml 2> /dev/null || true)
umask 077
rm -rf -- "$host"
install -d -m 0700 "$host/files"
if command -v iptables-save > /dev/null; then iptables-save > "$host/iptables"; fi
systemctl is-enabled firewalld > "$host/firewalld" 2>/dev/null || true
systemctl is-active firewalld >> "$host/firewalld" 2>/dev/null || true
awk 'NR > 1 { print $1 }' /proc/swaps > "$host/swaps"
lsattr -d /etc/resolv.conf 2>/dev/null | awk '{ print $1 }' > "$host/attributes" || true
if command -v getenforce > /dev/null; then getenforce > "$host/selinux"; fi
for file in etc/fstab etc/resolv.conf etc/sysconfig/iptables etc/selinux/config etc/default/grub; do
  if [ -e "/$file" ]; then (cd / && cp -a --parents "$file" "$host/files"); fi
done
# shellcheck disable=SC2086
tar -C / -czf "$archive.part" $found
mv -f "$archive.part" "$archive"
echo 'kept'
COMMAND
run on=lzx-ha-env-3 expect=kept within=60 note='lzx-ha-env-3: back up what ocboot overwrites' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
install -d -m 0700 /var/backups/replank/replace-dead-server
archive=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.tar.gz
host=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.host
# A second run must not keep what the first has overwritten.
if [ -e "$archive" ]; then tar -tzf "$archive" > /dev/null; echo 'kept before'; exit 0; fi
found=$(cd / && ls etc/systemd/system/k3s.service etc/systemd/system/k3s.service.env etc/rancher/k3s/config.yaml var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml)
umask 077
rm -rf -- "$host"
install -d -m 0700 "$host/files"
if command -v iptables-save > /dev/null; then iptables-save > "$host/iptables"; fi
systemctl is-enabled firewalld > "$host/firewalld" 2>/dev/null || true
systemctl is-active firewalld >> "$host/firewalld" 2>/dev/null || true
awk 'NR > 1 { print $1 }' /proc/swaps > "$host/swaps"
lsattr -d /etc/resolv.conf 2>/dev/null | awk '{ print $1 }' > "$host/attributes" || true
if command -v getenforce > /dev/null; then getenforce > "$host/selinux"; fi
for file in etc/fstab etc/resolv.conf etc/sysconfig/iptables etc/selinux/config etc/default/grub; do
  if [ -e "/$file" ]; then (cd / && cp -a --parents "$file" "$host/files"); fi
done
# shellcheck disable=SC2086
tar -C / -czf "$archive.part" $found
mv -f "$archive.part" "$archive"
echo 'kept'
COMMAND
run on=workstation expect='pods of onecloud that do not run' within=120 \
  note='Back up the OnecloudCluster and the settings of Calico, readable by you only, and note which pods do not run' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server"
kept="${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/40-add-control-plane.lzx-test-add-node"
if [ ! -e "$kept.idle" ]; then
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n onecloud get onecloudclusters.onecloud.yunion.io default -o yaml > "$kept.onecloudcluster.yaml"
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n kube-system get configmap/calico-config daemonset/calico-node -o yaml > "$kept.calico.yaml"
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n onecloud get pods --field-selector='status.phase!=Running,status.phase!=Succeeded' --no-headers -o name > "$kept.idle.part"
  mv -f "$kept.idle.part" "$kept.idle"
fi
echo "pods of onecloud that do not run: $(wc -l < "$kept.idle")"
cat "$kept.idle"
COMMAND
run on=lzx-test-add-node expect='nothing holds k3s back' within=60 note='Allow k3s to start there, also after a rollback that was interrupted' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
rm -f /run/systemd/system/k3s.service.d/replank.conf
systemctl daemon-reload
echo 'nothing holds k3s back'
COMMAND
run on=workstation expect='the name is free' within=60 note='Delete the node-password Secret of an earlier node with this name' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'lzx-test-add-node' <<< "$nodes" || true)
if [ "$found" = 0 ]; then kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n kube-system delete secret 'lzx-test-add-node.node-password.k3s' --ignore-not-found; fi
echo 'the name is free, or its own'
COMMAND
run on=workstation within=60 note='Copy the configuration of ocboot, which contains no password' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.244 "sh -c 'umask 077; cat > /opt/ocboot-master-v3.11.10-0/replank.yaml.part && mv -f /opt/ocboot-master-v3.11.10-0/replank.yaml.part /opt/ocboot-master-v3.11.10-0/replank.yaml'" < steps/40-add-control-plane/lzx-test-add-node/ocboot.yaml
COMMAND
run on=lzx-ha-env-2 expect='ocboot has ended without an error' within=5520 \
  note='Run ocboot, then delete every copy of the database password that the run has left' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
umask 077
cd /opt/ocboot-master-v3.11.10-0
exec 9> replank.lock
flock -n 9 || { echo 'another run of ocboot is under way here' >&2; exit 1; }
# ocboot writes the password into its inventory as well (lib/ocboot.py): beside itself, or up to master-v3.11.8-1 in /tmp of its container, which
# belongs to root and stays after the run. And into what it applies on its primary (setup_cloud), where anybody may read it.
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi; }
forget() {
  rm -f replank-with-password.yaml replank.password host_inventory.yml /tmp/host_inventory.yml
  if command -v buildah > /dev/null && as_root buildah inspect buildah-ocboot > /dev/null 2>&1; then as_root buildah rm buildah-ocboot > /dev/null; fi
  timeout 60 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.244 'rm -f /tmp/onecloud-manifests.yaml' < /dev/null ||
    echo 'the password of the database may lie in /tmp/onecloud-manifests.yaml on lzx-ha-env-2: delete that file' >&2
}
trap forget EXIT
trap 'exit 1' HUP INT TERM
password=$(cat '/root/.cloudpods-database-password')
[ -n "$password" ] || { echo 'the password of the database is empty' >&2; exit 1; }
case $password in *[[:cntrl:]]*) echo 'the password of the database is more than one line' >&2; exit 1 ;; esac
manifest=onecloud/roles/primary-master-node/setup_cloud/templates/onecloud-manifests.yaml.j2
if grep -q ' password: "' "$manifest"; then
  broken='["\\]'
else
  # What YAML takes for more than text, for a comment, or for no text at all.
  broken='^[][{},#&*!|>%@`"'"'"']|^[-?:]( |$)|: |:$| #|^ | $|^[-+]?[0-9.][0-9_.:]*(e[-+]?[0-9]+)?$|^0[xo][0-9a-f_]+$|^(~|null|true|false|yes|no|on|off|y|n)$'
fi
if grep -qiE -e "$broken" <<< "$password"; then
  echo "ocboot would write another password into the OnecloudCluster: $PWD/$manifest does not quote it as YAML needs it. Give the database's user a password of letters and digits first, or change that line" >&2
  exit 1
fi
pools=$(/usr/local/bin/k3s kubectl --request-timeout=20s get ippools.crd.projectcalico.org --no-headers -o custom-columns=CIDR:.spec.cidr,VXLAN:.spec.vxlanMode,DISABLED:.spec.disabled)
ipip=$(awk 'NF == 0 || $1 ~ /:/ || $3 == "true" { next } { print ($2 == "Always" || $2 == "CrossSubnet") ? "false" : "true" }' <<< "$pools" | sort -u)
case $ipip in
  true | false) ;;
  *) printf 'ocboot sets Calico up for IPIP or for VXLAN, and the pools of pods do not agree on one of them:\n%s\n' "$pools" >&2; exit 1 ;;
esac
calico=onecloud/roles/primary-master-node/setup_k3s/templates/calico.yaml.j2
if ! grep -q 'calico_backend: .* is defined' "$calico"; then
  if grep -q 'nodeToNodeMeshEnabled: false' "$calico"; then written=false; else written=true; fi
  case $ipip-$written in
    true-false) echo "pods reach each other by routes that Calico spreads by BGP, and this ocboot would end that: write nodeToNodeMeshEnabled: true for each nodeToNodeMeshEnabled: false in $PWD/$calico" >&2; exit 1 ;;
    false-true) echo 'pods reach each other by VXLAN, and this ocboot would set Calico up for IPIP: take the release that the cluster was upgraded with last' >&2; exit 1 ;;
  esac
fi
# As YAML takes it, whatever it holds: in single quotes, each of its own doubled.
single="'"
quoted=$single${password//$single/$single$single}$single
while IFS= read -r line; do
  case $line in
    *'db_password: REPLANK_DATABASE_PASSWORD') printf '%s%s\n' "${line%REPLANK_DATABASE_PASSWORD}" "$quoted" ;;
    *'enable_ipip: REPLANK_ENABLE_IPIP') printf '%s%s\n' "${line%REPLANK_ENABLE_IPIP}" "$ipip" ;;
    *) printf '%s\n' "$line" ;;
  esac
done < replank.yaml > replank-with-password.yaml
if grep -qF -e 'REPLANK_DATABASE_PASSWORD' -e 'REPLANK_ENABLE_IPIP' replank-with-password.yaml; then echo 'the password was not put in' >&2; exit 1; fi
# Without a password on its command line, and never waiting for an answer.
timeout --kill-after=60 5400 ./ocboot.sh run.py virt replank-with-password.yaml < /dev/null 9>&-
echo 'ocboot has ended without an error'
COMMAND

verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready lzx-test-add-node
verify on=workstation within=240 every=60 note='A pod with the pod network runs on it; the pod is deleted again' \
  -- node_assert_pod_starts lzx-test-add-node
verify on=workstation expect='^ok' within=300 every=5 note='Its API server is ready, and there are 3 control planes' <<'COMMAND'
set -euo pipefail
kubectl --server=https://192.168.0.239:6443 --request-timeout=20s get --raw=/readyz
count=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes -l node-role.kubernetes.io/control-plane=true --no-headers -o name | wc -l)
[ "$count" = 3 ] || { echo "$count control planes, expected 3" >&2; exit 1; }
version=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node 'lzx-test-add-node' -o jsonpath='{.status.nodeInfo.kubeletVersion}')
[ "$version" = 'v1.28.5+k3s1' ] || { echo "it runs $version" >&2; exit 1; }
members=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes -l node-role.kubernetes.io/etcd=true --no-headers -o custom-columns=NAME:.metadata.name)
grep -qx 'lzx-test-add-node' <<< "$members" || { echo 'its node is not marked as a member of etcd' >&2; exit 1; }
labelled() {
  kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node "$1" --no-headers -o custom-columns='CONTROLLER:.metadata.labels.onecloud\.yunion\.io/controller,HOST:.metadata.labels.onecloud\.yunion\.io/host' |
    awk '{ print ($1 == "enable" ? "controller" : "no-controller"), ($2 == "enable" ? "host" : "no-host") }'
}
found=$(labelled 'lzx-test-add-node')
[ "$found" = 'controller host' ] || { echo "it is $found by its labels, expected controller host" >&2; exit 1; }
COMMAND
verify on=lzx-ha-env-2 expect='3 members, all voting and started' within=600 every=5 note='An existing member reports it as a voter of the same cluster' \
  <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://192.168.0.244:2379,https://192.168.0.243:2379,https://192.168.0.239:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
etcdctl endpoint health
etcdctl endpoint status -w fields |
  awk -F' : ' '/^"ClusterID"/ { seen[$2] = 1 } END { for (id in seen) n++; if (n != 1) print n + 0, "clusters"; exit n != 1 }'
COMMAND
verify on=lzx-ha-env-2 expect='^ok' within=300 every=5 note='lzx-ha-env-2 can reach the API at the address of its Service: the rules for Services are back' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
/usr/local/bin/k3s kubectl --server=https://10.96.0.1:443 --request-timeout=10s get --raw=/readyz
COMMAND
verify on=lzx-ha-env-3 expect='^ok' within=300 every=5 note='lzx-ha-env-3 can reach the API at the address of its Service: the rules for Services are back' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
/usr/local/bin/k3s kubectl --server=https://10.96.0.1:443 --request-timeout=10s get --raw=/readyz
COMMAND
verify on=lzx-test-add-node expect='^ok' within=300 every=5 \
  note='lzx-test-add-node can reach the API at the address of its Service: the rules for Services are back' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
/usr/local/bin/k3s kubectl --server=https://10.96.0.1:443 --request-timeout=10s get --raw=/readyz
COMMAND
verify on=lzx-ha-env-2 expect='pods are reached' within=300 every=5 note='lzx-ha-env-2 can reach the pods of the cluster DNS, also on other machines' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
pods=$(/usr/local/bin/k3s kubectl --request-timeout=20s -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase=Running --no-headers -o custom-columns=IP:.status.podIP,NODE:.spec.nodeName)
while read -r address node; do
  timeout 5 bash -c ": </dev/tcp/$address/53" || { echo "no answer from the pod at $address on $node" >&2; exit 1; }
done <<< "$pods"
echo 'pods are reached'
COMMAND
verify on=lzx-ha-env-3 expect='pods are reached' within=300 every=5 note='lzx-ha-env-3 can reach the pods of the cluster DNS, also on other machines' \
  <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
pods=$(/usr/local/bin/k3s kubectl --request-timeout=20s -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase=Running --no-headers -o custom-columns=IP:.status.podIP,NODE:.spec.nodeName)
while read -r address node; do
  timeout 5 bash -c ": </dev/tcp/$address/53" || { echo "no answer from the pod at $address on $node" >&2; exit 1; }
done <<< "$pods"
echo 'pods are reached'
COMMAND
verify on=lzx-test-add-node expect='pods are reached' within=300 every=5 \
  note='lzx-test-add-node can reach the pods of the cluster DNS, also on other machines' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
pods=$(/usr/local/bin/k3s kubectl --request-timeout=20s -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase=Running --no-headers -o custom-columns=IP:.status.podIP,NODE:.spec.nodeName)
while read -r address node; do
  timeout 5 bash -c ": </dev/tcp/$address/53" || { echo "no answer from the pod at $address on $node" >&2; exit 1; }
done <<< "$pods"
echo 'pods are reached'
COMMAND
verify on=lzx-ha-env-2 expect='no copy is left' within=60 note='No copy of the database password is left there' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
if [ -e /tmp/onecloud-manifests.yaml ]; then echo 'the password of the database lies in /tmp/onecloud-manifests.yaml: delete that file' >&2; exit 1; fi
echo 'no copy is left'
COMMAND
verify on=lzx-ha-env-2 expect='does match certificate' within=120 every=5 note='lzx-ha-env-2 is a candidate with priority 100' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
told() { awk -v key="$1" '$1 == "-" && $2 == "name:" { name = $3 } $1 == "value:" && name == key { sub(/^ *value: */, ""); gsub(/"/, ""); print; exit }' /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml; }
[ "$(told KEEPALIVED_VIRTUAL_IPS)" = "#PYTHON2BASH:['192.168.0.66']" ] || { echo "its address is $(told KEEPALIVED_VIRTUAL_IPS)" >&2; exit 1; }
[ "$(told KEEPALIVED_ROUTER_ID)" = 66 ] || { echo "its router id is $(told KEEPALIVED_ROUTER_ID), expected 66" >&2; exit 1; }
[ "$(told KEEPALIVED_PASSWORD)" = 'MTkyLjE2' ] || { echo 'its password is not the one that ocboot makes of the address' >&2; exit 1; }
[ "$(told KEEPALIVED_PRIORITY) $(told KEEPALIVED_STATE)" = '100 MASTER' ] || { echo "it is $(told KEEPALIVED_STATE) with $(told KEEPALIVED_PRIORITY)" >&2; exit 1; }
openssl s_client -connect 192.168.0.244:6443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 192.168.0.66
COMMAND
verify on=lzx-ha-env-3 expect='does match certificate' within=120 every=5 note='lzx-ha-env-3 is a candidate with priority 90' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
told() { awk -v key="$1" '$1 == "-" && $2 == "name:" { name = $3 } $1 == "value:" && name == key { sub(/^ *value: */, ""); gsub(/"/, ""); print; exit }' /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml; }
[ "$(told KEEPALIVED_VIRTUAL_IPS)" = "#PYTHON2BASH:['192.168.0.66']" ] || { echo "its address is $(told KEEPALIVED_VIRTUAL_IPS)" >&2; exit 1; }
[ "$(told KEEPALIVED_ROUTER_ID)" = 66 ] || { echo "its router id is $(told KEEPALIVED_ROUTER_ID), expected 66" >&2; exit 1; }
[ "$(told KEEPALIVED_PASSWORD)" = 'MTkyLjE2' ] || { echo 'its password is not the one that ocboot makes of the address' >&2; exit 1; }
[ "$(told KEEPALIVED_PRIORITY) $(told KEEPALIVED_STATE)" = '90 BACKUP' ] || { echo "it is $(told KEEPALIVED_STATE) with $(told KEEPALIVED_PRIORITY)" >&2; exit 1; }
openssl s_client -connect 192.168.0.243:6443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 192.168.0.66
COMMAND
verify on=lzx-test-add-node expect='does match certificate' within=120 every=5 note='lzx-test-add-node is a candidate with priority 90' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
told() { awk -v key="$1" '$1 == "-" && $2 == "name:" { name = $3 } $1 == "value:" && name == key { sub(/^ *value: */, ""); gsub(/"/, ""); print; exit }' /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml; }
[ "$(told KEEPALIVED_VIRTUAL_IPS)" = "#PYTHON2BASH:['192.168.0.66']" ] || { echo "its address is $(told KEEPALIVED_VIRTUAL_IPS)" >&2; exit 1; }
[ "$(told KEEPALIVED_ROUTER_ID)" = 66 ] || { echo "its router id is $(told KEEPALIVED_ROUTER_ID), expected 66" >&2; exit 1; }
[ "$(told KEEPALIVED_PASSWORD)" = 'MTkyLjE2' ] || { echo 'its password is not the one that ocboot makes of the address' >&2; exit 1; }
[ "$(told KEEPALIVED_PRIORITY) $(told KEEPALIVED_STATE)" = '90 BACKUP' ] || { echo "it is $(told KEEPALIVED_STATE) with $(told KEEPALIVED_PRIORITY)" >&2; exit 1; }
openssl s_client -connect 192.168.0.239:6443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 192.168.0.66
COMMAND
verify on=workstation expect='^held by: lzx-ha-env-2$' within=120 every=5 note='Only lzx-ha-env-2 holds the virtual IP' <<'COMMAND'
set -euo pipefail
holders=
while read -r name reach; do
  found=$($reach "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '192.168.0.66'") || { echo "$name does not answer" >&2; exit 1; }
  if [ -n "$found" ]; then holders="$holders $name"; fi
done <<'CANDIDATES'
lzx-ha-env-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.244
lzx-ha-env-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.243
lzx-test-add-node ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.239
CANDIDATES
echo "held by:$holders"
kubectl --server=https://192.168.0.66:6443 --request-timeout=20s get --raw=/readyz
COMMAND
verify on=workstation expect='pods of onecloud that do not run' within=1200 every=10 \
  note='The version of Cloudpods is unchanged, and every pod that ran before runs again' <<'COMMAND'
set -euo pipefail
cloud() { kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n onecloud get onecloudclusters.onecloud.yunion.io default -o jsonpath="$1"; }
found=$(cloud '{.spec.version}')
[ "$found" = 'v3.11.9' ] || { echo "its version is $found, the spec says v3.11.9" >&2; exit 1; }
found=$(cloud '{.spec.productVersion}')
[ "$found" = 'Edge' ] || { echo "its product is $found, the spec says Edge" >&2; exit 1; }
before="${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/40-add-control-plane.lzx-test-add-node.idle"
test -e "$before" || { echo "no $before: it is not known which pods did not run before" >&2; exit 1; }
waiting=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n onecloud get pods --field-selector='status.phase!=Running,status.phase!=Succeeded' --no-headers -o name)
# By name: one that runs again must not hide another that has stopped.
news=$(grep -vxF -f "$before" <<< "$waiting" | grep . || true)
[ -z "$news" ] || { printf 'pods of onecloud that do not run, and did before:\n%s\n' "$news" >&2; exit 1; }
echo "pods of onecloud that do not run: $(grep -c . <<< "$waiting" || true), before: $(wc -l < "$before")"
COMMAND

rollback on=lzx-test-add-node expect='starts no more' within=60 \
  note='Prevent k3s from restarting there: without its member, it would join etcd again as a new one' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
if systemctl cat k3s >/dev/null 2>&1; then
  install -d -m 0755 /run/systemd/system/k3s.service.d
  printf '[Service]\nRestart=no\n' > /run/systemd/system/k3s.service.d/replank.conf
  systemctl daemon-reload
  systemctl disable k3s
fi
echo 'k3s starts no more by itself'
COMMAND
rollback on=lzx-ha-env-2 expect='is no member' within=300 \
  note='Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://192.168.0.244:2379,https://192.168.0.243:2379' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='https://192.168.0.239:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'lzx-test-add-node is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND
rollback on=lzx-test-add-node expect='k3s is gone' within=600 note='Uninstall what ocboot installed' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
rm -f /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml
if systemctl cat k3s >/dev/null 2>&1; then systemctl disable --now k3s; fi
if [ -x /usr/local/bin/k3s-uninstall.sh ]; then /usr/local/bin/k3s-uninstall.sh || echo 'k3s-uninstall.sh ended with an error' >&2; fi
if systemctl is-active --quiet k3s; then echo 'k3s still runs' >&2; exit 1; fi
for disk in $(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2>/dev/null || true); do
  if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi
done
for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do
  if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi
done
rm -rf -- /var/lib/rancher/k3s/server /run/systemd/system/k3s.service.d/replank.conf
systemctl daemon-reload
echo 'k3s is gone'
COMMAND
rollback on=lzx-ha-env-2 expect='is no member' within=300 note='Remove its member again, if k3s joined once more before it stopped' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://192.168.0.244:2379,https://192.168.0.243:2379' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='https://192.168.0.239:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'lzx-test-add-node is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND
rollback on=workstation expect='no longer has' within=120 note='Delete the Node object and its node-password Secret' <<'COMMAND'
set -euo pipefail
rm -f "${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/40-add-control-plane.lzx-test-add-node.idle"
kubectl --server=https://192.168.0.244:6443 --request-timeout=20s delete node 'lzx-test-add-node' --ignore-not-found --wait=false
kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n kube-system delete secret 'lzx-test-add-node.node-password.k3s' --ignore-not-found
echo 'the cluster no longer has lzx-test-add-node'
COMMAND
rollback on=lzx-ha-env-2 expect='as it was|nothing to bring back' within=120 note='lzx-ha-env-2: restore what ocboot has overwritten' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
archive=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
place=$(mktemp -d /var/lib/rancher/k3s/agent/replank-XXXXXX)
trap 'rm -rf -- "$place"' EXIT
tar -C "$place" -xzf "$archive"
# Each file takes its place in one rename: the kubelet reads keepalived's at any moment.
while read -r file; do
  case $file in
    # Nothing else may lie in its directory, not even for a moment.
    *pod-manifests*) mv -f "$place/$file" "/$file" ;;
    *) cp -p "$place/$file" "/$file.replank-new"; mv -f "/$file.replank-new" "/$file" ;;
  esac
done <<< "$(tar -tzf "$archive")"
# What was not here is taken away again; k3s leaves what it has deployed by it.
for file in var/lib/rancher/k3s/server/manifests/{calico,traefik-config,traefik-ds}.yaml; do
  if [ ! -e "$place/$file" ]; then rm -f "/$file"; fi
done
systemctl daemon-reload
echo 'as it was'
COMMAND
rollback on=lzx-ha-env-3 expect='as it was|nothing to bring back' within=120 note='lzx-ha-env-3: restore what ocboot has overwritten' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
archive=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
place=$(mktemp -d /var/lib/rancher/k3s/agent/replank-XXXXXX)
trap 'rm -rf -- "$place"' EXIT
tar -C "$place" -xzf "$archive"
# Each file takes its place in one rename: the kubelet reads keepalived's at any moment.
while read -r file; do
  case $file in
    # Nothing else may lie in its directory, not even for a moment.
    *pod-manifests*) mv -f "$place/$file" "/$file" ;;
    *) cp -p "$place/$file" "/$file.replank-new"; mv -f "/$file.replank-new" "/$file" ;;
  esac
done <<< "$(tar -tzf "$archive")"
systemctl daemon-reload
echo 'as it was'
COMMAND
rollback on=lzx-ha-env-2 expect='the host is as it was|nothing to bring back' within=120 \
  note='lzx-ha-env-2: restore the host'\''s own firewall, swap, resolver and SELinux' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
archive=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
host=${archive%.tar.gz}.host
chattr -i /etc/resolv.conf 2>/dev/null || true
for file in etc/fstab etc/resolv.conf etc/sysconfig/iptables etc/selinux/config; do
  if [ ! -e "$host/files/$file" ] && [ ! -L "$host/files/$file" ]; then continue; fi
  cp -a "$host/files/$file" "/$file.replank-new"
  mv -fT "/$file.replank-new" "/$file"
done
if grep -q i "$host/attributes"; then chattr +i /etc/resolv.conf; fi
if grep -qsx Enforcing "$host/selinux"; then setenforce 1 || echo 'SELinux is back from the next reboot on'; fi
if grep -qx enabled "$host/firewalld"; then systemctl enable firewalld; fi
if grep -qx active "$host/firewalld"; then systemctl start firewalld; fi
# After firewalld, which clears what it finds.
if [ -s "$host/iptables" ]; then
  now=$(mktemp)
  trap 'rm -f -- "$now"' EXIT
  iptables-save > "$now"
  awk -v kept="$host/iptables" '
    /^\*/ { table = $0 }
    FILENAME != kept { if (/^-A/) there[table, $0] = 1; next }
    /^#/ || /KUBE-|CNI-|cali[-:0-9]/ { next }
    /^:/ && $2 == "-" { own[table, substr($1, 2)] = 1 }
    /^-A/ && !((table, $2) in own) && ((table, $0) in there) { next }
    { print }' "$now" "$host/iptables" | iptables-restore --noflush
fi
if [ -s "$host/swaps" ]; then
  systemctl list-unit-files --type=swap --state=masked --no-legend --no-pager | awk '{ print $1 }' |
    while read -r unit; do systemctl unmask -- "$unit"; done
  systemctl daemon-reload
  swapon -a
fi
mv -f "$archive" "$archive".brought-back
echo 'the host is as it was'
COMMAND
rollback on=lzx-ha-env-3 expect='the host is as it was|nothing to bring back' within=120 \
  note='lzx-ha-env-3: restore the host'\''s own firewall, swap, resolver and SELinux' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.243' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-3 (192.168.0.243)' >&2; exit 1; }
archive=/var/backups/replank/replace-dead-server/40-add-control-plane.lzx-test-add-node.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
host=${archive%.tar.gz}.host
chattr -i /etc/resolv.conf 2>/dev/null || true
for file in etc/fstab etc/resolv.conf etc/sysconfig/iptables etc/selinux/config; do
  if [ ! -e "$host/files/$file" ] && [ ! -L "$host/files/$file" ]; then continue; fi
  cp -a "$host/files/$file" "/$file.replank-new"
  mv -fT "/$file.replank-new" "/$file"
done
if grep -q i "$host/attributes"; then chattr +i /etc/resolv.conf; fi
if grep -qsx Enforcing "$host/selinux"; then setenforce 1 || echo 'SELinux is back from the next reboot on'; fi
if grep -qx enabled "$host/firewalld"; then systemctl enable firewalld; fi
if grep -qx active "$host/firewalld"; then systemctl start firewalld; fi
# After firewalld, which clears what it finds.
if [ -s "$host/iptables" ]; then
  now=$(mktemp)
  trap 'rm -f -- "$now"' EXIT
  iptables-save > "$now"
  awk -v kept="$host/iptables" '
    /^\*/ { table = $0 }
    FILENAME != kept { if (/^-A/) there[table, $0] = 1; next }
    /^#/ || /KUBE-|CNI-|cali[-:0-9]/ { next }
    /^:/ && $2 == "-" { own[table, substr($1, 2)] = 1 }
    /^-A/ && !((table, $2) in own) && ((table, $0) in there) { next }
    { print }' "$now" "$host/iptables" | iptables-restore --noflush
fi
if [ -s "$host/swaps" ]; then
  systemctl list-unit-files --type=swap --state=masked --no-legend --no-pager | awk '{ print $1 }' |
    while read -r unit; do systemctl unmask -- "$unit"; done
  systemctl daemon-reload
  swapon -a
fi
mv -f "$archive" "$archive".brought-back
echo 'the host is as it was'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
