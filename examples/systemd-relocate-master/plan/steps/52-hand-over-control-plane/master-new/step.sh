#!/usr/bin/env bash
# Made by replank 0.2.0 for step 52-hand-over-control-plane/master-new.
# Caused by line 76, column 20 of the spec: /spec/target/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 52-hand-over-control-plane/master-new` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-master

commands() {
title 'Hand the API over from master-old to master-new'
asks 'This step takes something away. It can be rolled back until the next step begins.'
reach master-new root@10.17.33.20 22
reach master-old root@10.17.33.30 22

precondition on=workstation expect='the old API serves|begun before' within=60 every=5 \
  note='The old API server responds, or this step was started before' <<'COMMAND'
set -euo pipefail
if [ "$(curl --globoff --silent --show-error --fail --max-time 20 --write-out '\n' http://10.17.33.30:8080/healthz 2>/dev/null || true)" = ok ]; then echo 'the old API serves'; exit 0; fi
# The file of kube-controller is the first that is put aside.
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.30 "test -e '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new.kube-controller.service'" </dev/null || {
  echo 'the old API does not serve, and nothing has been put aside on master-old: find out why, this step has not begun' >&2
  exit 1
}
echo 'begun before'
COMMAND

precondition on=master-new expect='^ready$' within=180 every=5 \
  note='The new control plane is installed and can reach etcd' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-apiserver.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-apiserver.service ]; then :; else echo '/etc/systemd/system/kube-apiserver.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-controller.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-controller.service ]; then :; else echo '/etc/systemd/system/kube-controller.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-scheduler.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-scheduler.service ]; then :; else echo '/etc/systemd/system/kube-scheduler.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/kube-proxy.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/kube-proxy.service ]; then :; else echo '/etc/systemd/system/kube-proxy.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' /etc/systemd/system/flanneld.service && [ ! /var/backups/replank/relocate-master/run -nt /etc/systemd/system/flanneld.service ]; then :; else echo '/etc/systemd/system/flanneld.service is not the one that step 40-add-control-plane/master-new has put there' >&2; exit 1; fi
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.31:4012/version || { echo 'cannot reach domeosEtcd0' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.32:4012/version || { echo 'cannot reach domeosEtcd1' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.33:4012/version || { echo 'cannot reach domeosEtcd2' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.21:4012/version || { echo 'cannot reach domeosEtcd3' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.22:4012/version || { echo 'cannot reach domeosEtcd4' >&2; exit 1; }
curl --globoff --silent --fail --max-time 10 --output /dev/null http://10.17.33.23:4012/version || { echo 'cannot reach domeosEtcd5' >&2; exit 1; }
echo 'ready'
COMMAND

run on=master-old expect='writes no more' within=600 \
  note='Stop the control plane on master-old for good: the controllers first, the API server last' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
stands_where_known() {
  systemctl cat "$1" >/dev/null 2>&1 || return 0
  file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
  case $file in
    "/etc/systemd/system/$1.service" | "/usr/local/lib/systemd/system/$1.service" | "/usr/lib/systemd/system/$1.service" | "/lib/systemd/system/$1.service") ;;
    *) echo "$1 has its file at '$file', from where the plan cannot put it aside: move it to /etc/systemd/system/$1.service" >&2; exit 1 ;;
  esac
}
stands_where_known kube-controller
stands_where_known kube-scheduler
stands_where_known kube-apiserver
stands_where_known kube-proxy
stands_where_known flanneld

install -d -m 0700 /var/backups/replank/relocate-master
retire() {
  local file
  if systemctl cat "$1" >/dev/null 2>&1; then
    file=$(systemctl show -p FragmentPath "$1" | cut -d = -f 2-)
    if [ "$(systemctl is-enabled "$1" 2>/dev/null || true)" = enabled ]; then touch '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.enabled"; fi
    systemctl disable "$1" 2>/dev/null || true
    timeout 90 systemctl stop --job-mode=ignore-dependencies "$1"
    printf '%s\n' "$file" > '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.path"
    cp -a "$file" '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service.part"
    mv -f '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service.part" '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service"
    rm -f "$file"
    systemctl daemon-reload
  fi
  for _ in $(seq 15); do
    systemctl is-active --quiet "$1" || break
    sleep 2
  done
  if systemctl is-active --quiet "$1"; then echo "$1 still runs" >&2; exit 1; fi
}
retire kube-controller
retire kube-scheduler
needed_by() {
  local folder other
  for folder in /etc /run /usr/local/lib /usr/lib /lib; do
    grep -lsE "^(Requires|Requisite|BindsTo)=(.* )?$1\.service( |$)" "$folder"/systemd/system/*.service "$folder"/systemd/system/*.service.d/*.conf || true
    ls -d "$folder"/systemd/system/*.service.requires/"$1.service" 2>/dev/null || true
  done | sed -e 's|.*/systemd/system/||' -e 's|\.service.*||' | sort -u | { grep -vxF -e 'kube-apiserver' -e 'kube-controller' -e 'kube-scheduler' -e 'kube-proxy' -e 'flanneld' || true; } |
    while read -r other; do
      if systemctl is-active --quiet "$other" || [ "$(systemctl is-enabled "$other" 2>/dev/null || true)" = enabled ]; then printf '%s\n' "$other"; fi
    done
}
# Both serve others on this machine as well: without flannel docker would not start at the next boot.
for unit in kube-proxy flanneld; do
  needing=$(needed_by "$unit")
  if [ -n "$needing" ]; then echo "$unit stays, and goes on: ${needing//$'\n'/, } would not start without it"; else retire "$unit"; fi
done
# Last: from here on nobody answers.
retire kube-apiserver
if ss -ltn 'sport = :8080' | sed 1d | grep -q .; then echo 'something still listens on port 8080' >&2; exit 1; fi
echo 'master-old writes no more'
COMMAND

run on=master-new expect='the API server is ready' within=300 \
  note='Start the API server and flannel on master-new, but not the controller manager and the scheduler' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl daemon-reload
systemctl enable flanneld
systemctl start --no-block flanneld
systemctl enable kube-apiserver
systemctl start --no-block kube-apiserver
for _ in $(seq 120); do
  if [ "$(curl --globoff --silent --max-time 2 http://10.17.33.20:8080/healthz || true)" = ok ]; then echo 'the API server is ready'; exit 0; fi
  sleep 1
done
journalctl --no-pager -u kube-apiserver -n 40 >&2 || true
echo 'not ready within two minutes' >&2
exit 1
COMMAND

run on=master-new within=120 \
  note='Start kube-proxy' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl enable kube-proxy
timeout 90 systemctl start kube-proxy
COMMAND

verify on=workstation expect='one API server' within=120 every=5 \
  note='The new API server lists every node, and the old one does not respond any more' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
names=$(timeout 60 kubectl --server=http://10.17.33.20:8080 get nodes --no-headers | awk '{ print $1 }' | sort)
diff <(printf '%s\n' "$names") - <<'NODES'
l-33-39
l-33-40
l-33-41
NODES
if curl --globoff --silent --max-time 5 --output /dev/null http://10.17.33.30:8080/healthz; then echo 'the old API server still answers' >&2; exit 1; fi
echo 'one API server, 3 nodes'
COMMAND

verify on=workstation expect='no controller runs' within=60 \
  note='The controller manager and the scheduler are stopped on both machines' <<'COMMAND'
set -euo pipefail
for reach in 'ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.30' 'ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.20'; do
  for unit in kube-controller kube-scheduler; do
    state=$($reach "systemctl is-active $unit || true" </dev/null || true)
    case $state in
      inactive | failed | unknown) ;;
      '') echo "no answer about $unit from ${reach##*@}" >&2; exit 1 ;;
      *) echo "$unit at ${reach##*@} is $state" >&2; exit 1 ;;
    esac
  done
