#!/usr/bin/env bash
# Made by replank 0.2.0 for step 25-recover-failed/lzx-ha-env.
# Caused by line 76, column 20 of the spec: /spec/source/controlPlane/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 25-recover-failed/lzx-ha-env` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-dead-server

commands() {
title 'Remove the failed machine lzx-ha-env from the cluster'
asks This step takes something away, and cannot be rolled back. 'The identity and the data of a removed member can never be used again. If lzx-ha-env is repaired, it joins as a new machine, with an empty disk.'
reach lzx-ha-env-2 root@192.168.0.244 22

precondition on=workstation expect='is off' within=120 \
  note='A person has confirmed that it is off, and nothing responds at its address' <<'COMMAND'
set -euo pipefail
file="${REPLANK_RECORD:-$HOME/replank-backups}/replace-dead-server/lzx-ha-env.is-off"
[ "$(head -n 1 "$file" 2>/dev/null || true)" = 'lzx-ha-env' ] && [ -n "$(find "$file" -mmin -1440)" ] ||
  { echo 'nobody has confirmed within the last day that lzx-ha-env is off: run the step 25-recover-failed/lzx-ha-env.fence again' >&2; exit 1; }
if grep -qsx 'its address belongs to another machine' "$file"; then
  echo '192.168.0.254 belongs to another machine today: nobody is asked there' >&2
else
  # All ports at once: each that is silent takes five seconds.
  answering=$(for port in 22 10250 6443 2379 2380; do (if timeout 5 bash -c ": </dev/tcp/192.168.0.254/$port" 2>/dev/null; then echo "$port"; fi) & done; wait)
  if [ -n "$answering" ]; then echo "192.168.0.254 answers at port ${answering//$'\n'/, }: it runs, and must be off" >&2; exit 1; fi
  if command -v ping > /dev/null && ping -c 2 -W 2 '192.168.0.254' > /dev/null 2>&1; then echo '192.168.0.254 answers a ping: it must be off, or nobody else may have its address' >&2; exit 1; fi
fi
echo 'lzx-ha-env is off'
COMMAND

precondition on=workstation expect='^ok' within=60 every=5 \
  note='The API is available without it' <<'COMMAND'
set -euo pipefail
kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get --raw=/readyz
COMMAND

precondition on=lzx-ha-env-2 expect='all voting and started' within=60 every=5 \
  note='The members that respond are voters, and have quorum' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://192.168.0.244:2379,https://192.168.0.243:2379' "$@"; }
etcdctl member list | awk -F', ' -v expected=' https://192.168.0.244:2380 https://192.168.0.243:2380' -v known=' https://192.168.0.254:2380' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
COMMAND

precondition on=workstation expect='no other volume lay on it' within=60 every=5 \
  note='Every volume on it is declared in the spec and is recreated later' <<'COMMAND'
set -euo pipefail
bound=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get pv -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.spec.claimRef.namespace}{"/"}{.spec.claimRef.name}{" "}{.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}' |
  awk '{ for (i = 3; i <= NF; i++) if ($i == "lzx-ha-env" && $2 != "onecloud-minio/export-minio-1" && $2 != "onecloud-monitoring/export-monitor-minio-1" && $2 != "onecloud/default-victoria-metrics") print $1 }')
if [ -n "$bound" ]; then printf 'these volumes lay on lzx-ha-env, and the spec does not say under storage what becomes of them:\n%s\n' "$bound" >&2; exit 1; fi
echo 'no other volume lay on it'
COMMAND

run on=workstation expect='no longer has' within=120 \
  note='Delete the Node object and its node-password Secret' <<'COMMAND'
set -euo pipefail
kubectl --server=https://192.168.0.244:6443 --request-timeout=20s delete node 'lzx-ha-env' --ignore-not-found --wait=false
kubectl --server=https://192.168.0.244:6443 --request-timeout=20s -n kube-system delete secret 'lzx-ha-env.node-password.k3s' --ignore-not-found
echo 'the cluster no longer has lzx-ha-env'
COMMAND

run on=lzx-ha-env-2 expect='is no member' within=420 \
  note='Wait until k3s has removed its member from etcd; if it does not, remove the member' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://192.168.0.244:2379,https://192.168.0.243:2379' "$@"; }
for _ in $(seq 24); do
  members=$(etcdctl member list)
  case $members in *', https://192.168.0.254:2380,'*) sleep 5 ;; *) break ;; esac
done
for _ in $(seq 12); do
  id=$(etcdctl member list | awk -F', ' -v own='https://192.168.0.254:2380' '$4 == own { print $1 }')
  if [ -z "$id" ]; then echo 'lzx-ha-env is no member'; exit 0; fi
  if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
  case $message in
    *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
    *) echo "$message" >&2; exit 1 ;;
  esac
done
echo 'not removed within a minute' >&2
exit 1
COMMAND

