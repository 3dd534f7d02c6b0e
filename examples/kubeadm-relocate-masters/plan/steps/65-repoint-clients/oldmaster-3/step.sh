#!/usr/bin/env bash
# Made by replank 0.2.0 for step 65-repoint-clients/oldmaster-3.
# Caused by line 84, column 5 of the spec: /spec/target/virtualIp. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 65-repoint-clients/oldmaster-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Point the kubelet of oldmaster-3 at https://10.200.20.241:443'
reach oldmaster-3 root@10.200.20.13 22

precondition on=oldmaster-3 expect='^ok' within=60 every=5 \
  note='It reaches the API at the new address, and the certificate is trusted' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.13' | grep -q . || { echo 'stop: this machine is not oldmaster-3 (10.200.20.13)' >&2; exit 1; }
curl --globoff --silent --cacert /etc/kubernetes/pki/ca.crt --max-time 5 https://10.200.20.241:443/readyz
COMMAND

run on=oldmaster-3 expect='the kubelet goes by' within=180 \
  note='Back up the kubelet'\''s kubeconfigs, change the address in them, and restart the kubelet' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.13' | grep -q . || { echo 'stop: this machine is not oldmaster-3 (10.200.20.13)' >&2; exit 1; }
umask 077
mkdir -p /var/backups/replank/relocate-masters
archive=/var/backups/replank/relocate-masters/65-repoint-clients.oldmaster-3.tar.gz
if [ ! -e "$archive" ]; then
  found=$(cd / && ls etc/kubernetes/kubelet.conf etc/kubernetes/bootstrap-kubelet.conf 2>/dev/null || true)
  # shellcheck disable=SC2086
  tar -C / -czf "$archive.part" $found
  mv "$archive.part" "$archive"
fi
for file in /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf; do
  [ -e "$file" ] || continue
  cluster=$(kubectl config view --kubeconfig="$file" --minify -o jsonpath='{.clusters[0].name}')
  kubectl config set-cluster "$cluster" --server=https://10.200.20.241:443 --kubeconfig="$file"
done
before=$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)
systemctl restart --no-block kubelet
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" != "$before" ] || { echo 'kubelet was not restarted within two minutes' >&2; exit 1; }
echo 'the kubelet goes by https://10.200.20.241:443'
COMMAND

verify on=workstation expect='condition met' within=360 every=5 \
  note='The kubelet has reported since the restart, and the node is Ready' <<'COMMAND'
set -euo pipefail
renewed() { kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-node-lease get lease 'oldmaster-3' --ignore-not-found -o jsonpath='{.spec.renewTime}'; }
before=$(renewed)
deadline=$((SECONDS + 120))
until now=$(renewed) && [ -n "$now" ] && [ "$now" != "$before" ]; do
  [ "$SECONDS" -lt "$deadline" ] || { echo 'the kubelet of oldmaster-3 has not renewed its Lease for two minutes' >&2; exit 1; }
  sleep 2
done
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 wait --for=condition=Ready 'node/oldmaster-3' --timeout=180s
COMMAND

rollback on=oldmaster-3 expect='as before|nothing to bring back' within=180 \
  note='Restore the kubelet'\''s kubeconfigs, and restart the kubelet' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.13' | grep -q . || { echo 'stop: this machine is not oldmaster-3 (10.200.20.13)' >&2; exit 1; }
archive=/var/backups/replank/relocate-masters/65-repoint-clients.oldmaster-3.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
tar -C / -xzpf "$archive"
before=$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)
systemctl restart --no-block kubelet
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" != "$before" ] || { echo 'kubelet was not restarted within two minutes' >&2; exit 1; }
mv -f "$archive" "$archive".brought-back
echo 'the kubelet is as before'
COMMAND

trouble 'The node becomes NotReady' 'Run the rollback, then read `journalctl -u kubelet`. Usually a proxy variable is set in the kubelet'\''s unit, and requests to the new address go through that proxy.'
trouble 'The step was interrupted' 'Run this step again: repeating the change does no harm.'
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
