#!/usr/bin/env bash
# Made by replank 0.2.0 for step 30-grow-etcd/etcd-new-2.
# Caused by line 78, column 24 of the spec: /spec/target/etcd/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 30-grow-etcd/etcd-new-2` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Add etcd-new-2 to etcd'
reach etcd-new-1 root@10.17.33.21 22
reach etcd-new-2 root@10.17.33.22 22

precondition on=etcd-new-1 expect='4 other members, all voting and started' within=60 every=5 \
  note='No other membership change is in progress' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012' "$@"; }
etcdctl member list | awk -v own='peerURLs=http://10.17.33.22:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) next }
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 4 }'
COMMAND

precondition on=etcd-new-2 expect='is empty|begun before' within=120 \
  note='The data directory is empty' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 30-grow-etcd/etcd-new-2\.$' /etc/systemd/system/etcd.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/etcd.service ]; then
  # Whoever comes back soon after an interruption finds it still starting.
  case $(systemctl is-active etcd || true) in
    active | activating) echo 'etcd runs here: this step was begun before'; exit 0 ;;
  esac
fi
found=$(find '/var/lib/etcd' -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank' 2>/dev/null || true)
if [ -n "$found" ]; then echo "not empty: $found" >&2; exit 1; fi
test -x /usr/sbin/domeos/etcd/current/etcd
echo 'the data directory is empty'
COMMAND

precondition on=etcd-new-2 expect='reaches all' within=120 \
  note='It can reach the peer port of every member' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
while read -r name host port; do
  timeout 5 bash -c ": </dev/tcp/$host/$port" || { echo "cannot reach $name at $host:$port" >&2; exit 1; }
done <<'MEMBERS'
etcd-old-1 10.17.33.31 4010
etcd-old-2 10.17.33.32 4010
etcd-old-3 10.17.33.33 4010
etcd-new-1 10.17.33.21 4010
MEMBERS
echo 'reaches all'
COMMAND

run on=etcd-new-2 within=120 \
  note='Create the data directory' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
install -d -o root -g "$(id -gn root)" -m 0700 '/var/lib/etcd'
COMMAND

run on=workstation within=120 \
  note='Copy etcd.service to etcd-new-2' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/30-grow-etcd/etcd-new-2/etcd.service' 'root@10.17.33.22:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 'install -D -o root -g root -m 0644 replank-incoming /etc/systemd/system/etcd.service.replank-new && mv -f /etc/systemd/system/etcd.service.replank-new /etc/systemd/system/etcd.service && rm -f replank-incoming'
COMMAND

run on=etcd-new-1 expect='is registered' within=600 \
  note='Register the new member with the cluster' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.22:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
  if [ -n "$id" ]; then echo 'domeosEtcd4 is registered'; exit 0; fi
  if message=$(etcdctl member add 'domeosEtcd4' 'http://10.17.33.22:4010' 2>&1); then continue; fi
  case $message in
    # A member counts as connected five seconds after the last change; until then etcd refuses the next one, and its client calls the cluster unavailable.
    *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not registered within a minute' >&2
exit 1
COMMAND

run on=etcd-new-2 expect='etcd is active' within=180 \
  note='Start it at once: until it runs, it counts as a voter that is down' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
systemctl daemon-reload
systemctl enable etcd
systemctl start --no-block etcd
for _ in $(seq 60); do
  if systemctl is-active --quiet etcd; then echo 'etcd is active'; exit 0; fi
  sleep 2
done
journalctl --no-pager -u etcd -n 30 >&2 || true
echo 'etcd did not become active within two minutes' >&2
exit 1
COMMAND

verify on=etcd-new-1 expect='5 members, all voting and started' within=120 every=5 \
  note='An existing member lists it as a voter' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 5 }'
health=$(etcdctl cluster-health || true)
grep -qx 'cluster is healthy' <<< "$health" || { echo "$health" >&2; exit 1; }
echo 'the cluster is healthy'
COMMAND

verify on=etcd-new-1 expect='has the last write' within=240 every=5 \
  note='The cluster accepts a write, and the new member has received it' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012,http://10.17.33.22:4012' "$@"; }
etcdctl set '/replank/relocate-master' '30-grow-etcd/etcd-new-2' > /dev/null
for _ in $(seq 30); do
  own=$(curl --globoff --silent --max-time 5 'http://10.17.33.22:4012/v2/keys/replank/relocate-master' || true)
  case $own in *'"value":"30-grow-etcd/etcd-new-2"'*) echo 'domeosEtcd4 has the last write'; exit 0 ;; esac
  sleep 2
done
echo 'domeosEtcd4 does not have the last write' >&2
exit 1
COMMAND

rollback on=etcd-new-1 expect='is no member' within=600 \
  note='Remove the new member from the cluster' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.22:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
  if [ -z "$id" ]; then echo 'domeosEtcd4 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
exit 1
COMMAND

rollback on=etcd-new-1 expect='4 members, all voting and started' within=60 every=5 \
  note='The members are the same as before this step' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 4 }'
etcdctl set '/replank/relocate-master' 'rolled back 30-grow-etcd/etcd-new-2'
COMMAND

rollback on=etcd-new-2 within=120 \
  note='Remove what this step created on etcd-new-2' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012,http://10.17.33.21:4012' "$@"; }
id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.22:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
if [ -n "$id" ]; then echo 'it is still a member: nothing is deleted' >&2; exit 1; fi
if ! { grep -qs '^# Made by replank .* for step 30-grow-etcd/etcd-new-2\.$' /etc/systemd/system/etcd.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/etcd.service ]; }; then
  echo 'this step has started no etcd here: nothing is deleted'
  exit 0
fi
systemctl disable --now etcd
rm -rf -- '/var/lib/etcd/member'
rm -f /etc/systemd/system/etcd.service
systemctl daemon-reload
COMMAND

trouble 'The step was interrupted' 'Run the step again from its preconditions at once, because a registered member that does not run counts as down. If etcd on etcd-new-2 keeps restarting, run the rollback first, then the step again.'
trouble '`couldn'\''t find local name`, `member count is unequal`, `PeerURLs: no match found`' 'The cluster does not have the 4 members for which this plan was made. Run the rollback, and compare the output of `member list` with the members in the commands of this step.'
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
