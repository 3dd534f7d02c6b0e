#!/usr/bin/env bash
# Made by replank 0.2.0 for step 40-add-control-plane/virtual-ip/control-2.
# Caused by line 60, column 17 of the spec: /spec/target/virtualIp/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 40-add-control-plane/virtual-ip/control-2` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-control-1

commands() {
title 'Set the priority of keepalived on control-2 to 250'
reach control-2 root@10.40.0.12 22

precondition on=control-2 expect='^ok' within=60 every=5 \
  note='The API responds on this machine, and keepalived runs' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
systemctl is-active --quiet keepalived
curl --globoff --silent --show-error --fail --insecure --max-time 5 https://127.0.0.1:8443/readyz
COMMAND

run on=control-2 within=120 \
  note='Back up the previous configuration of keepalived, including its password' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
archive=/var/backups/replank/replace-control-1/40-add-control-plane.virtual-ip.control-2.keepalived.tar.gz
if [ ! -e "$archive" ]; then
  install -d -m 0700 /var/backups/replank/replace-control-1
  mkdir -p /etc/keepalived
  (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
  mv "$archive.part" "$archive"
fi
COMMAND

run on=workstation within=120 \
  note='Copy the VRRP password from a current candidate, unless this machine has one' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.11 "sh -c 'test -s /etc/keepalived/vrrp-password && head -n 1 /etc/keepalived/vrrp-password || grep -h auth_pass /etc/keepalived/*.conf'" </dev/null |
  awk 'NF == 1 { print $1; exit } $1 == "auth_pass" { gsub(/"/, "", $2); print $2; exit }' |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 "sh -c 'mkdir -p /etc/keepalived; umask 077; if test -s /etc/keepalived/vrrp-password; then cat > /dev/null; else cat > /etc/keepalived/vrrp-password.replank-new && mv /etc/keepalived/vrrp-password.replank-new /etc/keepalived/vrrp-password; fi'"
COMMAND

run on=control-2 within=120 \
  note='Write the authentication block that keepalived.conf includes' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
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

run on=control-2 within=120 \
  note='Back up the previous configuration' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
archive=/var/backups/replank/replace-control-1/40-add-control-plane.virtual-ip.control-2.keepalived.tar.gz
if [ ! -e "$archive" ]; then
  install -d -m 0700 /var/backups/replank/replace-control-1
  mkdir -p /etc/keepalived
  (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
  mv "$archive.part" "$archive"
fi
COMMAND

run on=workstation within=120 \
  note='Copy check_apiserver.sh to control-2' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/virtual-ip/control-2/check_apiserver.sh' 'root@10.40.0.12:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'install -D -o root -g root -m 0755 replank-incoming /etc/keepalived/check_apiserver.sh.replank-new && mv -f /etc/keepalived/check_apiserver.sh.replank-new /etc/keepalived/check_apiserver.sh && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy keepalived.conf to control-2' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/virtual-ip/control-2/keepalived.conf' 'root@10.40.0.12:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12 'install -D -o root -g root -m 0644 replank-incoming /etc/keepalived/keepalived.conf.replank-new && mv -f /etc/keepalived/keepalived.conf.replank-new /etc/keepalived/keepalived.conf && rm -f replank-incoming'
COMMAND

run on=control-2 expect='^active$' within=180 \
  note='Check the configuration, then reload keepalived' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
deadline=$((SECONDS + 60))
until /etc/keepalived/check_apiserver.sh; do
  if [ "$SECONDS" -ge "$deadline" ]; then
    echo '/etc/keepalived/check_apiserver.sh has failed for a minute. Without credentials, https://127.0.0.1:8443/readyz answers:' >&2
    curl --globoff --silent --show-error --insecure --max-time 5 https://127.0.0.1:8443/readyz >&2 || true
    exit 1
  fi
  sleep 2
done
keepalived --config-test --use-file /etc/keepalived/keepalived.conf
systemctl enable keepalived
systemctl reload keepalived
sleep 5
state=$(journalctl --no-pager -q -u keepalived -n 200 -o cat 2>/dev/null | grep -oE 'Entering [A-Z]+ STATE' | tail -n 1 || true)
case $state in *FAULT*) echo 'keepalived itself finds its check failing: see journalctl -u keepalived' >&2; exit 1 ;; esac
systemctl is-active keepalived
COMMAND

verify on=workstation expect='^held by: [a-z0-9.-]+$' within=60 every=5 \
  note='Exactly one machine holds the address' <<'COMMAND'
set -euo pipefail
holders=
while read -r name reach; do
  found=$($reach "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '10.40.0.100'") || { echo "$name does not answer" >&2; exit 1; }
  if [ -n "$found" ]; then holders="$holders $name"; fi
done <<'CANDIDATES'
control-1 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.11
control-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.13
control-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.12
CANDIDATES
echo "held by:$holders"
COMMAND

rollback on=control-2 within=120 <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
archive=/var/backups/replank/replace-control-1/40-add-control-plane.virtual-ip.control-2.keepalived.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
rm -f /etc/keepalived/check_apiserver.sh
tar -C / -xzf "$archive"
systemctl reload keepalived
mv -f "$archive" "$archive".brought-back
COMMAND

trouble 'The address moved, or two machines hold it' 'If it moved once, and one candidate holds it whose API server responds, continue. If two machines hold it, run the rollback at once.'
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
