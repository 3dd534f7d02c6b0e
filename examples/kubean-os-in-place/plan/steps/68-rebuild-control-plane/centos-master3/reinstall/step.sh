#!/usr/bin/env bash
# Made by replank 0.2.0 for step 68-rebuild-control-plane/centos-master3/reinstall.
# Caused by line 44, column 52 of the spec: /spec/source/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 68-rebuild-control-plane/centos-master3/reinstall` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=centos-to-ubuntu

commands() {
title 'Reinstall centos-master3 with ubuntu-22.04'
asks This step takes something away, and cannot be rolled back. 'What was on the disk is gone. centos-master3 is not part of the cluster at this point; you can install another operating system in the same way.'
reach centos-master3 root@10.6.1.13 22

precondition on=workstation expect='the cluster does not know it any more' within=60 every=5 \
  note='It is neither a node nor an etcd member any more' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'centos-master3' <<< "$nodes" || true)
[ "$found" = 0 ] || { echo 'centos-master3 is a node of the cluster: remove it first' >&2; exit 1; }
members=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.11 "env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints='https://10.6.1.11:2379,https://10.6.1.12:2379' member list" </dev/null)
case $members in *', https://10.6.1.13:2380,'*) echo 'centos-master3 is a member of etcd: remove it first' >&2; exit 1 ;; esac
echo 'the cluster does not know it any more'
COMMAND

precondition on=workstation expect='there is a backup' within=120 \
  note='There is a backup from the last 24 hours' <<'COMMAND'
set -euo pipefail
for file in etcd-latest.db kubean.yaml; do
  test -s "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/$file" || { echo "no ${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/$file: back up first" >&2; exit 1; }
done
[ -n "$(find "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/etcd-latest.db" -mmin -1440)" ] || { echo 'the snapshot of etcd is older than a day: on centos-master1, as root, take one of now with: env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints=https://10.6.1.11:2379 snapshot save /root/etcd-latest.db; then move that file to ~/replank-backups/centos-to-ubuntu/etcd-latest.db on the workstation' >&2; exit 1; }
echo 'there is a backup'
COMMAND

run on=workstation expect='centos-master3 runs ubuntu-22.04' within=14520 \
  note='Reinstall the machine with ubuntu-22.04 now; this command only waits for the result, for up to four hours' <<'COMMAND'
set -euo pipefail
is_system() {
  local wanted='22.04' version=${2,,}
  [ "$1" = 'ubuntu' ] && [ -n "$version" ] || return 1
  case $wanted in "$version" | "$version".* | "$version"-*) return 0 ;; esac
  case $version in "$wanted".*) return 0 ;; esac
  return 1
}
cat <<'WHAT_TO_DO'
Install ubuntu-22.04 on centos-master3 now:
  * what is on its disk is lost: bring away what does not belong to the cluster
  * the same host name, centos-master3, and the same address, 10.6.1.13
  * user root, with your key and that of kubean's operator in authorized_keys
  * python3, and the time from the same servers as everywhere else
Its host key is another one afterwards. Compare the new one with what the console shows, then:
  ssh-keygen -R '10.6.1.13'
  ssh -p 22 root@10.6.1.13
WHAT_TO_DO
SECONDS=0
before=
while [ "$SECONDS" -lt 14400 ]; do
  # Nobody accepts a host key here: that is left to the person who can see the console.
  if system=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.13 '. /etc/os-release; echo "$ID $VERSION_ID"' </dev/null 2>/dev/null | tail -n 1); then
    if is_system "${system% *}" "${system##* }"; then echo 'centos-master3 runs ubuntu-22.04'; exit 0; fi
    now="centos-master3 runs $system"
  else
    complaint=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.13 true </dev/null 2>&1 || true)
    case $complaint in
      *'REMOTE HOST IDENTIFICATION HAS CHANGED'* | *'Host key verification failed'*) now='it has another host key: compare it with the console, then do as said above' ;;
      *'Permission denied'*) now='it answers, and does not know your key' ;;
      *) now='it does not answer' ;;
    esac
  fi
  if [ "$now" != "$before" ]; then echo "waiting: $now"; before=$now; fi
  sleep 15
done
echo 'centos-master3 does not run ubuntu-22.04 after four hours; run this step again to go on waiting' >&2
exit 1
COMMAND

verify on=centos-master3 expect='it runs' within=60 \
  note='It is the same machine, with the new operating system' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.13' | grep -q . || { echo 'stop: this machine is not centos-master3 (10.6.1.13)' >&2; exit 1; }
is_system() {
  local wanted='22.04' version=${2,,}
  [ "$1" = 'ubuntu' ] && [ -n "$version" ] || return 1
  case $wanted in "$version" | "$version".* | "$version"-*) return 0 ;; esac
  case $version in "$wanted".*) return 0 ;; esac
  return 1
}
. /etc/os-release
is_system "${ID:-}" "${VERSION_ID:-}" || { echo "this is ${PRETTY_NAME:-another system}, and the spec says ubuntu-22.04" >&2; exit 1; }
name=$(hostname)
own='centos-master3'
[ "${name%%.*}" = "${own%%.*}" ] || { echo "its host name is $name: if nothing else here goes by that, run hostnamectl set-hostname centos-master3" >&2; exit 1; }
echo 'it runs ubuntu-22.04, as centos-master3'
COMMAND

verify on=workstation expect='clock skew: [012] s' within=300 every=15 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.13 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

verify on=centos-master3 expect='kubespray takes it' within=60 \
  note='It has what kubespray needs to install Kubernetes' <<'COMMAND'
set -euo pipefail
command -v python3 || command -v python || ls /usr/libexec/platform-python
free=$(df -Pm /var/lib | awk 'NR == 2 { print $4 }')
[ "$free" -ge 20480 ] || { echo "$free MiB are free below /var/lib, and 20480 are needed" >&2; exit 1; }
echo 'kubespray takes it'
COMMAND

verify on=centos-master3 expect='nothing is left' within=120 \
  note='No leftovers of an older cluster are on it' <<'COMMAND'
set -euo pipefail
remains=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml /var/lib/kubelet/pki /var/lib/etcd/member /etc/etcd.env /etc/rancher/k3s 2>/dev/null || true)
if [ -n "$remains" ]; then printf 'an older cluster has left this here:\n%s\n' "$remains" >&2; exit 1; fi
for port in 6443 10250 10257 10259 2379 2380; do
  taken=$(ss -ltn "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken" >&2; exit 1; }
done
echo 'nothing is left of an older cluster'
COMMAND

trouble '`REMOTE HOST IDENTIFICATION HAS CHANGED`' 'This is expected once, in this step. Before you remove the old key, compare the fingerprint with the one that the console of the machine shows: this proves that it is your machine.'
trouble 'The machine cannot be reinstalled' 'The cluster keeps running without it, with 2 etcd members. Use another machine with the same name and address, or stop here and compile a plan whose target does not contain centos-master3.'
trouble 'Leftovers of an older cluster are on it (`an older cluster has left this here`)' 'A disk that should have been wiped was kept. Wipe it: if etcd finds old data, it starts as a cluster of its own.'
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
