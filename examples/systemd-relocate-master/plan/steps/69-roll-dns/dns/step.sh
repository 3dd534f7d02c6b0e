#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 69-roll-dns/dns
title 'Switch the cluster DNS to the new addresses by a rolling update'

precondition on=workstation expect='controllers are there' within=120 every=5 note='The old replication controllers exist, or this step was started before' \
  <<'COMMAND'
set -euo pipefail
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
grep -qx -e 'kube2sky' -e 'kube2sky-v10' <<< "$controllers" || { echo 'neither kube2sky nor kube2sky-v10 is there' >&2; exit 1; }
grep -qx -e 'skydns' -e 'skydns-v10' <<< "$controllers" || { echo 'neither skydns nor skydns-v10 is there' >&2; exit 1; }
echo 'the controllers are there'
COMMAND

run on=workstation within=240 note='Back up the replication controllers and the selector of the Service' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master"
keep() {
  file="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/$1.$2.yaml"
  if [ -e "$file" ]; then return 0; fi
  # What the API server itself adds would be refused when the object is made again.
  timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get "$1" "$2" -o yaml |
    sed -e '/^status:/,$d' -e '/^  resourceVersion:/d' -e '/^  uid:/d' -e '/^  creationTimestamp:/d' -e '/^  selfLink:/d' -e '/^  generation:/d' > "$file.part"
  grep -q '^  name: ' "$file.part"
  mv "$file.part" "$file"
}
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if grep -qx 'kube2sky' <<< "$controllers"; then keep rc kube2sky; fi
if grep -qx 'skydns' <<< "$controllers"; then keep rc skydns; fi
# An old kubectl fails where jsonpath asks for a label that is not there.
selected() {
  timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get svc skydns-svc -o yaml |
    awk '/^  selector:/ { inside = 1; next } !/^    / { inside = 0 } inside && $1 == "version:" { gsub(/"/, "", $2); print $2 }'
}
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/svc.skydns-svc.version"
if [ ! -e "$kept" ]; then
  selected > "$kept.part"
  mv "$kept.part" "$kept"
fi
COMMAND
run on=workstation expect='selects no version' within=180 note='Remove the version from the selector of the Service' <<'COMMAND'
set -euo pipefail
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default patch svc skydns-svc -p '{"spec":{"selector":{"version":null}}}' > /dev/null
# An old kubectl fails where jsonpath asks for a label that is not there.
selected() {
  timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get svc skydns-svc -o yaml |
    awk '/^  selector:/ { inside = 1; next } !/^    / { inside = 0 } inside && $1 == "version:" { gsub(/"/, "", $2); print $2 }'
}
version=$(selected)
[ -z "$version" ] || { echo "it still selects $version" >&2; exit 1; }
echo 'it selects no version'
COMMAND
run on=workstation expect='is replaced' within=900 note='Replace kube2sky by kube2sky-v10' <<'COMMAND'
set -euo pipefail
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'kube2sky' <<< "$controllers"; then echo 'kube2sky is replaced'; exit 0; fi
# Without --foreground an interruption would end this shell alone, and the roll would go on beside its own repetition.
timeout --foreground 600 kubectl --server=http://10.17.33.20:8080 --namespace default rolling-update kube2sky -f steps/69-roll-dns/dns/kube2sky.yaml --update-period=10s
echo 'kube2sky is replaced'
COMMAND
run on=workstation expect='is replaced' within=900 note='Replace skydns by skydns-v10' <<'COMMAND'
set -euo pipefail
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'skydns' <<< "$controllers"; then echo 'skydns is replaced'; exit 0; fi
# Without --foreground an interruption would end this shell alone, and the roll would go on beside its own repetition.
timeout --foreground 600 kubectl --server=http://10.17.33.20:8080 --namespace default rolling-update skydns -f steps/69-roll-dns/dns/skydns.yaml --update-period=10s
echo 'skydns is replaced'
COMMAND