done
echo 'no controller runs'
COMMAND

rollback on=master-new within=300 \
  note='Stop the new API server' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
for unit in kube-proxy flanneld kube-apiserver; do
  systemctl disable "$unit" 2>/dev/null || true
  # What requires it, as docker may flannel, goes on.
  timeout 90 systemctl stop --job-mode=ignore-dependencies "$unit"
done
if ss -ltn 'sport = :8080' | sed 1d | grep -q .; then echo 'something still listens on port 8080' >&2; exit 1; fi
COMMAND

rollback on=master-old expect='the old control plane serves' within=600 \
  note='Restore the old control plane' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.30' | grep -q . || { echo 'stop: this machine is not master-old (10.17.33.30)' >&2; exit 1; }
bring_back() {
  local file
  if [ -e '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service" ]; then
    file=$(cat '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.path")
    cp -a '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.service" "$file.replank-new"
    mv -f "$file.replank-new" "$file"
  fi
  systemctl daemon-reload
  if systemctl cat "$1" >/dev/null 2>&1; then
    if [ -e '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.enabled" ]; then
      systemctl enable "$1"
      rm -f '/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$1.enabled"
    fi
    timeout 90 systemctl start --job-mode=ignore-dependencies "$1"
  fi
}
bring_back kube-apiserver
for _ in $(seq 60); do
  if [ "$(curl --globoff --silent --max-time 2 http://10.17.33.30:8080/healthz || true)" = ok ]; then break; fi
  sleep 2
done
[ "$(curl --globoff --silent --max-time 5 http://10.17.33.30:8080/healthz || true)" = ok ] || { echo 'the old API server does not come back' >&2; exit 1; }
bring_back kube-proxy
bring_back flanneld
bring_back kube-controller
bring_back kube-scheduler
for unit in kube-controller kube-scheduler kube-apiserver kube-proxy flanneld; do
  file='/var/backups/replank/relocate-master/52-hand-over-control-plane.master-new'".$unit.service"
  if [ -e "$file" ]; then mv -f "$file" "$file".brought-back; fi
done
echo 'the old control plane serves'
COMMAND

trouble 'The new API server does not become ready' 'Run the rollback: the old API server is back within seconds, and the nodes are not affected. Then read `journalctl -u kube-apiserver` on master-new.'
trouble '`flanneld stays, and goes on`' 'Another service on master-old requires it, for example docker. It still uses the etcd members from its own settings. Before the last of those members is removed, replace them in these settings with members of the target, and restart it with `systemctl restart --job-mode=ignore-dependencies flanneld`. Otherwise neither of the two starts at the next boot.'
trouble 'The step was interrupted' 'Run the step again from its preconditions: components that are already stopped stay stopped. Or run the rollback.'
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
