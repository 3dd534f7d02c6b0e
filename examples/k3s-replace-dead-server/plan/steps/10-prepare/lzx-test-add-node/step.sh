#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/lzx-test-add-node.
# Caused by line 81, column 48 of the spec: /spec/target/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/lzx-test-add-node` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-dead-server

commands() {
title 'Prepare lzx-test-add-node'
reach lzx-test-add-node root@192.168.0.239 22
reach lzx-ha-env-2 root@192.168.0.244 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.239 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=lzx-test-add-node expect='this is lzx-test-add-node' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
echo 'this is lzx-test-add-node'
COMMAND

precondition on=lzx-test-add-node expect='its host name is lzx-test-add-node' within=120 \
  note='Its host name is the name that its node will have' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
name=$(hostname)
[ "$name" = 'lzx-test-add-node' ] || { echo "its host name is $name: if nothing else here goes by that, run hostnamectl set-hostname lzx-test-add-node" >&2; exit 1; }
echo 'its host name is lzx-test-add-node'
COMMAND

precondition on=workstation expect='nodes called lzx-test-add-node: 0' within=60 every=5 \
  note='The cluster has no node with this name or address' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'lzx-test-add-node' <<< "$nodes" || true)
same=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='192.168.0.239' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
if [ -n "$same" ]; then echo "192.168.0.239 is a node of the cluster already, called $same" >&2; exit 1; fi
echo "nodes called lzx-test-add-node: $found"
[ "$found" = 0 ]
COMMAND

precondition on=lzx-test-add-node expect='nothing is in the way' within=60 \
  note='No older Kubernetes is installed' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
