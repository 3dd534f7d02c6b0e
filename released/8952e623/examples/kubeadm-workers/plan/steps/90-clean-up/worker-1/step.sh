#!/usr/bin/env bash
# Made by replank 0.2.0 for step 90-clean-up/worker-1.
# Caused by line 19, column 71 of the spec: /spec/source/workers/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 90-clean-up/worker-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-worker

commands() {
title 'Clean up worker-1'
asks This step takes something away, and cannot be rolled back. 'What is deleted here is gone. worker-1 can join again only as a new machine.'
reach worker-1 root@10.40.0.21 22

precondition on=workstation expect='nodes called worker-1: 0' within=60 \
  note='The Node object is gone' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-1' <<< "$nodes" || true)
echo "nodes called worker-1: $found"
[ "$found" = 0 ]
COMMAND

run on=worker-1 within=120 \
  note='Delete the keys and the configuration that the cluster left' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.21' | grep -q . || { echo 'stop: this machine is not worker-1 (10.40.0.21)' >&2; exit 1; }
if systemctl is-active --quiet kubelet; then echo 'the kubelet still runs' >&2; exit 1; fi
rm -f /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt /etc/kubernetes/pki/front-proxy-client.key
rm -rf -- /etc/kubernetes /etc/cni/net.d/10-calico.conflist /etc/cni/net.d/calico-kubeconfig
COMMAND

run on=worker-1 within=120 \
  note='Remove the files that the plan and the old roles left' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.21' | grep -q . || { echo 'stop: this machine is not worker-1 (10.40.0.21)' >&2; exit 1; }
awk '/^# replank shop: begin$/ { skip = 1 } !skip { print } /^# replank shop: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

verify on=worker-1 expect='nothing of the cluster is left' within=120 \
  note='The ports of the cluster are free' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.21' | grep -q . || { echo 'stop: this machine is not worker-1 (10.40.0.21)' >&2; exit 1; }
for port in 10250 2379 2380; do
  if ss -ltn "sport = :$port" | sed 1d | grep -q .; then echo "something still listens on port $port" >&2; exit 1; fi
done
if systemctl is-enabled --quiet etcd 2>/dev/null; then echo 'etcd is still enabled' >&2; exit 1; fi
echo 'nothing of the cluster is left'
COMMAND

trouble 'worker-1 does not respond' 'Make sure that it is off and stays off. Wipe its disk before it is used again.'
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
    { while read -r; do :; done <&5; kill "$$"; } > /dev/null 2>&1 9>&- &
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
  local -A count=() login=()
  local name='' address='' ssh='' filled='' attached='' what machine
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  what=${1:-show} machine=${2:-}
  commands
  case $what in
    list | show) ;;
    *) echo "stop: this step has no command $what" >&2; exit 64 ;;
  esac
}

# The last line: a file that arrived in part does nothing.
main "$@"; exit
