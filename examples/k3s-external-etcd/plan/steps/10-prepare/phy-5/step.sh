#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/phy-5.
# Caused by line 60, column 22 of the spec: /spec/target/workers/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/phy-5` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=uecm-tier-1

commands() {
title 'Prepare phy-5 and remove its older installation'
asks This step cannot be rolled back whole. 'The older installation on phy-5 is removed with its data, and cannot be brought back.'
reach phy-5 root@10.20.0.25 2222
reach vm-1 root@10.20.0.11 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=phy-5 expect='this is phy-5' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
echo 'this is phy-5'
COMMAND

precondition on=vm-1 expect='no member' within=120 every=5 \
  note='phy-5 is not an etcd member' <<'COMMAND'
set -euo pipefail
members=$(env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.11:2379,http://10.20.0.12:2379,http://10.20.0.13:2379' member list)
case $members in
  *[\ =]'http://10.20.0.25:2380'[\ ,]*) echo 'phy-5 is a member of this cluster: nothing may be put aside there' >&2; exit 1 ;;
esac
echo 'no member'
COMMAND

precondition on=vm-1 expect='the cluster runs' within=120 \
  note='The etcd program that will be copied is the one that the cluster runs' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.11' | grep -q . || { echo 'stop: this machine is not vm-1 (10.20.0.11)' >&2; exit 1; }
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
  note='No other service on phy-5 uses the program that will be replaced' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.11 'sha256sum /usr/local/bin/etcd' </dev/null | cut -d ' ' -f 1)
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
users=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 'bash -s' <<< "theirs=$theirs"$'\n'"$there")
if [ -n "$users" ]; then
  printf '/usr/local/bin/etcd of phy-5 would be replaced by another release, and these would start with it next time; give them a program of their own first:\n%s\n' "$users" >&2
  exit 1
fi
echo 'no other service runs it'
COMMAND

precondition on=workstation expect='nodes called phy-5: 0' within=60 every=5 \
  note='The cluster has no node with this name or address' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.20.0.11:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'phy-5' <<< "$nodes" || true)
same=$(kubectl --server=https://10.20.0.11:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='10.20.0.25' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
if [ -n "$same" ]; then echo "10.20.0.25 is a node of the cluster already, called $same" >&2; exit 1; fi
echo "nodes called phy-5: $found"
[ "$found" = 0 ]
COMMAND

precondition on=phy-5 expect='everything to install is there' within=120 \
  note='The files to install are present' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
for file in '/opt/k3s/vendor/k3s' '/opt/k3s/vendor/install-k3s.sh' '/opt/k3s/vendor/k3s-airgap-images-amd64.tar' '/opt/k3s/image/k3s-ecology-customized-airgap-images.tar' '/opt/k3s/image/k3s-ecology-vendor-airgap-images.tar'; do
  test -s "$file" || { echo "missing: $file" >&2; exit 1; }
done
bash -n '/opt/k3s/vendor/install-k3s.sh'
routes=$(ip -6 route show default || true; ip -4 route show default)
[ -n "$routes" ] || { echo 'k3s needs a default route' >&2; exit 1; }
echo 'everything to install is there'
COMMAND

precondition on=phy-5 expect='[0-9]' within=120 \
  note='Docker is running' <<'COMMAND'
set -euo pipefail
docker info --format '{{.ServerVersion}}'
COMMAND

precondition on=phy-5 expect='k3s alone is hit' within=60 \
  note='Removing the older k3s affects no other service on the machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
for unit in /etc/systemd/system/k3s*.service; do
  other=${unit##*/}
  case $other in k3s.service | k3s-agent.service) continue ;; esac
  if [ -e "$unit" ] && systemctl is-active --quiet "$other"; then
    echo "k3s-killall.sh would stop $other as well: stop it, or give it a name that does not begin with k3s" >&2
    exit 1
  fi
done
others=$(ps -eo args= | awk '/^[^ ]*containerd-shim/ && !/\/run\/k3s\// && !/-namespace moby/')
[ -z "$others" ] || { printf 'k3s-killall.sh would take the network away from containers that are not of k3s; stop or move them first:\n%s\n' "$others" >&2; exit 1; }
if grep -qsE '^ *do_unmount.*(/var/lib/rancher/k3s|K3S_DATA_DIR)' /usr/local/bin/k3s-killall.sh; then
  while read -r device disk _; do
    case $device in /dev/*) ;; *) continue ;; esac
    case $disk in /var/lib/rancher/k3s | /var/lib/rancher/k3s/*) ;; *) continue ;; esac
    if [ -e "/etc/systemd/system/$(systemd-escape -p --suffix=mount "$disk")" ] || awk -v disk="$disk" '$2 == disk { found = 1 } END { exit !found }' /etc/fstab; then continue; fi
    echo "k3s-killall.sh would unmount $disk, and nothing says how to mount it again: write it into /etc/fstab" >&2
    exit 1
  done < /proc/self/mounts
fi
case $(readlink -f '/mnt/disks/etcd' || true) in
  /var/lib/rancher/k3s/*) echo '/mnt/disks/etcd lies below /var/lib/rancher/k3s, which goes with k3s: move the data of etcd first' >&2; exit 1 ;;
esac
echo 'k3s alone is hit'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to phy-5' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 2222 'steps/10-prepare/phy-5/hosts' 'root@10.20.0.25:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=phy-5 within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
awk '/^# replank uecm: begin$/ { skip = 1 } !skip { print } /^# replank uecm: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=phy-5 within=120 \
  note='Stop and disable an old etcd; its data is renamed, not deleted' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
kept=/var/backups/replank/uecm-tier-1
install -d -m 0700 "$kept"
if systemctl cat etcd >/dev/null 2>&1; then
  unit=$(systemctl show -p FragmentPath etcd | cut -d = -f 2-)
  systemctl disable --now etcd || systemctl stop etcd
  mv --backup=numbered "$unit" "$kept/etcd.service.before-replank"
fi
for folder in /etc /run /usr/local/lib /usr/lib /lib; do
  if [ -d "$folder/systemd/system/etcd.service.d" ]; then
    mv -T --backup=numbered "$folder/systemd/system/etcd.service.d" "$kept/etcd.service.d.before-replank"
  fi
done
systemctl daemon-reload
while IFS= read -r open; do
  path=$(readlink "$open" || true)
  if [ "$open" -ef "/mnt/disks/etcd/member/${path##*/member/}" ]; then
    echo "another process keeps its data in /mnt/disks/etcd, and nothing is touched there: $(tr '\0' ' ' < "/proc/$(cut -d / -f 3 <<< "$open")/cmdline" | cut -c 1-200)" >&2
    exit 1
  fi
