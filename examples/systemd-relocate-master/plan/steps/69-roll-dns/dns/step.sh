#!/usr/bin/env bash
# Made by replank 0.2.0 for step 69-roll-dns/dns.
# Caused by line 75, column 3 of the spec: /spec/target. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 69-roll-dns/dns` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Switch the cluster DNS to the new addresses by a rolling update'

precondition on=workstation expect='controllers are there' within=120 every=5 \
  note='The old replication controllers exist, or this step was started before' <<'COMMAND'
set -euo pipefail
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
grep -qx -e 'kube2sky' -e 'kube2sky-v10' <<< "$controllers" || { echo 'neither kube2sky nor kube2sky-v10 is there' >&2; exit 1; }
grep -qx -e 'skydns' -e 'skydns-v10' <<< "$controllers" || { echo 'neither skydns nor skydns-v10 is there' >&2; exit 1; }
echo 'the controllers are there'
COMMAND

run on=workstation within=240 \
  note='Back up the replication controllers and the selector of the Service' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master"
keep() {
  file="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/$1.$2.yaml"
  if [ -e "$file" ]; then return 0; fi
  # What the API server itself adds would be refused when the object is made again.
  timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get "$1" "$2" -o yaml |
    sed -e '/^status:/,$d' -e '/^  resourceVersion:/d' -e '/^  uid:/d' -e '/^  creationTimestamp:/d' -e '/^  selfLink:/d' -e '/^  generation:/d' > "$file.part"
  grep -q '^  name: ' "$file.part"
  mv "$file.part" "$file"
}
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if grep -qx 'kube2sky' <<< "$controllers"; then keep rc kube2sky; fi
if grep -qx 'skydns' <<< "$controllers"; then keep rc skydns; fi
# An old kubectl fails where jsonpath asks for a label that is not there.
selected() {
  timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get svc skydns-svc -o yaml |
    awk '/^  selector:/ { inside = 1; next } !/^    / { inside = 0 } inside && $1 == "version:" { gsub(/"/, "", $2); print $2 }'
}
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/svc.skydns-svc.version"
if [ ! -e "$kept" ]; then
  selected > "$kept.part"
  mv "$kept.part" "$kept"
fi
COMMAND

run on=workstation expect='selects no version' within=180 \
  note='Remove the version from the selector of the Service' <<'COMMAND'
set -euo pipefail
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default patch svc skydns-svc -p '{"spec":{"selector":{"version":null}}}' > /dev/null
# An old kubectl fails where jsonpath asks for a label that is not there.
selected() {
  timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get svc skydns-svc -o yaml |
    awk '/^  selector:/ { inside = 1; next } !/^    / { inside = 0 } inside && $1 == "version:" { gsub(/"/, "", $2); print $2 }'
}
version=$(selected)
[ -z "$version" ] || { echo "it still selects $version" >&2; exit 1; }
echo 'it selects no version'
COMMAND

run on=workstation expect='is replaced' within=900 \
  note='Replace kube2sky by kube2sky-v10' <<'COMMAND'
set -euo pipefail
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'kube2sky' <<< "$controllers"; then echo 'kube2sky is replaced'; exit 0; fi
# Without --foreground an interruption would end this shell alone, and the roll would go on beside its own repetition.
timeout --foreground 600 kubectl --server=http://10.17.33.20:8080 --namespace default rolling-update kube2sky -f steps/69-roll-dns/dns/kube2sky.yaml --update-period=10s
echo 'kube2sky is replaced'
COMMAND

run on=workstation expect='is replaced' within=900 \
  note='Replace skydns by skydns-v10' <<'COMMAND'
set -euo pipefail
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'skydns' <<< "$controllers"; then echo 'skydns is replaced'; exit 0; fi
# Without --foreground an interruption would end this shell alone, and the roll would go on beside its own repetition.
timeout --foreground 600 kubectl --server=http://10.17.33.20:8080 --namespace default rolling-update skydns -f steps/69-roll-dns/dns/skydns.yaml --update-period=10s
echo 'skydns is replaced'
COMMAND

verify on=workstation expect='kube2sky-v10: [0-9]+ running' within=300 every=10 \
  note='kube2sky-v10 runs with the new addresses' <<'COMMAND'
