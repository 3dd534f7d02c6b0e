# Takes a snapshot of etcd, verifies it, and copies it to the workstation.
title: {en: Back up etcd, zh: 备份 etcd}
why:
  en: "There must be a snapshot that can be restored before the membership of etcd changes for the first time. It is taken from one member, verified, and copied to the workstation, because the machines that hold it are the ones about to change."
  zh: "在首次变更 etcd 成员之前，必须有一份可恢复的快照。快照取自单个成员，校验后复制到操作机，因为保存它的机器正是即将变更的机器。"
preconditions:
  - note: {en: "The members are those of the spec, and all are healthy voters", zh: "成员与 spec 一致，均为投票成员且健康"}
    on: "{{ here.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Take the snapshot and verify it", zh: "创建快照并校验"}
    on: "{{ here.name }}"
    call: etcd_back_up
    timeoutSeconds: 600
  - note: {en: "Copy the backup to the workstation", zh: "将快照复制到操作机"}
    on: workstation
    call: etcd_fetch_snapshot {{ here.name }}
    timeoutSeconds: 600
verify:
  - note: {en: "The backup on the workstation has the same checksum as the original", zh: "两份快照一致"}
    on: workstation
    call: etcd_assert_snapshot_fetched {{ here.name }}
    timeoutSeconds: 300
rollback:
  - note: {en: "The cluster was not changed; the backups are kept", zh: "集群未做任何变更；备份可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "`found the unknown member`", zh: "`found the unknown member`"}
    action: {en: "etcd has a member that is not in the spec, and that counts for quorum. Find out what it is. If nothing uses it, remove it by its ID; otherwise add it to `source` and compile again.", zh: "etcd 中有计划未考虑的成员，它计入法定人数（quorum）。请查明其来历：若已无人使用，按 ID 移除；否则写入 spec 的 `source`，重新生成计划。"}
  - symptom: {en: "`snapshot status` reports a hash mismatch, or the disk is full", zh: "`snapshot status` 报告哈希不匹配，或磁盘已满"}
    action: {en: "Free some disk space and run this step again. Do not continue without a verified snapshot.", zh: "腾出空间后重新执行本步骤。没有通过校验的快照，不得继续。"}
pause: {en: "Yes, for as long as you like. Take the snapshot again if more than an hour passes.", zh: "可以，时间不限。若暂停超过一小时，请重新创建快照。"}
unlike:
  en: "Starting without a verified snapshot. If a change of membership goes wrong, there is nothing to restore."
  zh: "没有通过校验的快照就开始迁移。一旦成员变更出错，将没有可用于恢复的数据。"