verify on=workstation expect='kube2sky-v10: [0-9]+ running' within=300 every=10 note='kube2sky-v10 runs with the new addresses' <<'COMMAND'
set -euo pipefail
running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=kube2sky,version=v10 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
args=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc kube2sky-v10 -o jsonpath='{.spec.template.spec.containers[0].args}')
case $args in *'--etcd-server=http://10.17.33.21:4012'*) ;; *) echo "not the new addresses: $args" >&2; exit 1 ;; esac
echo "kube2sky-v10: $running running"
[ "$running" -ge 1 ]
COMMAND
verify on=workstation expect='skydns-v10: [0-9]+ running' within=300 every=10 note='skydns-v10 runs with the new addresses' <<'COMMAND'
set -euo pipefail
running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=skydns,version=v10 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
args=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc skydns-v10 -o jsonpath='{.spec.template.spec.containers[0].args}')
case $args in *'--machines=http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012'*) ;; *) echo "not the new addresses: $args" >&2; exit 1 ;; esac
echo "skydns-v10: $running running"
[ "$running" -ge 1 ]
COMMAND
verify on=workstation expect='the DNS answers at' within=180 every=5 note='The DNS Service has endpoints' <<'COMMAND'
set -euo pipefail
addresses=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get endpoints skydns-svc -o jsonpath='{.subsets[*].addresses[*].ip}')
[ -n "$addresses" ]
echo "the DNS answers at $addresses"
COMMAND

rollback on=workstation expect='is back' within=900 note='Restore kube2sky from its backup' <<'COMMAND'
set -euo pipefail
file="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/rc.kube2sky.yaml"
put_aside() { if [ -e "$file" ]; then mv -f "$file" "$file".brought-back; fi; }
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'kube2sky-v10' <<< "$controllers"; then put_aside; echo 'kube2sky is back'; exit 0; fi
test -s "$file"
if ! grep -qx 'kube2sky' <<< "$controllers"; then timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default create -f "$file"; fi
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc kube2sky --replicas=1
for _ in $(seq 60); do
  running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=kube2sky,version=v9 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
  if [ "$running" -ge 1 ]; then break; fi
  sleep 5
done
[ "$running" -ge 1 ] || { echo 'kube2sky does not run within five minutes, and kube2sky-v10 stays' >&2; exit 1; }
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc kube2sky-v10 --replicas=0
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default delete rc kube2sky-v10
put_aside
echo 'kube2sky is back'
COMMAND
rollback on=workstation expect='is back' within=900 note='Restore skydns from its backup' <<'COMMAND'
set -euo pipefail
file="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/rc.skydns.yaml"
put_aside() { if [ -e "$file" ]; then mv -f "$file" "$file".brought-back; fi; }
controllers=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
if ! grep -qx 'skydns-v10' <<< "$controllers"; then put_aside; echo 'skydns is back'; exit 0; fi
test -s "$file"
if ! grep -qx 'skydns' <<< "$controllers"; then timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default create -f "$file"; fi
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc skydns --replicas=1
for _ in $(seq 60); do
  running=$(timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default get pods -l app=skydns,version=v9 -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
  if [ "$running" -ge 1 ]; then break; fi
  sleep 5
done
[ "$running" -ge 1 ] || { echo 'skydns does not run within five minutes, and skydns-v10 stays' >&2; exit 1; }
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default scale rc skydns-v10 --replicas=0
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default delete rc skydns-v10
put_aside
echo 'skydns is back'
COMMAND
rollback on=workstation expect='it selects' within=120 note='Restore the selector of the Service' <<'COMMAND'
set -euo pipefail
kept="${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/svc.skydns-svc.version"
if [ ! -s "$kept" ]; then echo 'it selects what it did: no version was taken out'; rm -f "$kept"; exit 0; fi
version=$(cat "$kept")
timeout 60 kubectl --server=http://10.17.33.20:8080 --namespace default patch svc skydns-svc -p '{"spec":{"selector":{"version":"'"$version"'"}}}' > /dev/null
mv -f "$kept" "$kept".brought-back
echo "it selects $version"
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
