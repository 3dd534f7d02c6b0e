# Takes a snapshot of the etcd inside k3s, checks it and copies it to the workstation.
title: {en: Back up etcd, zh: 备份 etcd}
why:
  en: "There must be a snapshot that can be restored before any etcd member changes. k3s takes it on one server; this step checks it and copies it to the workstation. A restore also needs the server token, which the next step backs up."
  zh: "在变更任何 etcd 成员之前，必须有一份可恢复的快照。快照由 k3s 在一台 server 上创建，校验后复制到操作机。恢复时还需要 server token，由下一步骤备份。"
preconditions:
  - note: {en: "Every member that responds is a voter, and only failed machines do not respond", zh: "有响应的成员均为投票成员，无响应的只有已故障的机器"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      test -x {{ etcd.bin }}/etcdctl || { echo '{{ etcd.bin }}/etcdctl is not installed, and k3s does not contain it' >&2; exit 1; }
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.voting(etcd.voters, '', etcd.failed) }}
      etcdctl endpoint health
    expect: "^{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "This release of etcd can change members safely, and all members have the same data", zh: "该版本的 etcd 可安全变更成员，且所有成员数据一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ store.sound(revives_members) }}
      {{ store.alike(etcd.voters.count) }}
    expect: "{{ etcd.voters.count }} members, 1 hash"
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "This machine has a program that can check a snapshot", zh: "本机有可以校验快照的程序"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ store.readable(etcd) }}
    expect: a snapshot can be read
run:
  - note: {en: "Take the snapshot and check it", zh: "创建快照并校验"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      /usr/local/bin/k3s etcd-snapshot save{{ ' ' ~ asked if asked }} --name {{ migration }} > /dev/null
      directory=$(sed -n 's/^etcd-snapshot-dir: *"\{0,1\}\([^"]*\)"\{0,1\} *$/\1/p' /etc/rancher/k3s/config.yaml 2>/dev/null || true)
      cd "${directory:-/var/lib/rancher/k3s/server/db/snapshots}"
      newest=$(find . -maxdepth 1 -type f -name '{{ migration }}-*' ! -name '*.part' -printf '%T@ %P\n' | sort -n | tail -n 1 | cut -d ' ' -f 2-)
      test -n "$newest" || { echo 'no snapshot is found where k3s keeps them' >&2; exit 1; }
      install -d -m 0700 /var/backups/replank/{{ migration }}
      case $newest in
        *.zip) unzip -p "$newest" > /var/backups/replank/{{ migration }}/etcd-latest.db.part ;;
        *) cp "$newest" /var/backups/replank/{{ migration }}/etcd-latest.db.part ;;
      esac
      chmod 0600 /var/backups/replank/{{ migration }}/etcd-latest.db.part
      mv -f /var/backups/replank/{{ migration }}/etcd-latest.db.part /var/backups/replank/{{ migration }}/etcd-latest.db
      {{ store.status(etcd, '/var/backups/replank/' ~ migration ~ '/etcd-latest.db') }}
    timeoutSeconds: 600
    expect: TOTAL KEYS
  - note: {en: "Copy it to the workstation", zh: "复制到操作机"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      {{ here.ssh }} '{{ here.sudo }}cat /var/backups/replank/{{ migration }}/etcd-latest.db' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db.part"
      mv "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db.part" "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db"
    timeoutSeconds: 600
verify:
  - note: {en: "Both copies are identical", zh: "两份快照一致"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ here.ssh }} '{{ here.sudo }}sha256sum /var/backups/replank/{{ migration }}/etcd-latest.db' </dev/null | cut -d ' ' -f 1)
      ours=$(sha256sum < "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db" | cut -d ' ' -f 1)
      [ "$theirs" = "$ours" ]
      echo "both copies: $ours"
    timeoutSeconds: 300
    expect: "both copies: [0-9a-f]{64}"
rollback:
  - note: {en: "Nothing in the cluster was changed; the backups may stay", zh: "集群未做任何变更；备份可以保留"}
    on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
  - "/var/lib/rancher/k3s/server/db/snapshots"
trouble:
  - symptom: {en: "A member is not in the spec, or has not started", zh: "某个成员不在 spec 中，或尚未启动"}
    action: {en: "The cluster does not match the spec. Compare `member list` with `source.controlPlane`; a machine that has failed needs `state: failed`.", zh: "集群与 spec 不符。请将 `member list` 与 `source.controlPlane` 对照；已故障的机器需声明 `state: failed`。"}
  - symptom: {en: "`nothing here can read a snapshot`", zh: "`nothing here can read a snapshot`"}
    action: {en: "From v3.6 on, etcdctl cannot check snapshots. etcdutl can, and is in the same release archive of etcd. Copy it to {{ etcd.bin }} on {{ here.name }}, and start this step again.", zh: "自 v3.6 起，etcdctl 不再支持校验快照，改由同一发布包中的 etcdutl 提供。请将它放入 {{ here.name }} 的 {{ etcd.bin }}，然后重做本步骤。"}
  - symptom: {en: "`lets members come back that were removed`, or the hashes differ", zh: "`lets members come back that were removed`，或哈希不一致"}
    action: {en: "Nothing has been changed yet. Upgrade etcd first, one member at a time. If the hashes still differ at the same revision, a member has lost writes: find the member that agrees with no other, and replace it before you continue.", zh: "尚未变更任何内容。请先逐个成员升级 etcd。若同一修订版本下哈希仍不一致，说明某个成员丢失了写入：找出与其他成员都不一致的那个，先更换它再继续。"}
  - symptom: {en: "`snapshot status` reports a hash mismatch, or the disk is full", zh: "`snapshot status` 报告校验不符，或磁盘已满"}
    action: {en: "Free some disk space and run this step again. Do not continue without a snapshot that passes the check.", zh: "腾出磁盘空间后重做本步骤。没有通过校验的快照，不得继续。"}
pause: {en: "Yes, for as long as you like. Take the snapshot again if more than an hour passes.", zh: "可以，时间不限。若超过一小时，请重新创建快照。"}
unlike:
  en: "Removing the failed server before a snapshot exists. If another member fails then, there is nothing to restore the cluster from."
  zh: "还没有快照就移除已故障的 server。此时若再有成员故障，就没有可用于恢复集群的数据。"
