#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/master-3.
# Caused by line 81, column 40 of the spec: /spec/target/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/master-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Prepare master-3'
reach master-3 root@10.200.20.103 22
reach oldmaster-1 root@10.200.20.11 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=master-3 expect='this is master-3' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
echo 'this is master-3'
COMMAND

precondition on=oldmaster-1 expect='no member' within=120 every=5 \
  note='master-3 is not an etcd member' <<'COMMAND'
set -euo pipefail
members=$(env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.200.20.11:2379,http://10.200.20.12:2379,http://10.200.20.13:2379' member list)
case $members in
  *[\ =]'http://10.200.20.103:2380'[\ ,]*) echo 'master-3 is a member of this cluster: nothing may be put aside there' >&2; exit 1 ;;
esac
echo 'no member'
COMMAND

precondition on=master-3 expect='room for etcd' within=120 \
  note='No etcd runs here, and the data directory is empty' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
if systemctl is-active --quiet etcd; then echo 'an etcd runs here already; declare "leftovers: remove" for master-3 if it is not needed any more' >&2; exit 1; fi
for port in 2379 2380; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  if [ -n "$taken" ]; then echo "port $port is taken: $taken" >&2; exit 1; fi
done
described=$(ls -d /etc/systemd/system/etcd.service {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/etcd.service.d/*.conf 2>/dev/null || true)
if [ -n "$described" ]; then printf 'an etcd that does not run is described here, and the new unit would replace it or be changed by it; declare "leftovers: remove" for master-3 if it is not needed any more:\n%s\n' "$described" >&2; exit 1; fi
found=$(find '/var/lib/etcd' -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank' 2>/dev/null || true)
if [ -n "$found" ]; then echo "old data lies in /var/lib/etcd: $found" >&2; exit 1; fi
echo 'room for etcd'
COMMAND

precondition on=oldmaster-1 expect='the cluster runs' within=120 \
  note='The etcd program that will be copied is the one that the cluster runs' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.11' | grep -q . || { echo 'stop: this machine is not oldmaster-1 (10.200.20.11)' >&2; exit 1; }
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
  note='No other service on master-3 uses the program that will be replaced' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11 'sha256sum /usr/local/bin/etcd' </dev/null | cut -d ' ' -f 1)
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
users=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 'bash -s' <<< "theirs=$theirs"$'\n'"$there")
if [ -n "$users" ]; then
  printf '/usr/local/bin/etcd of master-3 would be replaced by another release, and these would start with it next time; give them a program of their own first:\n%s\n' "$users" >&2
  exit 1
fi
echo 'no other service runs it'
COMMAND

precondition on=master-3 expect='keepalived .* on eth0' within=120 \
  note='keepalived is installed, recent enough and not in use, and the interface exists' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
version=$(keepalived --version 2>&1 | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 's/^v//p;q')
[ "$(printf '%s\n' 2.0.10 "$version" | sort -V | sed -n 1p)" = 2.0.10 ] || { echo "keepalived $version is too old: 2.0.10 is needed" >&2; exit 1; }
conf=/etc/keepalived/keepalived.conf
# What a package brings and nobody uses is no obstacle, nor what this run has written.
if [ -s "$conf" ] && ! { grep -qs '^# Made by replank .* for step .*\.$' "$conf" && [ ! /var/backups/replank/relocate-masters/run -nt "$conf" ]; }; then
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then echo 'another keepalived runs here; stop it, or give this role to another machine' >&2; exit 1; fi
  if systemctl is-enabled --quiet keepalived; then echo "keepalived starts with this machine and reads $conf, which is not the plan's: disable it if nobody needs it, or give this role to another machine" >&2; exit 1; fi
fi
ip -o addr show dev 'eth0' to '10.200.20.103' | grep -q . || { echo '10.200.20.103 is not on eth0' >&2; exit 1; }
command -v curl >/dev/null || { echo 'curl is needed by the health check' >&2; exit 1; }
echo "keepalived $version on eth0"
COMMAND

precondition on=master-3 expect='nginx can pass connections on' within=60 \
  note='nginx has its stream module, and the port is free' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
command -v nginx > /dev/null || { echo 'nginx is needed here' >&2; exit 1; }
nginx -V 2>&1 | grep -q -e '--with-stream' || { echo 'this nginx has no stream module' >&2; exit 1; }
# What this run has put there is no obstacle when the step is done again.
if ! { grep -qs '^# Made by replank .* for step .*\.$' /etc/nginx/nginx.conf && [ ! /var/backups/replank/relocate-masters/run -nt /etc/nginx/nginx.conf ]; }; then
  # One that neither runs nor starts with the machine serves nobody; its configuration is kept.
  if systemctl is-active --quiet nginx || systemctl is-enabled --quiet nginx; then
    configured=$(nginx -T 2>/dev/null) || { echo 'nginx cannot read its own configuration: see nginx -t' >&2; exit 1; }
    [ "${configured%%$'\n'*}" = '# configuration file /etc/nginx/nginx.conf:' ] || { echo 'nginx does not begin with /etc/nginx/nginx.conf: name its file under loadBalancer' >&2; exit 1; }
    served=$(awk -v ends=';' '
      function flush() { if (pending != "") print path pending; pending = "" }
      function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
      {
        for (i = 1; i <= length($0); i++) {
          c = substr($0, i, 1)
          if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
          if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
          if (c == "\"" || c == "\047" && ends == ";") quote = c
          else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
          else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
          else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
          else if (c == ends) { take(); flush() }
          else text = text c
        }
        if (ends == ";") text = text " "; else { quote = ""; take() }
      }
      END { take(); flush() }' <<< "$configured" | awk -F '\t' -v port='none' '
      function first(text) { sub(/ .*/, "", text); return text }
      function rest(text) { return sub(/^[^ ]* /, "", text) ? text : "" }
      { inside = 0; for (i = 1; i < NF; i++) if ($i == "server" || first($i) == "upstream") inside = i }
      !inside { if ($NF == "" && first($1) == "location") print $1; next }
      $NF == "" && inside == NF - 1 { count++; block[count] = $inside; next }
      $inside != "server" { next }
      { name = $NF == "" ? first($(NF - 1)) : first($NF); value = rest($NF) }
      name == "listen" {
        at[count] = at[count] " " value; place = first(value); sub(/^.*:/, "", place)
        if (place != port || value ~ / (ssl|udp|proxy_protocol)( |$)/) more[count] = 1
        if (place != 80) made[count] = 1
        next
      }
      name == "proxy_pass" { to[count] = value; made[count] = 1; next }
      name == "root" { folder[count] = folder[count] "\npage " value }
      name == "server_name" { at[count] = at[count] ", " value }
      name !~ /^(proxy_(connect_timeout|timeout|buffer_size|socket_keepalive|next_upstream.*)|tcp_nodelay|access_log|error_log|preread_.*)$/ { more[count] = 1; if (with[count] == "") with[count] = " with " ($NF == "" ? $(NF - 1) : $NF) }
      name !~ /^(server_name|root|index|include|error_page|location|try_files|internal|charset|access_log|error_log)$/ { made[count] = 1 }
      END {
        for (i = 1; i <= count; i++) if (block[i] == "server") {
          if (!more[i] && to[i] != "" && (api == "" || api == to[i])) { api = to[i]; print "api" }
          else if (!made[i] && folder[i] != "") print substr(folder[i], 2)
          else print "server at" at[i] (to[i] == "" ? "" : ", which routes to " to[i] with[i])
        }
        for (i = 1; i <= count; i++) if (block[i] != "server" && block[i] != "upstream " api) print block[i]
      }')
    others=$(grep -vE '^(api$|page )' <<< "$served" || true)
    while read -r file; do
      rpm -qf "$file" > /dev/null 2>&1 || dpkg -S "$file" > /dev/null 2>&1 || { others="$others${others:+$'\n'}page $file"; break; }
    done < <(sed -n 's/^page //p' <<< "$served" | sort -u | xargs -r -I FOLDER find FOLDER ! -type d ! -name index.nginx-debian.html 2>/dev/null)
    if [ -n "$others" ]; then
      printf '%s has more than the API, which the plan would take away:\n%s\n' 'nginx' "$others" >&2
      exit 1
    fi
  fi
  taken=$(ss -ltnp "sport = :443" | sed 1d)
  [ -z "$taken" ] || { echo "port 443 is taken: $taken" >&2; exit 1; }
