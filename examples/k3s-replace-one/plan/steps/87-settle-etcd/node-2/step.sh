#!/usr/bin/env bash
# Made by replank 0.2.0 for step 87-settle-etcd/node-2.
# Caused by line 53, column 20 of the spec: /spec/target/etcd/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 87-settle-etcd/node-2` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-node-3

commands() {
title 'Write the final member list into the etcd settings on node-2'
reach node-2 root@192.168.40.12 22

precondition on=node-2 expect='etcd.service runs' within=120 \
  note='etcd runs from its systemd unit' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.12' | grep -q . || { echo 'stop: this machine is not node-2 (192.168.40.12)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
systemctl is-active --quiet etcd
echo 'etcd.service runs'
COMMAND

run on=node-2 expect='^/' within=120 \
  note='Back up the files that hold the settings of etcd' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.12' | grep -q . || { echo 'stop: this machine is not node-2 (192.168.40.12)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
configuration=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n -E '/^--?config-file$/{ n; p; }; s/^--?config-file=//p')
files=$({
  systemctl show -p FragmentPath -p DropInPaths -p EnvironmentFiles etcd | cut -d = -f 2- | sed 's/ (ignore_errors=[a-z]*)//' | tr ' ' '\n'
  systemctl cat etcd | sed -n -E 's/^ExecStart=[-@:+!]*([^ ]+).*/\1/p'
  echo "$configuration"
} | sort -u | while IFS= read -r file; do if [ -f "$file" ] && grep -qI . "$file"; then readlink -f "$file"; fi; done)
install -d -m 0700 /var/backups/replank/replace-node-3
archive=/var/backups/replank/replace-node-3/87-settle-etcd.node-2.tar.gz
if [ ! -e "$archive" ]; then
  (umask 077; tar -P -czf "$archive.part" -T - <<< "$files")
  mv "$archive.part" "$archive"
fi
tar -P -tzf "$archive"
COMMAND

run on=node-2 expect='all else is as before' within=120 \
  note='Write the final member list into these files, and set the cluster state to `existing`' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.12' | grep -q . || { echo 'stop: this machine is not node-2 (192.168.40.12)' >&2; exit 1; }
