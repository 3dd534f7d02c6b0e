#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/etcd
title 'Back up etcd'

precondition on=etcd-old-2 expect='3 members, all voting and started' within=120 every=5 note='All members are voters and healthy' <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012' "$@"; }
etcdctl member list | awk '
  { n++ }
  /unstarted/ || !/ clientURLs=http/ { bad = 1; print "not started: " $0 }
  END { print n + 0, "members" (bad ? "" : ", all voting and started"); exit bad || n != 3 }'
health=$(etcdctl cluster-health || true)
grep -qx 'cluster is healthy' <<< "$health" || { echo "$health" >&2; exit 1; }
echo 'the cluster is healthy'
COMMAND
precondition on=etcd-old-2 expect='as the spec says' within=120 every=5 note='The members are registered with the names and addresses from the spec' \
  <<'COMMAND'
set -euo pipefail
etcdctl() { timeout 30 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl --peers='http://10.17.33.31:4012,http://10.17.33.32:4012,http://10.17.33.33:4012' "$@"; }
registered=$(etcdctl member list | sed -n 's/.* name=\([^ ]*\) peerURLs=\([^ ]*\).*/\1=\2/p')
grep -qxF -e 'domeosEtcd0=http://10.17.33.31:4010' <<< "$registered" || { printf 'expected a member "domeosEtcd0" at http://10.17.33.31:4010; correct `cluster.etcd.memberNames`, `cluster.etcd.peerPort` or the address of etcd-old-1 in the spec. The members are:\n%s\n' "$registered" >&2; exit 1; }
grep -qxF -e 'domeosEtcd1=http://10.17.33.32:4010' <<< "$registered" || { printf 'expected a member "domeosEtcd1" at http://10.17.33.32:4010; correct `cluster.etcd.memberNames`, `cluster.etcd.peerPort` or the address of etcd-old-2 in the spec. The members are:\n%s\n' "$registered" >&2; exit 1; }
grep -qxF -e 'domeosEtcd2=http://10.17.33.33:4010' <<< "$registered" || { printf 'expected a member "domeosEtcd2" at http://10.17.33.33:4010; correct `cluster.etcd.memberNames`, `cluster.etcd.peerPort` or the address of etcd-old-3 in the spec. The members are:\n%s\n' "$registered" >&2; exit 1; }
echo 'the members are as the spec says'
COMMAND
precondition on=etcd-old-1 expect='runs as the spec says' within=120 note='etcd-old-1 runs with the flags that new members will get' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.31' | grep -q . || { echo 'stop: this machine is not etcd-old-1 (10.17.33.31)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
# The new members run these programs with these flags, and would be registered before they fail to start.
help=$(/usr/sbin/domeos/etcd/current/etcd --help 2>&1 || true)
grep -Eq -e '--enable-v2( |$)' <<< "$help" || { echo 'this etcd does not know --enable-v2, which the spec has under etcd.flags' >&2; exit 1; }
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
planned=$(printf '%s\n' '' 'enable-v2=true' | usual)
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on etcd-old-1' 'cluster.etcd.flags' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/default/etcd "$configuration" | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.etcd.flags' 'etcd on etcd-old-1' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on etcd-old-1 runs as the spec says'
COMMAND
precondition on=etcd-old-2 expect='runs as the spec says' within=120 note='etcd-old-2 runs with the flags that new members will get' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.32' | grep -q . || { echo 'stop: this machine is not etcd-old-2 (10.17.33.32)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
# The new members run these programs with these flags, and would be registered before they fail to start.
help=$(/usr/sbin/domeos/etcd/current/etcd --help 2>&1 || true)
grep -Eq -e '--enable-v2( |$)' <<< "$help" || { echo 'this etcd does not know --enable-v2, which the spec has under etcd.flags' >&2; exit 1; }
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
planned=$(printf '%s\n' '' 'enable-v2=true' | usual)
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on etcd-old-2' 'cluster.etcd.flags' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/default/etcd "$configuration" | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.etcd.flags' 'etcd on etcd-old-2' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on etcd-old-2 runs as the spec says'
COMMAND
precondition on=etcd-old-3 expect='runs as the spec says' within=120 note='etcd-old-3 runs with the flags that new members will get' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
# The new members run these programs with these flags, and would be registered before they fail to start.
help=$(/usr/sbin/domeos/etcd/current/etcd --help 2>&1 || true)
grep -Eq -e '--enable-v2( |$)' <<< "$help" || { echo 'this etcd does not know --enable-v2, which the spec has under etcd.flags' >&2; exit 1; }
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
planned=$(printf '%s\n' '' 'enable-v2=true' | usual)
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on etcd-old-3' 'cluster.etcd.flags' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/default/etcd "$configuration" | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.etcd.flags' 'etcd on etcd-old-3' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on etcd-old-3 runs as the spec says'
COMMAND
precondition on=etcd-old-1 expect='its data lies in' within=120 \
  note='The data of etcd-old-1 is in the directory from the spec, where it is backed up and later deleted' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.31' | grep -q . || { echo 'stop: this machine is not etcd-old-1 (10.17.33.31)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /var/lib/etcd here: set `cluster.etcd.dataDir`' >&2; exit 1; }
