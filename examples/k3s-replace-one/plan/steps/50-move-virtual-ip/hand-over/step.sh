#!/usr/bin/env bash
# Made by replank 0.2.0 for step 50-move-virtual-ip/hand-over.
# Caused by line 47, column 33 of the spec: /spec/source/virtualIp/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 50-move-virtual-ip/hand-over` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-node-3

commands() {
title 'Hand over the virtual IP 192.168.40.10'
asks 'This step takes something away. It can be rolled back until the next step begins.'
reach node-1 root@192.168.40.11 22
reach node-2 root@192.168.40.12 22
reach node-4 root@192.168.40.14 22
reach node-3 root@192.168.40.13 22

precondition on=node-1 expect='ready to take the address' within=60 every=5 \
  note='node-1 is ready to take the address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.11' | grep -q . || { echo 'stop: this machine is not node-1 (192.168.40.11)' >&2; exit 1; }
systemctl is-active --quiet keepalived
if grep -qs '^# Made by replank ' /etc/keepalived/check_apiserver.sh; then /etc/keepalived/check_apiserver.sh; fi
status=$(curl --globoff --silent --show-error --insecure --max-time 5 --output /dev/null --write-out '%{http_code}' https://127.0.0.1:6443/readyz)
# An API server that runs answers anonymous requests with 401.
case $status in 200 | 401) echo ok ;; *) echo "https://127.0.0.1:6443/readyz answers $status" >&2; exit 1 ;; esac > /dev/null
state=$(journalctl --no-pager -q -u keepalived -n 200 -o cat 2>/dev/null | grep -oE 'Entering [A-Z]+ STATE' | tail -n 1 || true)
case $state in *FAULT*) echo 'keepalived itself finds its check failing: see journalctl -u keepalived' >&2; exit 1 ;; esac
echo 'ready to take the address'
COMMAND

precondition on=node-2 expect='ready to take the address' within=60 every=5 \
  note='node-2 is ready to take the address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.12' | grep -q . || { echo 'stop: this machine is not node-2 (192.168.40.12)' >&2; exit 1; }
systemctl is-active --quiet keepalived
if grep -qs '^# Made by replank ' /etc/keepalived/check_apiserver.sh; then /etc/keepalived/check_apiserver.sh; fi
status=$(curl --globoff --silent --show-error --insecure --max-time 5 --output /dev/null --write-out '%{http_code}' https://127.0.0.1:6443/readyz)
# An API server that runs answers anonymous requests with 401.
case $status in 200 | 401) echo ok ;; *) echo "https://127.0.0.1:6443/readyz answers $status" >&2; exit 1 ;; esac > /dev/null
state=$(journalctl --no-pager -q -u keepalived -n 200 -o cat 2>/dev/null | grep -oE 'Entering [A-Z]+ STATE' | tail -n 1 || true)
case $state in *FAULT*) echo 'keepalived itself finds its check failing: see journalctl -u keepalived' >&2; exit 1 ;; esac
echo 'ready to take the address'
COMMAND

precondition on=node-4 expect='ready to take the address' within=60 every=5 \
  note='node-4 is ready to take the address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.14' | grep -q . || { echo 'stop: this machine is not node-4 (192.168.40.14)' >&2; exit 1; }
systemctl is-active --quiet keepalived
if grep -qs '^# Made by replank ' /etc/keepalived/check_apiserver.sh; then /etc/keepalived/check_apiserver.sh; fi
status=$(curl --globoff --silent --show-error --insecure --max-time 5 --output /dev/null --write-out '%{http_code}' https://127.0.0.1:6443/readyz)
# An API server that runs answers anonymous requests with 401.
case $status in 200 | 401) echo ok ;; *) echo "https://127.0.0.1:6443/readyz answers $status" >&2; exit 1 ;; esac > /dev/null
state=$(journalctl --no-pager -q -u keepalived -n 200 -o cat 2>/dev/null | grep -oE 'Entering [A-Z]+ STATE' | tail -n 1 || true)
case $state in *FAULT*) echo 'keepalived itself finds its check failing: see journalctl -u keepalived' >&2; exit 1 ;; esac
echo 'ready to take the address'
COMMAND

run on=workstation expect='held by: [a-z0-9.-]+$' within=120 \
  note='Record which machine holds the address, for the rollback' <<'COMMAND'
set -euo pipefail
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3"
holders=
while read -r name reach; do
  found=$($reach "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '192.168.40.10'") || { echo "$name does not answer" >&2; exit 1; }
  if [ -n "$found" ]; then holders="$holders $name"; fi
done <<'CANDIDATES'
node-1 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11
node-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.12
node-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.13
node-4 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14
CANDIDATES
file="${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/virtual-ip-holder"
# A second run must not forget who held it before the first. At an instant without a holder nothing is noted.
[ -s "$file" ] || [ "$(wc -w <<< "$holders")" = 1 ] || { echo "expected one holder of the address, found:$holders" >&2; exit 1; }
[ -s "$file" ] || printf '%s\n' "$holders" > "$file"
echo "held by:$(cat "$file")"
COMMAND

run on=node-3 expect='stops last|stopped as a backup' within=60 \
  note='node-3: stop keepalived, unless the machine holds the address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.13' | grep -q . || { echo 'stop: this machine is not node-3 (192.168.40.13)' >&2; exit 1; }
if ip -o addr show to '192.168.40.10' | grep -q .; then
  echo 'holds the address: stops last'
else
  systemctl disable --now keepalived
  echo 'stopped as a backup'
fi
COMMAND