settled() {
  awk -v name='node-2=' -v port=':2380' -v list='node-1=https://192.168.40.11:2380,node-2=https://192.168.40.12:2380,node-4=https://192.168.40.14:2380' '
    function is_own(found,  entries, i) {
      for (i = split(found, entries, ","); i > 0; i--)
        if (index(entries[i], name) == 1 && substr(entries[i], length(entries[i]) - length(port) + 1) == port) return 1
      return 0
    }
    /^[ \t]*[#;]/ { print; next }
    {
      done = ""; rest = $0
      while (match(rest, /[^ \t"\047=,]+=https?:[^ \t"\047\\]+/)) {
        found = substr(rest, RSTART, RLENGTH)
        done = done substr(rest, 1, RSTART - 1) (is_own(found) ? list : found)
        rest = substr(rest, RSTART + RLENGTH)
      }
      print done rest
    }' "$1" | sed -E '/^[[:space:]]*[#;]/!s/(initial-cluster-state|INITIAL_CLUSTER_STATE)([^A-Za-z0-9]+)new/\1\2existing/g'
}
files=$(tar -P -tzf /var/backups/replank/replace-node-3/87-settle-etcd.node-2.tar.gz)
while IFS= read -r file; do
  # A copy has the owner and the mode of the file, which is replaced in one rename.
  cp -p "$file" "$file.replank-new"
  settled "$file" > "$file.replank-new"
  if cmp -s "$file" "$file.replank-new"; then rm -f "$file.replank-new"; else mv -f "$file.replank-new" "$file"; echo "written: $file"; fi
done <<< "$files"
echo 'all else is as before'
COMMAND

run on=node-2 expect='nothing is left to a default' within=120 \
  note='Add the settings that none of the files has, because etcd'\''s default is a new cluster with only this member; nothing restarts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.12' | grep -q . || { echo 'stop: this machine is not node-2 (192.168.40.12)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
configuration=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n -E '/^--?config-file$/{ n; p; }; s/^--?config-file=//p')
said=$(tar -P -tzf /var/backups/replank/replace-node-3/87-settle-etcd.node-2.tar.gz | xargs cat | grep -vE '^[[:space:]]*([#;]|$)')
add() {
  if [ -n "$configuration" ]; then printf '%s: %s\n' "$1" "$2" >> "$configuration"; return; fi
  install -d -m 0755 /etc/systemd/system/etcd.service.d
  printf '# Made by replank during %s for step %s.\n[Service]\nEnvironment=%s=%s\n' 'replace-node-3' '87-settle-etcd/node-2' "$3" "$2" > "/etc/systemd/system/etcd.service.d/$1.conf"
}
# Whoever found the others by discovery is given no list: etcd refuses to start with both.
if ! grep -qE 'discovery|DISCOVERY' <<< "$said"; then
  grep -qE 'initial-cluster([^a-z-]|$)|INITIAL_CLUSTER([^_]|$)' <<< "$said" || add initial-cluster 'node-1=https://192.168.40.11:2380,node-2=https://192.168.40.12:2380,node-4=https://192.168.40.14:2380' ETCD_INITIAL_CLUSTER
  grep -qE 'initial-cluster-state|INITIAL_CLUSTER_STATE' <<< "$said" || add initial-cluster-state existing ETCD_INITIAL_CLUSTER_STATE
fi
systemctl daemon-reload
echo 'nothing is left to a default'
COMMAND

verify on=node-2 expect='told that the cluster exists' within=120 \
  note='etcd will use the final member list at its next start, and keeps running now' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.12' | grep -q . || { echo 'stop: this machine is not node-2 (192.168.40.12)' >&2; exit 1; }
files=$(tar -P -tzf /var/backups/replank/replace-node-3/87-settle-etcd.node-2.tar.gz; ls /etc/systemd/system/etcd.service.d/*.conf 2>/dev/null || true)
said=$(xargs cat <<< "$files" | grep -vE '^[[:space:]]*([#;]|$)')
if ! grep -qE 'discovery|DISCOVERY' <<< "$said"; then
  grep -qF -e 'node-1=https://192.168.40.11:2380,node-2=https://192.168.40.12:2380,node-4=https://192.168.40.14:2380' <<< "$said" || { printf 'the list of members is in none of these files:\n%s\n' "$files" >&2; exit 1; }
  grep -qE '(initial-cluster-state|INITIAL_CLUSTER_STATE)[^A-Za-z0-9]+existing' <<< "$said" || { printf 'initial-cluster-state is "existing" in none of these files:\n%s\n' "$files" >&2; exit 1; }
fi
systemctl is-active --quiet etcd
echo 'active, and told that the cluster exists'
COMMAND

rollback on=node-2 within=120 \
  note='Restore the previous files' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.40.12' | grep -q . || { echo 'stop: this machine is not node-2 (192.168.40.12)' >&2; exit 1; }
archive=/var/backups/replank/replace-node-3/87-settle-etcd.node-2.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
for name in initial-cluster initial-cluster-state; do
  file=/etc/systemd/system/etcd.service.d/$name.conf
  if grep -qs '^# Made by replank .* for step 87-settle-etcd/node-2\.$' "$file" && [ ! /var/backups/replank/replace-node-3/run -nt "$file" ]; then rm -f "$file"; fi
done
rmdir /etc/systemd/system/etcd.service.d 2>/dev/null || true
tar -P -xzpf "$archive"
systemctl daemon-reload
mv -f "$archive" "$archive".brought-back
COMMAND

trouble '`the list of members is in none of these files`, or `initial-cluster-state is "existing" in none of these files`' 'The unit assembles this setting in its own way. This is not urgent, because etcd still starts from its data. In the place from which the unit takes them, set `initial-cluster` to `node-1=https://192.168.40.11:2380,node-2=https://192.168.40.12:2380,node-4=https://192.168.40.14:2380` and `initial-cluster-state` to `existing`; then verify again.'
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
