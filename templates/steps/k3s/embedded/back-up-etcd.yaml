# Takes a snapshot of the etcd inside k3s, checks it and copies it to the workstation.
title: {en: Back up etcd, zh: 备份 etcd}
why:
  en: "There must be a snapshot that can be restored before any etcd member changes. k3s takes it on one server; this step checks it and copies it to the workstation. A restore also needs the server token, which the next step backs up."
  zh: "在变更任何 etcd 成员之前，必须有一份可恢复的快照。快照由 k3s 在一台 server 上创建，校验后复制到操作机。恢复时还需要 server token，由下一步骤备份。"
preconditions:
  - note: {en: "etcdctl is installed; k3s does not contain it", zh: "已安装 etcdctl（k3s 不自带）"}
    on: "{{ etcd.witness.name }}"
    call: assert_programs {{ etcd.bin }}/etcdctl
  - note: {en: "All etcd members are healthy voters{% if etcd.failed.count %}, except for the failed ones{% endif %}", zh: "所有 etcd 成员均为健康的投票成员{% if etcd.failed.count %}（故障成员除外）{% endif %}"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "This release of etcd can change members safely", zh: "该 etcd 版本可安全地变更成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_safe_version {{ etcd.voters | names }}{{ ' accepted' if revives_members }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "All members hold the same data", zh: "所有成员的数据一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_same_data {{ etcd.voters | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "This machine has a program that can check a snapshot", zh: "本机有可以校验快照的程序"}
    on: "{{ here.name }}"
    call: etcd_assert_snapshot_tool
run:
  - note: {en: "Take the snapshot and check it", zh: "创建快照并校验"}
    on: "{{ here.name }}"
    call: k3s_snapshot {{ asked or '' }}
    timeoutSeconds: 600
  - note: {en: "Copy the backup to the workstation", zh: "复制到操作机"}
    on: workstation
    call: etcd_fetch_snapshot {{ here.name }}
    timeoutSeconds: 600
verify:
  - note: {en: "The backup on the workstation has the same checksum as the original", zh: "两份快照一致"}
    on: workstation
    call: etcd_assert_snapshot_fetched {{ here.name }}
    timeoutSeconds: 300
rollback:
  - note: {en: "Nothing in the cluster was changed; the backups are kept", zh: "集群未做任何变更；备份可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
  - "{{ k3s.data_dir }}/server/db/snapshots"
trouble:
  - symptom: {en: "A member is not in the spec, or has not started", zh: "某个成员不在 spec 中，或尚未启动"}
    action: {en: "The cluster does not match the spec. Compare `member list` with `source.controlPlane`; a machine that has failed needs `state: failed`.", zh: "集群与 spec 不符。请将 `member list` 与 `source.controlPlane` 对照；已故障的机器需声明 `state: failed`。"}
  - symptom: {en: "`expected a program that checks snapshots`", zh: "`expected a program that checks snapshots`（无法校验快照）"}
    action: {en: "From v3.6 on, etcdctl cannot check snapshots. etcdutl can, and is in the same release archive of etcd. Copy it to {{ etcd.bin }} on {{ here.name }}, and start this step again.", zh: "自 v3.6 起，etcdctl 不再支持校验快照，改由同一发布包中的 etcdutl 提供。请将它放入 {{ here.name }} 的 {{ etcd.bin }}，然后重做本步骤。"}
  - symptom: {en: "`expected an etcd version that does not revive removed members`, or the hashes differ", zh: "`expected an etcd version that does not revive removed members`，或哈希不一致"}
    action: {en: "Nothing has been changed yet. Upgrade etcd first, one member at a time. If the hashes still differ at the same revision, a member has lost writes: find the member whose hash matches no other, and replace it before you continue.", zh: "尚未变更任何内容。请先逐个成员升级 etcd。若同一修订版本下哈希仍不一致，说明某个成员丢失了写入：找出与其他成员都不一致的那个，先更换它再继续。"}
  - symptom: {en: "`snapshot status` reports a hash mismatch, or the disk is full", zh: "`snapshot status` 报告校验不符，或磁盘已满"}
    action: {en: "Free some disk space and run this step again. Do not continue without a snapshot that passes the check.", zh: "腾出磁盘空间后重做本步骤。没有通过校验的快照，不得继续。"}
pause: {en: "Yes, for as long as you like. Take the snapshot again if more than an hour passes.", zh: "可以，时间不限。若超过一小时，请重新创建快照。"}
unlike:
  en: "{% if etcd.failed.count %}Removing the failed server{% else %}Changing the members of etcd{% endif %} before a snapshot exists. If a member fails then, there is nothing to restore the cluster from."
  zh: "还没有快照就{% if etcd.failed.count %}移除已故障的 server{% else %}变更 etcd 成员{% endif %}。此时若有成员故障，就没有可用于恢复集群的数据。"
