#!/usr/bin/env bash
# Made by replank 0.2.0 for step 67-repoint-network/network.
# Caused by line 80, column 3 of the spec: /spec/target. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 67-repoint-network/network` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Point Calico at the new etcd members'
reach master-1 root@10.200.20.101 22
reach master-2 root@10.200.20.102 22
reach master-3 root@10.200.20.103 22

precondition on=workstation expect='Calico is at rest' within=180 every=5 \
  note='Calico is healthy on all nodes, and its DaemonSet uses RollingUpdate' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 -n kube-system rollout status daemonset/calico-node --timeout=60s
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 -n kube-system rollout status deployment/calico-kube-controllers --timeout=60s
strategy=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get daemonset calico-node -o jsonpath='{.spec.updateStrategy.type}')
[ "$strategy" = RollingUpdate ] || { echo "its strategy is $strategy: pods would not be started anew. Set RollingUpdate first" >&2; exit 1; }
echo 'Calico is at rest'
COMMAND

precondition on=workstation expect='all of it reads the ConfigMap' within=60 every=5 \
  note='Only its ConfigMap contains addresses of etcd members' <<'COMMAND'
set -euo pipefail
# `install-cni`, which writes the CNI configuration, runs before the others and has a variable of its own (calico-etcd.yaml, v3.26.4).
named=$(for containers in containers initContainers; do
  kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get daemonset/calico-node deployment/calico-kube-controllers -o jsonpath='{range .items[*]}{.spec.template.spec.'"$containers"'[*].env[?(@.name=="ETCD_ENDPOINTS")].value}{"\n"}{end}'
done | awk 'NF')
if [ -n "$named" ]; then printf 'ETCD_ENDPOINTS has a value of its own in the pods:\n%s\n' "$named" >&2; exit 1; fi
echo 'all of it reads the ConfigMap'
COMMAND

run on=workstation within=60 \
  note='Back up the ConfigMap, then write the new members into it' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters"
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/67-repoint-network.network.json"
# Without the version of the object: a patch that names an older one is refused.
[ -e "$kept" ] || { kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get configmap calico-config -o json | sed '/^ *"resourceVersion": /d' > "$kept.part" && mv "$kept.part" "$kept"; }
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system patch configmap calico-config --type merge -p '{"data":{"etcd_endpoints":"http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379"}}'
COMMAND

run on=master-1 expect='calicoctl asks the new members' within=60 \
  note='Point calicoctl on master-1 at the new members, if it has a configuration file' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
file=/etc/calico/calicoctl.cfg
if grep -qs '^ *etcdEndpoints:' "$file"; then
  kept=/var/backups/replank/relocate-masters/67-repoint-network.network.calicoctl.cfg
  [ -e "$kept" ] || { cp -p "$file" "$kept.part" && mv "$kept.part" "$kept"; }
  sed -i -E "s|^( *etcdEndpoints:).*|\\1 'http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379'|" "$file"
fi
echo 'calicoctl asks the new members'
COMMAND

run on=master-2 expect='calicoctl asks the new members' within=60 \
  note='Point calicoctl on master-2 at the new members, if it has a configuration file' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.102' | grep -q . || { echo 'stop: this machine is not master-2 (10.200.20.102)' >&2; exit 1; }
file=/etc/calico/calicoctl.cfg
if grep -qs '^ *etcdEndpoints:' "$file"; then
  kept=/var/backups/replank/relocate-masters/67-repoint-network.network.calicoctl.cfg
  [ -e "$kept" ] || { cp -p "$file" "$kept.part" && mv "$kept.part" "$kept"; }
  sed -i -E "s|^( *etcdEndpoints:).*|\\1 'http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379'|" "$file"
fi
echo 'calicoctl asks the new members'
COMMAND

run on=master-3 expect='calicoctl asks the new members' within=60 \
  note='Point calicoctl on master-3 at the new members, if it has a configuration file' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