done <<< "$(find /proc/[0-9]*/fd \( -lname '*/member/wal/*' -o -lname '*/member/snap/db' \) 2>/dev/null || true)"
if [ -e '/mnt/disks/etcd/member' ]; then
  # It may be large, and stays on its own disk.
  mv -T '/mnt/disks/etcd/member' "/mnt/disks/etcd/member.$(date -u +%Y%m%dT%H%M%SZ).before-replank"
fi
COMMAND

run on=workstation within=300 \
  note='Copy the cluster'\''s own etcd and etcdctl' <<'COMMAND'
set -euo pipefail
for program in /usr/local/bin/etcd /usr/local/bin/etcdctl; do
  theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.11 "sha256sum $program" </dev/null | cut -d ' ' -f 1)
  ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 "sha256sum $program 2>/dev/null || true" </dev/null | cut -d ' ' -f 1)
  if [ "$theirs" = "$ours" ]; then continue; fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.11 "cat $program" </dev/null | ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 "sh -c 'umask 022 && mkdir -p /usr/local/bin && cat > $program.replank-new'"
  copied=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 "sha256sum $program.replank-new" </dev/null | cut -d ' ' -f 1)
  [ "$theirs" = "$copied" ] || { echo "$program arrived broken" >&2; exit 1; }
  if [ -n "$ours" ]; then
    kept="/var/backups/replank/uecm-tier-1/${program##*/}.before"
    ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 "sh -c 'test -e $kept || { install -D -m 0755 $program $kept.part && mv $kept.part $kept; }'" </dev/null
  fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 "sh -c 'chmod 0755 $program.replank-new && mv -f $program.replank-new $program'" </dev/null
done
COMMAND

run on=phy-5 within=900 \
  note='Remove the older k3s and its containers; other containers stay' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
# Whatever was laid ready there was somebody's work.
install -d -m 0700 /var/backups/replank/uecm-tier-1
kept=/var/backups/replank/uecm-tier-1/10-prepare.phy-5.etc-rancher.tar.gz
if [ -d /etc/rancher ] && [ ! -e "$kept" ]; then (umask 077; tar -C /etc/ -czf "$kept.part" rancher; mv "$kept.part" "$kept"); fi
for script in /usr/local/bin/k3s-uninstall.sh /usr/local/bin/k3s-agent-uninstall.sh; do
  if [ -x "$script" ]; then "$script"; fi
