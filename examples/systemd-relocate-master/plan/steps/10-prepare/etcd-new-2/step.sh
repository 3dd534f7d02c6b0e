#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/etcd-new-2.
# Caused by line 78, column 24 of the spec: /spec/target/etcd/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/etcd-new-2` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Prepare etcd-new-2'
reach etcd-new-2 root@10.17.33.22 22
reach etcd-old-1 root@10.17.33.31 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=etcd-new-2 expect='this is etcd-new-2' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
echo 'this is etcd-new-2'
COMMAND

precondition on=etcd-old-1 expect='no member' within=120 every=5 \
  note='etcd-new-2 is not an etcd member' <<'COMMAND'
set -euo pipefail
members=$(timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012' member list)
case $members in
  *[\ =]'http://10.17.33.22:4010'[\ ,]*) echo 'etcd-new-2 is a member of this cluster: nothing may be put aside there' >&2; exit 1 ;;
esac
echo 'no member'
COMMAND

precondition on=etcd-new-2 expect='room for etcd' within=120 \
  note='No etcd runs here, and the data directory is empty' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
if systemctl is-active --quiet etcd; then echo 'an etcd runs here already; declare "leftovers: remove" for etcd-new-2 if it is not needed any more' >&2; exit 1; fi
for port in 4012 4010; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  if [ -n "$taken" ]; then echo "port $port is taken: $taken" >&2; exit 1; fi
done
described=$(ls -d /etc/systemd/system/etcd.service {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/etcd.service.d/*.conf 2>/dev/null || true)
if [ -n "$described" ]; then printf 'an etcd that does not run is described here, and the new unit would replace it or be changed by it; declare "leftovers: remove" for etcd-new-2 if it is not needed any more:\n%s\n' "$described" >&2; exit 1; fi
found=$(find '/var/lib/etcd' -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank' 2>/dev/null || true)
if [ -n "$found" ]; then echo "old data lies in /var/lib/etcd: $found" >&2; exit 1; fi
echo 'room for etcd'
COMMAND

precondition on=etcd-old-1 expect='the cluster runs' within=120 \
  note='The etcd program that will be copied is the one that the cluster runs' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.31' | grep -q . || { echo 'stop: this machine is not etcd-old-1 (10.17.33.31)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
running=$("/proc/$pid/exe" --version | sed -n 1p)
program=$({ /usr/sbin/domeos/etcd/current/etcd --version 2>/dev/null || true; } | sed -n 1p)
if [ "$running" != "$program" ]; then
  echo "$(readlink "/proc/$pid/exe") runs here ($running), and /usr/sbin/domeos/etcd/current/etcd is ${program:-not there}: set cluster.etcd.binaryDirectory in the spec, or restart a member that was upgraded" >&2
  exit 1
fi
echo "the cluster runs $program"
COMMAND

precondition on=workstation expect='no other service runs it' within=120 \
  note='No other service on etcd-new-2 uses the program that will be replaced' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.31 'sha256sum /usr/sbin/domeos/etcd/current/etcd' </dev/null | cut -d ' ' -f 1)
there=$(cat <<'THERE'
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
program=/usr/sbin/domeos/etcd/current/etcd
if [ ! -e "$program" ] || [ "$(sha256sum "$program" | cut -d ' ' -f 1)" = "$theirs" ]; then exit 0; fi
own=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
for exe in /proc/[0-9]*/exe; do
  id=$(cut -d / -f 3 <<< "$exe")
  if [ "$exe" -ef "$program" ] && [ "$id" != "$own" ]; then tr '\0' ' ' < "/proc/$id/cmdline" | cut -c 1-200; fi
done
grep -lsE "(^|[^A-Za-z0-9_./-])$program([^A-Za-z0-9_./-]|$)" {/etc,/usr/local/lib,/usr/lib,/lib}/systemd/system/*.service | grep -v '/etcd[.]service$'
exit 0
THERE
)
users=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 'bash -s' <<< "theirs=$theirs"$'\n'"$there")
if [ -n "$users" ]; then
  printf '/usr/sbin/domeos/etcd/current/etcd of etcd-new-2 would be replaced by another release, and these would start with it next time; give them a program of their own first:\n%s\n' "$users" >&2
  exit 1
fi
echo 'no other service runs it'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to etcd-new-2' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/etcd-new-2/hosts' 'root@10.17.33.22:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=etcd-new-2 within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
awk '/^# replank domeos: begin$/ { skip = 1 } !skip { print } /^# replank domeos: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=workstation within=300 \
  note='Copy the cluster'\''s own etcd and etcdctl' <<'COMMAND'
set -euo pipefail
for program in /usr/sbin/domeos/etcd/current/etcd /usr/sbin/domeos/etcd/current/etcdctl; do
  theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.31 "sha256sum $program" </dev/null | cut -d ' ' -f 1)
  ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 "sha256sum $program 2>/dev/null || true" </dev/null | cut -d ' ' -f 1)
  if [ "$theirs" = "$ours" ]; then continue; fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.31 "cat $program" </dev/null | ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 "sh -c 'umask 022 && mkdir -p /usr/sbin/domeos/etcd/current && cat > $program.replank-new'"
  copied=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 "sha256sum $program.replank-new" </dev/null | cut -d ' ' -f 1)
  [ "$theirs" = "$copied" ] || { echo "$program arrived broken" >&2; exit 1; }
  if [ -n "$ours" ]; then
    kept="/var/backups/replank/relocate-master/${program##*/}.before"
    ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 "sh -c 'test -e $kept || { install -D -m 0755 $program $kept.part && mv $kept.part $kept; }'" </dev/null
  fi
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 "sh -c 'chmod 0755 $program.replank-new && mv -f $program.replank-new $program'" </dev/null
done
COMMAND

verify on=etcd-new-2 expect='etcd-new-2 is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'etcd-new-2' | awk '$1 == "10.17.33.22" { found = 1 } END { exit !found }'
echo 'etcd-new-2 is 10.17.33.22'
COMMAND

verify on=workstation expect='both run etcd' within=120 every=5 \
  note='The version is the same as the cluster'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.31 '/usr/sbin/domeos/etcd/current/etcd --version' </dev/null | sed -n 1p)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.22 '/usr/sbin/domeos/etcd/current/etcd --version' </dev/null | sed -n 1p)
[ "$theirs" = "$ours" ] || { echo "etcd-old-1 has $theirs, etcd-new-2 has $ours" >&2; exit 1; }
version=${ours##* }
[ "$(printf '%s\n' 2.2.0 "$version" | sort -V | sed -n 1p)" = 2.2.0 ] || { echo "etcd $version is too old: 2.2.0 is needed" >&2; exit 1; }
echo "both run etcd $version"
COMMAND

rollback on=etcd-new-2 within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
awk '/^# replank domeos: begin$/ { skip = 1 } !skip { print } /^# replank domeos: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

rollback on=etcd-new-2 expect='is there again' within=120 \
  note='Restore the programs that were replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.22' | grep -q . || { echo 'stop: this machine is not etcd-new-2 (10.17.33.22)' >&2; exit 1; }
for program in /usr/sbin/domeos/etcd/current/etcd /usr/sbin/domeos/etcd/current/etcdctl; do
  kept="/var/backups/replank/relocate-master/${program##*/}.before"
  if [ ! -e "$kept" ]; then continue; fi
  install -m 0755 "$kept" "$program.replank-new"
  mv -f "$program.replank-new" "$program"
  mv -f "$kept" "$kept".brought-back
done
echo 'what was there before is there again'
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on etcd-new-2 and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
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
