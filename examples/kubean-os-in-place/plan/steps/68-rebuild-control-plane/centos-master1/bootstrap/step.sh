#!/usr/bin/env bash
# Made by replank 0.2.0 for step 68-rebuild-control-plane/centos-master1/bootstrap.
# Caused by line 44, column 20 of the spec: /spec/source/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 68-rebuild-control-plane/centos-master1/bootstrap` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=centos-to-ubuntu

commands() {
title 'Point joining machines at centos-master2'

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API server of centos-master2 is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.6.1.12:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=workstation expect='one certificate authority' within=60 every=5 \
  note='`cluster-info` contains the CA certificate of the cluster' <<'COMMAND'
set -euo pipefail
theirs=$(kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | sed -n 's/^ *certificate-authority-data: *//p' | base64 -d)
ours=$(kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n kube-system get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')
[ -n "$ours" ] || { echo 'no authority in kube-root-ca.crt' >&2; exit 1; }
[ "$theirs" = "$ours" ] || { echo 'the certificate authority in cluster-info is not the one of the cluster' >&2; exit 1; }
echo 'one certificate authority'
COMMAND

run on=workstation expect='both are as they must be' within=180 \
  note='Back up both ConfigMaps, then change the address where it is that of another machine of this plan' <<'COMMAND'
set -euo pipefail
text() { kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" get configmap "$2" -o jsonpath="{.data.$3}"; }
names_another() {
  local host other
  while read -r host; do
    for other in '10.6.1.11' '10.6.1.13' '10.6.1.21' '10.6.1.22'; do
      if [ "$host" = "$other" ]; then return 0; fi
    done
  done < <(sed -n "s|^ *$2: *\"*||p" <<< "$1" | sed -e 's|^https://||' -e 's|"*$||' -e 's|:[0-9]*$||' | tr -d '[]')
  return 1
}
repointed() { sed "s|^\( *$1: *\)\"*\(https://\)*.*|\1\"\210.6.1.12:6443\"|"; }
put() {
  kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" create configmap "$2" --from-literal="$3=$4"$'\n' --dry-run=client -o yaml |
    kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" apply --server-side --force-conflicts -f -
}
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
mkdir -p "$notes"
change() {
  local found wanted
  found=$(text "$1" "$2" "$3")
  if ! names_another "$found" "$4"; then echo "$2 stays as it is"; return 0; fi
  [ -e "$notes/$5" ] || { printf '%s\n' "$found" > "$notes/$5.part"; mv "$notes/$5.part" "$notes/$5"; }
  wanted=$(repointed "$4" <<< "$found")
  put "$1" "$2" "$3" "$wanted"
  [ "$(text "$1" "$2" "$3")" = "$wanted" ] || { echo "$2 does not hold what was written" >&2; exit 1; }
  echo "$2 names 10.6.1.12:6443"
}
change kube-public cluster-info kubeconfig server '68-rebuild-control-plane.centos-master1.bootstrap.cluster-info'
change kube-system kubeadm-config ClusterConfiguration controlPlaneEndpoint '68-rebuild-control-plane.centos-master1.bootstrap.kubeadm-config'
echo 'both are as they must be'
COMMAND

verify on=workstation expect='are sent to one that is there' within=60 every=5 \
  note='Neither ConfigMap points to another machine of this plan' <<'COMMAND'
set -euo pipefail
text() { kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" get configmap "$2" -o jsonpath="{.data.$3}"; }
names_another() {
  local host other
  while read -r host; do
    for other in '10.6.1.11' '10.6.1.13' '10.6.1.21' '10.6.1.22'; do
      if [ "$host" = "$other" ]; then return 0; fi
    done
  done < <(sed -n "s|^ *$2: *\"*||p" <<< "$1" | sed -e 's|^https://||' -e 's|"*$||' -e 's|:[0-9]*$||' | tr -d '[]')
  return 1
}
repointed() { sed "s|^\( *$1: *\)\"*\(https://\)*.*|\1\"\210.6.1.12:6443\"|"; }
put() {
  kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" create configmap "$2" --from-literal="$3=$4"$'\n' --dry-run=client -o yaml |
    kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" apply --server-side --force-conflicts -f -
}
info=$(text kube-public cluster-info kubeconfig)
config=$(text kube-system kubeadm-config ClusterConfiguration)
if names_another "$info" server || names_another "$config" controlPlaneEndpoint; then echo 'one of them still names another machine' >&2; exit 1; fi
theirs=$(sed -n 's/^ *certificate-authority-data: *//p' <<< "$info" | base64 -d)
ours=$(kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n kube-system get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')
[ "$theirs" = "$ours" ] || { echo 'the certificate authority in cluster-info is not the one of the cluster' >&2; exit 1; }
grep -E '^ *server:' <<< "$info"
echo 'machines that join are sent to one that is there'
COMMAND

rollback on=workstation within=120 \
  note='Restore the previous content' <<'COMMAND'
set -euo pipefail
text() { kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" get configmap "$2" -o jsonpath="{.data.$3}"; }
names_another() {
  local host other
  while read -r host; do
    for other in '10.6.1.11' '10.6.1.13' '10.6.1.21' '10.6.1.22'; do
      if [ "$host" = "$other" ]; then return 0; fi
    done
  done < <(sed -n "s|^ *$2: *\"*||p" <<< "$1" | sed -e 's|^https://||' -e 's|"*$||' -e 's|:[0-9]*$||' | tr -d '[]')
  return 1
}
repointed() { sed "s|^\( *$1: *\)\"*\(https://\)*.*|\1\"\210.6.1.12:6443\"|"; }
put() {
  kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" create configmap "$2" --from-literal="$3=$4"$'\n' --dry-run=client -o yaml |
    kubectl --server=https://10.6.1.12:6443 --request-timeout=20s -n "$1" apply --server-side --force-conflicts -f -
}
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
put_back() {
  [ -e "$notes/$4" ] || return 0
  put "$1" "$2" "$3" "$(cat "$notes/$4")"
  rm -f "$notes/$4"
}
put_back kube-public cluster-info kubeconfig '68-rebuild-control-plane.centos-master1.bootstrap.cluster-info'
put_back kube-system kubeadm-config ClusterConfiguration '68-rebuild-control-plane.centos-master1.bootstrap.kubeadm-config'
COMMAND

trouble 'The CA certificate differs (`the certificate authority in cluster-info is not the one of the cluster`)' 'Someone has replaced the CA, which this plan never does. Find out when and why before any machine joins.'
trouble 'One of the ConfigMaps contains another address and was not changed (`… stays as it is`)' 'The address belongs neither to centos-master2 nor to another machine of this plan: it is a load balancer or a name. That is correct as long as it points to a control plane that runs.'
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