found=$(ls -d /etc/systemd/system/k3s*.service /usr/local/bin/k3s*-uninstall.sh /var/lib/rancher/k3s/server /etc/rancher/k3s/config.yaml.d/* /etc/kubernetes/manifests/* 2>/dev/null || true)
if [ -n "$found" ]; then printf 'an older installation is here:\n%s\n' "$found" >&2; exit 1; fi
if systemctl is-active --quiet keepalived; then echo 'a keepalived runs here already' >&2; exit 1; fi
echo 'nothing is in the way'
COMMAND

precondition on=lzx-test-add-node expect='the interface is right' within=60 \
  note='The network interface in the spec has its address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
ip -o link show dev 'eth0' > /dev/null
held=$(ip -o addr show to '192.168.0.239' | awk '{ print $2 }')
case $held in 'eth0' | br0) ;; *) echo "192.168.0.239 is on $held, the spec says eth0" >&2; exit 1 ;; esac
echo 'the interface is right'
COMMAND

precondition on=lzx-ha-env-2 expect='reached without a password' within=60 \
  note='The machine that runs ocboot can connect to it without a password' <<'COMMAND'
set -euo pipefail
while read -r name user address port; do
  timeout 30 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -p "$port" "$user@$address" true ||
    { echo "$name cannot be reached by ssh as $user@$address, port $port, without a password" >&2; exit 1; }
done <<'MACHINES'
lzx-test-add-node root 192.168.0.239 22
MACHINES
echo 'reached without a password'
COMMAND

precondition on=lzx-ha-env-2 expect='ocboot is there; routes of pods by BGP: (true|false)' within=60 every=5 \
  note='ocboot master-v3.11.10-0 is unpacked, and keeps the way in which pods are routed' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.244' | grep -q . || { echo 'stop: this machine is not lzx-ha-env-2 (192.168.0.244)' >&2; exit 1; }
cd /opt/ocboot-master-v3.11.10-0
test -x ocboot.sh || { echo 'missing: /opt/ocboot-master-v3.11.10-0/ocboot.sh' >&2; exit 1; }
test -s run.py || { echo 'missing: /opt/ocboot-master-v3.11.10-0/run.py' >&2; exit 1; }
grep -qF '"v1.28.5+k3s1"' lib/k3s.py || { echo 'this ocboot does not install v1.28.5+k3s1, which runs' >&2; exit 1; }
grep -qF '"mytoken@yunionio"' lib/ocboot.py || { echo 'this ocboot writes another token into every unit' >&2; exit 1; }
pools=$(/usr/local/bin/k3s kubectl --request-timeout=20s get ippools.crd.projectcalico.org --no-headers -o custom-columns=CIDR:.spec.cidr,VXLAN:.spec.vxlanMode,DISABLED:.spec.disabled)
ipip=$(awk 'NF == 0 || $1 ~ /:/ || $3 == "true" { next } { print ($2 == "Always" || $2 == "CrossSubnet") ? "false" : "true" }' <<< "$pools" | sort -u)
case $ipip in
  true | false) ;;
  *) printf 'ocboot sets Calico up for IPIP or for VXLAN, and the pools of pods do not agree on one of them:\n%s\n' "$pools" >&2; exit 1 ;;
esac
calico=onecloud/roles/primary-master-node/setup_k3s/templates/calico.yaml.j2
if ! grep -q 'calico_backend: .* is defined' "$calico"; then
  if grep -q 'nodeToNodeMeshEnabled: false' "$calico"; then written=false; else written=true; fi
  case $ipip-$written in
    true-false) echo "pods reach each other by routes that Calico spreads by BGP, and this ocboot would end that: write nodeToNodeMeshEnabled: true for each nodeToNodeMeshEnabled: false in $PWD/$calico" >&2; exit 1 ;;
    false-true) echo 'pods reach each other by VXLAN, and this ocboot would set Calico up for IPIP: take the release that the cluster was upgraded with last' >&2; exit 1 ;;
  esac
fi
echo "ocboot is there; routes of pods by BGP: $ipip"
COMMAND

precondition on=lzx-test-add-node expect='ready to be a member of etcd' within=60 \
  note='etcdctl is installed (k3s does not include it)' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
test -x /usr/local/bin/etcdctl || { echo 'missing: /usr/local/bin/etcdctl (of the release of etcd that this k3s holds, or of a patch near it)' >&2; exit 1; }
for port in 2379 2380 6443; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken: $taken" >&2; exit 1; }
done
echo 'ready to be a member of etcd'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to lzx-test-add-node' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/lzx-test-add-node/hosts' 'root@192.168.0.239:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@192.168.0.239 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=lzx-test-add-node within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
awk '/^# replank cloudpods: begin$/ { skip = 1 } !skip { print } /^# replank cloudpods: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=lzx-test-add-node expect='fit for ocboot' within=60 \
  note='It meets the requirements of ocboot, and has the right host name' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
[ "$(nproc)" -ge 4 ] || { echo "ocboot wants 4 processors, found $(nproc)" >&2; exit 1; }
memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
[ "$memory" -ge 5600 ] || { echo "ocboot wants 6 GB of memory, found $memory MiB" >&2; exit 1; }
case $(hostname) in localhost*) echo 'ocboot stops at a machine called localhost' >&2; exit 1 ;; esac
command -v python3 > /dev/null || { echo 'missing: python3, with which ocboot works on this machine' >&2; exit 1; }
[ "$(hostname)" = 'lzx-test-add-node' ] || { echo "its name is $(hostname); the node would be called like that" >&2; exit 1; }
echo 'fit for ocboot'
COMMAND

verify on=lzx-test-add-node expect='lzx-test-add-node is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'lzx-test-add-node' | awk '$1 == "192.168.0.239" { found = 1 } END { exit !found }'
echo 'lzx-test-add-node is 192.168.0.239'
COMMAND

rollback on=lzx-test-add-node within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '192.168.0.239' | grep -q . || { echo 'stop: this machine is not lzx-test-add-node (192.168.0.239)' >&2; exit 1; }
awk '/^# replank cloudpods: begin$/ { skip = 1 } !skip { print } /^# replank cloudpods: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

trouble 'Its host name is different' 'The plan does not change host names, because other services may depend on them. If none on lzx-test-add-node does, run `hostnamectl set-hostname lzx-test-add-node` there, and check again.'
trouble 'A precondition reports something that is missing or in conflict' 'Fix it on lzx-test-add-node and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
trouble '`pods reach each other by routes that Calico spreads by BGP`' 'The ocboot releases from master-v3.11.12-0 to master-v4.0.2-5 disable the BGP mesh, on which the IPIP routes depend: pods on different machines could no longer reach each other. Change the file that the message names, in the directory where ocboot is unpacked, and start this step again.'
trouble '`an older installation is here`' 'ocboot would build on what it finds. Uninstall it with its data, or use a machine that is newly installed.'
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
