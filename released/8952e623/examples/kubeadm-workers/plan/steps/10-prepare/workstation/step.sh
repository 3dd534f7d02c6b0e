#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/workstation.
# Caused by line 20, column 3 of the spec: /spec/target. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/workstation` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=new-worker

commands() {
title 'Check the plan, the machines and the cluster'

precondition on=workstation expect='the plan is whole' within=120 \
  note='The files of the plan are unchanged since it was compiled' <<'COMMAND'
set -euo pipefail
sha256sum --check --quiet SHA256SUMS
echo 'the plan is whole'
COMMAND

precondition on=workstation expect='kubectl is of v' within=60 \
  note='This release of kubectl supports the options that the plan uses' <<'COMMAND'
set -euo pipefail
version=$(kubectl version --client 2>/dev/null | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 1p || true)
wrong=
case $version in
  '') wrong='does not say its release' ;;
  # `drain --delete-emptydir-data` and `patch --patch-file` came with v1.20.
  v1.[0-9].* | v1.1[0-9].*) wrong="is $version, which lacks options that the plan uses" ;;
  # What follows a missing field is not printed (kubernetes/kubernetes#104172; client-go, util/jsonpath/jsonpath.go).
  v1.22.0 | v1.22.1) wrong="is $version, which leaves out part of what it is asked for with \`-o jsonpath\`" ;;
esac
[ -z "$wrong" ] || { echo "kubectl here $wrong: install a later one, from dl.k8s.io or your distribution, whichever release the cluster runs" >&2; exit 1; }
echo "kubectl is of $version"
COMMAND

precondition on=workstation expect='all 6 machines answer' within=1800 \
  note='Every machine responds at its address (8 at a time)' <<'COMMAND'
set -euo pipefail
one() {
  name=$1 address=${!#}
  address=${address##*@}
  shift
  if "$@" "ip -o addr show to '$address' | grep -q ."; then echo "$name answers"; else echo "$name does not answer as $address" >&2; return 1; fi
  case "$*" in *' root@'*) ;; *) "$@" 'sudo -n true' || { echo "$name: sudo asks for a password" >&2; return 1; } ;; esac
}
export -f one
list='steps/10-prepare/workstation/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") machines answer"
COMMAND

precondition on=workstation expect='all ready' within=60 \
  note='The nodes of the cluster are those in the spec, and all are Ready' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
nodes=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s get nodes --no-headers | awk '{ print $1, $2 }' | sort)
diff <(printf '%s\n' "$nodes") <(grep -v '^#' 'steps/10-prepare/workstation/nodes')
echo 'the nodes are 5, all ready'
COMMAND

precondition on=workstation expect='the control planes are those in the spec' within=60 \
  note='The control planes are those in the spec, and run v1.33.5' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
labelled() { kubectl --server=https://api.shop.example:6443 --request-timeout=20s get nodes -l "node-role.kubernetes.io/$1" -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.status.nodeInfo.kubeletVersion}{"\n"}{end}'; }
found=$(labelled control-plane && labelled master)
diff <(printf '%s v1.33.5\n' 'control-1' 'control-2' 'control-3' | sort) <(awk NF <<< "$found" | sort -u) || { echo 'other control planes; left: the spec, right: the cluster' >&2; exit 1; }
echo 'the control planes are those in the spec'
COMMAND

precondition on=workstation expect='the endpoint is the one in the spec' within=60 \
  note='The cluster sends new nodes to https://api.shop.example:6443' <<'COMMAND'
set -euo pipefail
server=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | tr -d "\"'" | awk '$1 == "server:" { print $2 }')
[ "$server" = 'https://api.shop.example:6443' ] || { echo "cluster-info names ${server:-no server}, and the spec https://api.shop.example:6443" >&2; exit 1; }
echo 'the endpoint is the one in the spec'
COMMAND

precondition on=workstation expect='the configuration agrees with the spec' within=60 \
  note='The cluster'\''s configuration agrees with the spec on etcd and the directory of certificates' <<'COMMAND'
