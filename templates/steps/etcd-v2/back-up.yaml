# Copies the data of etcd's v2 API, and copies that backup to the workstation.
title: {en: Back up etcd, zh: 备份 etcd}
why:
  en: "There must be a backup that can be restored before the first membership change. This cluster keeps its data in the v2 API, which a snapshot of the v3 API does not include. The data is therefore copied with `etcdctl backup`, and also saved as plain JSON, so that you can read what it contains."
  zh: "首次变更成员之前，必须有一份可恢复的备份。本集群的数据保存在 v2 API 中，而 v3 API 的快照不包含这些数据，因此使用 `etcdctl backup` 备份；同时另存一份 JSON，便于查看内容。"
preconditions:
  - note: {en: "All members are voters and healthy{% if etcd.failed.count %}, except for the failed ones{% endif %}", zh: "所有成员都是投票成员且状态健康{% if etcd.failed.count %}（故障成员除外）{% endif %}"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_assert_healthy {{ etcd.voters | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    inAdvance: always
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The members are registered with the names and addresses from the spec", zh: "成员注册的名称与地址与 spec 文件一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_registered {{ etcd.voters | names }}{% for m in etcd.voters.list %} {{ (m.name ~ '=' ~ m.peer_url) | quoted }}{% endfor %}
    inAdvance: always
    retryEverySeconds: 5
  - each: compared
    note: {en: "{{ item.machine.name }} runs with the flags that new members will get", zh: "{{ item.machine.name }} 的运行参数与新成员将使用的参数一致"}
    on: "{{ item.machine.name }}"
    call: etcd2_assert_flags {{ own_flags | join(',') | quoted }} {{ item.flags | map('quoted') | join(' ') }}
    inAdvance: always
  - each: leaving
    note: {en: "The data of {{ item.machine.name }} is in the directory from the spec, where it is backed up and later deleted", zh: "{{ item.machine.name }} 的数据位于 spec 文件中写明的目录，备份与之后的删除都在该目录进行"}
    on: "{{ item.machine.name }}"
    call: etcd_assert_data_directory
    inAdvance: always
run:
  - note: {en: "Copy the data of etcd with `etcdctl backup`, and save all keys as JSON", zh: "复制数据"}
    on: "{{ here.name }}"
    call: etcd2_back_up
    timeoutSeconds: 900
  - note: {en: "Copy the backup to the workstation", zh: "复制到操作机"}
    on: workstation
    call: etcd_fetch_snapshot {{ here.name }} etcd-v2.tar.gz
    timeoutSeconds: 600
verify:
  - note: {en: "The backup on the workstation has the same checksum as the original", zh: "两份备份一致"}
    on: workstation
    call: etcd_assert_snapshot_fetched {{ here.name }} etcd-v2.tar.gz
    timeoutSeconds: 300
rollback:
  - note: {en: "Nothing in the cluster was changed; the backups are kept", zh: "集群未做任何变更，备份可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "A member runs with another flag or value than the spec has (`not in the spec`, `only in the spec`)", zh: "某成员的运行参数或取值与 spec 文件不同（`not in the spec`、`only in the spec`）"}
    action: {en: "New members would run with other settings. Without `enable-v2`, for example, etcd 3.4 and later do not serve the v2 API. Nothing has been changed yet: correct `cluster.etcd.flags` in the spec, compile the plan again, and start with the new plan.", zh: "新成员会以不同的参数运行；例如缺少 `enable-v2` 时，etcd 3.4 及以上版本不提供 v2 API。尚未变更任何内容：请更正 spec 文件中的 `cluster.etcd.flags`，重新生成计划，再按新计划执行。"}
  - symptom: {en: "The disk is full", zh: "磁盘已满"}
    action: {en: "Free some disk space and run this step again. Do not continue without a backup.", zh: "请清理磁盘空间，然后重新执行本步骤。没有备份，不得继续。"}
pause: {en: "Yes, for as long as you like. If more than an hour passes, make the backup again.", zh: "可以，时间不限。若超过一小时，请重新备份。"}
unlike:
  en: "Backing up this cluster with `etcdctl snapshot save`. Such a snapshot holds the data of the v3 API only, and none of the keys of this cluster."
  zh: "用 `etcdctl snapshot save` 备份本集群。这种快照只包含 v3 API 的数据，不包含本集群的任何键。"
