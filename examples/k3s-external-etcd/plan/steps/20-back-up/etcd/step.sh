#!/usr/bin/env bash
# Made by replank 0.2.0 for step 20-back-up/etcd.
# Caused by line 53, column 3 of the spec: /spec/source. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 20-back-up/etcd` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=uecm-tier-1

commands() {
title 'Back up etcd'
reach vm-2 root@10.20.0.12 22
reach vm-1 root@10.20.0.11 22
reach vm-3 root@10.20.0.13 22

precondition on=vm-2 expect='3 members, all voting and started' within=120 every=5 \
  note='All members are voters and healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.11:2379,http://10.20.0.12:2379,http://10.20.0.13:2379' "$@"; }
etcdctl member list | awk -F', ' '
  { n++ }
  $2 != "started" || $6 != "false" { bad = 1; print "not a started voter: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
etcdctl endpoint health
COMMAND

precondition on=vm-2 expect='3 members, 1 hash' within=120 every=5 \
  note='The etcd version can change members safely, and all members hold the same data' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.11:2379,http://10.20.0.12:2379,http://10.20.0.13:2379' "$@"; }
releases=$(etcdctl endpoint status -w fields | sed -n 's/^"Version" : "\([^"]*\)"$/\1/p' | sort -u)
[ -n "$releases" ] || { echo 'no member says its release' >&2; exit 1; }
for release in $releases; do
  case $release in
    3.5.0 | 3.5.0[-+]*) echo "etcd $release lets members come back that were removed: upgrade it to 3.5.3 or later before any member changes" >&2; exit 1 ;;
    3.5.[12] | 3.5.[12][-+]*) echo "etcd $release may lose writes of a member that is killed under load: upgrade it to 3.5.3 or later soon" ;;
    3.5.? | 3.5.1? | 3.5.2[0-5]) echo "note: upgrade etcd $release to 3.5.26 or later before 3.6, which may otherwise undo changes of members" ;;
  esac
done
revision=$(etcdctl endpoint status -w fields |
  awk -F' : ' '/^"Revision"/ { if (!least || $2 < least) least = $2 } END { print least }')
etcdctl endpoint hashkv --rev="$revision" |
  awk -F', ' '{ print; seen[$2] = 1; n++ } END { for (hash in seen) hashes++; print n + 0, "members,", hashes + 0, "hash"; exit n != 3 || hashes != 1 }'
COMMAND

precondition on=vm-2 expect='as the spec says' within=120 every=5 \
  note='The members are registered with the names and addresses from the spec' <<'COMMAND'
set -euo pipefail
etcdctl() { env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=10s --endpoints='http://10.20.0.11:2379,http://10.20.0.12:2379,http://10.20.0.13:2379' "$@"; }
registered=$(etcdctl member list | awk -F', ' '{ print $3 "=" $4 }')
grep -qxF -e 'etcd-node-1=http://10.20.0.11:2380' <<< "$registered" || { printf 'expected a member "etcd-node-1" at http://10.20.0.11:2380; correct `cluster.etcd.memberNames`, `cluster.etcd.peerPort` or the address of vm-1 in the spec. The members are:\n%s\n' "$registered" >&2; exit 1; }
grep -qxF -e 'etcd-node-2=http://10.20.0.12:2380' <<< "$registered" || { printf 'expected a member "etcd-node-2" at http://10.20.0.12:2380; correct `cluster.etcd.memberNames`, `cluster.etcd.peerPort` or the address of vm-2 in the spec. The members are:\n%s\n' "$registered" >&2; exit 1; }
grep -qxF -e 'etcd-node-3=http://10.20.0.13:2380' <<< "$registered" || { printf 'expected a member "etcd-node-3" at http://10.20.0.13:2380; correct `cluster.etcd.memberNames`, `cluster.etcd.peerPort` or the address of vm-3 in the spec. The members are:\n%s\n' "$registered" >&2; exit 1; }
echo 'the members are as the spec says'
COMMAND

precondition on=vm-1 expect='runs as the spec says' within=120 \
  note='vm-1 runs with the flags that new members will get' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.11' | grep -q . || { echo 'stop: this machine is not vm-1 (10.20.0.11)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