fi
echo 'nginx can pass connections on'
COMMAND

precondition on=master-3 expect='it can be a control plane' within=60 \
  note='kubeadm has the cluster'\''s release, the ports are free, and all files that the API server needs are there' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
[ "$(kubeadm version -o short)" = v1.27.16 ] || { echo "kubeadm is $(kubeadm version -o short), the cluster runs v1.27.16" >&2; exit 1; }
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

precondition on=master-3 expect='the file systems come back' within=60 \
  note='All mounted file systems are mounted again after a reboot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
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

run on=workstation within=120 \
  note='Copy hosts to master-3' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/master-3/hosts' 'root@10.200.20.103:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=master-3 within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
awk '/^# replank test: begin$/ { skip = 1 } !skip { print } /^# replank test: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=workstation within=300 \
  note='Copy the cluster'\''s own etcd and etcdctl' <<'COMMAND'
set -euo pipefail
for program in /usr/local/bin/etcd /usr/local/bin/etcdctl; do
  theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11 "sha256sum $program" </dev/null | cut -d ' ' -f 1)
  ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 "sha256sum $program 2>/dev/null || true" </dev/null | cut -d ' ' -f 1)
  if [ "$theirs" = "$ours" ]; then continue; fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11 "cat $program" </dev/null | ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 "sh -c 'umask 022 && mkdir -p /usr/local/bin && cat > $program.replank-new'"
  copied=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 "sha256sum $program.replank-new" </dev/null | cut -d ' ' -f 1)
  [ "$theirs" = "$copied" ] || { echo "$program arrived broken" >&2; exit 1; }
  if [ -n "$ours" ]; then
    kept="/var/backups/replank/relocate-masters/${program##*/}.before"
    ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 "sh -c 'test -e $kept || { install -D -m 0755 $program $kept.part && mv $kept.part $kept; }'" </dev/null
  fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 "sh -c 'chmod 0755 $program.replank-new && mv -f $program.replank-new $program'" </dev/null
