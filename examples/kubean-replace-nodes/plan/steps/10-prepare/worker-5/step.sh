#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/worker-5.
# Caused by line 48, column 35 of the spec: /spec/target/workers/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/worker-5` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-racks

commands() {
title 'Check worker-5'
reach worker-5 root@10.8.0.35 22

precondition on=worker-5 expect='this is worker-5' within=120 \
  note='It is the machine of the plan' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.35' | grep -q . || { echo 'stop: this machine is not worker-5 (10.8.0.35)' >&2; exit 1; }
echo 'this is worker-5'
COMMAND

run on=worker-5 expect='^host name' within=120 \
  note='Record the settings that kubespray will change when it joins; nothing is changed now' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.8.0.35' | grep -q . || { echo 'stop: this machine is not worker-5 (10.8.0.35)' >&2; exit 1; }
umask 077
mkdir -p /var/backups/replank/new-racks
note=/var/backups/replank/new-racks/before-kubespray
if [ ! -e "$note" ]; then
  { echo "host name $(hostname)"; for service in firewalld ufw; do echo "$service $(systemctl is-enabled "$service" 2>/dev/null || true)"; done; } > "$note.part"
  mv "$note.part" "$note"
fi
cat "$note"
COMMAND

verify on=workstation expect='nobody knows it' within=60 every=5 \
  note='The cluster has no node with its name or address' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-5' <<< "$nodes" || true)
[ "$found" = 0 ] || { echo 'a node of this name is there; one that is not ready counts as well' >&2; exit 1; }
same=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='10.8.0.35' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
[ -z "$same" ] || { echo "10.8.0.35 is a node already, called $same" >&2; exit 1; }
echo 'nobody knows it'
COMMAND

verify on=worker-5 expect='it runs' within=120 \
  note='It runs rocky-9' <<'COMMAND'
set -euo pipefail
is_system() {
  local wanted='9' version=${2,,}
  [ "$1" = 'rocky' ] && [ -n "$version" ] || return 1
  case $wanted in "$version" | "$version".* | "$version"-*) return 0 ;; esac
  case $version in "$wanted".*) return 0 ;; esac
  return 1
}
. /etc/os-release
is_system "${ID:-}" "${VERSION_ID:-}" || { echo "this is ${PRETTY_NAME:-another system}, and the spec says rocky-9" >&2; exit 1; }
echo 'it runs rocky-9'
COMMAND

verify on=worker-5 expect='nothing is in the way' within=120 \
  note='It has what kubespray needs, and no leftovers of another cluster' <<'COMMAND'
set -euo pipefail
command -v python3 || command -v python || ls /usr/libexec/platform-python
free=$(df -Pm /var/lib | awk 'NR == 2 { print $4 }')
[ "$free" -ge 20480 ] || { echo "$free MiB are free below /var/lib, and 20480 are needed" >&2; exit 1; }
remains=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml /var/lib/kubelet/pki /var/lib/etcd/member /etc/etcd.env /etc/rancher/k3s 2>/dev/null || true)
if [ -n "$remains" ]; then printf 'an older cluster has left this here:\n%s\n' "$remains" >&2; exit 1; fi
for port in 6443 10250 10257 10259 2379 2380; do
  taken=$(ss -ltn "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken" >&2; exit 1; }
done
if systemctl is-active --quiet nginx; then echo 'an nginx runs here as a service, and kubespray writes its own /etc/nginx/nginx.conf' >&2; exit 1; fi
echo 'nothing is in the way'
COMMAND

verify on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s clock' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.8.0.35 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

rollback on=workstation within=120 \
  note='Nothing was changed' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND

trouble 'nginx runs there as a service (`an nginx runs here as a service`)' 'kubespray installs a proxy on each worker, and its configuration replaces /etc/nginx/nginx.conf. Move that nginx to another machine.'
trouble 'Leftovers of another cluster are on it (`an older cluster has left this here`)' 'If etcd finds old data, it starts as a cluster of its own; a kubelet with an old configuration connects to the old cluster. Reinstall the machine, or delete what the message lists, and run this step again.'
trouble 'It runs another operating system than the spec says' 'The package source is chosen by operating system. Correct the spec and compile again, or install the operating system that the spec names.'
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
