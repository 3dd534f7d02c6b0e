#!/usr/bin/env bash
# Made by replank 0.2.0 for step 85-settle-control-plane/order.
# Caused by line 47, column 3 of the spec: /spec/target. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 85-settle-control-plane/order` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=centos-to-ubuntu

commands() {
title 'Change the order of the inventory'

precondition on=workstation expect='no operation is under way' within=60 every=5 \
  note='No other operation is running, and the inventory is unchanged since the plan wrote it' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" { print $1 }' <<< "$operations")
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
check() {
  [ -e "$notes/$3" ] || { echo "no $notes/$3: the plan has not put its inventory in place from this workstation; follow it where it was begun, or bring $notes from there" >&2; exit 1; }
  local found
  found=$(live "$1" "$2") || exit 1
  if [ "$found" = "$(cat "$notes/$3")" ]; then return 0; fi
  if [ -n "$4" ] && [ "$found" = "$4" ]; then return 0; fi
  echo "$1 was changed since the plan put it in place (< the plan's, > found):" >&2
  { diff "$notes/$3" - <<< "$found" || true; } | { grep -viE 'pass|secret|token|key' || true; } >&2
  exit 1
}
own=$(planned 'steps/85-settle-control-plane/order/hosts-conf.yaml' 'hosts\.yml')
check 'centos-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'centos-vars-conf' 'group_vars\.yml' group_vars.yml ''
echo 'no operation is under way'
COMMAND

run on=workstation expect='the operator works with the inventory of this step' within=120 \
  note='Back up the current inventory, then replace it with that of this step' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
mkdir -p "$notes"
wanted=$(planned 'steps/85-settle-control-plane/order/hosts-conf.yaml' 'hosts\.yml')
found=$(live 'centos-hosts-conf' 'hosts\.yml')
[ -n "$wanted" ] && [ -n "$found" ] || { echo 'no hosts.yml in the plan, or none in centos-hosts-conf' >&2; exit 1; }
if [ "$found" != "$wanted" ]; then
  if [ ! -e "$notes/85-settle-control-plane.order.hosts.yml" ]; then
    printf '%s\n' "$found" > "$notes/85-settle-control-plane.order.hosts.yml.part"
    mv "$notes/85-settle-control-plane.order.hosts.yml.part" "$notes/85-settle-control-plane.order.hosts.yml"
  fi
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f 'steps/85-settle-control-plane/order/hosts-conf.yaml'
  found=$(live 'centos-hosts-conf' 'hosts\.yml')
  [ "$found" = "$wanted" ] || { echo 'centos-hosts-conf does not hold what was applied' >&2; exit 1; }
fi
printf '%s\n' "$wanted" > "$notes/hosts.yml.part"
mv "$notes/hosts.yml.part" "$notes/hosts.yml"
echo 'the operator works with the inventory of this step'
COMMAND

verify on=workstation expect='the order is that of the plan' within=60 every=5 \
  note='The new order is in effect' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
found=$(live 'centos-hosts-conf' 'hosts\.yml')
wanted=$(planned 'steps/85-settle-control-plane/order/hosts-conf.yaml' 'hosts\.yml')
[ "$found" = "$wanted" ]
awk '
  /^ *(kube_control_plane|etcd): *$/ { group = $1; next }
  group && /^ *hosts: *$/ { match($0, /^ */); depth = RLENGTH; line = group; next }
  line { match($0, /^ */); if (RLENGTH > depth) { name = $1; sub(/:$/, "", name); line = line " " name; next } print line; line = group = "" }
  END { if (line) print line }' <<< "$found"
echo 'the order is that of the plan'
COMMAND

rollback on=workstation within=120 \
  note='Restore the previous order' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
if [ -e "$notes/85-settle-control-plane.order.hosts.yml" ]; then
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system create configmap 'centos-hosts-conf' --from-file='hosts.yml'="$notes/85-settle-control-plane.order.hosts.yml" --dry-run=client -o yaml |
    kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f -
  cp "$notes/85-settle-control-plane.order.hosts.yml" "$notes/hosts.yml.part"
  mv "$notes/hosts.yml.part" "$notes/hosts.yml"
  rm -f "$notes/85-settle-control-plane.order.hosts.yml"
fi
echo 'the order is that of before'
COMMAND

trouble 'The ConfigMap was changed after the plan wrote it (`… was changed since the plan put it in place`)' 'Someone else is changing this cluster, possibly through a console. Find out what was changed. When the machines are in the state that the plan expects, restore centos-hosts-conf from ~/replank-backups/centos-to-ubuntu/kubean/hosts.yml.'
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