set -euo pipefail
running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=kube2sky,version=v10 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
args=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc kube2sky-v10 -o jsonpath='{.spec.template.spec.containers[0].args}')
case $args in *'--etcd-server=http://10.17.33.21:4012'*) ;; *) echo "not the new addresses: $args" >&2; exit 1 ;; esac
echo "kube2sky-v10: $running running"
[ "$running" -ge 1 ]
COMMAND

verify on=workstation expect='skydns-v10: [0-9]+ running' within=300 every=10 \
  note='skydns-v10 runs with the new addresses' <<'COMMAND'
set -euo pipefail
running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=skydns,version=v10 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
args=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc skydns-v10 -o jsonpath='{.spec.template.spec.containers[0].args}')
case $args in *'--machines=http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012'*) ;; *) echo "not the new addresses: $args" >&2; exit 1 ;; esac
echo "skydns-v10: $running running"
[ "$running" -ge 1 ]
COMMAND

verify on=workstation expect='the DNS answers at' within=180 every=5 \
  note='The DNS Service has endpoints' <<'COMMAND'
set -euo pipefail
addresses=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get endpoints skydns-svc -o jsonpath='{.subsets[*].addresses[*].ip}')
[ -n "$addresses" ]
echo "the DNS answers at $addresses"
COMMAND

rollback on=workstation expect='is back' within=900 \
  note='Restore kube2sky from its backup' <<'COMMAND'
set -euo pipefail
file="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/rc.kube2sky.yaml"
put_aside() { if [ -e "$file" ]; then mv -f "$file" "$file".brought-back; fi; }
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'kube2sky-v10' <<< "$controllers"; then put_aside; echo 'kube2sky is back'; exit 0; fi
test -s "$file"
if ! grep -qx 'kube2sky' <<< "$controllers"; then timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default create -f "$file"; fi
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc kube2sky --replicas=1
for _ in $(seq 60); do
  running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=kube2sky,version=v9 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
  if [ "$running" -ge 1 ]; then break; fi
  sleep 5
done
[ "$running" -ge 1 ] || { echo 'kube2sky does not run within five minutes, and kube2sky-v10 stays' >&2; exit 1; }
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc kube2sky-v10 --replicas=0
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default delete rc kube2sky-v10
put_aside
echo 'kube2sky is back'
COMMAND

rollback on=workstation expect='is back' within=900 \
  note='Restore skydns from its backup' <<'COMMAND'
set -euo pipefail
file="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/rc.skydns.yaml"
put_aside() { if [ -e "$file" ]; then mv -f "$file" "$file".brought-back; fi; }
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'skydns-v10' <<< "$controllers"; then put_aside; echo 'skydns is back'; exit 0; fi
test -s "$file"
if ! grep -qx 'skydns' <<< "$controllers"; then timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default create -f "$file"; fi
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc skydns --replicas=1
for _ in $(seq 60); do
  running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=skydns,version=v9 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
  if [ "$running" -ge 1 ]; then break; fi
  sleep 5
done
[ "$running" -ge 1 ] || { echo 'skydns does not run within five minutes, and skydns-v10 stays' >&2; exit 1; }
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc skydns-v10 --replicas=0
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default delete rc skydns-v10
put_aside
echo 'skydns is back'
COMMAND

rollback on=workstation expect='it selects' within=120 \
  note='Restore the selector of the Service' <<'COMMAND'
set -euo pipefail
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/svc.skydns-svc.version"
if [ ! -s "$kept" ]; then echo 'it selects what it did: no version was taken out'; rm -f "$kept"; exit 0; fi
version=$(cat "$kept")
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default patch svc skydns-svc -p '{"spec":{"selector":{"version":"'"$version"'"}}}' > /dev/null
mv -f "$kept" "$kept".brought-back
echo "it selects $version"
COMMAND

trouble 'Names of Services do not resolve' 'Run the rollback: the old replication controllers come back with the old addresses, which are etcd members until step `80-swap-etcd`. Then read the log of kube2sky.'
trouble '`rolling-update` was interrupted' 'Run the same command again: it continues where it stopped.'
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