set -euo pipefail
own=$(kubectl --server=https://api.shop.example:6443 --request-timeout=20s -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | tr -d "\"'")
directory=$(awk '/^certificatesDir:/ { print $2 }' <<< "$own")
[ "${directory:=/etc/kubernetes/pki}" = '/etc/kubernetes/pki' ] || { echo "the certificates are in $directory, not in /etc/kubernetes/pki" >&2; exit 1; }
kind=$(awk '/^[a-z]/ { inside = $1 == "etcd:" } inside && /[ {]external:/ { found = 1 } END { print found ? "external" : "stacked" }' <<< "$own")
[ "$kind" = stacked ] || { echo "etcd is $kind, and by the spec it is stacked" >&2; exit 1; }
echo 'the configuration agrees with the spec'
COMMAND

run on=workstation expect='new-worker: begun by' within=120 \
  note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' <<'COMMAND'
set -euo pipefail
umask 077
record="${REPLANK_RECORD:-$HOME/replank-backups}/new-worker"
plan="plan $(sha256sum < SHA256SUMS | cut -c 1-12)"
# A rollback must never bring back what another plan has kept, nor this one before the cluster was migrated otherwise.
kept=$(find "$record" -mindepth 1 -maxdepth 1 ! -name log ! -name 'steps-*' 2> /dev/null || true)
if [ -n "$kept" ] && { ! grep -qsx "$plan" "$record/run" || grep -qx 'ended' "$record/run"; }; then
  aside="$record.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"
  mv "$record" "$aside"
  mkdir "$record"
  # The log goes on; copies and confirmations do not.
  if [ -e "$aside/log" ]; then cp -p "$aside/log" "$record/log"; fi
  echo "what was kept before this run lies in $aside"
fi
mkdir -p "$record"
if [ ! -e "$record/run" ]; then
  printf '%s\n' 'cluster shop' "$plan" "begun by $(id -un) on $(hostname) at $(date -u +%Y-%m-%dT%H:%M:%SZ), run $RANDOM$RANDOM" > "$record/run.part"
  mv "$record/run.part" "$record/run"
fi
for other in "${REPLANK_RECORD:-$HOME/replank-backups}"/*/run; do
  if [ "$other" != "$record/run" ] && grep -qx 'cluster shop' "$other" && ! grep -qx 'ended' "$other"; then echo 'ended' >> "$other"; fi
done
echo "new-worker: $(tail -n 1 "$record/run"), $plan; now $(id -un) on $(hostname) at $(date -u +%Y-%m-%dT%H:%M:%SZ)" | tee -a "$record/log"
COMMAND

run on=workstation expect='all 6 machines are ready' within=1800 \
  note='Assign the backups on every machine to this run (8 at a time)' <<'COMMAND'
set -euo pipefail
record="${REPLANK_RECORD:-$HOME/replank-backups}/new-worker"
run=$(cat "$record/run")
there=$(cat <<'THERE'
set -euo pipefail
kept='/var/backups/replank/new-worker'
found=$(cat "$kept/run" 2>/dev/null || true)
if [ "$found" != "$run" ]; then
  case $found in
    "$run"*) echo "another migration has changed this machine since the run was begun: on the workstation, move $record aside, and run this step again" >&2; exit 1 ;;
    # Of an earlier run that is over.
    *ended) ;;
    *"$plan"*) grep -qxF -- "${found##*$'\n'}" <<< "$past" || { echo "this plan was begun elsewhere ($(tail -n 1 <<< "$found")): go on there, or bring $record from there" >&2; exit 1; } ;;
  esac
  if [ -e "$kept" ]; then mv "$kept" "$kept.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"; fi
  install -d -m 0700 "$kept"
  printf '%s\n' "$run" > "$kept/run.part"
  mv "$kept/run.part" "$kept/run"
fi
for other in /var/backups/replank/*/run; do
  if [ "$other" != "$kept/run" ] && ! grep -qx 'ended' "$other"; then echo 'ended' >> "$other"; fi
done
THERE
)
past=$(cat "$record".before-*/run 2>/dev/null || true)
there=$(printf 'run=%q\nplan=%q\npast=%q\nrecord=%q\n%s\n' "$run" "$(sed -n 2p <<< "$run")" "$past" "$record" "$there")
one() {
  name=$1
  shift
  sudo='sudo -n '
  case "$*" in *' root@'*) sudo= ;; esac
  if "$@" "${sudo}bash -s" <<< "$there"; then echo "$name keeps its copies under this run"; else echo "$name: see above" >&2; return 1; fi
}
export -f one
export there
list='steps/10-prepare/workstation/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") machines are ready"
COMMAND

verify on=workstation expect='^ok' within=60 \
  note='The API responds' <<'COMMAND'
set -euo pipefail
kubectl --server=https://api.shop.example:6443 --request-timeout=20s get --raw=/readyz
COMMAND

rollback on=workstation within=120 \
  note='Nothing in the cluster was changed; the record may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND

trouble '`Host key verification failed` or `Permission denied`' 'Connect once by hand and compare the host key with the one that the machine shows. Install your public key on the machine. The plan never enters passwords.'
trouble '`sha256sum` reports a file' 'The plan was changed after it was compiled. Do not follow it: compile the plan again and have it reviewed.'
trouble '`this plan was begun elsewhere`, or `another migration has changed this machine`' 'A rollback restores only what its own run has backed up. Do what the message says: the backups of a run belong together, on the workstation and on the machines.'
trouble 'The nodes are not those in the spec' 'The cluster does not match `source` in the spec. Correct the spec and compile the plan again.'
trouble '`other control planes`' 'Correct `controlPlane` or `version` in the spec, and compile again. If the control planes run different releases, finish their upgrade first.'
trouble '`cluster-info names …`' 'See which server /etc/kubernetes/kubelet.conf names on a worker. Write that as `controlPlaneEndpoint` and compile again; if cluster-info is out of date, correct it with `kubectl -n kube-public edit configmap cluster-info`.'
trouble '`the certificates are in …`, or `etcd is …`' 'For another directory, copy the cluster'\''s own configuration into `clusterConfiguration`. List the members of an external etcd as `etcd` of `source` and `target`, and none of a stacked one. Then compile again.'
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
