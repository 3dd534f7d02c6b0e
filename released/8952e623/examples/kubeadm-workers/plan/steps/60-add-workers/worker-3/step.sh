#!/usr/bin/env bash
# Made by replank 0.2.0 for step 60-add-workers/worker-3.
# Caused by line 20, column 81 of the spec: /spec/target/workers/1. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 60-add-workers/worker-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-worker

commands() {
title 'Add worker-3 as a worker'
reach worker-3 root@10.40.0.23 22

precondition on=worker-3 expect='^ok' within=60 every=5 \
  note='It reaches the API at this address' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.23' | grep -q . || { echo 'stop: this machine is not worker-3 (10.40.0.23)' >&2; exit 1; }
curl --globoff --silent --insecure --max-time 5 https://api.shop.example:6443/readyz
COMMAND

run on=workstation within=120 \
  note='Copy join.yaml to worker-3' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/60-add-workers/worker-3/join.yaml' 'root@10.40.0.23:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'install -D -o root -g root -m 0600 replank-incoming /etc/kubernetes/replank/join.yaml.replank-new && mv -f /etc/kubernetes/replank/join.yaml.replank-new /etc/kubernetes/replank/join.yaml && rm -f replank-incoming'
COMMAND

run on=workstation expect='it has joined' within=600 \
  note='Join the cluster' <<'COMMAND'
set -euo pipefail
if ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'test -e /etc/kubernetes/kubelet.conf' </dev/null; then echo 'it has joined before'; exit 0; fi
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'systemctl stop kubelet; rm -f /etc/kubernetes/bootstrap-kubelet.conf /etc/kubernetes/pki/ca.crt' </dev/null
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.11 'bash -s' <<'MAKE' | ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'install -D -m 0600 /dev/stdin /etc/kubernetes/replank/discovery.conf'
set -euo pipefail
token=$(kubeadm token create --ttl 1h --description 'replank new-worker')
file=$(mktemp)
trap 'rm -f "$file"' EXIT
kubectl --kubeconfig="$file" config set-cluster 'kubernetes' --server=https://api.shop.example:6443 --certificate-authority=/etc/kubernetes/pki/ca.crt --embed-certs > /dev/null
kubectl --kubeconfig="$file" config set-credentials joiner --token="$token" > /dev/null
kubectl --kubeconfig="$file" config set-context joiner --cluster='kubernetes' --user=joiner > /dev/null
kubectl --kubeconfig="$file" config use-context joiner > /dev/null
cat "$file"
MAKE
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'bash -s' <<'JOIN'
set -euo pipefail
runtimes=0
for path in /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
  if [ -S "$path" ]; then runtimes=$((runtimes + 1)); fi
done
socket=$({ grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' || true)
[ -n "$socket" ] || socket=$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2>/dev/null | tr -d "\"'" || true)
if [ -n "$socket" ]; then export CONTAINER_RUNTIME_ENDPOINT=$socket IMAGE_SERVICE_ENDPOINT=$socket; fi
if [ "$runtimes" != 1 ] && [ -n "$socket" ]; then sed -i "/^ *criSocket:/d; s|^nodeRegistration:|&\n  criSocket: $socket|" /etc/kubernetes/replank/join.yaml; fi
# kubeadm only warns of a kubelet that would not start with the machine.
systemctl enable kubelet
kubeadm join --config /etc/kubernetes/replank/join.yaml </dev/null
JOIN
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.40.0.23 'rm -f /etc/kubernetes/replank/discovery.conf' </dev/null
echo 'it has joined'
COMMAND

verify on=workstation expect='condition met' within=240 \
  note='The node is Ready' <<'COMMAND'
set -euo pipefail
kubectl --server=https://api.shop.example:6443 --request-timeout=0 wait --for=condition=Ready 'node/worker-3' --timeout=180s
COMMAND

rollback on=worker-3 within=300 \
  note='Reset the machine' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.23' | grep -q . || { echo 'stop: this machine is not worker-3 (10.40.0.23)' >&2; exit 1; }
if grep -qs '^# Made by replank .* for step 60-add-workers/worker-3\.$' /etc/kubernetes/replank/join.yaml && [ ! /var/backups/replank/new-worker/run -nt /etc/kubernetes/replank/join.yaml ]; then
  noted=/var/backups/replank/new-worker/cri-socket
  mkdir -p /var/backups/replank/new-worker
  { grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env || grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml; } 2>/dev/null |
    sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }' > "$noted.part" || true
  if [ -s "$noted.part" ]; then mv "$noted.part" "$noted"; else rm -f "$noted.part"; fi
  socket=$(cat "$noted" 2>/dev/null || true)
  empty=$(mktemp -d)
  kubeadm reset --force --skip-phases=remove-etcd-member --cert-dir="$empty" ${socket:+"--cri-socket=$socket"}
  rmdir "$empty"
  rm -f /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt /etc/kubernetes/pki/front-proxy-client.key
  rm -rf -- /etc/kubernetes/replank
else
  echo 'nothing to take back: the step had not begun here'
fi
COMMAND

rollback on=workstation within=120 \
  note='Delete the Node object' <<'COMMAND'
set -euo pipefail
kubectl --server=https://api.shop.example:6443 --request-timeout=20s delete node 'worker-3' --ignore-not-found
COMMAND

trouble 'The step was interrupted' 'Run this step again from its preconditions. If `kubeadm join` itself was interrupted, run the rollback first.'
trouble 'The node does not become Ready' '`kubectl describe node worker-3` shows the reason under Conditions, and lists the pods of the network plugin and kube-proxy. On worker-3, read `journalctl -u kubelet`. Fix the cause and run this step again: it does not join twice.'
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