file=/etc/calico/calicoctl.cfg
if grep -qs '^ *etcdEndpoints:' "$file"; then
  kept=/var/backups/replank/relocate-masters/67-repoint-network.network.calicoctl.cfg
  [ -e "$kept" ] || { cp -p "$file" "$kept.part" && mv "$kept.part" "$kept"; }
  sed -i -E "s|^( *etcdEndpoints:).*|\\1 'http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379'|" "$file"
fi
echo 'calicoctl asks the new members'
COMMAND

run on=workstation expect='Calico has started anew' within=4260 \
  note='Restart calico-node (rolling update) and calico-kube-controllers' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system rollout restart daemonset/calico-node deployment/calico-kube-controllers
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 -n kube-system rollout status daemonset/calico-node --timeout=60m
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 -n kube-system rollout status deployment/calico-kube-controllers --timeout=10m
echo 'Calico has started anew'
COMMAND

verify on=workstation expect='^http://10.200.20.101:2379,http://10.200.20.102:2379,http://10.200.20.103:2379$' within=60 every=5 \
  note='The ConfigMap contains the new members' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get configmap calico-config -o jsonpath='{.data.etcd_endpoints}{"\n"}'
COMMAND

rollback on=master-1 expect='calicoctl is as before' within=60 \
  note='Restore the configuration of calicoctl on master-1' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
file=/etc/calico/calicoctl.cfg
kept=/var/backups/replank/relocate-masters/67-repoint-network.network.calicoctl.cfg
if [ -e "$kept" ]; then
  cp -p "$kept" "$file"
  mv -f "$kept" "$kept".brought-back
fi
echo 'calicoctl is as before'
COMMAND

rollback on=master-2 expect='calicoctl is as before' within=60 \
  note='Restore the configuration of calicoctl on master-2' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.102' | grep -q . || { echo 'stop: this machine is not master-2 (10.200.20.102)' >&2; exit 1; }
file=/etc/calico/calicoctl.cfg
kept=/var/backups/replank/relocate-masters/67-repoint-network.network.calicoctl.cfg
if [ -e "$kept" ]; then
  cp -p "$kept" "$file"
  mv -f "$kept" "$kept".brought-back
fi
echo 'calicoctl is as before'
COMMAND

rollback on=master-3 expect='calicoctl is as before' within=60 \
  note='Restore the configuration of calicoctl on master-3' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
file=/etc/calico/calicoctl.cfg
kept=/var/backups/replank/relocate-masters/67-repoint-network.network.calicoctl.cfg
if [ -e "$kept" ]; then
  cp -p "$kept" "$file"
  mv -f "$kept" "$kept".brought-back
fi
echo 'calicoctl is as before'
COMMAND

rollback on=workstation within=3720 \
  note='Restore the ConfigMap, and restart Calico' <<'COMMAND'
set -euo pipefail
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/67-repoint-network.network.json"
if [ ! -e "$kept" ]; then echo 'nothing to bring back'; exit 0; fi
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system patch configmap calico-config --type merge --patch-file "$kept"
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system rollout restart daemonset/calico-node deployment/calico-kube-controllers
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 -n kube-system rollout status daemonset/calico-node --timeout=60m
mv -f "$kept" "$kept".brought-back
COMMAND

trouble 'A calico-node pod does not become Ready' 'Read its log: it cannot reach an etcd member, or has no certificate for it. The other pods are not restarted until it is Ready, and no member has been removed from etcd yet. If you cannot fix it soon, run the rollback.'
trouble '`calicoctl` on another machine, or another tool, has its own list of etcd members' 'This step changes the configuration file of calicoctl on control planes only. Change such files on other machines by hand now. The certificates in the Secret `calico-etcd-secrets` stay valid: the certificates of the new members are signed by the same CA.'
trouble 'The step was interrupted' 'Run this step again: Kubernetes continues the rolling update by itself.'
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
