#!/usr/bin/env bash
# Made by replank 0.2.0 for step 80-swap-etcd/vm-1.
# Caused by line 55, column 12 of the spec: /spec/source/etcd/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 80-swap-etcd/vm-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=uecm-tier-1

commands() {
title 'Remove vm-1 from etcd'
asks This step takes something away, and cannot be rolled back. 'A removed member cannot come back with its old ID and data. To get vm-1 back, add it as a new member: swap source and target in the spec, and compile a new plan.'
reach phy-1 root@10.20.0.21 2222
reach vm-1 root@10.20.0.11 22

precondition on=phy-1 expect='4 other members, all voting and started' within=60 every=5 \
  note='All other members are voters and healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379' "$@"; }
etcdctl member list | awk -F', ' -v own='http://10.20.0.11:2380' '
  $4 == own { next }
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "other members" (bad ? "" : ", all voting and started"); exit bad || n != 4 }'
etcdctl endpoint health
COMMAND

run on=phy-1 within=600 \
  note='Take a snapshot before the change' <<'COMMAND'
set -euo pipefail
install -d -m 0700 /var/backups/replank/uecm-tier-1
file=/var/backups/replank/uecm-tier-1/etcd-before-80-swap-etcd.vm-1.db
env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --endpoints='http://10.20.0.21:2379' snapshot save "$file.part"
chmod 0600 "$file.part"
mv -f "$file.part" "$file"
COMMAND

run on=phy-1 expect='the leader is' within=240 \
  note='Move the leader to a member that stays, if necessary' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379' "$@"; }
for _ in $(seq 6); do
  leader=$({ env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379,http://10.20.0.11:2379' endpoint status -w fields 2>/dev/null || true; } |
    awk -F' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member == leader) print $2 }')
  if [ -n "$leader" ] && [ "$leader" != 'http://10.20.0.11:2379' ]; then echo "the leader is $leader"; exit 0; fi
  heir=$(etcdctl member list | awk -F', ' -v url='http://10.20.0.21:2380' '$4 == url { print $1 }')
  if [ -n "$leader" ]; then env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.11:2379' move-leader "$heir" || true; fi
  sleep 2
done
echo 'etcd-node-1 still leads' >&2
exit 1
COMMAND

run on=phy-1 expect='is no member' within=300 \
  note='Remove the member' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379' "$@"; }
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='http://10.20.0.11:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'etcd-node-1 is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND

run on=phy-1 expect='4 members, all voting and started' within=60 every=5 \
  note='The other members work without it and accept writes' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 4 }'
etcdctl endpoint health
etcdctl put 'replank/uecm-tier-1' '80-swap-etcd/vm-1'
COMMAND

run on=vm-1 expect='etcd is gone from here' within=120 \
  note='Make sure that it cannot start again' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.11' | grep -q . || { echo 'stop: this machine is not vm-1 (10.20.0.11)' >&2; exit 1; }
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379' "$@"; }
members=$(etcdctl member list)
case $members in *', http://10.20.0.11:2380,'*) echo 'it is still a member: nothing is deleted' >&2; exit 1 ;; esac
kept=/var/backups/replank/uecm-tier-1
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
  if [ "$open" -ef "/mnt/disks/etcd/member/${path##*/member/}" ]; then
    echo "another process keeps its data in /mnt/disks/etcd, and nothing is touched there: $(tr '\0' ' ' < "/proc/$(cut -d / -f 3 <<< "$open")/cmdline" | cut -c 1-200)" >&2
    exit 1
  fi
done <<< "$(find /proc/[0-9]*/fd \( -lname '*/member/wal/*' -o -lname '*/member/snap/db' \) 2>/dev/null || true)"
rm -rf -- '/mnt/disks/etcd/member'
echo 'etcd is gone from here'
COMMAND

verify on=phy-1 expect='4 members, all voting and started' within=60 every=5 \
  note='The other members are healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 4 }'
etcdctl endpoint health
COMMAND

verify on=phy-1 expect='^OK$' within=120 every=5 \
  note='The cluster accepts a write, which also makes the membership change permanent' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.12:2379,http://10.20.0.13:2379,http://10.20.0.21:2379,http://10.20.0.22:2379' "$@"; }
etcdctl put 'replank/uecm-tier-1' '80-swap-etcd/vm-1'
COMMAND

trouble 'The step was interrupted' 'Run the step again from its preconditions. Nothing is deleted as long as the cluster still lists the member.'
trouble 'vm-1 does not respond' 'The member can be removed without the machine. Make sure that the machine is off and stays off, skip the commands that run on it, and continue. Clean it up when it is back.'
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