run on=node-3 expect='keepalived is stopped' within=120 \
  note='node-3: if the machine holds the address, close its connections and release the address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.13' | grep -q . || { echo 'stop: this machine is not node-3 (192.168.40.13)' >&2; exit 1; }
if systemctl is-active --quiet keepalived; then
  systemctl stop k3s
  systemctl disable --now keepalived
fi
# Also where an earlier run was interrupted after the stop.
systemctl start --no-block k3s
echo 'keepalived is stopped'
COMMAND

verify on=workstation expect='^held by: (node-1|node-2|node-4)$' within=60 every=5 \
  note='Exactly one machine holds the address, and it is a candidate that stays' <<'COMMAND'
set -euo pipefail
holders=
while read -r name reach; do
  found=$($reach "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '192.168.40.10'") || { echo "$name does not answer" >&2; exit 1; }
  if [ -n "$found" ]; then holders="$holders $name"; fi
done <<'CANDIDATES'
node-1 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11
node-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.12
node-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.13
node-4 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14
CANDIDATES
echo "held by:$holders"
COMMAND

verify on=workstation expect='^ok' within=90 every=5 \
  note='The API responds at the virtual IP' <<'COMMAND'
set -euo pipefail
kubectl --server=https://192.168.40.10:6443 --request-timeout=20s get --raw=/readyz
COMMAND

verify on=node-3 expect='and is no candidate' within=180 every=5 \
  note='node-3 serves its own API again' <<'COMMAND'
set -euo pipefail
systemctl is-active --quiet k3s
if systemctl is-enabled --quiet keepalived; then exit 1; fi
echo 'serves, and is no candidate'
COMMAND

rollback on=workstation expect='those that stay have let go|which stays|nobody has to let go' within=120 \
  note='If a candidate that this step stopped held the address before: release it on the candidates that stay, on the holder last' <<'COMMAND'
set -euo pipefail
noted="${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/virtual-ip-holder"
if [ ! -e "$noted" ]; then echo 'the step stopped before it noted who holds the address: nobody has to let go'; exit 0; fi
before=$(tr -d ' ' < "$noted")
leaving=' node-3 '
case $leaving in
  *" $before "*) ;;
  *) echo "the address was on $before, which stays"; exit 0 ;;
esac
# Nobody lets go for somebody who does not answer.
while read -r name reach; do
  $reach true || { echo "$name does not answer" >&2; exit 1; }
done <<'CANDIDATES'
node-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.13
CANDIDATES
# As on the way there: connections end before the address goes. An old candidate that started first would take it from under them.
while read -r name reach; do
  $reach bash -s <<'THERE' || { echo "$name did not let go, or does not answer" >&2; exit 1; }
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
if ip -o addr show to '192.168.40.10' | grep -q .; then
  systemctl stop k3s
  systemctl stop keepalived
else
  systemctl stop keepalived
fi
# Also where an earlier run was interrupted after the stop, and the address is held here no more.
systemctl start --no-block k3s
THERE
done <<'CANDIDATES'
node-4 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 
node-2 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.12 
node-1 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 
CANDIDATES
echo 'those that stay have let go'
COMMAND

rollback on=workstation expect='the holder comes first' within=120 \
  note='Make the machine that held the address a candidate first: with `nopreempt`, the first one keeps it' <<'COMMAND'
set -euo pipefail
noted="${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/virtual-ip-holder"
before=
if [ -e "$noted" ]; then before=$(tr -d ' ' < "$noted"); fi
while read -r name reach; do
  if [ "$name" != "$before" ]; then continue; fi
  $reach bash -s <<'THERE' || { echo "$name is no candidate, or does not answer" >&2; exit 1; }
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
systemctl start keepalived
# Three advertisements and the skew.
for _ in $(seq 50); do
  if ip -o addr show to '192.168.40.10' | grep -q .; then break; fi
  sleep 0.2
done
THERE
done <<'CANDIDATES'
node-3 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.13 
CANDIDATES
echo 'the holder comes first'
COMMAND

rollback on=node-3 expect='^active$' within=120 \
  note='node-3: make it a candidate again' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.13' | grep -q . || { echo 'stop: this machine is not node-3 (192.168.40.13)' >&2; exit 1; }
if ! systemctl is-active --quiet keepalived; then
  systemctl start keepalived
  sleep 5
fi
systemctl enable keepalived
systemctl is-active keepalived
COMMAND

rollback on=workstation expect='all are candidates' within=120 \
  note='Start keepalived again on the candidates that stay' <<'COMMAND'
set -euo pipefail
while read -r name reach; do
  $reach bash -s <<'THERE' || { echo "$name is no candidate, or does not answer" >&2; exit 1; }
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
systemctl start keepalived
THERE
done <<'CANDIDATES'
node-1 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.11 
node-2 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.12 
node-4 ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.40.14 
CANDIDATES
# When the step is done again, somebody else may hold it.
noted="${REPLANK_RECORD:-$HOME/replank-backups}/replace-node-3/virtual-ip-holder"
if [ -e "$noted" ]; then mv -f "$noted" "$noted".brought-back; fi
echo 'all are candidates'
COMMAND

trouble 'No machine holds the address' 'The health check fails on every candidate. Run /etc/keepalived/check_apiserver.sh on node-1 to see why. To get the address back meanwhile, run the rollback.'
trouble 'Two machines hold the address' 'keepalived on an old holder was killed and could not release the address. Start it there and stop it again: it then removes the address.'
trouble 'The step was interrupted' 'Run the step again: machines on which keepalived is already stopped are skipped.'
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