done
COMMAND

run on=master-3 within=120 \
  note='Create the user that runs etcd, and check that it can read the keys' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
id -u etcd >/dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin etcd
COMMAND

run on=master-3 within=120 \
  note='Back up the previous configuration of keepalived, including its password' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
archive=/var/backups/replank/relocate-masters/10-prepare.master-3.keepalived.tar.gz
if [ ! -e "$archive" ]; then
  install -d -m 0700 /var/backups/replank/relocate-masters
  mkdir -p /etc/keepalived
  (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
  mv "$archive.part" "$archive"
fi
COMMAND

run on=workstation within=120 \
  note='Copy the VRRP password from a current candidate, unless this machine has one' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11 "sh -c 'test -s /etc/keepalived/vrrp-password && head -n 1 /etc/keepalived/vrrp-password || grep -h auth_pass /etc/keepalived/*.conf'" </dev/null |
  awk 'NF == 1 { print $1; exit } $1 == "auth_pass" { gsub(/"/, "", $2); print $2; exit }' |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 "sh -c 'mkdir -p /etc/keepalived; umask 077; if test -s /etc/keepalived/vrrp-password; then cat > /dev/null; else cat > /etc/keepalived/vrrp-password.replank-new && mv /etc/keepalived/vrrp-password.replank-new /etc/keepalived/vrrp-password; fi'"
COMMAND

run on=master-3 within=120 \
  note='Write the authentication block that keepalived.conf includes' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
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

run on=master-3 expect='the images are here' within=1800 \
  note='Pull the images of the control plane' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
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
    *etcd:*) continue ;;
  esac
  grep -qF "\"$image\"" <<< "$present" || { fetch "$image" || { echo "cannot be had here: $image" >&2; missing=1; }; }
done < <(kubeadm config images list --kubernetes-version v1.27.16 --image-repository registry.k8s.io)
[ "$missing" = 0 ] && echo 'the images are here'
COMMAND

verify on=master-3 expect='master-3 is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'master-3' | awk '$1 == "10.200.20.103" { found = 1 } END { exit !found }'
echo 'master-3 is 10.200.20.103'
COMMAND

verify on=workstation expect='both run etcd' within=120 every=5 \
  note='The version is the same as the cluster'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11 '/usr/local/bin/etcd --version' </dev/null | sed -n 1p)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 '/usr/local/bin/etcd --version' </dev/null | sed -n 1p)
[ "$theirs" = "$ours" ] || { echo "oldmaster-1 has $theirs, master-3 has $ours" >&2; exit 1; }
version=${ours##* }
[ "$(printf '%s\n' 3.4.0 "$version" | sort -V | sed -n 1p)" = 3.4.0 ] || { echo "etcd $version is too old: 3.4.0 is needed" >&2; exit 1; }
echo "both run etcd $version"
COMMAND

rollback on=master-3 within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
awk '/^# replank test: begin$/ { skip = 1 } !skip { print } /^# replank test: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

rollback on=master-3 expect='is there again' within=120 \
  note='Restore the programs that were replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
for program in /usr/local/bin/etcd /usr/local/bin/etcdctl; do
  kept="/var/backups/replank/relocate-masters/${program##*/}.before"
  if [ ! -e "$kept" ]; then continue; fi
  install -m 0755 "$kept" "$program.replank-new"
  mv -f "$program.replank-new" "$program"
  mv -f "$kept" "$kept".brought-back
done
echo 'what was there before is there again'
COMMAND

rollback on=master-3 expect='as before|nothing to bring back' within=120 \
  note='Restore the previous configuration of keepalived' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
archive=/var/backups/replank/relocate-masters/10-prepare.master-3.keepalived.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step wrote nothing for keepalived'; exit 0; fi
tar -C / -xzf "$archive"
mv -f "$archive" "$archive".brought-back
echo 'the files of keepalived are as before'
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on master-3 and check again.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
trouble 'nginx serves more than the API (`has more than the API`)' 'The plan replaces the whole configuration of nginx here. Set `configuration: included` under `loadBalancer`, or give this role to another machine, or remove the parts that are not needed and reload nginx.'
trouble 'This nginx has no stream module' 'Install it: `libnginx-mod-stream` on Debian and Ubuntu, `nginx-mod-stream` on Enterprise Linux.'
trouble 'A file is missing that the API server needs for etcd, or that the cluster'\''s configuration names (`missing: …`)' 'kubeadm uses the same paths on every control plane, but does not copy these files. Copy them from oldmaster-1 to the same paths on master-3, owned by root and with the same mode (`tar -cpf -` on oldmaster-1, `tar -xpf -` on master-3), and run this step again.'
trouble '/etc/fstab has a wrong line, or does not list a mounted file system' 'Write the line with the UUID of the file system (`findmnt -n -o UUID <mount point>`), run `mount -a`, and run this step again. A device name such as /dev/sdo1 may be another disk after the next boot.'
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
