#!/usr/bin/env bash
# Made by replank 0.2.0 for step 47-start-load-balancers/master-3.
# Caused by line 81, column 40 of the spec: /spec/target/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 47-start-load-balancers/master-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Start nginx on master-3'
reach master-3 root@10.200.20.103 22

precondition on=master-3 expect='^ok' within=60 every=5 \
  note='It can reach the API server of master-1' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
curl --globoff --silent --show-error --fail --insecure --max-time 5 https://10.200.20.101:6443/readyz
COMMAND

precondition on=master-3 expect='^ok' within=60 every=5 \
  note='It can reach the API server of master-2' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
curl --globoff --silent --show-error --fail --insecure --max-time 5 https://10.200.20.102:6443/readyz
COMMAND

precondition on=master-3 expect='^ok' within=60 every=5 \
  note='It can reach the API server of master-3' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
curl --globoff --silent --show-error --fail --insecure --max-time 5 https://10.200.20.103:6443/readyz
COMMAND

run on=master-3 expect='ready for the new file' within=120 \
  note='Back up the file of the distribution' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
mkdir -p /etc/nginx
kept=/var/backups/replank/relocate-masters/47-start-load-balancers.master-3.nginx
if [ ! -e "$kept.state" ]; then
  install -d -m 0700 /var/backups/replank/relocate-masters
  rm -f "$kept.conf"
  if [ -e /etc/nginx/nginx.conf ]; then cp -p /etc/nginx/nginx.conf "$kept.conf"; fi
  { systemctl is-active nginx || true; systemctl is-enabled nginx 2> /dev/null || true; } > "$kept.part"
  mv "$kept.part" "$kept.state"
fi
echo 'ready for the new file'
COMMAND

run on=workstation within=120 \
  note='Copy nginx.conf to master-3' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/47-start-load-balancers/master-3/nginx.conf' 'root@10.200.20.103:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.103 'install -D -o root -g root -m 0644 replank-incoming /etc/nginx/nginx.conf.replank-new && mv -f /etc/nginx/nginx.conf.replank-new /etc/nginx/nginx.conf && rm -f replank-incoming'
COMMAND

run on=master-3 expect='nginx runs' within=120 \
  note='Check the configuration, then start nginx' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
nginx -t
systemctl enable nginx
systemctl restart nginx
echo 'nginx runs'
COMMAND

verify on=master-3 expect='^ok' within=60 every=5 \
  note='The API responds through this nginx' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
curl --globoff --silent --show-error --fail --insecure --max-time 5 https://127.0.0.1:443/readyz
COMMAND

verify on=master-3 expect='it routes to' within=120 \
  note='It forwards to these API servers, and to no others' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
listed=$(nginx -T 2>/dev/null | awk '$1 == "upstream" && $2 == "kube_apiserver" { on = 1 } on && $1 == "server" { print $2 } on && $1 == "}" { on = 0 }' | sort | tr '\n' ' ')
wanted=$(printf '%s\n' '10.200.20.101:6443' '10.200.20.102:6443' '10.200.20.103:6443' | sort | tr '\n' ' ')
[ "$listed" = "$wanted" ] || { echo "it routes to $listed, not to $wanted" >&2; exit 1; }
echo "it routes to $listed"
COMMAND

rollback on=master-3 expect='nginx is as before' within=60 <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.103' | grep -q . || { echo 'stop: this machine is not master-3 (10.200.20.103)' >&2; exit 1; }
kept=/var/backups/replank/relocate-masters/47-start-load-balancers.master-3.nginx
if [ -e "$kept.state" ]; then
  if grep -qs '^# Made by replank .* for step 47-start-load-balancers/master-3\.$' /etc/nginx/nginx.conf && [ ! /var/backups/replank/relocate-masters/run -nt /etc/nginx/nginx.conf ]; then
    rm -f /etc/nginx/nginx.conf
    if [ -e "$kept.conf" ]; then cp -p "$kept.conf" /etc/nginx/nginx.conf; fi
  fi
  # The page of a distribution is served again where it was.
  if grep -qx active "$kept.state"; then
    nginx -t
    systemctl restart nginx
  else
    systemctl stop nginx
  fi
  if ! grep -qx enabled "$kept.state"; then systemctl disable nginx; fi
  mv -f "$kept.state" "$kept.state".brought-back
fi
echo 'nginx is as before'
COMMAND

trouble '`bind() to … failed (13: Permission denied)`, or nginx cannot connect to any API server' 'SELinux blocks nginx: run `setsebool -P httpd_can_network_connect 1`, and for an unusual port also `semanage port -a -t http_port_t -p tcp 443`.'
trouble 'The step was interrupted' 'Run the step again: no client uses this load balancer yet.'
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
