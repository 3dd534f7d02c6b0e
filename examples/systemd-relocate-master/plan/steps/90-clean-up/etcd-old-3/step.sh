#!/usr/bin/env bash
# Made by replank 0.2.0 for step 90-clean-up/etcd-old-3.
# Caused by line 73, column 36 of the spec: /spec/source/etcd/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 90-clean-up/etcd-old-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Clean up etcd-old-3'
asks This step takes something away, and cannot be rolled back. 'What is deleted here is gone. etcd-old-3 can join again only as a new machine.'
reach etcd-old-3 root@10.17.33.33 22

run on=etcd-old-3 within=120 \
  note='Remove the files that the plan and the old roles left' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
awk '/^# replank domeos: begin$/ { skip = 1 } !skip { print } /^# replank domeos: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

run on=workstation within=900 \
  note='Move the backups of all plans to the workstation, and delete the snapshots of etcd among them' <<'COMMAND'
set -euo pipefail
record="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master"
if [ -n "$(ip -o addr show to '10.17.33.33' 2> /dev/null || true)" ]; then
  echo "etcd-old-3 is the workstation: after the migration, delete ~/.kube/config, /var/backups/replank and $record, which hold keys of the cluster"
  exit 0
fi
umask 077
mkdir -p "$record"
archive="$record/90-clean-up.etcd-old-3.backups.tar.gz"
if [ ! -e "$archive" ]; then
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.33 "sh -c 'mkdir -p /var/backups/replank && tar -C /var/backups -czf - --exclude=*.db --exclude=*.db.part replank'" </dev/null > "$archive.part"
  tar -tzf "$archive.part" > /dev/null
  mv -f "$archive.part" "$archive"
fi
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.33 'rm -rf -- /var/backups/replank' </dev/null
echo "the backups of etcd-old-3 are in $archive"
COMMAND

verify on=etcd-old-3 expect='nothing of the cluster is left' within=120 \
  note='The ports of the cluster are free' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
for port in 8080 4012 4010; do
  if ss -ltn "sport = :$port" | sed 1d | grep -q .; then echo "something still listens on port $port" >&2; exit 1; fi
done
if systemctl is-enabled --quiet etcd 2>/dev/null; then echo 'etcd is still enabled' >&2; exit 1; fi
echo 'nothing of the cluster is left'
COMMAND

trouble 'etcd-old-3 does not respond' 'Make sure that it is off and stays off. Wipe its disk before it is used again.'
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
