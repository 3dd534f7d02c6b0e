# Takes a snapshot of etcd, checks it, and copies it to the workstation.
title: {en: Back up etcd, zh: 备份 etcd}
why:
  en: "There must be a snapshot that can be restored before the first membership change. It is taken from one member, checked, and copied to the workstation, because the machines that store it are the ones that are about to change."
  zh: "首次变更成员之前，必须有一份可恢复的快照。快照取自一个成员，校验后再复制到操作机（workstation），因为保存它的机器正是即将变更的机器。"
preconditions:
  - note: {en: "All members are voters and healthy{% if etcd.failed.count %}, except for the failed ones{% endif %}", zh: "{% if etcd.failed.count %}除已故障的成员外，{% endif %}所有成员都是投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    inAdvance: has_etcdctl
    retryEverySeconds: 5
  - note: {en: "This release of etcd can change members safely", zh: "该 etcd 版本可安全地变更成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_safe_version {{ etcd.voters | names }}
    inAdvance: has_etcdctl
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "All members hold the same data", zh: "所有成员的数据一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_same_data {{ etcd.voters | names }}
    inAdvance: has_etcdctl
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The members are registered with the names and addresses from the spec", zh: "成员注册的名称与地址与 spec 文件一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_registered {{ etcd.voters | names }}{% for m in etcd.voters.list %} {{ m.name }}={{ m.peer_url }}{% endfor %}
    inAdvance: has_etcdctl
    retryEverySeconds: 5
  - each: compared
    note: {en: "{{ item.machine.name }} runs with the flags that new members will get", zh: "{{ item.machine.name }} 的运行参数与新成员将使用的参数一致"}
    on: "{{ item.machine.name }}"
    call: etcd_assert_flags {{ item.flags | map('quoted') | join(' ') }}
    inAdvance: always
  - each: leaving
    note: {en: "The data of {{ item.machine.name }} is in the directory from the spec, where it will be deleted later", zh: "{{ item.machine.name }} 的数据位于 spec 文件中写明的目录，之后会从该目录删除"}
    on: "{{ item.machine.name }}"
    call: etcd_assert_data_directory
    inAdvance: always
  - note: {en: "This machine has a program that can check a snapshot", zh: "本机有可以校验快照的程序"}
    on: "{{ here.name }}"
    call: etcd_assert_snapshot_tool
    inAdvance: has_etcdctl
run:
  - note: {en: "Take a snapshot and check it", zh: "创建快照并校验"}
    on: "{{ here.name }}"
    call: etcd_back_up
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
  - note: {en: "Nothing in the cluster was changed; the backups are kept", zh: "集群未做任何变更，备份可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "A member runs with another flag or value than the spec has (`not in the spec`, `only in the spec`)", zh: "成员的运行参数与 spec 不一致（`not in the spec`、`only in the spec`）"}
    action: {en: "New members would run with other settings. With a smaller quota, for example, all writes stop once it is used up. Nothing has been changed yet: correct `cluster.etcd.flags` in the spec, compile the plan again, and start with the new plan.", zh: "新成员会以不同的参数运行；例如 quota 变小后，一旦写满，整个集群都无法写入。尚未变更任何内容：请更正 spec 文件中的 `cluster.etcd.flags`，重新生成计划，再按新计划执行。"}
  - symptom: {en: "`expected a program that checks snapshots`", zh: "`expected a program that checks snapshots`（无法校验快照）"}
    action: {en: "etcdctl v3.6 and later cannot check a snapshot; etcdutl can, and is in the same release archive of etcd. Copy it to {{ etcd.bin }} on {{ here.name }}, and start this step again.", zh: "etcd v3.6 及以上版本的 etcdctl 已无法校验快照，需使用同一发布包中的 etcdutl。请将它复制到 {{ here.name }} 的 {{ etcd.bin }}，然后重新执行本步骤。"}
  - symptom: {en: "`expected an etcd version that does not revive removed members`, or the hashes differ", zh: "`expected an etcd version that does not revive removed members`，或哈希不一致"}
    action: {en: "Nothing has been changed yet. Upgrade etcd first, one member at a time. If the hashes still differ at the same revision, a member has lost writes: find the member whose hash matches no other, and replace it before you do anything else.", zh: "尚未变更任何内容。请先逐个成员升级 etcd。若同一修订版本下哈希始终不一致，说明某个成员丢失了写入：找出与其他成员都不一致的那个，先更换它，再做其他操作。"}
  - symptom: {en: "`snapshot status` reports a hash mismatch, or the disk is full", zh: "`snapshot status` 报告校验不符，或磁盘已满"}
    action: {en: "Free some disk space and run this step again. Do not continue without a snapshot that has passed the check.", zh: "请清理磁盘空间，然后重新执行本步骤。没有通过校验的快照，不得继续。"}
pause: {en: "Yes, for as long as you like. If more than an hour passes, take the snapshot again.", zh: "可以，时间不限。若超过一小时，请重新创建快照。"}
unlike:
  en: "Backing up the databases of the applications, but not etcd. If etcd then loses its data, every object of the cluster is lost."
  zh: "只备份业务数据库，不备份 etcd。一旦 etcd 数据丢失，集群中的所有对象都会丢失。"