echo 'its data lies in /var/lib/etcd'
COMMAND
precondition on=etcd-old-2 expect='its data lies in' within=120 \
  note='The data of etcd-old-2 is in the directory from the spec, where it is backed up and later deleted' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.32' | grep -q . || { echo 'stop: this machine is not etcd-old-2 (10.17.33.32)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /var/lib/etcd here: set `cluster.etcd.dataDir`' >&2; exit 1; }
echo 'its data lies in /var/lib/etcd'
COMMAND
precondition on=etcd-old-3 expect='its data lies in' within=120 \
  note='The data of etcd-old-3 is in the directory from the spec, where it is backed up and later deleted' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.33' | grep -q . || { echo 'stop: this machine is not etcd-old-3 (10.17.33.33)' >&2; exit 1; }
pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
[ "${pid:-0}" != 0 ] || { echo 'no process of etcd.service runs here: is the unit of etcd called otherwise?' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /var/lib/etcd here: set `cluster.etcd.dataDir`' >&2; exit 1; }
echo 'its data lies in /var/lib/etcd'
COMMAND

run on=etcd-old-1 expect='the copy holds' within=900 note='Copy the data' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.31' | grep -q . || { echo 'stop: this machine is not etcd-old-1 (10.17.33.31)' >&2; exit 1; }
install -d -m 0700 /var/backups/replank/relocate-master
copy=/var/backups/replank/relocate-master/etcd-v2
rm -rf -- "$copy.part"
timeout 300 env -i ETCDCTL_API=2 /usr/sbin/domeos/etcd/current/etcdctl backup --data-dir '/var/lib/etcd' --backup-dir "$copy.part"
curl --globoff --silent --show-error --fail --max-time 300 -H 'Accept: application/json' 'http://10.17.33.31:4012/v2/keys/?recursive=true&sorted=true&quorum=true' > "$copy.part/keys.json"
test -s "$copy.part/member/wal/0000000000000000-0000000000000000.wal" || find "$copy.part/member/wal" -name '*.wal' -size +0 | grep -q .
tar -C "$copy.part" -czf "$copy.tar.gz.part" .
mv -f "$copy.tar.gz.part" "$copy.tar.gz"
rm -rf -- "$copy.part"
# All names are read before one is looked for: who stops listening early ends tar, and with it the command.
names=$(tar -tzf "$copy.tar.gz")
grep -q 'member/wal/.*[.]wal$' <<< "$names"
echo 'the copy holds a log and the keys'
COMMAND
run on=workstation within=600 note='Copy it to the workstation' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.31 'cat /var/backups/replank/relocate-master/etcd-v2.tar.gz' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/etcd-v2.tar.gz.part"
mv "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/etcd-v2.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/etcd-v2.tar.gz"
COMMAND

verify on=workstation expect='both copies: [0-9a-f]{64}' within=300 note='Both copies are identical' <<'COMMAND'
set -euo pipefail
theirs=$(ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.31 'sha256sum /var/backups/replank/relocate-master/etcd-v2.tar.gz' </dev/null | cut -d ' ' -f 1)
ours=$(sha256sum < "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/etcd-v2.tar.gz" | cut -d ' ' -f 1)
[ "$theirs" = "$ours" ]
echo "both copies: $ours"
COMMAND

rollback on=workstation within=120 note='Nothing in the cluster was changed; the copies may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
