#!/usr/bin/env bash
# Made by replank 0.2.0 for step 72-demote-control-planes/oldmaster-2.
# Caused by line 73, column 33 of the spec: /spec/source/controlPlane/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 72-demote-control-planes/oldmaster-2` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Demote oldmaster-2 to worker'
asks 'This step takes something away. It can be rolled back until the next step begins.'
reach oldmaster-2 root@10.200.20.12 22

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=oldmaster-2 expect='^ok' within=60 every=5 \
  note='It is not a candidate of keepalived, and reaches the API at its endpoint' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.12' | grep -q . || { echo 'stop: this machine is not oldmaster-2 (10.200.20.12)' >&2; exit 1; }
if systemctl is-active --quiet keepalived; then echo 'keepalived still runs here' >&2; exit 1; fi
curl --globoff --silent --cacert /etc/kubernetes/pki/ca.crt --max-time 5 https://10.200.20.241:443/readyz
COMMAND

run on=workstation expect='the current state is backed up' within=120 \
  note='Back up its configuration to the workstation; the machine itself must not keep the keys' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters"
noted="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/72-demote-control-planes.oldmaster-2.node"
if [ ! -e "$noted" ]; then
  labels=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' --show-labels --no-headers | awk '{ print $NF }')
  taints=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}')
  closed=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' -o jsonpath='{.spec.unschedulable}')
  tr ',' '\n' <<< "$labels" | awk '/^node-role\.kubernetes\.io\/(master|control-plane)=/ || /^node\.kubernetes\.io\/exclude-from-external-load-balancers=/ { print "label", $0 }' > "$noted.part"
  awk '/^node-role\.kubernetes\.io\/(master|control-plane)=/ { print "taint", $0 }' <<< "$taints" >> "$noted.part"
  echo "closed ${closed:-false}" >> "$noted.part"
  mv -f "$noted.part" "$noted"
fi
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/72-demote-control-planes.oldmaster-2.tar.gz"
if [ ! -e "$kept" ]; then
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.12 'bash -s' <<'KEEP' > "$kept.part"
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
cd /
test -s etc/kubernetes/manifests/kube-apiserver.yaml
found=$(ls etc/kubernetes/manifests/kube-apiserver.yaml etc/kubernetes/manifests/kube-controller-manager.yaml etc/kubernetes/manifests/kube-scheduler.yaml etc/kubernetes/kubelet.conf etc/kubernetes/bootstrap-kubelet.conf etc/kubernetes/admin.conf etc/kubernetes/super-admin.conf etc/kubernetes/controller-manager.conf etc/kubernetes/scheduler.conf etc/kubernetes/pki/ca.crt etc/kubernetes/pki/ca.key etc/kubernetes/pki/sa.key etc/kubernetes/pki/sa.pub etc/kubernetes/pki/front-proxy-ca.crt etc/kubernetes/pki/front-proxy-ca.key etc/kubernetes/pki/apiserver.crt etc/kubernetes/pki/apiserver.key etc/kubernetes/pki/apiserver-kubelet-client.crt etc/kubernetes/pki/apiserver-kubelet-client.key etc/kubernetes/pki/front-proxy-client.crt etc/kubernetes/pki/front-proxy-client.key 2>/dev/null || true)
# shellcheck disable=SC2086
tar -czf - $found
KEEP
  tar -tzf "$kept.part" > /dev/null
  mv "$kept.part" "$kept"
fi
echo 'the current state is backed up'
COMMAND

run on=oldmaster-2 expect='the kubelet goes by' within=180 \
  note='Point its kubelet at the endpoint of the API' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.12' | grep -q . || { echo 'stop: this machine is not oldmaster-2 (10.200.20.12)' >&2; exit 1; }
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

run on=oldmaster-2 expect='is gone from here' within=180 \
  note='Delete the static pod manifests, then the keys of the cluster' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.12' | grep -q . || { echo 'stop: this machine is not oldmaster-2 (10.200.20.12)' >&2; exit 1; }
rm -f /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
for _ in $(seq 60); do
  pgrep -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' > /dev/null || break
  sleep 2
done
if pgrep -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)' > /dev/null; then echo 'a part of the control plane still runs' >&2; exit 1; fi
rm -f /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf
# The authority's certificate stays: the kubelet reads it.
rm -f /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt /etc/kubernetes/pki/front-proxy-client.key
echo 'the control plane is gone from here'
COMMAND

run on=workstation expect='it is a mere node' within=60 \
  note='Remove the labels and taints of a control plane, and uncordon the node' <<'COMMAND'
set -euo pipefail
labels=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' --show-labels --no-headers)
for label in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane node.kubernetes.io/exclude-from-external-load-balancers; do
  case $labels in *"$label="*) kubectl --server=https://10.200.20.101:6443 --request-timeout=20s label node 'oldmaster-2' "$label-" ;; esac
done
taints=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' -o jsonpath='{.spec.taints[*].key}')
for taint in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane; do
  case " $taints " in *" $taint "*) kubectl --server=https://10.200.20.101:6443 --request-timeout=20s taint node 'oldmaster-2' "$taint-" ;; esac
done
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s uncordon 'oldmaster-2'
echo 'it is a mere node'
COMMAND

verify on=oldmaster-2 expect='nothing of the control plane is left' within=60 every=5 \
  note='Nothing listens on the ports of a control plane any more' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.12' | grep -q . || { echo 'stop: this machine is not oldmaster-2 (10.200.20.12)' >&2; exit 1; }
