#!/usr/bin/env bash
# Made by replank 0.2.0 for step 20-back-up/control-plane.
# Caused by line 43, column 3 of the spec: /spec/source. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 20-back-up/control-plane` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-node-3

commands() {
title 'Back up the token and the certificates of k3s'
reach node-1 root@192.168.40.11 22

precondition on=workstation expect='k3s runs as the spec says' within=60 \
  note='node-1 runs with exactly the settings in the spec' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 'bash -s -- k3s node-1 192.168.40.11' < steps/20-back-up/control-plane/compare-settings.sh
COMMAND

precondition on=workstation expect='k3s runs as the spec says' within=60 \
  note='node-2 runs with exactly the settings in the spec' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.12 'bash -s -- k3s node-2 192.168.40.12' < steps/20-back-up/control-plane/compare-settings.sh
COMMAND

precondition on=workstation expect='k3s runs as the spec says' within=60 \
  note='node-3, which will be removed: the settings that other machines take over match the spec' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.13 'bash -s -- k3s node-3 192.168.40.13 leaves' < steps/20-back-up/control-plane/compare-settings.sh
COMMAND

precondition on=workstation expect='all 2 agents run as the spec says' within=1800 \
  note='The agents that stay join at an address that stays valid (8 at a time)' <<'COMMAND'
set -euo pipefail
one() {
  name=$1 address=$2
  shift 2
  sudo='sudo -n '
  case "$*" in *' root@'*) sudo= ;; esac
  said=$("$@" "${sudo}bash -s -- k3s-agent $name $address joins" < 'steps/20-back-up/control-plane/compare-settings.sh' 2>&1) || { printf '%s: %s\n' "$name" "$said" >&2; return 1; }
}
export -f one
list='steps/20-back-up/control-plane/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") agents run as the spec says"
COMMAND

precondition on=node-1 expect='the token is there' within=120 \
  note='The server token is where k3s keeps it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.11' | grep -q . || { echo 'stop: this machine is not node-1 (192.168.40.11)' >&2; exit 1; }
test -s /var/lib/rancher/k3s/server/token
echo 'the token is there'
COMMAND

run on=workstation within=300 \
  note='Copy the token, the certificates and the configuration to the workstation' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 "tar -C / -czf - var/lib/rancher/k3s/server/token var/lib/rancher/k3s/server/tls var/lib/rancher/k3s/server/cred etc/systemd/system/k3s.service etc/systemd/system/k3s.service.env \$(cd / && ls -d etc/rancher 2>/dev/null)" </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/node-1.tar.gz.part"
mv "${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/node-1.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/node-1.tar.gz"
COMMAND

verify on=workstation expect=server/token within=120 \
  note='The backup contains the token' <<'COMMAND'
set -euo pipefail
tar -tzf "${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/node-1.tar.gz" | grep -x var/lib/rancher/k3s/server/token
COMMAND

rollback on=workstation within=120 \
  note='Nothing in the cluster was changed; the backup may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND

trouble '`k3s runs with this, and the spec does not say so`: an option is missing in the spec' 'All servers must run with the same options, including those that join. Add the option to `serverConfig`, or to `machineConfig` if it belongs to one machine. Compile the plan again, and start with the new plan. Proxy settings and other environment variables belong in /etc/default/k3s, which the unit reads and the install script does not change. With an external datastore, k3s itself does not check any of this.'
trouble 'A path is missing' 'k3s on node-1 was not installed by its install script, or keeps its data elsewhere. Find the token before you continue: without it, no server can join.'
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
