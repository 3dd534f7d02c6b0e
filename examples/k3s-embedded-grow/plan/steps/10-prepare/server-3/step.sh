#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/server-3.
# Caused by line 36, column 40 of the spec: /spec/target/controlPlane/2. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/server-3` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=one-becomes-three

commands() {
title 'Prepare server-3'
reach server-3 root@10.30.0.13 22
reach server-1 root@10.30.0.11 22

precondition on=workstation expect='clock skew: [012] s' within=30 \
  note='Its clock agrees with the workstation'\''s' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.13 'date +%s' </dev/null)
skew=$(( theirs - $(date +%s) ))
echo "clock skew: ${skew#-} s"
[ "${skew#-}" -le 2 ]
COMMAND

precondition on=server-3 expect='this is server-3' within=120 \
  note='It is the machine that the plan names' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
echo 'this is server-3'
COMMAND

precondition on=server-3 expect='keepalived .* on eth0' within=120 \
  note='keepalived is installed, recent enough and not in use, and the interface exists' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
version=$(keepalived --version 2>&1 | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 's/^v//p;q')
[ "$(printf '%s\n' 2.0.10 "$version" | sort -V | sed -n 1p)" = 2.0.10 ] || { echo "keepalived $version is too old: 2.0.10 is needed" >&2; exit 1; }
conf=/etc/keepalived/keepalived.conf
# What a package brings and nobody uses is no obstacle, nor what this run has written.
if [ -s "$conf" ] && ! { grep -qs '^# Made by replank .* for step .*\.$' "$conf" && [ ! /var/backups/replank/one-becomes-three/run -nt "$conf" ]; }; then
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then echo 'another keepalived runs here; stop it, or give this role to another machine' >&2; exit 1; fi
  if systemctl is-enabled --quiet keepalived; then echo "keepalived starts with this machine and reads $conf, which is not the plan's: disable it if nobody needs it, or give this role to another machine" >&2; exit 1; fi
fi
ip -o addr show dev 'eth0' to '10.30.0.13' | grep -q . || { echo '10.30.0.13 is not on eth0' >&2; exit 1; }
command -v curl >/dev/null || { echo 'curl is needed by the health check' >&2; exit 1; }
echo "keepalived $version on eth0"
COMMAND

precondition on=server-3 expect='the password is there' within=120 \
  note='The password file is in place' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
test -s '/etc/keepalived/vrrp-password' || { echo 'put the password of the new address into /etc/keepalived/vrrp-password: up to 8 letters and digits, the same on every candidate' >&2; exit 1; }
echo 'the password is there'
COMMAND

precondition on=workstation expect='nodes called server-3: 0' within=60 every=5 \
  note='The cluster has no node with this name or address' <<'COMMAND'
set -euo pipefail
nodes=$(kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name)
found=$(grep -cxF 'server-3' <<< "$nodes" || true)
same=$(kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='10.30.0.13' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
if [ -n "$same" ]; then echo "10.30.0.13 is a node of the cluster already, called $same" >&2; exit 1; fi
echo "nodes called server-3: $found"
[ "$found" = 0 ]
COMMAND

precondition on=server-3 expect='everything to install is there' within=120 \
  note='The files to install are present' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
for file in '/opt/k3s/vendor/k3s' '/opt/k3s/vendor/install-k3s.sh'; do
  test -s "$file" || { echo "missing: $file" >&2; exit 1; }
done
bash -n '/opt/k3s/vendor/install-k3s.sh'
routes=$(ip -6 route show default || true; ip -4 route show default)
[ -n "$routes" ] || { echo 'k3s needs a default route' >&2; exit 1; }
echo 'everything to install is there'
COMMAND

precondition on=server-3 expect='nothing is in the way' within=120 \
  note='No older Kubernetes is installed' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
found=$(ls -d /etc/systemd/system/k3s*.service /usr/local/bin/k3s*-uninstall.sh /var/lib/rancher/k3s/server /etc/rancher/k3s/config.yaml.d/* /etc/kubernetes/manifests/* 2>/dev/null || true)
if [ -n "$found" ]; then
  printf 'an older installation is here:\n%s\n' "$found" >&2
  echo 'if it may be removed with its data, declare "leftovers: remove" for server-3 in the spec and compile again' >&2
  exit 1
fi
if [ -e /etc/rancher/k3s/config.yaml ] && ! grep -q '^# Made by replank ' /etc/rancher/k3s/config.yaml; then
  echo '/etc/rancher/k3s/config.yaml exists already, and the plan writes its own: copy its settings into the spec, and remove the file' >&2
  exit 1
fi
echo 'nothing is in the way'
COMMAND

precondition on=server-1 expect='is not a member' within=60 every=5 \
  note='server-3 is not an etcd member' <<'COMMAND'
set -euo pipefail
if [ -x /usr/local/bin/etcdctl ]; then
  members=$(env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --cacert=/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt --cert=/var/lib/rancher/k3s/server/tls/etcd/client.crt --key=/var/lib/rancher/k3s/server/tls/etcd/client.key --endpoints='https://10.30.0.11:2379' member list)
else
  # Before the first step has copied etcdctl. etcd lists its members on the peer port too (server/etcdserver/api/etcdhttp/peer.go).
  tls=/var/lib/rancher/k3s/server/tls/etcd
  # The peer port of etcd offers HTTP/2 (client/pkg/transport/listener.go, `ServerConfig`) and serves only HTTP/1.1.
  # A curl without HTTP/2 may not know the option.
  http1=
  case $(curl --version) in *HTTP2*) http1=--http1.1 ;; esac
  members=$(curl --globoff ${http1:+"$http1"} --silent --show-error --fail --noproxy '*' --max-time 10 --cacert $tls/peer-ca.crt --cert $tls/peer-server-client.crt --key $tls/peer-server-client.key https://10.30.0.11:2380/members)
fi
case $members in
  *'//10.30.0.13:2380'*) echo 'server-3 is a member of the etcd of this cluster, and may count for its quorum' >&2; exit 1 ;;
esac
echo 'server-3 is not a member'
COMMAND

precondition on=server-3 expect='ready to be a member of etcd' within=60 \
  note='etcdctl is installed (k3s does not include it)' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
test -x /usr/local/bin/etcdctl || { echo 'missing: /usr/local/bin/etcdctl (of the release of etcd that this k3s holds, or of a patch near it)' >&2; exit 1; }
for port in 2379 2380 6443; do
  taken=$(ss -ltnp "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken: $taken" >&2; exit 1; }
done
echo 'ready to be a member of etcd'
COMMAND

run on=workstation within=120 \
  note='Copy hosts to server-3' <<'COMMAND'
set -euo pipefail
scp -q -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -P 22 'steps/10-prepare/server-3/hosts' 'root@10.30.0.13:replank-incoming'
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.13 'install -D -o root -g root -m 0644 replank-incoming /etc/hosts.replank.replank-new && mv -f /etc/hosts.replank.replank-new /etc/hosts.replank && rm -f replank-incoming'
COMMAND

run on=server-3 within=120 \
  note='Write the names to /etc/hosts, as one block that can be replaced' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
awk '/^# replank edge: begin$/ { skip = 1 } !skip { print } /^# replank edge: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank >> /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new /etc/hosts.replank
COMMAND

run on=server-3 within=120 \
  note='Back up the previous configuration of keepalived, including its password' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
archive=/var/backups/replank/one-becomes-three/10-prepare.server-3.keepalived.tar.gz
if [ ! -e "$archive" ]; then
  install -d -m 0700 /var/backups/replank/one-becomes-three
  mkdir -p /etc/keepalived
  (umask 077; tar -C / -czf "$archive.part" etc/keepalived)
  mv "$archive.part" "$archive"
fi
COMMAND

run on=server-3 within=120 \
  note='Write the authentication block that keepalived.conf includes' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
# keepalived uses the first eight characters and no more.
password=$(head -n 1 '/etc/keepalived/vrrp-password' | cut -c 1-8)
# Others than letters and digits end the value early in keepalived's reader.
case $password in
  '' | *[!A-Za-z0-9]*) echo 'the password must be letters and digits' >&2; exit 1 ;;
esac
mkdir -p /etc/keepalived
umask 077
printf 'authentication {\n    auth_type PASS\n    auth_pass %s\n}\n' "$password" > /etc/keepalived/auth.conf.replank-new
mv /etc/keepalived/auth.conf.replank-new /etc/keepalived/auth.conf
COMMAND

run on=server-3 expect='v1\.31\.4\+k3s1' within=120 \
  note='Install the k3s binary' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
[ '/opt/k3s/vendor/k3s' -ef /usr/local/bin/k3s ] || install -D -m 0755 '/opt/k3s/vendor/k3s' /usr/local/bin/k3s
install -d -m 0755 /etc/rancher/k3s
/usr/local/bin/k3s --version
COMMAND

run on=workstation expect='SELinux is prepared' within=60 \
  note='The SELinux policy of k3s is installed on server-3, if server-1 has it' <<'COMMAND'
set -euo pipefail
policy=/usr/share/selinux/packages/k3s.pp
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11 "ls $policy 2>/dev/null || true" </dev/null)
ours=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.13 "ls $policy 2>/dev/null || if [ \"\$(PATH=\$PATH:/usr/sbin:/sbin getenforce 2>/dev/null || echo Disabled)\" = Disabled ]; then echo 'SELinux is off'; fi" </dev/null)
if [ -n "$theirs" ] && [ -z "$ours" ]; then
  echo 'missing: the package k3s-selinux, which server-1 has; install it on server-3, and run this step again' >&2
  exit 1
fi
echo 'SELinux is prepared as on server-1'
COMMAND

run on=workstation within=120 \
  note='Copy the registry configuration of server-1 without showing it: it may contain passwords' <<'COMMAND'
set -euo pipefail
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.11 "sh -c 'if [ -e /etc/rancher/k3s/registries.yaml ]; then cat /etc/rancher/k3s/registries.yaml; fi'" </dev/null |
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.30.0.13 "sh -c 'umask 077; cat > /etc/rancher/k3s/registries.replank-new'"
COMMAND

run on=server-3 expect='images come from' within=120 \
  note='Use it, unless this machine already has its own registry configuration' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
new=/etc/rancher/k3s/registries.replank-new
if [ -s /etc/rancher/k3s/registries.yaml ] || [ ! -s "$new" ]; then rm -f "$new"; else install -d "$(dirname /etc/rancher/k3s/registries.yaml)"; mv -f "$new" /etc/rancher/k3s/registries.yaml; fi
if [ -s /etc/rancher/k3s/registries.yaml ]; then
  for file in $(awk '$1 ~ /^"?(ca|cert|key)_file"?:$/ { gsub(/["\047]/, "", $2); print $2 }' /etc/rancher/k3s/registries.yaml); do
    test -s "$file" || { echo "missing: $file, which /etc/rancher/k3s/registries.yaml names; bring it from server-1" >&2; exit 1; }
  done
fi
echo 'images come from where the others get them'
COMMAND

verify on=server-3 expect='server-3 is ' within=120 \
  note='Its name resolves to its address' <<'COMMAND'
set -euo pipefail
getent ahosts 'server-3' | awk '$1 == "10.30.0.13" { found = 1 } END { exit !found }'
echo 'server-3 is 10.30.0.13'
COMMAND

verify on=workstation expect='^v1\.31\.4\+k3s1$' within=60 every=5 \
  note='The cluster runs the same release' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.30.0.11:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=VERSION:.status.nodeInfo.kubeletVersion | sort -u
COMMAND

rollback on=server-3 within=120 \
  note='Remove the block from /etc/hosts' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
awk '/^# replank edge: begin$/ { skip = 1 } !skip { print } /^# replank edge: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
cat /etc/hosts.replank-new > /etc/hosts
rm -f /etc/hosts.replank-new
COMMAND

rollback on=server-3 expect='as before|nothing to bring back' within=120 \
  note='Restore the previous configuration of keepalived' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.30.0.13' | grep -q . || { echo 'stop: this machine is not server-3 (10.30.0.13)' >&2; exit 1; }
archive=/var/backups/replank/one-becomes-three/10-prepare.server-3.keepalived.tar.gz
if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step wrote nothing for keepalived'; exit 0; fi
tar -C / -xzf "$archive"
mv -f "$archive" "$archive".brought-back
echo 'the files of keepalived are as before'
COMMAND

trouble 'A precondition reports something that is missing or in conflict' 'Fix it on server-3 and check again. This machine is not in the cluster yet, so there is no hurry.'
trouble 'The step was interrupted' 'Run it again from its preconditions.'
trouble '`an older installation is here`' 'Make sure that nothing on server-3 is still needed. Then declare `leftovers: remove` for it and compile the plan again: the new plan removes the older installation of k3s, and nothing else.'
trouble '`is a member of the etcd of this cluster`' 'An earlier attempt to join has left a member. Do not stop or uninstall k3s on server-3 yet: etcd could lose its quorum. Find the ID of the member with `etcdctl member list` on server-1, remove it with `etcdctl member remove ID`, stop k3s on server-3 at once, and run this step again.'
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
