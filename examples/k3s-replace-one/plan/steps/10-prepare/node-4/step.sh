#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/node-4.
# Caused by line 51, column 36 of the spec: /spec/target/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/node-4` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-node-3

commands() {
title 'Prepare node-4'
reach node-4 root@192.168.40.14 22
reach node-1 root@192.168.40.11 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=node-4 expect='this is node-4' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
echo 'this is node-4'
COMMAND

precondition on=node-1 expect='no member' within=120 every=5 \
  note='node-4 is not an etcd member' <<'COMMAND'
set -euo pipefail
members=$(env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/etcd/pki/ca.crt --cert=/etc/etcd/pki/client.crt --key=/etc/etcd/pki/client.key --endpoints='https://192.168.40.11:2379,https://192.168.40.12:2379,https://192.168.40.13:2379' member list)
case $members in
  *[\ =]'https://192.168.40.14:2380'[\ ,]*) echo 'node-4 is a member of this cluster: nothing may be put aside there' >&2; exit 1 ;;
esac
echo 'no member'
COMMAND

precondition on=node-4 expect='room for etcd' within=120 \
  note='No etcd runs here, and the data directory is empty' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
if systemctl is-active --quiet etcd; then echo 'an etcd runs here already; declare "leftovers: remove" for node-4 if it is not needed any more' >&2; exit 1; fi
for port in 2379 2380; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  if [ -n "$taken" ]; then echo "port $port is taken: $taken" >&2; exit 1; fi
done
described=$(ls -d /etc/systemd/system/etcd.service {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/etcd.service.d/*.conf 2>/dev/null || true)
if [ -n "$described" ]; then printf 'an etcd that does not run is described here, and the new unit would replace it or be changed by it; declare "leftovers: remove" for node-4 if it is not needed any more:\n%s\n' "$described" >&2; exit 1; fi
found=$(find '/var/lib/etcd' -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank' 2>/dev/null || true)
if [ -n "$found" ]; then echo "old data lies in /var/lib/etcd: $found" >&2; exit 1; fi
echo 'room for etcd'
COMMAND

precondition on=node-1 expect='the cluster runs' within=120 \
  note='The etcd program that will be copied is the one that the cluster runs' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.11' | grep -q . || { echo 'stop: this machine is not node-1 (192.168.40.11)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
running=$("/proc/$pid/exe" --version | sed -n 1p)
program=$({ /usr/local/bin/etcd --version 2>/dev/null || true; } | sed -n 1p)
if [ "$running" != "$program" ]; then
  echo "$(readlink "/proc/$pid/exe") runs here ($running), and /usr/local/bin/etcd is ${program:-not there}: set cluster.etcd.binaryDirectory in the spec, or restart a member that was upgraded" >&2
  exit 1
fi
echo "the cluster runs $program"
COMMAND

precondition on=workstation expect='no other service runs it' within=120 \
  note='No other service on node-4 uses the program that will be replaced' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 'sha256sum /usr/local/bin/etcd' </dev/null | cut -d ' ' -f 1)
there=$(cat <<'THERE'
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
program=/usr/local/bin/etcd
if [ ! -e "$program" ] || [ "$(sha256sum "$program" | cut -d ' ' -f 1)" = "$theirs" ]; then exit 0; fi
own=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
for exe in /proc/[0-9]*/exe; do
  id=$(cut -d / -f 3 <<< "$exe")
  if [ "$exe" -ef "$program" ] && [ "$id" != "$own" ]; then tr '\0' ' ' < "/proc/$id/cmdline" | cut -c 1-200; fi
done
grep -lsE "(^|[^A-Za-z0-9_./-])$program([^A-Za-z0-9_./-]|$)" {/etc,/usr/local/lib,/usr/lib,/lib}/systemd/system/*.service | grep -v '/etcd[.]service$'
exit 0
THERE
)
users=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 'bash -s' <<< "theirs=$theirs"$'\n'"$there")
if [ -n "$users" ]; then
  printf '/usr/local/bin/etcd of node-4 would be replaced by another release, and these would start with it next time; give them a program of their own first:\n%s\n' "$users" >&2
  exit 1
fi
echo 'no other service runs it'
COMMAND

precondition on=node-4 expect='does match certificate' within=120 \
  note='The certificates are valid, and issued for this machine' <<'COMMAND'
set -euo pipefail
for file in '/etc/etcd/pki/ca.crt' '/etc/etcd/pki/member.crt' '/etc/etcd/pki/member.key' '/etc/etcd/pki/client.crt' '/etc/etcd/pki/client.key'; do
  test -s "$file" || { echo "missing: $file" >&2; exit 1; }
done
openssl verify -CAfile '/etc/etcd/pki/ca.crt' '/etc/etcd/pki/member.crt' '/etc/etcd/pki/client.crt'
openssl x509 -noout -checkend 2592000 -in '/etc/etcd/pki/member.crt' || { echo '/etc/etcd/pki/member.crt expires within 30 days: issue a new one' >&2; exit 1; }
openssl x509 -noout -checkip '192.168.40.14' -in '/etc/etcd/pki/member.crt'
purpose=$(openssl x509 -noout -purpose -in '/etc/etcd/pki/member.crt')
grep -q 'SSL client : Yes' <<< "$purpose" || { echo 'the member certificate is no client certificate: peers will refuse it' >&2; exit 1; }
grep -q 'SSL server : Yes' <<< "$purpose" || { echo 'the member certificate is no server certificate' >&2; exit 1; }
COMMAND

precondition on=workstation expect='one certificate authority' within=120 \
  note='The CA certificate is the one of the cluster' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 'sha256sum /etc/etcd/pki/ca.crt' </dev/null | cut -d ' ' -f 1)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 'sha256sum /etc/etcd/pki/ca.crt' </dev/null | cut -d ' ' -f 1)
[ -n "$ours" ]
[ "$theirs" = "$ours" ]
echo 'one certificate authority'
COMMAND

precondition on=node-4 expect='keepalived .* on eth0' within=120 \
  note='keepalived is installed, recent enough and not in use, and the interface exists' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
version=$(keepalived --version 2>&1 | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 's/^v//p;q')
[ "$(printf '%s\n' 2.0.10 "$version" | sort -V | sed -n 1p)" = 2.0.10 ] || { echo "keepalived $version is too old: 2.0.10 is needed" >&2; exit 1; }
conf=/etc/keepalived/keepalived.conf
# What a package brings and nobody uses is no obstacle, nor what this run has written.
if [ -s "$conf" ] && ! { grep -qs '^# Made by replank .* for step .*\.$' "$conf" && [ ! /var/backups/replank/replace-node-3/run -nt "$conf" ]; }; then
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then echo 'another keepalived runs here; stop it, or give this role to another machine' >&2; exit 1; fi
  if systemctl is-enabled --quiet keepalived; then echo "keepalived starts with this machine and reads $conf, which is not the plan's: disable it if nobody needs it, or give this role to another machine" >&2; exit 1; fi
fi
ip -o addr show dev 'eth0' to '192.168.40.14' | grep -q . || { echo '192.168.40.14 is not on eth0' >&2; exit 1; }
command -v curl >/dev/null || { echo 'curl is needed by the health check' >&2; exit 1; }
echo "keepalived $version on eth0"
COMMAND

precondition on=workstation expect='nodes called node-4: 0' within=60 every=5 \
  note='The cluster has no node with this name or address' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://192.168.40.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'node-4' <<< "$nodes" || true)
same=$(kubectl --server=https://192.168.40.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='192.168.40.14' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
if [ -n "$same" ]; then echo "192.168.40.14 is a node of the cluster already, called $same" >&2; exit 1; fi
echo "nodes called node-4: $found"
[ "$found" = 0 ]
COMMAND

precondition on=node-4 expect='everything to install is there' within=120 \
  note='The files to install are present' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
for file in '/opt/k3s/vendor/k3s' '/opt/k3s/vendor/install-k3s.sh' '/opt/k3s/vendor/k3s-airgap-images-amd64.tar.zst'; do
  test -s "$file" || { echo "missing: $file" >&2; exit 1; }
done
bash -n '/opt/k3s/vendor/install-k3s.sh'
routes=$(ip -6 route show default || true; ip -4 route show default)
[ -n "$routes" ] || { echo 'k3s needs a default route' >&2; exit 1; }
echo 'everything to install is there'
COMMAND

precondition on=node-4 expect='nothing is in the way' within=120 \
  note='No older Kubernetes is installed' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
found=$(ls -d /etc/systemd/system/k3s*.service /usr/local/bin/k3s*-uninstall.sh /var/lib/rancher/k3s/server /etc/rancher/k3s/config.yaml.d/* /etc/kubernetes/manifests/* 2>/dev/null || true)
if [ -n "$found" ]; then
  printf 'an older installation is here:\n%s\n' "$found" >&2
  echo 'if it may be removed with its data, declare "leftovers: remove" for node-4 in the spec and compile again' >&2
  exit 1
fi
if [ -e /etc/rancher/k3s/config.yaml ] && ! grep -q '^# Made by replank ' /etc/rancher/k3s/config.yaml; then
  echo '/etc/rancher/k3s/config.yaml exists already, and the plan writes its own: copy its settings into the spec, and remove the file' >&2
  exit 1
fi
echo 'nothing is in the way'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to node-4' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/node-4/hosts' 'root@192.168.40.14:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=node-4 within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
awk '/^# replank edge: begin$/ { skip = 1 } !skip { print } /^# replank edge: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=workstation within=300 \
  note='Copy the cluster'\''s own etcd and etcdctl' <<'COMMAND'
set -euo pipefail
for program in /usr/local/bin/etcd /usr/local/bin/etcdctl; do
  theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 "sha256sum $program" </dev/null | cut -d ' ' -f 1)
  ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "sha256sum $program 2>/dev/null || true" </dev/null | cut -d ' ' -f 1)
  if [ "$theirs" = "$ours" ]; then continue; fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 "cat $program" </dev/null | ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "sh -c 'umask 022 && mkdir -p /usr/local/bin && cat > $program.replank-new'"
  copied=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "sha256sum $program.replank-new" </dev/null | cut -d ' ' -f 1)
  [ "$theirs" = "$copied" ] || { echo "$program arrived broken" >&2; exit 1; }
  if [ -n "$ours" ]; then
    kept="/var/backups/replank/replace-node-3/${program##*/}.before"
    ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "sh -c 'test -e $kept || { install -D -m 0755 $program $kept.part && mv $kept.part $kept; }'" </dev/null
  fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "sh -c 'chmod 0755 $program.replank-new && mv -f $program.replank-new $program'" </dev/null
done
COMMAND

run on=node-4 within=120 \
  note='Create the user that runs etcd, and check that it can read the keys' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
id -u etcd >/dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin etcd
for file in '/etc/etcd/pki/ca.crt' '/etc/etcd/pki/member.crt' '/etc/etcd/pki/member.key'; do
  runuser -u etcd -- test -r "$file" || { echo "etcd cannot read $file" >&2; exit 1; }
done
COMMAND

run on=node-4 within=120 \
  note='Back up the previous configuration of keepalived, including its password' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
archive=/var/backups/replank/replace-node-3/10-prepare.node-4.keepalived.tar.gz
if [ ! -e "$archive" ]; then
  install -d -m 0700 /var/backups/replank/replace-node-3
  mkdir -p /etc/keepalived
  (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
  mv "$archive.part" "$archive"
fi
COMMAND

run on=workstation within=120 \
  note='Copy the VRRP password from a current candidate, unless this machine has one' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 "sh -c 'test -s /etc/keepalived/vrrp-password && head -n 1 /etc/keepalived/vrrp-password || grep -h auth_pass /etc/keepalived/*.conf'" </dev/null |
  awk 'NF == 1 { print $1; exit } $1 == "auth_pass" { gsub(/"/, "", $2); print $2; exit }' |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "sh -c 'mkdir -p /etc/keepalived; umask 077; if test -s /etc/keepalived/vrrp-password; then cat > /dev/null; else cat > /etc/keepalived/vrrp-password.replank-new && mv /etc/keepalived/vrrp-password.replank-new /etc/keepalived/vrrp-password; fi'"
COMMAND

run on=node-4 within=120 \
  note='Write the authentication block that keepalived.conf includes' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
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

run on=node-4 expect='v1\.30\.6\+k3s1' within=120 \
  note='Install the k3s binary' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
[ '/opt/k3s/vendor/k3s' -ef /usr/local/bin/k3s ] || install -D -m 0755 '/opt/k3s/vendor/k3s' /usr/local/bin/k3s
install -d -m 0755 /etc/rancher/k3s
/usr/local/bin/k3s --version
COMMAND

run on=workstation expect='SELinux is prepared' within=60 \
  note='The SELinux policy of k3s is installed on node-4, if node-1 has it' <<'COMMAND'
set -euo pipefail
policy=/usr/share/selinux/packages/k3s.pp
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 "ls $policy 2>/dev/null || true" </dev/null)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "ls $policy 2>/dev/null || if [ \"\$(PATH=\$PATH:/usr/sbin:/sbin getenforce 2>/dev/null || echo Disabled)\" = Disabled ]; then echo 'SELinux is off'; fi" </dev/null)
if [ -n "$theirs" ] && [ -z "$ours" ]; then
  echo 'missing: the package k3s-selinux, which node-1 has; install it on node-4, and run this step again' >&2
  exit 1
