#!/usr/bin/env bash
# Made by replank 0.2.0 for step 90-clean-up/worker-1.
# Caused by line 43, column 15 of the spec: /spec/source/workers/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 90-clean-up/worker-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-racks

commands() {
title 'Clean up worker-1'
asks This step takes something away, and cannot be rolled back. 'worker-1 can join again only as a new machine.'
reach worker-1 root@10.8.0.31 22

precondition on=workstation expect='nodes called worker-1: 0' within=60 every=5 \
  note='The Node object is gone' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-1' <<< "$nodes" || true)
echo "nodes called worker-1: $found"
[ "$found" = 0 ]
COMMAND

run on=worker-1 expect='nothing of a pod runs here' within=120 \
  note='Stop the services and processes that were left running' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.31' | grep -q . || { echo 'stop: this machine is not worker-1 (10.8.0.31)' >&2; exit 1; }
for service in kubelet etcd; do
  if systemctl cat "$service" >/dev/null 2>&1; then systemctl disable --now "$service"; fi
done
# Static pods whose kubelet was stopped run on, and nobody looks after them.
for process in /proc/[0-9]*; do
  if grep -qs kubepods "$process/cgroup"; then kill -9 "${process##*/}" 2>/dev/null || true; fi
done
# kubespray deletes the interfaces of flannel, Calico, Cilium and kube-router, and only if it has installed that plugin (roles/network_plugin).
for link in $(ip -o link show | awk -F '[:@] *' '$2 ~ /^(cni0|flannel[.]1|flannel-(v6[.]1|wg|wg-v6)|vxlan(-v6)?[.]calico|cilium_(host|vxlan)|weave|kube-(bridge|dummy-if|ipvs0))$/ { print $2 }'); do ip link delete "$link"; done
echo 'nothing of a pod runs here'
COMMAND

run on=workstation within=60 \
  note='Move kubeconfigs of this cluster from the home directories to the backups' <<'COMMAND'
set -euo pipefail
record="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks"
if [ -n "$(ip -o addr show to '10.8.0.31' 2> /dev/null || true)" ]; then
  echo "worker-1 is the workstation: after the migration, delete ~/.kube/config, /var/backups/replank and $record, which hold keys of the cluster"
  exit 0
fi
authority=$(kubectl config view --raw --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}')
[ -n "$authority" ] || { echo 'the kubeconfig of the workstation has no CA certificate to compare them with'; exit 0; }
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.31 "bash -s -- $authority" <<'MOVE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
ip -o addr show to '10.8.0.31' | grep -q . || { echo 'stop: this machine is not worker-1 (10.8.0.31)' >&2; exit 1; }
for file in /root/.kube/config /home/*/.kube/config; do
  if [ -L "$file" ] || ! grep -qsF -- "$1" "$file"; then continue; fi
  if [ "$(grep -c 'server:' "$file")" != 1 ]; then echo "$file stays, because it has other clusters too: remove this one from it"; continue; fi
  install -D -m 0600 "$file" "/var/backups/replank/new-racks/kubeconfigs$file"
  rm -f -- "$file"
  echo "moved: $file"
done
MOVE
COMMAND

run on=workstation within=900 \
  note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' <<'COMMAND'
set -euo pipefail
record="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks"
if [ -n "$(ip -o addr show to '10.8.0.31' 2> /dev/null || true)" ]; then
  echo "worker-1 is the workstation: after the migration, delete ~/.kube/config, /var/backups/replank and $record, which hold keys of the cluster"
  exit 0
fi
umask 077
mkdir -p "$record"
archive="$record/90-clean-up.worker-1.backups.tar.gz"
if [ ! -e "$archive" ]; then
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.31 "sh -c 'mkdir -p /var/backups/replank && tar -C /var/backups -czf - --exclude=*.db --exclude=*.db.part replank'" </dev/null > "$archive.part"
  tar -tzf "$archive.part" > /dev/null
  mv -f "$archive.part" "$archive"
fi
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.31 'rm -rf -- /var/backups/replank' </dev/null
echo "the backups of worker-1 are in $archive"
COMMAND

verify on=worker-1 expect='nothing of the cluster is left' within=60 every=5 \
  note='Nothing of the cluster is left on it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.31' | grep -q . || { echo 'stop: this machine is not worker-1 (10.8.0.31)' >&2; exit 1; }
remains=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml /var/lib/kubelet/pki /var/lib/etcd/member /etc/etcd.env /etc/rancher/k3s 2>/dev/null || true)
if [ -n "$remains" ]; then printf 'an older cluster has left this here:\n%s\n' "$remains" >&2; exit 1; fi
for port in 6443 10250 10257 10259 2379 2380; do
  taken=$(ss -ltn "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken" >&2; exit 1; }
done
if systemctl is-enabled --quiet kubelet 2>/dev/null; then echo 'the kubelet would start again' >&2; exit 1; fi
echo 'nothing of the cluster is left'
COMMAND

trouble 'Leftovers of the cluster were found (`an older cluster has left this here`)' 'kubespray has not wiped these. Make sure that the machine belongs to no cluster any more; then wipe its disk, or delete what the message lists.'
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