export LC_ALL=C
told=$({
  tr '\0' '\n' < "/proc/$pid/environ" | awk '
    /^ETCD_[A-Z0-9_]*=[^-]/ && !/^[A-Z0-9_]*(PASSWORD|SECRET)/ {
      at = index($0, "="); name = tolower(substr($0, 6, at - 6)); gsub(/_/, "-", name); print name substr($0, at)
    }'
  tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
    NR == 1 { next }
    /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }'
} | awk -F = '{ last[$1] = $0 } END { for (name in last) print last[name] }')
configuration=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n -E '/^--?config-file$/{ n; p; }; s/^--?config-file=//p')
if [ -n "$configuration" ]; then
  told=$(sed -n -E 's/[[:space:]]+#.*//; s/^([a-z][a-z0-9-]*):[[:space:]]+["\x27]?([^"\x27]*[^"\x27[:space:]])["\x27]?[[:space:]]*$/\1=\2/p' "/proc/$pid/root$configuration")
fi
usual() { sed -E -e 's/=(True|TRUE)$/=true/; s/=(False|FALSE)$/=false/' -e '/^(enable-v2=false|metrics=basic)$/d'; }
running=$(awk -F = -v own=' name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster initial-cluster-state initial-cluster-token config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir ' 'index(own, " " $1 " ") == 0' <<< "$told" | usual)
planned=$(printf '%s\n' '' | usual)
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on vm-1' 'cluster.etcd.flags' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/default/etcd "$configuration" | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.etcd.flags' 'etcd on vm-1' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on vm-1 runs as the spec says'
COMMAND

precondition on=vm-2 expect='runs as the spec says' within=120 \
  note='vm-2 runs with the flags that new members will get' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.12' | grep -q . || { echo 'stop: this machine is not vm-2 (10.20.0.12)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
export LC_ALL=C
told=$({
  tr '\0' '\n' < "/proc/$pid/environ" | awk '
    /^ETCD_[A-Z0-9_]*=[^-]/ && !/^[A-Z0-9_]*(PASSWORD|SECRET)/ {
      at = index($0, "="); name = tolower(substr($0, 6, at - 6)); gsub(/_/, "-", name); print name substr($0, at)
    }'
  tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
    NR == 1 { next }
    /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }'
} | awk -F = '{ last[$1] = $0 } END { for (name in last) print last[name] }')
configuration=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n -E '/^--?config-file$/{ n; p; }; s/^--?config-file=//p')
if [ -n "$configuration" ]; then
  told=$(sed -n -E 's/[[:space:]]+#.*//; s/^([a-z][a-z0-9-]*):[[:space:]]+["\x27]?([^"\x27]*[^"\x27[:space:]])["\x27]?[[:space:]]*$/\1=\2/p' "/proc/$pid/root$configuration")
fi
usual() { sed -E -e 's/=(True|TRUE)$/=true/; s/=(False|FALSE)$/=false/' -e '/^(enable-v2=false|metrics=basic)$/d'; }
running=$(awk -F = -v own=' name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster initial-cluster-state initial-cluster-token config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir ' 'index(own, " " $1 " ") == 0' <<< "$told" | usual)
planned=$(printf '%s\n' '' | usual)
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on vm-2' 'cluster.etcd.flags' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/default/etcd "$configuration" | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.etcd.flags' 'etcd on vm-2' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on vm-2 runs as the spec says'
COMMAND

precondition on=vm-3 expect='runs as the spec says' within=120 \
  note='vm-3 runs with the flags that new members will get' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
export LC_ALL=C
told=$({
  tr '\0' '\n' < "/proc/$pid/environ" | awk '
    /^ETCD_[A-Z0-9_]*=[^-]/ && !/^[A-Z0-9_]*(PASSWORD|SECRET)/ {
      at = index($0, "="); name = tolower(substr($0, 6, at - 6)); gsub(/_/, "-", name); print name substr($0, at)
    }'
  tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
    NR == 1 { next }
    /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }'
} | awk -F = '{ last[$1] = $0 } END { for (name in last) print last[name] }')
configuration=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n -E '/^--?config-file$/{ n; p; }; s/^--?config-file=//p')
if [ -n "$configuration" ]; then
  told=$(sed -n -E 's/[[:space:]]+#.*//; s/^([a-z][a-z0-9-]*):[[:space:]]+["\x27]?([^"\x27]*[^"\x27[:space:]])["\x27]?[[:space:]]*$/\1=\2/p' "/proc/$pid/root$configuration")
fi
usual() { sed -E -e 's/=(True|TRUE)$/=true/; s/=(False|FALSE)$/=false/' -e '/^(enable-v2=false|metrics=basic)$/d'; }
running=$(awk -F = -v own=' name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster initial-cluster-state initial-cluster-token config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir ' 'index(own, " " $1 " ") == 0' <<< "$told" | usual)
planned=$(printf '%s\n' '' | usual)
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on vm-3' 'cluster.etcd.flags' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/default/etcd "$configuration" | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.etcd.flags' 'etcd on vm-3' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on vm-3 runs as the spec says'
COMMAND

