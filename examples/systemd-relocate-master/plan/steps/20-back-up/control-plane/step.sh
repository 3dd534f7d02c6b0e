#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/control-plane
title 'Back up the units and files of the control plane'

precondition on=workstation expect='^ok' within=60 every=5 note='The API responds' <<'COMMAND'
set -euo pipefail
curl --globoff --silent --show-error --fail --max-time 20 --write-out '\n' http://10.17.33.30:8080/healthz
COMMAND

run on=workstation within=300 note='Copy the units and the files that they read' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.17.33.30 "bash -s" > "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/master-old.tar.gz.part" <<'THERE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
{
  for unit in kube-apiserver kube-controller kube-scheduler kube-proxy flanneld; do
    # An optional file that is not there is none of this unit's.
    systemctl show -p FragmentPath -p DropInPaths -p EnvironmentFiles "$unit" | sed 's/^[A-Za-z]*=//' | tr ' ' '\n' | sed -n 's/^\///p' |
      while read -r file; do if [ -e "/$file" ]; then printf '%s\n' "$file"; fi; done
  done
} | tar -C / -czf - --files-from -
THERE
mv "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/master-old.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/master-old.tar.gz"
COMMAND
run on=workstation within=300 note='Save the nodes, Services, endpoints and replication controllers of the cluster' <<'COMMAND'
set -euo pipefail
umask 077
for kind in nodes services endpoints rc; do
  timeout 60 kubectl --server=http://10.17.33.30:8080 get "$kind" --all-namespaces -o yaml > "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/$kind.yaml.part"
  mv "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/$kind.yaml.part" "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/$kind.yaml"
done
COMMAND

verify on=workstation expect='is whole' within=120 note='The copy can be read, and has the unit of the API server' <<'COMMAND'
set -euo pipefail
names=$(tar -tzf "${REPLANK_RECORD:-$HOME/replank-backups}/relocate-master/master-old.tar.gz")
grep -q 'kube-apiserver' <<< "$names"
echo 'the copy is whole'
COMMAND

rollback on=workstation within=120 <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
