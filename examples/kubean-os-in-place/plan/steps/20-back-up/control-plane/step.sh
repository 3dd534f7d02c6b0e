#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 20-back-up/control-plane
title 'Back up the certificates and the operator'\''s objects'

precondition on=centos-master1 expect='the authority is there' within=120 note='The CA key is where kubespray stores it' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.6.1.11' | grep -q . || { echo 'stop: this machine is not centos-master1 (10.6.1.11)' >&2; exit 1; }
for file in /etc/kubernetes/ssl/ca.key /etc/kubernetes/admin.conf; do
  test -s "$file" || { echo "missing: $file" >&2; exit 1; }
done
echo 'the authority is there'
COMMAND

run on=workstation within=300 note='Copy the control plane'\''s files to the workstation' <<'COMMAND'
set -euo pipefail
umask 077
mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu"
file="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/centos-master1.tar.gz"
ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.6.1.11 "tar -C / -czf - etc/kubernetes" </dev/null > "$file.part"
mv "$file.part" "$file"
COMMAND
run on=workstation within=120 note='Back up the operator'\''s objects' <<'COMMAND'
set -euo pipefail
umask 077
file="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean.yaml"
{
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusters.kubean.io 'centos' -o yaml
  echo ---
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o yaml
  for name in 'centos-hosts-conf' 'centos-vars-conf'; do
    echo ---
    kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$name" -o yaml
  done
} > "$file.part"
mv "$file.part" "$file"
COMMAND

verify on=workstation expect='both copies are there' within=120 note='Both copies contain what a restore needs' <<'COMMAND'
set -euo pipefail
listed=$(tar -tzf "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/centos-master1.tar.gz")
grep -xE 'etc/kubernetes/(ssl|pki)/ca\.key' <<< "$listed"
grep -c '^kind: ' "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean.yaml"
echo 'both copies are there'
COMMAND

rollback on=workstation within=120 note='The cluster was not changed; the copies may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