precondition on=vm-1 expect='its data lies in' within=120 \
  note='The data of vm-1 is in the directory from the spec, where it will be deleted later' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.11' | grep -q . || { echo 'stop: this machine is not vm-1 (10.20.0.11)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/mnt/disks/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /mnt/disks/etcd here: set `cluster.etcd.dataDir`' >&2; exit 1; }
echo 'its data lies in /mnt/disks/etcd'
COMMAND

precondition on=vm-2 expect='its data lies in' within=120 \
  note='The data of vm-2 is in the directory from the spec, where it will be deleted later' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.12' | grep -q . || { echo 'stop: this machine is not vm-2 (10.20.0.12)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/mnt/disks/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /mnt/disks/etcd here: set `cluster.etcd.dataDir`' >&2; exit 1; }
echo 'its data lies in /mnt/disks/etcd'
COMMAND

precondition on=vm-3 expect='its data lies in' within=120 \
  note='The data of vm-3 is in the directory from the spec, where it will be deleted later' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.13' | grep -q . || { echo 'stop: this machine is not vm-3 (10.20.0.13)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/mnt/disks/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /mnt/disks/etcd here: set `cluster.etcd.dataDir`' >&2; exit 1; }
echo 'its data lies in /mnt/disks/etcd'
COMMAND

precondition on=vm-1 expect='a snapshot can be read' within=120 \
  note='This machine has a program that can check a snapshot' <<'COMMAND'
set -euo pipefail
if [ ! -x /usr/local/bin/etcdutl ] && ! grep -q 'snapshot status' <<< "$(ETCDCTL_API=3 /usr/local/bin/etcdctl help 2>&1)"; then
  echo 'nothing here can read a snapshot: put etcdutl, of the release of etcd that runs, into /usr/local/bin' >&2
  exit 1
fi
echo 'a snapshot can be read'
COMMAND

run on=vm-1 expect='TOTAL KEYS' within=600 \
  note='Take a snapshot and check it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.20.0.11' | grep -q . || { echo 'stop: this machine is not vm-1 (10.20.0.11)' >&2; exit 1; }
install -d -m 0700 /var/backups/replank/uecm-tier-1
file=/var/backups/replank/uecm-tier-1/etcd-$(date -u +%Y%m%dT%H%M%SZ).db
env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --endpoints='http://10.20.0.11:2379' snapshot save "$file"
chmod 0600 "$file"
if [ -x /usr/local/bin/etcdutl ]; then
  /usr/local/bin/etcdutl snapshot status "$file" -w table
else
  ETCDCTL_API=3 /usr/local/bin/etcdctl snapshot status "$file" -w table
fi
ln -sfn "$file" /var/backups/replank/uecm-tier-1/etcd-latest.db
COMMAND

run on=workstation within=600 \
  note='Copy it to the workstation' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.11 'cat /var/backups/replank/uecm-tier-1/etcd-latest.db' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/etcd-latest.db.part"
mv "${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/etcd-latest.db.part" "${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/etcd-latest.db"
COMMAND

verify on=workstation expect='both copies: [0-9a-f]{64}' within=300 \
  note='Both copies are identical' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.20.0.11 'sha256sum /var/backups/replank/uecm-tier-1/etcd-latest.db' </dev/null | cut -d ' ' -f 1)
ours=$(sha256sum < "${REPLANK_RECORD:-$HOME/replank-backups}/uecm-tier-1/etcd-latest.db" | cut -d ' ' -f 1)
[ "$theirs" = "$ours" ]
echo "both copies: $ours"
COMMAND

rollback on=workstation within=120 \
  note='Nothing in the cluster was changed; the copies may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND

trouble 'A member runs with another flag or value than the spec has (`runs with this, and the spec does not say so`)' 'New members would run with other settings. With a smaller quota, for example, all writes stop once it is used up. Nothing has been changed yet: correct `cluster.etcd.flags` in the spec, compile the plan again, and start with the new plan.'
trouble '`nothing here can read a snapshot`' 'etcdctl v3.6 and later cannot check a snapshot; etcdutl can, and is in the same release archive of etcd. Copy it to /usr/local/bin on vm-1, and start this step again.'
trouble '`lets members come back that were removed`, or the hashes differ' 'Nothing has been changed yet. Upgrade etcd first, one member at a time. If the hashes still differ at the same revision, a member has lost writes: find the member whose hash matches no other, and replace it before you do anything else.'
trouble '`snapshot status` reports a hash mismatch, or the disk is full' 'Free some disk space and run this step again. Do not continue without a snapshot that has passed the check.'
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
