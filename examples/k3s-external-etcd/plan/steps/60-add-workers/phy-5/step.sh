#!/usr/bin/env bash
# Made by replank 0.2.0 for step 60-add-workers/phy-5.
# Caused by line 60, column 22 of the spec: /spec/target/workers/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 60-add-workers/phy-5` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=uecm-tier-1

commands() {
title 'Add phy-5 as a worker'
reach phy-5 root@10.20.0.25 2222

precondition on=phy-5 expect='in reach' within=60 every=5 \
  note='It can reach that address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
timeout 5 bash -c ': </dev/tcp/10.20.0.100/10443'
echo 'in reach'
COMMAND

run on=workstation expect='the name is free' within=60 \
  note='Delete the node-password Secret of an earlier node with this name' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'phy-5' <<< "$nodes" || true)
if [ "$found" = 0 ]; then kubectl --server=https://10.20.0.21:10443 --request-timeout=20s -n kube-system delete secret 'phy-5.node-password.k3s' --ignore-not-found; fi
echo 'the name is free, or its own'
COMMAND

run on=workstation within=120 \
  note='Copy the token of the running servers' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.21 'cat /var/lib/rancher/k3s/server/token' </dev/null |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 "sh -c 'mkdir -p /etc/rancher/k3s; umask 077; cat > /etc/rancher/k3s/join-token.replank-new'"
COMMAND

run on=phy-5 expect='the token is in its place' within=60 \
  note='Use this token, unless the agent already has one' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
new='/etc/rancher/k3s/join-token.replank-new'
if [ -s '/etc/rancher/k3s/join-token' ]; then rm -f "$new"; else mv -f "$new" '/etc/rancher/k3s/join-token'; fi
echo 'the token is in its place'
COMMAND

run on=workstation within=120 \
  note='Copy config.yaml to phy-5' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 2222 'steps/60-add-workers/phy-5/config.yaml' 'root@10.20.0.25:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 'install -D -o root -g root -m 0600 replank-incoming /etc/rancher/k3s/config.yaml.replank-new && mv -f /etc/rancher/k3s/config.yaml.replank-new /etc/rancher/k3s/config.yaml && rm -f replank-incoming'
COMMAND

run on=workstation within=120 \
  note='Copy install.env to phy-5' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 2222 'steps/60-add-workers/phy-5/install.env' 'root@10.20.0.25:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 2222 root@10.20.0.25 'install -D -o root -g root -m 0600 replank-incoming /etc/rancher/k3s/install.env.replank-new && mv -f /etc/rancher/k3s/install.env.replank-new /etc/rancher/k3s/install.env && rm -f replank-incoming'
COMMAND

run on=phy-5 expect='the agent is active' within=300 \
  note='Install and start the agent in a clean environment' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
test -s '/etc/rancher/k3s/join-token' || { echo 'no token in /etc/rancher/k3s/join-token on phy-5' >&2; exit 1; }
env -i PATH="$PATH" HOME=/root sh -c 'set -a; . /etc/rancher/k3s/install.env; set +a; exec sh "$1"' sh '/opt/k3s/vendor/install-k3s.sh'
systemctl daemon-reload
systemctl restart --no-block k3s-agent
for _ in $(seq 90); do
  if systemctl is-active --quiet k3s-agent; then echo 'the agent is active'; exit 0; fi
  sleep 2
done
journalctl --no-pager -u k3s-agent -n 40 >&2 || true
exit 1
COMMAND

verify on=workstation expect='condition met' within=300 every=2 \
  note='The node has registered, and is Ready' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.20.0.21:10443 --request-timeout=0 wait --for=condition=Ready 'node/phy-5' --timeout=60s
COMMAND

verify on=workstation expect='a pod has run' within=240 every=60 \
  note='A pod with the pod network runs on it; the pod is deleted again' <<'COMMAND'