fi
echo 'SELinux is prepared as on node-1'
COMMAND

run on=node-4 within=1800 \
  note='Load the images' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
install -d -m 0755 /var/lib/rancher/k3s/agent/images
install -m 0644 '/opt/k3s/vendor/k3s-airgap-images-amd64.tar.zst' /var/lib/rancher/k3s/agent/images/
COMMAND

run on=workstation within=120 \
  note='Copy the registry configuration of node-1 without showing it: it may contain passwords' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 "sh -c 'if [ -e /etc/rancher/k3s/registries.yaml ]; then cat /etc/rancher/k3s/registries.yaml; fi'" </dev/null |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 "sh -c 'umask 077; cat > /etc/rancher/k3s/registries.replank-new'"
COMMAND

run on=node-4 expect='images come from' within=120 \
  note='Use it, unless this machine already has its own registry configuration' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
new=/etc/rancher/k3s/registries.replank-new
if [ -s /etc/rancher/k3s/registries.yaml ] || [ ! -s "$new" ]; then rm -f "$new"; else install -d "$(dirname /etc/rancher/k3s/registries.yaml)"; mv -f "$new" /etc/rancher/k3s/registries.yaml; fi
if [ -s /etc/rancher/k3s/registries.yaml ]; then
  for file in $(awk '$1 ~ /^"?(ca|cert|key)_file"?:$/ { gsub(/["\047]/, "", $2); print $2 }' /etc/rancher/k3s/registries.yaml); do
    test -s "$file" || { echo "missing: $file, which /etc/rancher/k3s/registries.yaml names; bring it from node-1" >&2; exit 1; }
  done
