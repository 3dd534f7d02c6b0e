#!/usr/bin/env bash
# Made by replank 0.2.0 for step 90-clean-up/vm-3.
# Caused by line 54, column 32 of the spec: /spec/source/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 90-clean-up/vm-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=uecm-tier-1

commands() {
title 'Clean up vm-3'
asks This step takes something away, and cannot be rolled back. 'What is deleted here is gone. vm-3 can join again only as a new machine.'
reach vm-3 root@10.20.0.13 22

precondition on=workstation expect='nodes called vm-3: 0' within=60 every=5 \
  note='The Node object is gone' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'vm-3' <<< "$nodes" || true)
echo "nodes called vm-3: $found"
[ "$found" = 0 ]
COMMAND

precondition on=vm-3 expect='k3s alone is hit' within=60 \
  note='Uninstalling k3s affects no other service on the machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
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

run on=vm-3 within=900 \
  note='Uninstall k3s and delete its data' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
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
rm -f -- '/etc/rancher/k3s/join-token'
docker ps -aq --filter name=^k8s_ | xargs -r docker rm -f
COMMAND

run on=workstation within=60 \
  note='Move kubeconfigs of this cluster from the home directories to the backups' <<'COMMAND'
set -euo pipefail
record="${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1"
if [ -n "$(ip -o addr show to '10.20.0.13' 2> /dev/null || true)" ]; then
  echo "vm-3 is the workstation: after the migration, delete ~/.kube/config, /var/backups/replank and $record, which hold keys of the cluster"
  exit 0
fi
authority=$(kubectl config view --raw --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}')
[ -n "$authority" ] || { echo 'the kubeconfig of the workstation has no CA certificate to compare them with'; exit 0; }
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.13 "bash -s -- $authority" <<'MOVE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
for file in /root/.kube/config /home/*/.kube/config; do
  if [ -L "$file" ] || ! grep -qsF -- "$1" "$file"; then continue; fi
  if [ "$(grep -c 'server:' "$file")" != 1 ]; then echo "$file stays, because it has other clusters too: remove this one from it"; continue; fi
  install -D -m 0600 "$file" "/var/backups/replank/uecm-tier-1/kubeconfigs$file"
  rm -f -- "$file"
  echo "moved: $file"
done
MOVE
COMMAND

run on=vm-3 within=120 \
  note='Remove the files that the plan and the old roles left' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
# Whose keepalived this is, its configuration says: it has the cluster's address, or serves somebody else. It is kept, and then deleted.
conf=/etc/keepalived/keepalived.conf
if grep -rqswF '10.20.0.100' /etc/keepalived; then
  if systemctl is-active --quiet keepalived; then echo 'keepalived still runs here' >&2; exit 1; fi
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then
    echo 'another keepalived runs here, and may read the files in /etc/keepalived: they stay'
  else
    archive=/var/backups/replank/uecm-tier-1/90-clean-up.vm-3.keepalived.tar.gz
    if [ ! -e "$archive" ]; then
      install -d -m 0700 /var/backups/replank/uecm-tier-1
      mkdir -p /etc/keepalived
      (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
      mv "$archive.part" "$archive"
    fi
    rm -f "$conf" /etc/keepalived/auth.conf /etc/keepalived/check_apiserver.sh
  fi
fi
if ! { systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; }; then rm -f -- '/etc/keepalived/vrrp-password'; fi
awk '/^# replank uecm: begin$/ { skip = 1 } !skip { print } /^# replank uecm: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

run on=workstation within=900 \
  note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' <<'COMMAND'
set -euo pipefail
record="${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1"
if [ -n "$(ip -o addr show to '10.20.0.13' 2> /dev/null || true)" ]; then
  echo "vm-3 is the workstation: after the migration, delete ~/.kube/config, /var/backups/replank and $record, which hold keys of the cluster"
  exit 0
fi
umask 077
mkdir -p "$record"
archive="$record/90-clean-up.vm-3.backups.tar.gz"
if [ ! -e "$archive" ]; then
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.13 "sh -c 'mkdir -p /var/backups/replank && tar -C /var/backups -czf - --exclude=*.db --exclude=*.db.part replank'" </dev/null > "$archive.part"
  tar -tzf "$archive.part" > /dev/null
  mv -f "$archive.part" "$archive"
fi
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.13 'rm -rf -- /var/backups/replank' </dev/null
echo "the backups of vm-3 are in $archive"
COMMAND

verify on=vm-3 expect='nothing of the cluster is left' within=120 \
  note='The ports of the cluster are free' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
for port in 10443 2379 2380; do
  if ss -ltn "sport = :$port" | sed 1d | grep -q .; then echo "something still listens on port $port" >&2; exit 1; fi
done
if systemctl is-enabled --quiet etcd 2>/dev/null; then echo 'etcd is still enabled' >&2; exit 1; fi
echo 'nothing of the cluster is left'
COMMAND

trouble 'vm-3 does not respond' 'Make sure that it is off and stays off. Wipe its disk before it is used again.'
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