set -euo pipefail
pod=replank-probe-$(cksum <<< 'phy-5' | cut -d ' ' -f 1)
images=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s get node 'phy-5' -o jsonpath='{.status.images[*].names[*]}')
image=$(tr ' ' '\n' <<< "$images" | awk '/pause:[^@]*$/ && !found { found = $0 } END { print found ? found : "registry.k8s.io/pause:3.10" }')
kubectl --server=https://10.20.0.21:10443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
kubectl --server=https://10.20.0.21:10443 --request-timeout=20s -n kube-system run "$pod" --image="$image" --image-pull-policy=Never --restart=Never --overrides='{"apiVersion": "v1", "spec": {"nodeName": "phy-5", "tolerations": [{"operator": "Exists"}], "automountServiceAccountToken": false, "terminationGracePeriodSeconds": 0, "activeDeadlineSeconds": 300}}'
result=failed
deadline=$((SECONDS + 180))
while [ "$SECONDS" -lt "$deadline" ]; do
  state=$(kubectl --server=https://10.20.0.21:10443 --request-timeout=20s -n kube-system get pod "$pod" --no-headers -o custom-columns='IP:.status.podIP,PHASE:.status.phase,REASON:.status.containerStatuses[0].state.waiting.reason' || true)
  case $state in '<none>'*) ;; *Running* | *Image*) result=started; break ;; esac
  sleep 2
done
if [ "$result" = failed ]; then
  kubectl --server=https://10.20.0.21:10443 --request-timeout=20s -n kube-system get events --field-selector "involvedObject.name=$pod" --no-headers -o custom-columns=REASON:.reason,MESSAGE:.message | tail -n 3 >&2 || true
fi
kubectl --server=https://10.20.0.21:10443 --request-timeout=20s -n kube-system delete pod "$pod" --ignore-not-found
[ "$result" = started ] || { echo 'no pod with the pod network starts on phy-5 within three minutes' >&2; exit 1; }
echo "a pod has run on phy-5, at ${state%% *}"
COMMAND

rollback on=phy-5 within=300 \
  note='Stop and uninstall the agent' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.25' | grep -q . || { echo 'stop: this machine is not phy-5 (10.20.0.25)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 60-add-workers/phy-5\.$' /etc/rancher/k3s/install.env && [ ! /var/backups/replank/uecm-tier-1/run -nt /etc/rancher/k3s/install.env ]; then
  if systemctl cat k3s-agent >/dev/null 2>&1; then systemctl disable --now k3s-agent; fi
  if [ -x /usr/local/bin/k3s-killall.sh ]; then
    # Its exit status is that of its last command, which restores IPv6 rules and fails where there are none.
    /usr/local/bin/k3s-killall.sh > /dev/null || echo 'k3s-killall.sh ended with an error' >&2
  fi
  for disk in $(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2>/dev/null || true); do
    if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi
  done
  for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do
    if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi
  done
  if systemctl is-active --quiet k3s-agent; then echo 'k3s still runs' >&2; exit 1; fi
  rm -f /etc/systemd/system/k3s-agent.service /etc/systemd/system/k3s-agent.service.env
  systemctl daemon-reload
  rm -f /usr/local/bin/k3s-agent-uninstall.sh /usr/local/bin/k3s-killall.sh
  rm -rf -- /etc/rancher/k3s/k3s.yaml
  rm -f /etc/rancher/k3s/config.yaml /etc/rancher/k3s/install.env
else
  echo 'no k3s of this step is installed here: no unit is stopped or deleted'
  if grep -qs '^# Made by replank .* for step 60-add-workers/phy-5\.$' /etc/rancher/k3s/config.yaml && [ ! /var/backups/replank/uecm-tier-1/run -nt /etc/rancher/k3s/config.yaml ]; then rm -f /etc/rancher/k3s/config.yaml; fi
fi
COMMAND

rollback on=workstation within=120 every=5 \
  note='Delete the Node object' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.20.0.21:10443 --request-timeout=20s delete node 'phy-5' --ignore-not-found
COMMAND

trouble '`Node password rejected, duplicate hostname`' 'The cluster still has the password of an earlier node with this name. Run the rollback, then run the step again: it deletes that password as long as no node of this name exists.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
trouble '`no pod with the pod network starts on …`' 'The lines above it are the events of the pod. `failed to find plugin`: the container runtime on phy-5 looks for CNI plugins in another directory than the one that has them (`bin_dir` of containerd). `already has an IP address`: the machine still has the bridge of an earlier cluster, so reboot it. Otherwise read the log of the network plugin'\''s pod on this node. Then run this step again.'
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
