#!/usr/bin/env bash
# Made by replank 0.2.0 for step 50-move-virtual-ip/server-1.
# Caused by line 38, column 17 of the spec: /spec/target/virtualIp/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 50-move-virtual-ip/server-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=one-becomes-three

commands() {
title 'Start keepalived on server-1 with priority 250'
reach server-1 root@10.30.0.11 22

precondition on=server-1 expect='no other machine answers there' within=30 \
  note='No machine uses the address yet' <<'COMMAND'
set -euo pipefail
command -v ping > /dev/null || { echo 'ping is needed' >&2; exit 1; }
if ping -c 2 -W 1 '10.30.0.100' > /dev/null 2>&1; then
  holds=$(ip -o addr show to '10.30.0.100')
  [ -n "$holds" ] || { echo 'another machine answers at 10.30.0.100' >&2; exit 1; }
fi
echo 'no other machine answers there'
COMMAND

precondition on=server-1 expect='^ok' within=60 every=5 \
  note='The API responds on this machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.11' | grep -q . || { echo 'stop: this machine is not server-1 (10.30.0.11)' >&2; exit 1; }
status=$(curl --globoff --silent --show-error --insecure --max-time 5 --output /dev/null --write-out '%{http_code}' https://127.0.0.1:6443/readyz)
# An API server that runs answers anonymous requests with 401.
case $status in 200 | 401) echo ok ;; *) echo "https://127.0.0.1:6443/readyz answers $status" >&2; exit 1 ;; esac
COMMAND

run on=server-1 within=120 \
  note='Create the directory, and back up what is already in it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.11' | grep -q . || { echo 'stop: this machine is not server-1 (10.30.0.11)' >&2; exit 1; }
install -d -m 0755 /etc/keepalived
archive=/var/backups/replank/one-becomes-three/50-move-virtual-ip.server-1.keepalived.tar.gz
if [ ! -e "$archive" ]; then
  install -d -m 0700 /var/backups/replank/one-becomes-three
  mkdir -p /etc/keepalived
  (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
  mv "$archive.part" "$archive"
fi
COMMAND

run on=workstation within=120 \
  note='Copy check_apiserver.sh to server-1' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/50-move-virtual-ip/server-1/check_apiserver.sh' 'root@10.30.0.11:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11 'install -D -o root -g root -m 0755 replank-incoming /etc/keepalived/check_apiserver.sh.replank-new && mv -f /etc/keepalived/check_apiserver.sh.replank-new /etc/keepalived/check_apiserver.sh && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy keepalived.conf to server-1' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/50-move-virtual-ip/server-1/keepalived.conf' 'root@10.30.0.11:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11 'install -D -o root -g root -m 0644 replank-incoming /etc/keepalived/keepalived.conf.replank-new && mv -f /etc/keepalived/keepalived.conf.replank-new /etc/keepalived/keepalived.conf && rm -f replank-incoming'
COMMAND

run on=server-1 expect='^active$' within=180 \
  note='Check the configuration, then start keepalived' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.11' | grep -q . || { echo 'stop: this machine is not server-1 (10.30.0.11)' >&2; exit 1; }
deadline=$((SECONDS + 60))
until /etc/keepalived/check_apiserver.sh; do
  if [ "$SECONDS" -ge "$deadline" ]; then
    echo '/etc/keepalived/check_apiserver.sh has failed for a minute. Without credentials, https://127.0.0.1:6443/readyz answers:' >&2
    curl --globoff --silent --show-error --insecure --max-time 5 https://127.0.0.1:6443/readyz >&2 || true
    exit 1
  fi
  sleep 2
done
test -s /etc/keepalived/keepalived.conf
keepalived --config-test --use-file /etc/keepalived/keepalived.conf
systemctl enable keepalived
systemctl restart keepalived
# Three advertisements and the skew, and a second more: by then a candidate that should not take the address has shown that.
sleep 5
state=$(journalctl --no-pager -q -u keepalived -n 200 -o cat 2>/dev/null | grep -oE 'Entering [A-Z]+ STATE' | tail -n 1 || true)
case $state in *FAULT*) echo 'keepalived itself finds its check failing: see journalctl -u keepalived' >&2; exit 1 ;; esac
systemctl is-active keepalived
COMMAND

verify on=workstation expect='^held by: server-1$' within=60 every=5 \
  note='It holds the address' <<'COMMAND'
set -euo pipefail
holders=
while read -r name reach; do
  found=$($reach "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '10.30.0.100'") || { echo "$name does not answer" >&2; exit 1; }
  if [ -n "$found" ]; then holders="$holders $name"; fi
done <<'CANDIDATES'
server-1 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11
CANDIDATES
echo "held by:$holders"
COMMAND

rollback on=server-1 within=120 <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.11' | grep -q . || { echo 'stop: this machine is not server-1 (10.30.0.11)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 50-move-virtual-ip/server-1\.$' /etc/keepalived/keepalived.conf && [ ! /var/backups/replank/one-becomes-three/run -nt /etc/keepalived/keepalived.conf ]; then
  systemctl disable --now keepalived
  rm -f /etc/keepalived/keepalived.conf
else
  echo 'this step has written no keepalived.conf: keepalived is left as it is'
fi
if grep -qs '^# Made by replank .* for step 50-move-virtual-ip/server-1\.$' /etc/keepalived/check_apiserver.sh && [ ! /var/backups/replank/one-becomes-three/run -nt /etc/keepalived/check_apiserver.sh ]; then rm -f /etc/keepalived/check_apiserver.sh; fi
archive=/var/backups/replank/one-becomes-three/50-move-virtual-ip.server-1.keepalived.tar.gz
if [ -e "$archive" ]; then
  tar -C / -xzf "$archive"
  mv -f "$archive" "$archive".brought-back
fi
COMMAND

trouble 'This machine holds the address although another candidate runs, or two machines hold it' 'Run the rollback at once. The candidates reject each other'\''s advertisements: compare router id, password and advertisement interval.'
trouble 'keepalived enters FAULT' 'Its health check fails: run /etc/keepalived/check_apiserver.sh by hand, with `sh -x`. It asks https://127.0.0.1:6443/readyz.'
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