fi
echo 'images come from where the others get them'
COMMAND

verify on=node-4 expect='node-4 is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'node-4' | awk '$1 == "192.168.40.14" { found = 1 } END { exit !found }'
echo 'node-4 is 192.168.40.14'
COMMAND

verify on=workstation expect='both run etcd' within=120 every=5 \
  note='The version is the same as the cluster'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 '/usr/local/bin/etcd --version' </dev/null | sed -n 1p)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 '/usr/local/bin/etcd --version' </dev/null | sed -n 1p)
[ "$theirs" = "$ours" ] || { echo "node-1 has $theirs, node-4 has $ours" >&2; exit 1; }
version=${ours##* }
[ "$(printf '%s\n' 3.4.0 "$version" | sort -V | sed -n 1p)" = 3.4.0 ] || { echo "etcd $version is too old: 3.4.0 is needed" >&2; exit 1; }
echo "both run etcd $version"
COMMAND

verify on=workstation expect='^v1\.30\.6\+k3s1$' within=60 every=5 \
  note='The cluster runs the same release' <<'COMMAND'
set -euo pipefail
kubectl --server=https://192.168.40.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=VERSION:.status.nodeInfo.kubeletVersion | sort -u
COMMAND

rollback on=node-4 within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
awk '/^# replank edge: begin$/ { skip = 1 } !skip { print } /^# replank edge: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

rollback on=node-4 expect='is there again' within=120 \
  note='Restore the programs that were replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
for program in /usr/local/bin/etcd /usr/local/bin/etcdctl; do
  kept="/var/backups/replank/replace-node-3/${program##*/}.before"
  if [ ! -e "$kept" ]; then continue; fi
  install -m 0755 "$kept" "$program.replank-new"
  mv -f "$program.replank-new" "$program"
  mv -f "$kept" "$kept".brought-back
done
echo 'what was there before is there again'
COMMAND

rollback on=node-4 expect='as before|nothing to bring back' within=120 \
  note='Restore the previous configuration of keepalived' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
archive=/var/backups/replank/replace-node-3/10-prepare.node-4.keepalived.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step wrote nothing for keepalived'; exit 0; fi
tar -C / -xzf "$archive"
mv -f "$archive" "$archive".brought-back
echo 'the files of keepalived are as before'
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on node-4 and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
trouble '`an older installation is here`' 'Make sure that nothing on node-4 is still needed. Then declare `leftovers: remove` for it and compile the plan again: the new plan removes the older installation of k3s, and nothing else.'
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
