#!/usr/bin/env bash
# Made by replank 0.2.0 for step 85-settle-control-plane/cluster.
# Caused by line 80, column 3 of the spec: /spec/target. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 85-settle-control-plane/cluster` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Update kubeadm-config, cluster-info and the monitoring endpoints'
reach master-1 root@10.200.20.101 22

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=master-1 expect='^ok' within=60 every=5 \
  note='It responds at https://10.200.20.241:443, with a certificate for that address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
curl --globoff --silent --show-error --cacert /etc/kubernetes/pki/ca.crt --max-time 5 https://10.200.20.241:443/readyz
COMMAND

run on=workstation expect='the current state is backed up' within=120 \
  note='Back up the current content' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters"
# Without the version of the object: a patch that names an older one is refused.
keep() {
  kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/85-settle-control-plane.cluster.$1.json"
  [ -e "$kept" ] || { kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n "$2" get "$3" "$4" -o json | sed '/^ *"resourceVersion": /d' > "$kept.part" && mv "$kept.part" "$kept"; }
}
keep kubeadm-config kube-system configmap kubeadm-config
keep cluster-info kube-public configmap cluster-info
keep endpoints.monitoring.kube-apiserver-exporter monitoring endpoints kube-apiserver-exporter
echo 'the current state is backed up'
COMMAND

run on=workstation within=120 \
  note='Copy kubeadm.yaml to master-1' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/85-settle-control-plane/cluster/kubeadm.yaml' 'root@10.200.20.101:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.101 'install -D -o root -g root -m 0600 replank-incoming /etc/kubernetes/replank/kubeadm.yaml.replank-new && mv -f /etc/kubernetes/replank/kubeadm.yaml.replank-new /etc/kubernetes/replank/kubeadm.yaml && rm -f replank-incoming'
COMMAND

run on=master-1 expect='the configuration is uploaded' within=120 \
  note='Upload the configuration with the current addresses' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.101' | grep -q . || { echo 'stop: this machine is not master-1 (10.200.20.101)' >&2; exit 1; }
runtimes=0
for path in /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
  if [ -S "$path" ]; then runtimes=$((runtimes + 1)); fi
done
socket=$({ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' || true)
[ -n "$socket" ] || socket=$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2>/dev/null | tr -d "\"'" || true)
if [ -n "$socket" ]; then export CONTAINER_RUNTIME_ENDPOINT=$socket IMAGE_SERVICE_ENDPOINT=$socket; fi
if [ "$runtimes" != 1 ] && [ -n "$socket" ]; then sed -i "/^ *criSocket:/d; s|^nodeRegistration:|&\n  criSocket: $socket|" /etc/kubernetes/replank/kubeadm.yaml; fi
kubeadm init phase upload-config kubeadm --config /etc/kubernetes/replank/kubeadm.yaml
echo 'the configuration is uploaded'
COMMAND

run on=workstation expect='cluster-info points to' within=120 \
  note='Point cluster-info at the endpoint of the API' <<'COMMAND'
set -euo pipefail
file=$(mktemp)
trap 'rm -f "$file"' EXIT
# kubeadm gives the cluster in it no name, and without a name `kubectl config set-cluster` sets nothing.
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | sed -E 's#^( *server: ).*#\1https://10.200.20.241:443#' > "$file"
[ "$(grep -cE '^ *server: ' "$file")" = 1 ] || { echo 'cluster-info names more than one server, or none' >&2; exit 1; }
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-public create configmap cluster-info --dry-run=client -o json --from-file=kubeconfig="$file" |
  kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-public patch configmap cluster-info --type merge --patch-file /dev/stdin
echo 'cluster-info points to https://10.200.20.241:443'
COMMAND

run on=workstation expect='monitoring finds the API servers of now' within=60 \
  note='Point monitoring at the current API servers' <<'COMMAND'
set -euo pipefail
# Its labels and all of its ports stay.
ports=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n monitoring get endpoints kube-apiserver-exporter -o jsonpath='{.subsets[0].ports}')
[ -n "$ports" ] || ports='[{"name":"https","port":6443,"protocol":"TCP"}]'
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n monitoring patch endpoints kube-apiserver-exporter --type merge -p '{"subsets":[{"addresses":[{"ip":"10.200.20.101"},{"ip":"10.200.20.102"},{"ip":"10.200.20.103"}],"ports":'"$ports"'}]}'
echo 'monitoring finds the API servers of now'
COMMAND

verify on=workstation expect='server: https://10.200.20.241:443$' within=60 every=5 \
  note='cluster-info names the endpoint of the API' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | grep server:
COMMAND

verify on=workstation expect='the configuration names the members of now' within=60 every=5 \
  note='kubeadm-config lists the etcd members of the target, and no others' <<'COMMAND'
set -euo pipefail
own=$(kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}{"\n"}')
listed=$(grep -oE 'https?://[^ "]+:2379' <<< "$own" | LC_ALL=C sort | tr '\n' ' ')
wanted=$(printf '%s\n' 'http://10.200.20.101:2379' 'http://10.200.20.102:2379' 'http://10.200.20.103:2379' | LC_ALL=C sort | tr '\n' ' ')
[ "$listed" = "$wanted" ] || { echo "it lists $listed, and the members are $wanted" >&2; exit 1; }
echo 'the configuration names the members of now'
COMMAND

verify on=workstation expect='10.200.20.101 10.200.20.102 10.200.20.103' within=60 every=5 \
  note='Monitoring has the addresses of the current API servers' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n monitoring get endpoints kube-apiserver-exporter -o jsonpath='{.subsets[*].addresses[*].ip}{"\n"}'
COMMAND

rollback on=workstation expect='what it said before' within=120 \
  note='Restore the previous content' <<'COMMAND'
set -euo pipefail
bring() {
  kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-masters/85-settle-control-plane.cluster.$1.json"
  [ -e "$kept" ] || return 0
  kubectl --server=https://10.200.20.101:6443 --request-timeout=20s -n "$2" patch "$3" "$4" --type merge --patch-file "$kept"
  mv -f "$kept" "$kept".brought-back
}
bring kubeadm-config kube-system configmap kubeadm-config
bring cluster-info kube-public configmap cluster-info
bring endpoints.monitoring.kube-apiserver-exporter monitoring endpoints kube-apiserver-exporter
echo 'the cluster says what it said before'
COMMAND

trouble 'The step was interrupted' 'Run this step again.'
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
