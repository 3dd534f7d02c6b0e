#!/usr/bin/env bash
# Made by replank 0.2.0 for step 40-add-control-plane/master-new.
# Caused by line 76, column 20 of the spec: /spec/target/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 40-add-control-plane/master-new` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Install the control plane on master-new without starting it'
reach master-new root@10.17.33.20 22

precondition on=master-new expect='ready for its units' within=120 \
  note='The programs and keys are in place' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
test -x /usr/sbin/domeos/k8s/current/kube-apiserver
test -x /usr/sbin/domeos/k8s/current/kube-controller-manager
test -x /usr/sbin/domeos/k8s/current/kube-scheduler
test -x /usr/sbin/domeos/k8s/current/kube-proxy
test -x /usr/sbin/domeos/flannel/current/flanneld
if systemctl is-active --quiet kube-apiserver; then echo 'kube-apiserver runs here' >&2; exit 1; fi
if systemctl is-active --quiet kube-controller; then echo 'kube-controller runs here' >&2; exit 1; fi
if systemctl is-active --quiet kube-scheduler; then echo 'kube-scheduler runs here' >&2; exit 1; fi
if systemctl is-active --quiet kube-proxy; then echo 'kube-proxy runs here' >&2; exit 1; fi
if systemctl is-active --quiet flanneld; then echo 'flanneld runs here' >&2; exit 1; fi
echo 'ready for its units'
COMMAND

run on=workstation within=120 \
  note='Copy kube-apiserver.service to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-apiserver.service' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/systemd/system/kube-apiserver.service.replank-new && mv -f /etc/systemd/system/kube-apiserver.service.replank-new /etc/systemd/system/kube-apiserver.service && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy kube-apiserver.env to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-apiserver.env' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/sysconfig/kube-apiserver.replank-new && mv -f /etc/sysconfig/kube-apiserver.replank-new /etc/sysconfig/kube-apiserver && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy kube-controller-manager.service to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-controller-manager.service' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/systemd/system/kube-controller.service.replank-new && mv -f /etc/systemd/system/kube-controller.service.replank-new /etc/systemd/system/kube-controller.service && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy kube-controller-manager.env to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-controller-manager.env' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/sysconfig/kube-controller.replank-new && mv -f /etc/sysconfig/kube-controller.replank-new /etc/sysconfig/kube-controller && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy kube-scheduler.service to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-scheduler.service' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/systemd/system/kube-scheduler.service.replank-new && mv -f /etc/systemd/system/kube-scheduler.service.replank-new /etc/systemd/system/kube-scheduler.service && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy kube-scheduler.env to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-scheduler.env' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/sysconfig/kube-scheduler.replank-new && mv -f /etc/sysconfig/kube-scheduler.replank-new /etc/sysconfig/kube-scheduler && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy kube-proxy.service to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-proxy.service' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/systemd/system/kube-proxy.service.replank-new && mv -f /etc/systemd/system/kube-proxy.service.replank-new /etc/systemd/system/kube-proxy.service && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy kube-proxy.env to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/kube-proxy.env' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/sysconfig/kube-proxy.replank-new && mv -f /etc/sysconfig/kube-proxy.replank-new /etc/sysconfig/kube-proxy && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy flanneld.service to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/flanneld.service' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/systemd/system/flanneld.service.replank-new && mv -f /etc/systemd/system/flanneld.service.replank-new /etc/systemd/system/flanneld.service && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy flanneld.env to master-new' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/40-add-control-plane/master-new/flanneld.env' 'root@10.17.33.20:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20 'install -D -o root -g root -m 0644 replank-incoming /etc/sysconfig/flanneld.replank-new && mv -f /etc/sysconfig/flanneld.replank-new /etc/sysconfig/flanneld && rm -f replank-incoming'
COMMAND

run on=master-new within=120 \
  note='Reload systemd' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl daemon-reload
COMMAND

verify on=master-new expect='ready, and nothing runs' within=120 \
  note='The units are installed, none of them runs, and none starts at boot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl cat kube-apiserver > /dev/null
if systemctl is-active --quiet kube-apiserver; then echo 'kube-apiserver runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-apiserver 2>/dev/null; then echo 'kube-apiserver would start at a boot' >&2; exit 1; fi
systemctl cat kube-controller > /dev/null
if systemctl is-active --quiet kube-controller; then echo 'kube-controller runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-controller 2>/dev/null; then echo 'kube-controller would start at a boot' >&2; exit 1; fi
systemctl cat kube-scheduler > /dev/null
if systemctl is-active --quiet kube-scheduler; then echo 'kube-scheduler runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-scheduler 2>/dev/null; then echo 'kube-scheduler would start at a boot' >&2; exit 1; fi
systemctl cat kube-proxy > /dev/null
if systemctl is-active --quiet kube-proxy; then echo 'kube-proxy runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-proxy 2>/dev/null; then echo 'kube-proxy would start at a boot' >&2; exit 1; fi
systemctl cat flanneld > /dev/null
if systemctl is-active --quiet flanneld; then echo 'flanneld runs' >&2; exit 1; fi
if systemctl is-enabled --quiet flanneld 2>/dev/null; then echo 'flanneld would start at a boot' >&2; exit 1; fi
echo 'ready, and nothing runs'
COMMAND

rollback on=master-new within=120 <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
for file in /etc/systemd/system/kube-apiserver.service /etc/sysconfig/kube-apiserver; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/kube-controller.service /etc/sysconfig/kube-controller; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/kube-scheduler.service /etc/sysconfig/kube-scheduler; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/kube-proxy.service /etc/sysconfig/kube-proxy; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/flanneld.service /etc/sysconfig/flanneld; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
# Not every system has this folder; one that is empty was made by the step.
rmdir /etc/sysconfig 2>/dev/null || true
systemctl daemon-reload
COMMAND

trouble 'A unit already runs here' 'Someone else started it. Stop it, and find out who started it: two control planes must not run at the same time.'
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
