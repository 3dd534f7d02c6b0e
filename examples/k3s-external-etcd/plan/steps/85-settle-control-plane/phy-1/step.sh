#!/usr/bin/env bash
# Made by replank 0.2.0 for step 85-settle-control-plane/phy-1.
# Caused by line 59, column 20 of the spec: /spec/target/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 85-settle-control-plane/phy-1` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=uecm-tier-1

commands() {
title 'Restart the API server of phy-1 with the configuration of the plan'
reach phy-1 root@10.20.0.21 2222

precondition on=phy-1 expect='v1\.24\.17\+k3s1' within=60 \
  note='It can reach the datastore, and the files to install are present' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.21' | grep -q . || { echo 'stop: this machine is not phy-1 (10.20.0.21)' >&2; exit 1; }
timeout 5 bash -c ': </dev/tcp/10.20.0.21/2379'
timeout 5 bash -c ': </dev/tcp/10.20.0.22/2379'
timeout 5 bash -c ': </dev/tcp/10.20.0.23/2379'
timeout 5 bash -c ': </dev/tcp/10.20.0.24/2379'
timeout 5 bash -c ': </dev/tcp/10.20.0.25/2379'
test -s '/opt/k3s/vendor/install-k3s.sh' || { echo 'missing: /opt/k3s/vendor/install-k3s.sh' >&2; exit 1; }
/usr/local/bin/k3s --version
COMMAND

precondition on=workstation expect='k3s runs as the spec says' within=60 \
  note='The running server has exactly the options in the spec' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.21 'bash -s -- k3s phy-1 10.20.0.21' < steps/20-back-up/control-plane/compare-settings.sh
COMMAND

run on=workstation within=120 \
  note='Copy the token of the running servers' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.22 'cat /var/lib/rancher/k3s/server/token' </dev/null |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.21 "sh -c 'mkdir -p /etc/rancher/k3s; umask 077; cat > /etc/rancher/k3s/join-token.replank-new'"
COMMAND

run on=phy-1 expect='the token is in its place' within=60 \
  note='Use this token; the command stops if the server already has a different one' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.21' | grep -q . || { echo 'stop: this machine is not phy-1 (10.20.0.21)' >&2; exit 1; }
new='/etc/rancher/k3s/join-token.replank-new'
# A token may be written with the authority's digest before the password, or without. A server that reads another password starts no more.
password() { sed 's/.*://' "$1"; }
for known in '/etc/rancher/k3s/join-token' '/var/lib/rancher/k3s/server/token'; do
  if [ -s "$known" ] && [ "$(password "$known")" != "$(password "$new")" ]; then
    rm -f "$new"
    echo "$known holds another token: with it, or with the new one, this server would not start" >&2
    exit 1
  fi
done
if [ -s '/etc/rancher/k3s/join-token' ]; then rm -f "$new"; else mv -f "$new" '/etc/rancher/k3s/join-token'; fi
echo 'the token is in its place'
COMMAND

run on=phy-1 within=120 \
  note='Back up the current configuration' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.21' | grep -q . || { echo 'stop: this machine is not phy-1 (10.20.0.21)' >&2; exit 1; }
install -d -m 0700 /var/backups/replank/uecm-tier-1
archive=/var/backups/replank/uecm-tier-1/85-settle-control-plane.phy-1.tar.gz
if [ ! -e "$archive" ]; then
  umask 077
  tar -C / -czf "$archive.part" etc/systemd/system/k3s.service etc/systemd/system/k3s.service.env "$(cd / && ls -d etc/rancher)"
  mv "$archive.part" "$archive"
fi
mkdir -p /etc/rancher/k3s
COMMAND

run on=workstation within=120 \
  note='Copy config.yaml to phy-1' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 2222 'steps/85-settle-control-plane/phy-1/config.yaml' 'root@10.20.0.21:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.21 'install -D -o root -g root -m 0600 replank-incoming /etc/rancher/k3s/config.yaml.replank-new && mv -f /etc/rancher/k3s/config.yaml.replank-new /etc/rancher/k3s/config.yaml && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy install.env to phy-1' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 2222 'steps/85-settle-control-plane/phy-1/install.env' 'root@10.20.0.21:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.21 'install -D -o root -g root -m 0600 replank-incoming /etc/rancher/k3s/install.env.replank-new && mv -f /etc/rancher/k3s/install.env.replank-new /etc/rancher/k3s/install.env && rm -f replank-incoming'
COMMAND

run on=phy-1 expect='the API server is ready' within=600 \
  note='Install the configuration and restart' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.21' | grep -q . || { echo 'stop: this machine is not phy-1 (10.20.0.21)' >&2; exit 1; }
test -s '/etc/rancher/k3s/join-token' || { echo 'no token in /etc/rancher/k3s/join-token on phy-1' >&2; exit 1; }
if [ -d /etc/rancher/k3s/config.yaml.d ]; then find /etc/rancher/k3s/config.yaml.d -maxdepth 1 ! -type d -iregex '.*\.ya?ml' -delete; fi
env -i PATH="$PATH" HOME=/root sh -c 'set -a; . /etc/rancher/k3s/install.env; set +a; exec sh "$1"' sh '/opt/k3s/vendor/install-k3s.sh'
systemctl daemon-reload
if systemctl is-active --quiet keepalived && ip -o addr show to '10.20.0.100' | grep -q .; then
  touch /run/replank-let-go
  systemctl stop k3s
  systemctl stop keepalived
fi
before=$(systemctl show -p ExecMainStartTimestampMonotonic k3s)
systemctl restart --no-block k3s
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic k3s)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic k3s)" != "$before" ] || { echo 'k3s was not restarted within two minutes' >&2; exit 1; }
for _ in $(seq 150); do
  if [ "$(/usr/local/bin/k3s kubectl --request-timeout=5s get --raw=/readyz 2>/dev/null)" = ok ]; then echo 'the API server is ready'; exit 0; fi
  sleep 2
