#!/usr/bin/env bash
# Made by replank 0.2.0 for step 20-back-up/control-plane.
# Caused by line 53, column 3 of the spec: /spec/source. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 20-back-up/control-plane` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-control-1

commands() {
title 'Back up the certificates and manifests of the control planes'
reach control-1 root@10.40.0.11 22
reach control-2 root@10.40.0.12 22
reach control-3 root@10.40.0.13 22

precondition on=control-1 expect='the keys are there' within=60 \
  note='control-1 has all keys, and its CA certificate is valid for more than 30 days' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.11' | grep -q . || { echo 'stop: this machine is not control-1 (10.40.0.11)' >&2; exit 1; }
for file in ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key; do
  test -s "/etc/kubernetes/pki/$file" || { echo "missing: /etc/kubernetes/pki/$file" >&2; exit 1; }
done
left=$(( ( $(date -d "$(openssl x509 -in '/etc/kubernetes/pki/ca.crt' -noout -enddate | cut -d = -f 2-)" +%s) - $(date +%s) ) / 86400 ))
[ "$left" -gt 30 ] || { echo "the authority ends in $left days" >&2; exit 1; }
echo 'the keys are there'
COMMAND

precondition on=control-2 expect='the keys are there' within=60 \
  note='control-2 has all keys, and its CA certificate is valid for more than 30 days' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
for file in ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key; do
  test -s "/etc/kubernetes/pki/$file" || { echo "missing: /etc/kubernetes/pki/$file" >&2; exit 1; }
done
left=$(( ( $(date -d "$(openssl x509 -in '/etc/kubernetes/pki/ca.crt' -noout -enddate | cut -d = -f 2-)" +%s) - $(date +%s) ) / 86400 ))
[ "$left" -gt 30 ] || { echo "the authority ends in $left days" >&2; exit 1; }
echo 'the keys are there'
COMMAND

precondition on=control-3 expect='the keys are there' within=60 \
  note='control-3 has all keys, and its CA certificate is valid for more than 30 days' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.13' | grep -q . || { echo 'stop: this machine is not control-3 (10.40.0.13)' >&2; exit 1; }
for file in ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key; do
  test -s "/etc/kubernetes/pki/$file" || { echo "missing: /etc/kubernetes/pki/$file" >&2; exit 1; }
done
left=$(( ( $(date -d "$(openssl x509 -in '/etc/kubernetes/pki/ca.crt' -noout -enddate | cut -d = -f 2-)" +%s) - $(date +%s) ) / 86400 ))
[ "$left" -gt 30 ] || { echo "the authority ends in $left days" >&2; exit 1; }
echo 'the keys are there'
COMMAND

precondition on=workstation expect='the keys are the same everywhere' within=300 \
  note='All control planes have the same keys' <<'COMMAND'
set -euo pipefail
first=
while read -r name reach; do
  own=$($reach 'sha256sum /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key') || { echo "$name does not answer" >&2; exit 1; }
  [ "${first:=$own}" = "$own" ] || { echo "$name has other keys than the control planes before it: certificates and service accounts of one are nothing to the other" >&2; exit 1; }
done <<'MACHINES'
control-1 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.11
control-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12
control-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.13
MACHINES
echo 'the keys are the same everywhere'
COMMAND

run on=workstation within=300 \
  note='Back up /etc/kubernetes of control-1' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.11 'tar -C / -czf - etc/kubernetes' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-1.tar.gz.part"
mv "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-1.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-1.tar.gz"
COMMAND

run on=workstation within=300 \
  note='Back up /etc/kubernetes of control-2' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'tar -C / -czf - etc/kubernetes' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-2.tar.gz.part"
mv "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-2.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-2.tar.gz"
COMMAND

run on=workstation within=300 \
  note='Back up /etc/kubernetes of control-3' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.13 'tar -C / -czf - etc/kubernetes' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-3.tar.gz.part"
mv "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-3.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-3.tar.gz"
COMMAND

verify on=workstation expect='is whole' within=120 \
  note='The backup of control-1 can be read' <<'COMMAND'
set -euo pipefail
tar -tzf "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-1.tar.gz" > /dev/null
echo 'the copy of control-1 is whole'
COMMAND

verify on=workstation expect='is whole' within=120 \
  note='The backup of control-2 can be read' <<'COMMAND'
set -euo pipefail
tar -tzf "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-2.tar.gz" > /dev/null
echo 'the copy of control-2 is whole'
COMMAND

verify on=workstation expect='is whole' within=120 \
  note='The backup of control-3 can be read' <<'COMMAND'
set -euo pipefail
tar -tzf "${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1/control-3.tar.gz" > /dev/null
echo 'the copy of control-3 is whole'
COMMAND

rollback on=workstation within=120 \
  note='The cluster was not changed; the copies may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND

trouble 'A key is missing (`missing: …`)' 'The CA key is stored elsewhere. Copy it to every control plane for the duration of the migration: kubeadm signs the certificates of new control planes with it.'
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
