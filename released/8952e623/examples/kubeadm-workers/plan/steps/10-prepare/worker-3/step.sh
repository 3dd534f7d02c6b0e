#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/worker-3.
# Caused by line 20, column 81 of the spec: /spec/target/workers/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/worker-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-worker

commands() {
title 'Prepare worker-3'
reach worker-3 root@10.40.0.23 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=worker-3 expect='this is worker-3' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.23' | grep -q . || { echo 'stop: this machine is not worker-3 (10.40.0.23)' >&2; exit 1; }
echo 'this is worker-3'
COMMAND

precondition on=workstation expect='nodes called worker-3: 0' within=60 \
  note='The cluster has no node of this name' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'worker-3' <<< "$nodes" || true)
echo "nodes called worker-3: $found"
[ "$found" = 0 ]
COMMAND

precondition on=worker-3 expect='it can be a node' within=60 \
  note='kubelet, kubeadm and the container runtime are ready, and there are no leftovers of an older cluster' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.23' | grep -q . || { echo 'stop: this machine is not worker-3 (10.40.0.23)' >&2; exit 1; }
[ "$(kubeadm version -o short)" = v1.33.5 ] || { echo "kubeadm is $(kubeadm version -o short), the cluster runs v1.33.5" >&2; exit 1; }
[ "$(kubelet --version)" = 'Kubernetes v1.33.5' ] || { echo "$(kubelet --version), the cluster runs v1.33.5" >&2; exit 1; }
runtimes=0
for path in /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
  if [ -S "$path" ]; then runtimes=$((runtimes + 1)); fi
done
socket=$({ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' || true)
[ -n "$socket" ] || socket=$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2>/dev/null | tr -d "\"'" || true)
if [ -n "$socket" ]; then export CONTAINER_RUNTIME_ENDPOINT=$socket IMAGE_SERVICE_ENDPOINT=$socket; fi
[ "$runtimes" -le 1 ] || [ -n "$socket" ] || { echo 'several container runtimes are here: name the one of the node in /etc/crictl.yaml, as `runtime-endpoint`, or in the spec, as `criSocket`' >&2; exit 1; }
crictl info > /dev/null || { echo 'the container runtime does not answer to crictl' >&2; exit 1; }
found=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /var/lib/kubelet/config.yaml 2>/dev/null || true)
if [ -n "$found" ]; then printf 'an older cluster is here:\n%s\n' "$found" >&2; exit 1; fi
# What a copy of another machine's disk has brought along.
given=$(cat /etc/default/kubelet /etc/sysconfig/kubelet {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/kubelet.service.d/*.conf 2>/dev/null | sed '/^ *#/d' | grep -oE -e '--(node-ip|hostname-override)[= ][^" ]+' || true)
while IFS='= ' read -r flag value; do
  case $flag=$value in
    = | --node-ip=0.0.0.0 | --node-ip=:: | --hostname-override=worker-3) ;;
    --node-ip=*)
      for address in ${value//,/ }; do
        ip -o addr show to "$address" | grep -q . || { echo "the kubelet would start with $flag=$value, which is another machine's: see /etc/default/kubelet or /etc/sysconfig/kubelet" >&2; exit 1; }
      done ;;
    *) echo "the kubelet would start with $flag=$value, and its node is called worker-3: see /etc/default/kubelet or /etc/sysconfig/kubelet" >&2; exit 1 ;;
  esac
done <<< "$given"
[ -z "$(swapon --show --noheadings)" ] || { echo 'swap is on: the kubelet refuses to start' >&2; exit 1; }
echo 'it can be a node'
COMMAND

precondition on=worker-3 expect='^ok' within=30 every=5 \
  note='It reaches the API at https://api.shop.example:6443' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.23' | grep -q . || { echo 'stop: this machine is not worker-3 (10.40.0.23)' >&2; exit 1; }
curl --globoff --silent --show-error --insecure --max-time 5 'https://api.shop.example:6443/readyz'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to worker-3' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/worker-3/hosts' 'root@10.40.0.23:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=worker-3 within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.23' | grep -q . || { echo 'stop: this machine is not worker-3 (10.40.0.23)' >&2; exit 1; }
awk '/^# replank shop: begin$/ { skip = 1 } !skip { print } /^# replank shop: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

verify on=worker-3 expect='worker-3 is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'worker-3' | awk '$1 == "10.40.0.23" { found = 1 } END { exit !found }'
echo 'worker-3 is 10.40.0.23'
COMMAND

rollback on=worker-3 within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.23' | grep -q . || { echo 'stop: this machine is not worker-3 (10.40.0.23)' >&2; exit 1; }
awk '/^# replank shop: begin$/ { skip = 1 } !skip { print } /^# replank shop: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on worker-3 and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
trouble 'Leftovers of an older cluster are on the machine (`an older cluster is here`)' 'Make sure that nothing of that cluster is still needed. Then run on this machine: `kubeadm reset --skip-phases=remove-etcd-member --cert-dir="$(mktemp -d)"`, and run this step again. Never run `kubeadm reset` without these options on a machine with an etcd member: it deletes the data in /var/lib/etcd and the certificates in /etc/kubernetes/pki/etcd, even if another cluster uses them. A member that runs as a static pod is stopped in any case: remove it from its cluster first.'
trouble 'It does not reach https://api.shop.example:6443' 'Give worker-3 what today'\''s workers have: the name in DNS or /etc/hosts, access through the firewall and the load balancer, or their local proxy.'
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
    { while read -r; do :; done <&5; kill "$$"; } > /dev/null 2>&1 9>&- &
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
  local -A count=() login=()
  local name='' address='' ssh='' filled='' attached='' what machine
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  what=${1:-show} machine=${2:-}
  commands
  case $what in
    list | show) ;;
    *) echo "stop: this step has no command $what" >&2; exit 64 ;;
  esac
}

# The last line: a file that arrived in part does nothing.
main "$@"; exit