done
systemctl status --no-pager --lines=0 k3s >&2 || true
journalctl --no-pager -u k3s -n 40 >&2 || true
echo 'not ready within 300 s' >&2
exit 1
COMMAND

run on=phy-1 expect='keepalived is as before' within=60 \
  note='Start keepalived again, if this step stopped it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.21' | grep -q . || { echo 'stop: this machine is not phy-1 (10.20.0.21)' >&2; exit 1; }
if [ -e /run/replank-let-go ]; then
  # What a step of an earlier run has left counts no more: the record of a run that was begun later is newer.
  if [ -z "$(find /var/backups/replank/*/run -newer /run/replank-let-go 2>/dev/null)" ]; then
    systemctl start keepalived
  fi
  rm -f /run/replank-let-go
fi
echo 'keepalived is as before'
COMMAND

verify on=workstation expect='^ok' within=120 every=5 \
  note='Its own API server is ready' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get --raw=/readyz
COMMAND

verify on=workstation expect='condition met' within=360 every=5 \
  note='The kubelet has reported since the restart, and the node is Ready' <<'COMMAND'
set -euo pipefail
renewed() { kubectl --server=https://10.20.0.22:10443 --request-timeout=20s -n kube-node-lease get lease 'phy-1' --ignore-not-found -o jsonpath='{.spec.renewTime}'; }
before=$(renewed)
deadline=$((SECONDS + 120))
until now=$(renewed) && [ -n "$now" ] && [ "$now" != "$before" ]; do
  [ "$SECONDS" -lt "$deadline" ] || { echo 'the kubelet of phy-1 has not renewed its Lease for two minutes' >&2; exit 1; }
  sleep 2
done
kubectl --server=https://10.20.0.22:10443 --request-timeout=0 wait --for=condition=Ready 'node/phy-1' --timeout=180s
COMMAND

verify on=phy-1 expect='does match certificate' within=60 every=5 \
  note='Its certificate includes the virtual IP' <<'COMMAND'
set -euo pipefail
openssl s_client -connect 10.20.0.21:10443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 10.20.0.100
COMMAND

rollback on=phy-1 expect='the API server is ready|nothing to bring back here' within=600 \
  note='Restore the previous configuration and restart' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.21' | grep -q . || { echo 'stop: this machine is not phy-1 (10.20.0.21)' >&2; exit 1; }
archive=/var/backups/replank/uecm-tier-1/85-settle-control-plane.phy-1.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step stopped before it changed the configuration'; exit 0; fi
tar -tzf "$archive" > /dev/null
rm -f /etc/rancher/k3s/config.yaml /etc/rancher/k3s/install.env
tar -C / -xzf "$archive"
systemctl daemon-reload
if systemctl is-active --quiet keepalived && ip -o addr show to '10.20.0.100' | grep -q .; then
  touch /run/replank-let-go
  systemctl stop k3s
  systemctl stop keepalived
fi
before=$(systemctl show -p ExecMainStartTimestampMonotonic k3s)
systemctl restart --no-block k3s
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic k3s)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic k3s)" != "$before" ] || { echo 'k3s was not restarted within two minutes' >&2; exit 1; }
(
  for _ in $(seq 150); do
    if [ "$(/usr/local/bin/k3s kubectl --request-timeout=5s get --raw=/readyz 2>/dev/null)" = ok ]; then echo 'the API server is ready'; exit 0; fi
    sleep 2
  done
  systemctl status --no-pager --lines=0 k3s >&2 || true
  journalctl --no-pager -u k3s -n 40 >&2 || true
  echo 'not ready within 300 s' >&2
  exit 1
)
mv -f "$archive" "$archive".brought-back
COMMAND

rollback on=phy-1 expect='keepalived is as before' within=60 \
  note='Start keepalived again, if this step stopped it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.21' | grep -q . || { echo 'stop: this machine is not phy-1 (10.20.0.21)' >&2; exit 1; }
if [ -e /run/replank-let-go ]; then
  # What a step of an earlier run has left counts no more: the record of a run that was begun later is newer.
  if [ -z "$(find /var/backups/replank/*/run -newer /run/replank-let-go 2>/dev/null)" ]; then
    systemctl start keepalived
  fi
  rm -f /run/replank-let-go
fi
echo 'keepalived is as before'
COMMAND

trouble '`k3s runs with this, and the spec does not say so`: an option is missing in the spec' 'Nothing has been changed. Add the option to `serverConfig` in the spec, compile the plan again, and start with the new plan.'
trouble 'The API server does not become ready' 'Run the rollback. The old configuration still works at this point of the plan.'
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
