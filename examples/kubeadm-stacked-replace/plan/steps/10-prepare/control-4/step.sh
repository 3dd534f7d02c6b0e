#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/control-4.
# Caused by line 59, column 42 of the spec: /spec/target/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/control-4` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-control-1

commands() {
title 'Prepare control-4'
reach control-4 root@10.40.0.14 22
reach control-1 root@10.40.0.11 22
reach control-2 root@10.40.0.12 22
reach control-3 root@10.40.0.13 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=control-4 expect='this is control-4' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
echo 'this is control-4'
COMMAND

precondition on=control-4 expect='keepalived .* on eth0' within=120 \
  note='keepalived is installed, recent enough and not in use, and the interface exists' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
version=$(keepalived --version 2>&1 | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 's/^v//p;q')
[ "$(printf '%s\n' 2.0.10 "$version" | sort -V | sed -n 1p)" = 2.0.10 ] || { echo "keepalived $version is too old: 2.0.10 is needed" >&2; exit 1; }
conf=/etc/keepalived/keepalived.conf
# What a package brings and nobody uses is no obstacle, nor what this run has written.
if [ -s "$conf" ] && ! { grep -qs '^# Made by replank .* for step .*\.$' "$conf" && [ ! /var/backups/replank/replace-control-1/run -nt "$conf" ]; }; then
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then echo 'another keepalived runs here; stop it, or give this role to another machine' >&2; exit 1; fi
  if systemctl is-enabled --quiet keepalived; then echo "keepalived starts with this machine and reads $conf, which is not the plan's: disable it if nobody needs it, or give this role to another machine" >&2; exit 1; fi
fi
ip -o addr show dev 'eth0' to '10.40.0.14' | grep -q . || { echo '10.40.0.14 is not on eth0' >&2; exit 1; }
command -v curl >/dev/null || { echo 'curl is needed by the health check' >&2; exit 1; }
echo "keepalived $version on eth0"
COMMAND

precondition on=control-4 expect='HAProxy can pass connections on' within=60 \
  note='HAProxy is recent enough, and the port is free' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
release=$(haproxy -v) || { echo 'HAProxy is needed here' >&2; exit 1; }
case $release in *' version 1.'[0-7].*) echo 'this HAProxy is older than 1.8' >&2; exit 1 ;; esac
# What this run has put there is no obstacle when the step is done again.
if ! { grep -qs '^# Made by replank .* for step .*\.$' /etc/haproxy/haproxy.cfg && [ ! /var/backups/replank/replace-control-1/run -nt /etc/haproxy/haproxy.cfg ]; }; then
  # One that neither runs nor starts with the machine serves nobody; its configuration is kept.
  if systemctl is-active --quiet haproxy || systemctl is-enabled --quiet haproxy; then
    if grep -qsE 'image:.*haproxy' /etc/kubernetes/manifests/* && ! systemctl is-active --quiet haproxy; then
      echo 'HAProxy runs here in a pod: write runs.staticPod under loadBalancer' >&2
      exit 1
    fi
    release=$(haproxy -v) || { echo 'HAProxy is needed here' >&2; exit 1; }
    case $release in *' version 1.'[0-7].*) echo 'this HAProxy is older than 1.8' >&2; exit 1 ;; esac
    files=/etc/haproxy/haproxy.cfg
    pid=$(systemctl show -p MainPID haproxy | cut -d = -f 2)
    if [ "$pid" != 0 ]; then
      files=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n '/^-f$/{ n; p; }' | xargs -r -I PLACE find PLACE -maxdepth 1 -name '*.cfg')
      grep -qxF /etc/haproxy/haproxy.cfg <<< "$files" || { echo 'HAProxy does not read /etc/haproxy/haproxy.cfg: name its file under loadBalancer' >&2; exit 1; }
    fi
    served=$(xargs awk -v port='none' '
      { sub(/#.*/, ""); gsub(/["\047\r]/, "") }
      $1 ~ /^(global|defaults|resolvers|userlist|mailers|http-errors|ring|cache)$/ { at = ""; next }
      $1 ~ /^(frontend|listen|backend|peers|program|log-forward)$/ { at = $1 " " $2; section[++count] = at; next }
      at == "" { next }
      $1 == "bind" { for (i = split($2, places, ","); i > 0; i--) if (places[i] ~ ":" port "$" && !/[ \t](ssl|accept-proxy)/) bound[at] = 1; else more[at] = $0 }
      $1 == "default_backend" { to[at] = "backend " $2 }
      $1 ~ /^(acl|use_backend|use-server|tcp-request|http-request|stats|source)$/ { more[at] = $0 }
      END {
        for (i = 1; i <= count; i++) if (bound[section[i]] && api == "") { api = section[i]; print "api" }
        for (i = 1; i <= count; i++) if (more[section[i]] != "" || section[i] != api && section[i] != to[api]) { split(more[section[i]], words, " "); print section[i], words[1], words[2] }
      }' <<< "$files")
    others=$(grep -vx api <<< "$served" || true)
    if [ -n "$others" ]; then
      printf '%s has more than the API, which the plan would take away:\n%s\n' 'HAProxy' "$others" >&2
      exit 1
    fi
  fi
  taken=$(ss -ltnp "sport = :8443" | sed 1d)
  [ -z "$taken" ] || { echo "port 8443 is taken: $taken" >&2; exit 1; }
fi
echo 'HAProxy can pass connections on'
COMMAND

precondition on=workstation expect='nodes called control-4: 0' within=60 every=5 \
  note='The cluster has no node of this name' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'control-4' <<< "$nodes" || true)
echo "nodes called control-4: $found"
[ "$found" = 0 ]
COMMAND

precondition on=control-4 expect='it can be a node' within=60 \
  note='kubelet, kubeadm and the container runtime are ready, and there are no leftovers of an older cluster' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
[ "$(kubeadm version -o short)" = v1.34.4 ] || { echo "kubeadm is $(kubeadm version -o short), the cluster runs v1.34.4" >&2; exit 1; }
[ "$(kubelet --version)" = 'Kubernetes v1.34.4' ] || { echo "$(kubelet --version), the cluster runs v1.34.4" >&2; exit 1; }
runtimes=0
for path in /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
  if [ -S "$path" ]; then runtimes=$((runtimes + 1)); fi
done
socket=$({ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' || true)
[ -n "$socket" ] || socket=$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2>/dev/null | tr -d "\"'" || true)
if [ -n "$socket" ]; then export CONTAINER_RUNTIME_ENDPOINT=$socket IMAGE_SERVICE_ENDPOINT=$socket; fi
[ "$runtimes" -le 1 ] || [ -n "$socket" ] || { echo 'several container runtimes are here: name the one of the node in /etc/crictl.yaml, as `runtime-endpoint`, or in the spec, as `criSocket`' >&2; exit 1; }
if command -v crictl > /dev/null; then
  crictl info > /dev/null || { echo 'the container runtime does not answer to crictl' >&2; exit 1; }
else
  [ "$runtimes" != 0 ] || [ -S "${socket#unix://}" ] || { echo 'no container runtime is running: start containerd or CRI-O' >&2; exit 1; }
fi
found=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /var/lib/kubelet/config.yaml 2>/dev/null || true)
if [ -n "$found" ]; then printf 'an older cluster is here:\n%s\n' "$found" >&2; exit 1; fi
found=$(ip -o link show | awk -F '[:@] *' '$2 ~ /^(cni0|flannel[.]1|flannel-(v6[.]1|wg|wg-v6)|vxlan(-v6)?[.]calico|cilium_(host|vxlan)|weave|kube-(bridge|dummy-if|ipvs0))$/ { print "the interface " $2 }'; ls -d /etc/cni/net.d/{10-flannel.conflist,10-calico.conflist,10-canal.conflist,05-cilium.conflist} 2>/dev/null || true)
if [ -n "$found" ]; then printf 'the pod network of an older cluster is here:\n%s\n' "$found" >&2; exit 1; fi
# What a copy of another machine's disk has brought along.
given=$(cat /etc/default/kubelet /etc/sysconfig/kubelet {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/kubelet.service.d/*.conf 2>/dev/null | sed '/^ *#/d' | grep -oE -e '--(node-ip|hostname-override)[= ][^" ]+' || true)
while IFS='= ' read -r flag value; do
  case $flag=$value in
    = | --node-ip=0.0.0.0 | --node-ip=:: | --hostname-override=control-4) ;;
    --node-ip=*)
      for address in ${value//,/ }; do
        ip -o addr show to "$address" | grep -q . || { echo "the kubelet would start with $flag=$value, which is another machine's: see /etc/default/kubelet or /etc/sysconfig/kubelet" >&2; exit 1; }
      done ;;
    *) echo "the kubelet would start with $flag=$value, and its node is called control-4: see /etc/default/kubelet or /etc/sysconfig/kubelet" >&2; exit 1 ;;
  esac
done <<< "$given"
[ -z "$(swapon --show --noheadings)" ] || { echo 'swap is on: the kubelet refuses to start' >&2; exit 1; }
echo 'it can be a node'
COMMAND

precondition on=control-4 expect='resolves to the virtual IP' within=60 \
  note='The host name of the API resolves to the virtual IP' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
found=$(getent ahosts 'api.shop.example' | awk '{ print $1 }' | sort -u || true)
grep -qxF '10.40.0.100' <<< "$found" || { echo "api.shop.example resolves to ${found:-nothing} here, not to 10.40.0.100" >&2; exit 1; }
echo 'api.shop.example resolves to the virtual IP'
COMMAND

precondition on=control-4 expect='it can be a control plane' within=60 \
  note='kubeadm has the cluster'\''s release, the ports are free, and all files that the API server needs are there' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
[ "$(kubeadm version -o short)" = v1.34.4 ] || { echo "kubeadm is $(kubeadm version -o short), the cluster runs v1.34.4" >&2; exit 1; }
missing=
for program in kubectl crictl curl openssl tar; do
  command -v "$program" > /dev/null || missing="$missing $program"
done
[ -z "$missing" ] || { echo "not installed:$missing (crictl is in the package cri-tools)" >&2; exit 1; }
for port in 6443 10257 10259; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken: $taken" >&2; exit 1; }
done
echo 'it can be a control plane'
COMMAND

precondition on=control-4 expect='the file systems come back' within=60 \
  note='All mounted file systems are mounted again after a reboot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
# util-linux before 2.29 cannot read the whole table.
if grep -qe --verify <<< "$(findmnt --help)"; then
  findmnt --verify --tab-file /etc/fstab || { echo 'a line of /etc/fstab is wrong: the next boot would stop there' >&2; exit 1; }
fi
place=$(findmnt -n -o TARGET --target "$(dirname '/var/lib/etcd')")
if mountpoint -q '/var/lib/etcd'; then place='/var/lib/etcd'; fi
if [ "$place" != / ]; then
  # A mount unit of systemd, or a dataset of ZFS, needs no line there.
  findmnt -n --fstab --target "$place" > /dev/null || [ "$(findmnt -n -o FSTYPE --target "$place")" = zfs ] ||
    systemctl is-enabled --quiet "$(systemd-escape -p --suffix=mount "$place")" || { echo "$place is mounted, and /etc/fstab does not know it: after a boot etcd would find an empty directory and stop" >&2; exit 1; }
fi
echo 'the file systems come back'
COMMAND

precondition on=control-4 expect='it can be a member' within=120 \
  note='It has no etcd data, its etcd ports are free, and it reaches every control plane' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
found=$(find '/var/lib/etcd/' -mindepth 1 -maxdepth 1 ! -name lost+found 2> /dev/null || true)
[ -z "$found" ] || { echo "old data lies in /var/lib/etcd: $found" >&2; exit 1; }
for port in 2379 2380 6443; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken: $taken" >&2; exit 1; }
done
for place in 10.40.0.11/{2379,2380,6443} 10.40.0.12/{2379,2380,6443} 10.40.0.13/{2379,2380,6443}; do
  timeout 5 bash -c ": </dev/tcp/$place" || { echo "it does not reach $place" >&2; exit 1; }
done
echo 'it can be a member of etcd'
COMMAND

precondition on=control-1 expect='can be reached' within=60 \
  note='No firewall keeps control-1 from its etcd ports' <<'COMMAND'
set -euo pipefail
for port in 2379 2380; do
  # Nothing listens there yet: a machine that is reached refuses the connection.
  answer=$(LC_ALL=C timeout 5 bash -c ": </dev/tcp/10.40.0.14/$port" 2>&1 || true)
  case $answer in *'Connection refused'*) ;; *) echo "it does not reach 10.40.0.14/$port: ${answer:-no refusal}" >&2; exit 1 ;; esac
done
echo 'its ports can be reached'
COMMAND

precondition on=control-2 expect='can be reached' within=60 \
  note='No firewall keeps control-2 from its etcd ports' <<'COMMAND'
set -euo pipefail
for port in 2379 2380; do
  # Nothing listens there yet: a machine that is reached refuses the connection.
  answer=$(LC_ALL=C timeout 5 bash -c ": </dev/tcp/10.40.0.14/$port" 2>&1 || true)
  case $answer in *'Connection refused'*) ;; *) echo "it does not reach 10.40.0.14/$port: ${answer:-no refusal}" >&2; exit 1 ;; esac
done
echo 'its ports can be reached'
COMMAND

precondition on=control-3 expect='can be reached' within=60 \
  note='No firewall keeps control-3 from its etcd ports' <<'COMMAND'
set -euo pipefail
for port in 2379 2380; do
  # Nothing listens there yet: a machine that is reached refuses the connection.
  answer=$(LC_ALL=C timeout 5 bash -c ": </dev/tcp/10.40.0.14/$port" 2>&1 || true)
  case $answer in *'Connection refused'*) ;; *) echo "it does not reach 10.40.0.14/$port: ${answer:-no refusal}" >&2; exit 1 ;; esac
done
echo 'its ports can be reached'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to control-4' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/control-4/hosts' 'root@10.40.0.14:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=control-4 within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
awk '/^# replank shop: begin$/ { skip = 1 } !skip { print } /^# replank shop: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=control-4 within=120 \
  note='Back up the previous configuration of keepalived, including its password' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
archive=/var/backups/replank/replace-control-1/10-prepare.control-4.keepalived.tar.gz
if [ ! -e "$archive" ]; then
  install -d -m 0700 /var/backups/replank/replace-control-1
  mkdir -p /etc/keepalived
  (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
  mv "$archive.part" "$archive"
fi
COMMAND

run on=workstation within=120 \
  note='Copy the VRRP password from a current candidate, unless this machine has one' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.11 "sh -c 'test -s /etc/keepalived/vrrp-password && head -n 1 /etc/keepalived/vrrp-password || grep -h auth_pass /etc/keepalived/*.conf'" </dev/null |
  awk 'NF == 1 { print $1; exit } $1 == "auth_pass" { gsub(/"/, "", $2); print $2; exit }' |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.14 "sh -c 'mkdir -p /etc/keepalived; umask 077; if test -s /etc/keepalived/vrrp-password; then cat > /dev/null; else cat > /etc/keepalived/vrrp-password.replank-new && mv /etc/keepalived/vrrp-password.replank-new /etc/keepalived/vrrp-password; fi'"
COMMAND

run on=control-4 within=120 \
  note='Write the authentication block that keepalived.conf includes' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
# keepalived uses the first eight characters and no more.
password=$(head -n 1 '/etc/keepalived/vrrp-password' | cut -c 1-8)
# Others than letters and digits end the value early in keepalived's reader.
case $password in
  '' | *[!A-Za-z0-9]*) echo 'the password must be letters and digits' >&2; exit 1 ;;
esac
mkdir -p /etc/keepalived
umask 077
printf 'authentication {\n    auth_type PASS\n    auth_pass %s\n}\n' "$password" > /etc/keepalived/auth.conf.replank-new
mv /etc/keepalived/auth.conf.replank-new /etc/keepalived/auth.conf
COMMAND

run on=control-4 expect='the images are here' within=1800 \
  note='Pull the images of the control plane' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
runtimes=0
for path in /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
  if [ -S "$path" ]; then runtimes=$((runtimes + 1)); fi
done
socket=$({ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' || true)
[ -n "$socket" ] || socket=$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2>/dev/null | tr -d "\"'" || true)
if [ -n "$socket" ]; then export CONTAINER_RUNTIME_ENDPOINT=$socket IMAGE_SERVICE_ENDPOINT=$socket; fi
present=$(crictl images -o json)
fetch() { crictl pull "$1"; }
missing=0
while read -r image; do
  case $image in
    *coredns*) continue ;;
    *etcd:*) image=${image%/*}/etcd:${image##*:} ;;
  esac
  grep -qF "\"$image\"" <<< "$present" || { fetch "$image" || { echo "cannot be had here: $image" >&2; missing=1; }; }
done < <(kubeadm config images list --kubernetes-version v1.34.4 --image-repository registry.k8s.io)
[ "$missing" = 0 ] && echo 'the images are here'
COMMAND

verify on=control-4 expect='control-4 is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'control-4' | awk '$1 == "10.40.0.14" { found = 1 } END { exit !found }'
echo 'control-4 is 10.40.0.14'
COMMAND

rollback on=control-4 within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
awk '/^# replank shop: begin$/ { skip = 1 } !skip { print } /^# replank shop: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

rollback on=control-4 expect='as before|nothing to bring back' within=120 \
  note='Restore the previous configuration of keepalived' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.14' | grep -q . || { echo 'stop: this machine is not control-4 (10.40.0.14)' >&2; exit 1; }
archive=/var/backups/replank/replace-control-1/10-prepare.control-4.keepalived.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step wrote nothing for keepalived'; exit 0; fi
tar -C / -xzf "$archive"
mv -f "$archive" "$archive".brought-back
echo 'the files of keepalived are as before'
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on control-4 and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
trouble 'HAProxy serves more than the API (`has more than the API`)' 'Remove what is not needed, and reload HAProxy. To keep the rest, such as a statistics page or an ingress, give the sections for the API a file of their own in a directory that haproxy.service reads with a second `-f`. Set `configuration: included` and that file under `loadBalancer`, and compile again.'
trouble 'HAProxy is missing or too old' 'Install the package `haproxy`. Debian 10, Ubuntu 18.04 and Enterprise Linux 8 have a recent enough version.'
trouble '`the pod network of an older cluster is here`' 'A reset leaves it behind, and no pod would start on the node. Delete the files that the message names, reboot control-4, and run this step again.'
trouble 'The host name of the API does not resolve to the virtual IP (`… resolves to …, not to …`)' 'kube-proxy connects to the API at `controlPlaneEndpoint`, api.shop.example, and would not find it from control-4. If today'\''s nodes have the name in /etc/hosts, add the same line on control-4: `10.40.0.100 api.shop.example`. Otherwise correct its DNS. Then run this step again.'
trouble 'Leftovers of an older cluster are on the machine (`an older cluster is here`)' 'Make sure that nothing of that cluster is still needed. Then run on this machine: `kubeadm reset --skip-phases=remove-etcd-member --cert-dir="$(mktemp -d)"`, and run this step again. Never run `kubeadm reset` without these options on a machine with an etcd member: it deletes the data in /var/lib/etcd and the certificates in /etc/kubernetes/pki/etcd, even if another cluster uses them. A member that runs as a static pod is stopped in any case: remove it from its cluster first.'
trouble 'A file is missing that the API server needs for etcd, or that the cluster'\''s configuration names (`missing: …`)' 'kubeadm uses the same paths on every control plane, but does not copy these files. Copy them from control-2 to the same paths on control-4, owned by root and with the same mode (`tar -cpf -` on control-2, `tar -xpf -` on control-4), and run this step again.'
trouble '/etc/fstab has a wrong line, or does not list a mounted file system' 'Write the line with the UUID of the file system (`findmnt -n -o UUID <mount point>`), run `mount -a`, and run this step again. A device name such as /dev/sdo1 may be another disk after the next boot.'
trouble '`it does not reach …`' 'Open the ports 2379, 2380 and 6443 between all control planes, in both directions, and check again.'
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
