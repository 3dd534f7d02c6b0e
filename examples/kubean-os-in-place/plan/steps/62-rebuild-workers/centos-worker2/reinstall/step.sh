#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/workers/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 62-rebuild-workers/centos-worker2/reinstall
title 'Reinstall centos-worker2 with ubuntu-22.04'
asks 'This step cannot be rolled back. What was on the disk is gone. centos-worker2 is not part of the cluster at this point; you can install another '\
'operating system in the same way.'
setting PLAN_API_SERVER https://10.6.1.11:6443

precondition on=workstation within=60 every=5 note='It is not a node any more' \
  -- node_assert_absent centos-worker2
precondition on=centos-master1 within=60 every=5 note='It is not an etcd member' \
  -- etcd_assert_not_member centos-worker2 centos-master1,centos-master2,centos-master3
precondition on=workstation expect='there is a backup' within=120 note='There is a backup from the last 24 hours' <<'COMMAND'
set -euo pipefail
for file in etcd-latest.db kubean.yaml; do
  test -s "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/$file" || { echo "no ${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/$file: back up first" >&2; exit 1; }
done
[ -n "$(find "${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/etcd-latest.db" -mmin -1440)" ] || { echo 'the snapshot of etcd is older than a day: on centos-master1, as root, take one of now with: env -i ETCDCTL_API=3 /usr/local/bin/etcdctl --command-timeout=300s --cacert=/etc/kubernetes/ssl/etcd/ca.crt --cert=/etc/kubernetes/ssl/etcd/server.crt --key=/etc/kubernetes/ssl/etcd/server.key --endpoints=https://10.6.1.11:2379 snapshot save /root/etcd-latest.db; then move that file to ~/replank-backups/centos-to-ubuntu/etcd-latest.db on the workstation' >&2; exit 1; }
echo 'there is a backup'
COMMAND

run on=workstation within=14520 note='Reinstall the machine with ubuntu-22.04 now; this command only waits for the result, for up to four hours' \
  -- os_wait_for_reinstallation centos-worker2 ubuntu 22.04 'your key and that of kubean'\''s operator'

verify on=centos-worker2 within=60 note='It is the same machine, with the new operating system' \
  -- os_assert ubuntu 22.04
verify on=workstation within=300 every=15 note='Its clock agrees with the workstation'\''s' \
  -- assert_clock centos-worker2
verify on=centos-worker2 expect='kubespray takes it' within=60 note='It has what kubespray needs to install Kubernetes' <<'COMMAND'
set -euo pipefail
command -v python3 || command -v python || ls /usr/libexec/platform-python
free=$(df -Pm /var/lib | awk 'NR == 2 { print $4 }')
[ "$free" -ge 20480 ] || { echo "$free MiB are free below /var/lib, and 20480 are needed" >&2; exit 1; }
echo 'kubespray takes it'
COMMAND
verify on=centos-worker2 expect='nothing is left' within=120 note='No leftovers of an older cluster are on it' <<'COMMAND'
set -euo pipefail
remains=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml /var/lib/kubelet/pki /var/lib/etcd/member /etc/etcd.env /etc/rancher/k3s 2>/dev/null || true)
if [ -n "$remains" ]; then printf 'an older cluster has left this here:\n%s\n' "$remains" >&2; exit 1; fi
for port in 6443 10250 10257 10259 2379 2380; do
  taken=$(ss -ltn "sport = :$port" | sed 1d)
  [ -z "$taken" ] || { echo "port $port is taken" >&2; exit 1; }
done
echo 'nothing is left of an older cluster'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh"