done
for disk in $(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2>/dev/null || true); do
  if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi
done
for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do
  if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi
done
if [ -d /var/lib/rancher/k3s ]; then find /var/lib/rancher/k3s/ -xdev -depth -mindepth 1 \( ! -type d -o -empty \) -delete; fi
# The older one may have run its containers with docker, whatever the new one does.
if docker info > /dev/null 2>&1; then docker ps -aq --filter name=^k8s_ | xargs -r docker rm -f; fi
rm -rf -- /etc/rancher/k3s
COMMAND

run on=phy-5 expect='v1\.24\.17\+k3s1' within=120 \
  note='Install the k3s binary' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
[ '/opt/k3s/vendor/k3s' -ef /usr/local/bin/k3s ] || install -D -m 0755 '/opt/k3s/vendor/k3s' /usr/local/bin/k3s
install -d -m 0755 /etc/rancher/k3s
/usr/local/bin/k3s --version
COMMAND

run on=workstation expect='SELinux is prepared' within=60 \
  note='The SELinux policy of k3s is installed on phy-5, if vm-1 has it' <<'COMMAND'
set -euo pipefail
policy=/usr/share/selinux/packages/k3s.pp
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.11 "ls $policy 2>/dev/null || true" </dev/null)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 "ls $policy 2>/dev/null || if [ \"\$(PATH=\$PATH:/usr/sbin:/sbin getenforce 2>/dev/null || echo Disabled)\" = Disabled ]; then echo 'SELinux is off'; fi" </dev/null)
if [ -n "$theirs" ] && [ -z "$ours" ]; then
  echo 'missing: the package k3s-selinux, which vm-1 has, and which goes with an older k3s; install it on phy-5, and run this step again' >&2
  exit 1
fi
echo 'SELinux is prepared as on vm-1'
COMMAND

run on=phy-5 within=1800 \
  note='Load the images' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
# With docker the directory agent/images is not read: images must be in docker itself.
docker load -i '/opt/k3s/vendor/k3s-airgap-images-amd64.tar'
docker load -i '/opt/k3s/image/k3s-ecology-customized-airgap-images.tar'
docker load -i '/opt/k3s/image/k3s-ecology-vendor-airgap-images.tar'
COMMAND

verify on=phy-5 expect='phy-5 is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'phy-5' | awk '$1 == "10.20.0.25" { found = 1 } END { exit !found }'
echo 'phy-5 is 10.20.0.25'
COMMAND

verify on=phy-5 expect='room for etcd' within=120 \
  note='The ports of etcd are free' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
for port in 2379 2380; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  if [ -n "$taken" ]; then echo "port $port is taken by what is no older etcd.service: $taken" >&2; exit 1; fi
done
echo 'room for etcd'
COMMAND

verify on=workstation expect='both run etcd' within=120 every=5 \
  note='The version is the same as the cluster'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.11 '/usr/local/bin/etcd --version' </dev/null | sed -n 1p)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 '/usr/local/bin/etcd --version' </dev/null | sed -n 1p)
[ "$theirs" = "$ours" ] || { echo "vm-1 has $theirs, phy-5 has $ours" >&2; exit 1; }
version=${ours##* }
[ "$(printf '%s\n' 3.4.0 "$version" | sort -V | sed -n 1p)" = 3.4.0 ] || { echo "etcd $version is too old: 3.4.0 is needed" >&2; exit 1; }
echo "both run etcd $version"
COMMAND

verify on=workstation expect='^v1\.24\.17\+k3s1$' within=60 every=5 \
  note='The cluster runs the same release' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.20.0.11:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=VERSION:.status.nodeInfo.kubeletVersion | sort -u
COMMAND

rollback on=phy-5 within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
awk '/^# replank uecm: begin$/ { skip = 1 } !skip { print } /^# replank uecm: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

rollback on=phy-5 expect='is there again' within=120 \
  note='Restore the programs that were replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
for program in /usr/local/bin/etcd /usr/local/bin/etcdctl; do
  kept="/var/backups/replank/uecm-tier-1/${program##*/}.before"
  if [ ! -e "$kept" ]; then continue; fi
  install -m 0755 "$kept" "$program.replank-new"
  mv -f "$program.replank-new" "$program"
  mv -f "$kept" "$kept".brought-back
done
echo 'what was there before is there again'
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on phy-5 and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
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