run on=workstation expect='the node is gone' within=300 \
  note='Wait until the Node object is gone' <<'COMMAND'
set -euo pipefail
for try in $(seq 24); do
  deleted=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get node 'lzx-ha-env' --ignore-not-found -o jsonpath='{.metadata.deletionTimestamp}{" "}{.metadata.name}')
  case $deleted in
    '') echo 'the node is gone'; exit 0 ;;
    ' '*) echo 'lzx-ha-env is a node again: something there still runs' >&2; exit 1 ;;
  esac
  if [ "$try" = 12 ]; then
    echo 'its controllers have held it for a minute, and are no longer waited for' >&2
    kubectl --server=https://192.168.0.244:6443 --request-timeout=20s patch node 'lzx-ha-env' --type=merge -p '{"metadata":{"finalizers":null}}'
  fi
  sleep 5
done
echo 'lzx-ha-env is still there after two minutes' >&2
exit 1
COMMAND

verify on=workstation expect='nodes called lzx-ha-env: 0' within=60 every=5 \
  note='The Node object is gone, and the node has not registered again' <<'COMMAND'
set -euo pipefail
sleep 10
nodes=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'lzx-ha-env' <<< "$nodes" || true)
echo "nodes called lzx-ha-env: $found"
[ "$found" = 0 ]
COMMAND

verify on=lzx-ha-env-2 expect=OK within=60 every=5 \
  note='Only the other machines are etcd members, and etcd accepts a write' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://192.168.0.244:2379,https://192.168.0.243:2379' "$@"; }
members=$(etcdctl member list)
case $members in *', https://192.168.0.254:2380,'*) echo 'lzx-ha-env is still a member' >&2; exit 1 ;; esac
etcdctl member list | awk -F', ' -v expected=' https://192.168.0.244:2380 https://192.168.0.243:2380' -v known=' https://192.168.0.254:2380' -v besides='' '
  BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1; split(known, list, " "); for (i in list) failed[list[i]] = 1 }
  $4 == besides { next }
  $4 in failed && !($4 in missing) { print "has failed: " $3; next }
  !($4 in missing) { bad = 1; print "the spec knows no such member: " $0; next }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  { delete missing[$4] }
  END { for (url in missing) { bad = 1; print "no member: " url }; print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad }'
etcdctl endpoint health
etcdctl put 'replank/replace-dead-server' '25-recover-failed/lzx-ha-env'
COMMAND

verify on=workstation expect='the endpoints of the API are' within=180 every=5 \
  note='The endpoints of the `kubernetes` Service no longer include it' <<'COMMAND'
set -euo pipefail
published=$(kubectl --server=https://192.168.0.244:6443 --request-timeout=20s get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
case " $published " in
  *' 192.168.0.254 '*) echo "the endpoints are $published" >&2; exit 1 ;;
  '  ') echo 'the Service has no endpoints' >&2; exit 1 ;;
esac
echo "the endpoints of the API are $published"
COMMAND

trouble '`it runs, and must be off`: something responds at its address' 'Stop. Make sure first that it is off, as the step `25-recover-failed/lzx-ha-env.fence` says.'
trouble '`these volumes lay on …`: volumes on it are not declared' 'Their data is on a machine that does not respond. Declare them under `storage`, with the data that may be lost, and compile the plan again. Or restore the data from the application'\''s own backup, and delete the PVC and the volume yourself.'
trouble 'A released pod does not start on another node: `Multi-Attach error`' 'Its network volume is still attached to lzx-ha-env. Kubernetes detaches it after six minutes, and the pod then starts by itself.'
trouble 'The step was interrupted' 'Run it again: deleting something twice changes nothing.'
trouble 'No API server responds, and `member list` times out: etcd has lost its quorum' 'Do this in order:    1. On every server that still has its data, except for those that this plan has removed or had switched off, run `systemctl start k3s`. If a majority of the members runs, etcd recovers by itself and no data is lost: when the API responds again, run this step of the plan again from its preconditions.   2. Continue with this list only if no majority can be started. Stop k3s on **all** servers.   3. Choose the server with the newest data, and run there `sed -i '\''s/^server:/#&/'\'' /etc/rancher/k3s/config.yaml`.   4. On the same server, run `k3s server --cluster-reset`. It ends by itself, and this server is then the only member. If no server has complete data, restore the snapshot: run `k3s server --cluster-reset --cluster-reset-restore-path=/var/backups/replank/replace-dead-server/etcd-latest.db` instead. What was written after the snapshot is lost. The file is on lzx-ha-env-2, and in `~/replank-backups/replace-dead-server` on the workstation; copy it to this server first, if it is not there.   5. On the same server, run `systemctl start k3s`, and wait until the API responds.   6. On each other server, one at a time, run `rm -rf /var/lib/rancher/k3s/server/db/etcd`, then `systemctl start k3s`. It joins again as a new member.   7. Describe the cluster as it is now under `source` in the spec, and compile a new plan.'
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