for port in 6443 443 10257 10259; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "something still listens on port $port: $taken" >&2; exit 1; }
done
echo 'nothing of the control plane is left'
COMMAND

verify on=workstation expect='condition met' within=360 every=5 \
  note='Its kubelet has reported through the endpoint, and the node is Ready' <<'COMMAND'
set -euo pipefail
renewed() { kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-node-lease get lease 'oldmaster-2' --ignore-not-found -o jsonpath='{.spec.renewTime}'; }
before=$(renewed)
deadline=$((SECONDS + 120))
until now=$(renewed) && [ -n "$now" ] && [ "$now" != "$before" ]; do
  [ "$SECONDS" -lt "$deadline" ] || { echo 'the kubelet of oldmaster-2 has not renewed its Lease for two minutes' >&2; exit 1; }
  sleep 2
done
kubectl --server=https://10.200.20.101:6443 --request-timeout=0 wait --for=condition=Ready 'node/oldmaster-2' --timeout=180s
COMMAND

verify on=workstation expect='the API is published where it is served' within=120 every=5 \
  note='The endpoints of the `kubernetes` Service are exactly the running API servers, and the node is Ready' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
published=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
published=$(tr ' ' '\n' <<< "$published" | sort | tr '\n' ' ')
[ "$published" = '10.200.20.101 10.200.20.102 10.200.20.103 10.200.20.13 ' ] || { echo "the endpoints are $published, expected 10.200.20.101 10.200.20.102 10.200.20.103 10.200.20.13" >&2; exit 1; }
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' --no-headers | awk '$2 == "Ready" { found = 1 } END { exit !found }'
echo 'the API is published where it is served'
COMMAND

rollback on=workstation expect='brought back|nothing to bring back' within=300 \
  note='Restore all files that the step has deleted or changed' <<'COMMAND'
set -euo pipefail
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/72-demote-control-planes.oldmaster-2.tar.gz"
if [ ! -e "$kept" ]; then echo 'nothing to bring back: the step stopped before it changed a file'; exit 0; fi
tar -tzf "$kept" > /dev/null
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.12 'tar -C / -xzpf -' < "$kept"
echo 'brought back'
COMMAND

rollback on=oldmaster-2 expect='the API server is ready' within=480 \
  note='Restart the kubelet, so that it uses its previous address and starts the control plane' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.12' | grep -q . || { echo 'stop: this machine is not oldmaster-2 (10.200.20.12)' >&2; exit 1; }
before=$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)
systemctl restart --no-block kubelet
for _ in $(seq 60); do
  [ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" = "$before" ] || break
  sleep 2
done
[ "$(systemctl show -p ExecMainStartTimestampMonotonic kubelet)" != "$before" ] || { echo 'kubelet was not restarted within two minutes' >&2; exit 1; }
for _ in $(seq 150); do
  if [ "$(curl --globoff --silent --insecure --max-time 5 https://10.200.20.12:6443/readyz)" = ok ]; then echo 'the API server is ready'; exit 0; fi
  sleep 2
done
for log in /var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log; do if [ -e "$log" ]; then tail -n 20 "$log" >&2; fi; done
journalctl --no-pager -u kubelet -n 20 >&2 || true
echo 'not ready within 300 s' >&2
exit 1
COMMAND

rollback on=workstation expect='a control plane as before' within=120 \
  note='Restore the node'\''s previous labels and taints' <<'COMMAND'
set -euo pipefail
noted="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/72-demote-control-planes.oldmaster-2.node"
if [ -e "$noted" ]; then
  labels=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' --show-labels --no-headers | awk '{ print $NF }')
  for label in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane node.kubernetes.io/exclude-from-external-load-balancers; do
    case ",$labels" in *",$label="*) grep -qF "label $label=" "$noted" || kubectl --server=https://10.200.20.101:6443 --request-timeout=20s label node 'oldmaster-2' "$label-" ;; esac
  done
  taints=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get node 'oldmaster-2' -o jsonpath='{.spec.taints[*].key}')
  for taint in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane; do
    case " $taints " in *" $taint "*) grep -qF "taint $taint=" "$noted" || kubectl --server=https://10.200.20.101:6443 --request-timeout=20s taint node 'oldmaster-2' "$taint-" ;; esac
  done
  while read -r kind mark; do
    case $kind in
      label | taint) kubectl --server=https://10.200.20.101:6443 --request-timeout=20s "$kind" --overwrite node 'oldmaster-2' "$mark" < /dev/null ;;
      closed) if [ "$mark" = true ]; then kubectl --server=https://10.200.20.101:6443 --request-timeout=20s cordon 'oldmaster-2' < /dev/null; else kubectl --server=https://10.200.20.101:6443 --request-timeout=20s uncordon 'oldmaster-2' < /dev/null; fi ;;
    esac
  done < "$noted"
  rm -f "$noted"
fi
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/72-demote-control-planes.oldmaster-2.tar.gz"
if [ -e "$kept" ]; then mv -f "$kept" "$kept".brought-back; fi
echo 'it is a control plane as before'
COMMAND

trouble 'A process still listens on port 443 (`something still listens on port …`)' 'nginx was started again after the virtual IP had moved. No traffic should reach this nginx: run `systemctl disable --now nginx`, then run the verification again.'
trouble 'The step was interrupted' 'Run this step again: what has been removed already is skipped.'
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
