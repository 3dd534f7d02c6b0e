#!/usr/bin/env bash
# Made by replank 0.2.0 for step 80-swap-etcd/etcd-old-3.
# Caused by line 73, column 36 of the spec: /spec/source/etcd/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 80-swap-etcd/etcd-old-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Remove etcd-old-3 from etcd'
asks This step takes something away, and cannot be rolled back. 'A removed member cannot come back with its old ID and data. To get etcd-old-3 back, add it as a new member: swap source and target in the spec, and compile a new plan.'
reach etcd-new-1 root@10.17.33.21 22
reach etcd-old-3 root@10.17.33.33 22

precondition on=etcd-new-1 expect='3 other members, all voting and started' within=60 every=5 \
  note='All other members are voters and respond' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk -v own='peerURLs=http://10.17.33.33:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) next }
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
curl --globoff --silent --fail --max-time 5 --output /dev/null 'http://10.17.33.21:4012/v2/stats/self' || { echo 'domeosEtcd3 does not answer' >&2; exit 1; }
curl --globoff --silent --fail --max-time 5 --output /dev/null 'http://10.17.33.22:4012/v2/stats/self' || { echo 'domeosEtcd4 does not answer' >&2; exit 1; }
curl --globoff --silent --fail --max-time 5 --output /dev/null 'http://10.17.33.23:4012/v2/stats/self' || { echo 'domeosEtcd5 does not answer' >&2; exit 1; }
COMMAND

run on=etcd-new-1 within=600 \
  note='Save all keys before the change' <<'COMMAND'
set -euo pipefail
install -d -m 0700 /var/backups/replank/relocate-master
file=/var/backups/replank/relocate-master/etcd-before-80-swap-etcd.etcd-old-3.json
(umask 077; curl --globoff --silent --show-error --fail --max-time 300 'http://10.17.33.21:4012/v2/keys/?recursive=true&sorted=true&quorum=true' > "$file.part")
test -s "$file.part"
mv -f "$file.part" "$file"
COMMAND

run on=etcd-old-3 expect='the leader is' within=900 \
  note='Restart it if it is the leader, so that another member becomes leader' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
for _ in $(seq 6); do
  leader=
for url in 'http://10.17.33.33:4012' 'http://10.17.33.21:4012' 'http://10.17.33.22:4012' 'http://10.17.33.23:4012'; do
  case $(curl --globoff --silent --max-time 5 "$url/v2/stats/self" || true) in *'"state":"StateLeader"'*) leader=$url ;; esac
done
  if [ -n "$leader" ] && [ "$leader" != 'http://10.17.33.33:4012' ]; then echo "the leader is $leader"; exit 0; fi
  if [ -z "$leader" ] && ! systemctl is-active --quiet etcd; then sleep 5; continue; fi
  if [ -n "$leader" ]; then
    before=$(systemctl show -p ExecMainStartTimestampMonotonic etcd)
systemctl restart --no-block etcd
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic etcd)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic etcd)" != "$before" ] || { echo 'etcd was not restarted within two minutes' >&2; exit 1; }
  fi
  sleep 5
done
echo 'domeosEtcd2 still leads' >&2
exit 1
COMMAND

run on=etcd-new-1 expect='is no member' within=600 \
  note='Remove the member' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.33:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
  if [ -z "$id" ]; then echo 'domeosEtcd2 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND

run on=etcd-new-1 expect='3 members, all voting and started' within=120 every=5 \
  note='The other members work without it and accept writes' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
health=$(etcdctl cluster-health || true)
grep -qx 'cluster is healthy' <<< "$health" || { echo "$health" >&2; exit 1; }
echo 'the cluster is healthy'
etcdctl set '/replank/relocate-master' '80-swap-etcd/etcd-old-3'
COMMAND

run on=etcd-old-3 expect='etcd is gone from here' within=180 \
  note='Make sure that it cannot start again' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
id=$(etcdctl member list | awk -v own='peerURLs=http://10.17.33.33:4010' '
  { for (i = 1; i <= NF; i++) if ($i == own) { id = $1; sub(/[^0-9a-f].*/, "", id); print id } }')
if [ -n "$id" ]; then echo 'it is still a member: nothing is deleted' >&2; exit 1; fi
kept=/var/backups/replank/relocate-master
install -d -m 0700 "$kept"
if systemctl cat etcd >/dev/null 2>&1; then
  unit=$(systemctl show -p FragmentPath etcd | cut -d = -f 2-)
  systemctl disable --now etcd || systemctl stop etcd
  mv --backup=numbered "$unit" "$kept/etcd.service.removed-by-replank"
fi
for folder in /etc /run /usr/local/lib /usr/lib /lib; do
  if [ -d "$folder/systemd/system/etcd.service.d" ]; then
    mv -T --backup=numbered "$folder/systemd/system/etcd.service.d" "$kept/etcd.service.d.removed-by-replank"
  fi
done
systemctl daemon-reload
while IFS= read -r open; do
  path=$(readlink "$open" || true)
  if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then
    echo "another process keeps its data in /var/lib/etcd, and nothing is touched there: $(tr '\0' ' ' < "/proc/$(cut -d / -f 3 <<< "$open")/cmdline" | cut -c 1-200)" >&2
    exit 1
  fi
done <<< "$(find /proc/[0-9]*/fd \( -lname '*/member/wal/*' -o -lname '*/member/snap/db' \) 2>/dev/null || true)"
rm -rf -- '/var/lib/etcd/member'
echo 'etcd is gone from here'
COMMAND

verify on=etcd-new-1 expect='3 members, all voting and started' within=120 every=5 \
  note='The other members are healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
health=$(etcdctl cluster-health || true)
grep -qx 'cluster is healthy' <<< "$health" || { echo "$health" >&2; exit 1; }
echo 'the cluster is healthy'
COMMAND

verify on=etcd-new-1 expect='^80-swap-etcd/etcd-old-3$' within=60 every=5 \
  note='The cluster accepts writes' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012' "$@"; }
etcdctl set '/replank/relocate-master' '80-swap-etcd/etcd-old-3'
COMMAND

trouble 'The step was interrupted' 'Run the step again from its preconditions. Nothing is deleted as long as the cluster still lists the member.'
trouble 'etcd-old-3 does not respond' 'The member can be removed without the machine. Make sure that the machine is off and stays off, skip the commands that run on it, and continue. Clean it up when it is back.'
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
