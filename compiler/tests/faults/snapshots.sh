#!/usr/bin/env bash
# A disk without space for the snapshots stops the first step. A member keeps only the newest one.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-stacked-replace; one=/m/control-1; ln -s /lab/mock /lab/bin/etcdctl
mkdir -p $one/var/lib/etcd/member/snap; head -c 30000000 /dev/zero > $one/var/lib/etcd/member/snap/db
mount -t tmpfs -o size=200m none /m/control-2/var/backups
command_of 10-prepare/workstation etcd_check_snapshot_space && wrong 'the first step passes'
grep -q 'on control-2: expected 236 MiB free' /lab/out || wrong 'no message'
hook 'case $call in etcdctl*snapshot*) echo snapshot > "$last" ;; esac'
for step in 1/a 2/b; do STEP=$step WITH=PLAN_ETCD_BIN=/lab/bin call control-1 etcd_snapshot || broken 'a snapshot'; done
[ "$(cd "$one/var/backups/replank/$PLAN_MIGRATION" && echo *)" = etcd-before-2.b.db ] || wrong 'they pile up'
right one
