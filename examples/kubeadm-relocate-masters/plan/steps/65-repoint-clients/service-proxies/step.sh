#!/usr/bin/env bash
# Made by replank 0.2.0 for step 65-repoint-clients/service-proxies.
# Caused by line 84, column 5 of the spec: /spec/target/virtualIp. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 65-repoint-clients/service-proxies` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Point kube-proxy at https://10.200.20.241:443'

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available at the new address' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.241:443 --request-timeout=20s get --raw=/readyz
COMMAND

run on=workstation expect='has the new address|has no kube-proxy' within=120 \
  note='Back up the ConfigMap, then change only the address in it' <<'COMMAND'
set -euo pipefail
found=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get daemonset kube-proxy --ignore-not-found -o name)
if [ -z "$found" ]; then echo 'this cluster has no kube-proxy'; exit 0; fi
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters"
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/kube-proxy.json"
# Without the version of the object: a patch that names an older one is refused.
[ -e "$kept" ] || { kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get configmap kube-proxy -o json | sed '/^ *"resourceVersion": /d' > "$kept.part" && mv "$kept.part" "$kept"; }
file=$(mktemp)
trap 'rm -f "$file"' EXIT
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get configmap kube-proxy -o jsonpath='{.data.kubeconfig\.conf}' > "$file"
cluster=$(kubectl config view --kubeconfig="$file" --minify -o jsonpath='{.clusters[0].name}')
kubectl config set-cluster "$cluster" --server=https://10.200.20.241:443 --kubeconfig="$file" > /dev/null
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system create configmap kube-proxy --dry-run=client -o json --from-file=kubeconfig.conf="$file" |
  kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system patch configmap kube-proxy --type merge --patch-file /dev/stdin
echo 'the ConfigMap has the new address'
COMMAND

run on=workstation expect='successfully rolled out|has no kube-proxy' within=1860 \
  note='Restart kube-proxy (rolling update)' <<'COMMAND'
set -euo pipefail
found=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get daemonset kube-proxy --ignore-not-found -o name)
if [ -z "$found" ]; then echo 'this cluster has no kube-proxy'; exit 0; fi
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system rollout restart daemonset/kube-proxy
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 -n kube-system rollout status daemonset/kube-proxy --timeout=30m
COMMAND

verify on=workstation expect='server: https://10.200.20.241:443$|has no kube-proxy' within=60 every=5 \
  note='The ConfigMap has the new address' <<'COMMAND'
set -euo pipefail
found=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get daemonset kube-proxy --ignore-not-found -o name)
if [ -z "$found" ]; then echo 'this cluster has no kube-proxy'; exit 0; fi
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get configmap kube-proxy -o jsonpath='{.data.kubeconfig\.conf}{"\n"}'
COMMAND

rollback on=workstation within=1920 \
  note='Restore the ConfigMap, and restart kube-proxy' <<'COMMAND'
set -euo pipefail
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/kube-proxy.json"
if [ ! -e "$kept" ]; then echo 'nothing to bring back'; exit 0; fi
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system patch configmap kube-proxy --type merge --patch-file "$kept"
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system rollout restart daemonset/kube-proxy
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 -n kube-system rollout status daemonset/kube-proxy --timeout=30m
mv -f "$kept" "$kept".brought-back
COMMAND

trouble 'The rolling update does not finish' 'A node that is not Ready blocks it. The kube-proxy pods that have restarted work. Continue when the others have restarted too, or run the rollback.'
trouble 'The step was interrupted' 'Run this step again.'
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
