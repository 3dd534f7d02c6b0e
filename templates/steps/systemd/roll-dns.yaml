# Replaces kube2sky and SkyDNS by ones that use the new addresses, without interrupting the DNS.
title: {en: "Switch the cluster DNS to the new addresses by a rolling update", zh: "滚动更新集群 DNS，改用新地址"}
why:
  en: "kube2sky now watches {{ server_url }} and writes to one etcd member of the target; SkyDNS reads from {{ datastore }}. Each replication controller is replaced by one with a new name and version. The Service must not select a version, because it would have no endpoints between the old pods and the new ones."
  zh: "kube2sky 改为从 {{ server_url }} 获取（watch）Service 的变化，并写入一个保留的 etcd 成员；SkyDNS 从 {{ datastore }} 读取。每个 ReplicationController 都由名称与版本不同的新控制器替换。Service 的选择器不得包含 version，否则新旧 Pod 交替期间 Service 没有可用的 Endpoints。"
preconditions:
  - each: dns.parts
    note: {en: "{{ item.old }} exists, or has been replaced by {{ item.new }} already", zh: "{{ item.old }} 存在，或已被 {{ item.new }} 替换"}
    on: workstation
    call: skydns_assert_either {{ dns.namespace }} {{ item.old }} {{ item.new }}
    timeoutSeconds: 120
    retryEverySeconds: 5
run:
  - note: {en: "Back up the replication controllers and the selector of the Service", zh: "备份 ReplicationController 与 Service 的选择器"}
    on: workstation
    call: skydns_back_up {{ dns.namespace }} {{ dns.service }}{% for part in dns.parts %} {{ part.old }}{% endfor %}
    timeoutSeconds: 240
  - note: {en: "Remove the version from the selector of the Service", zh: "从 Service 的选择器中去掉 version"}
    on: workstation
    call: skydns_select_all_versions {{ dns.namespace }} {{ dns.service }}
    timeoutSeconds: 180
  - each: dns.parts
    note: {en: "Replace {{ item.old }} by {{ item.new }}", zh: "将 {{ item.old }} 替换为 {{ item.new }}"}
    on: workstation
    call: |-
      {% if systemd.has_rolling_update %}skydns_rolling_update {{ dns.namespace }} {{ item.old }} {{ item.file }}{% else %}skydns_replace {{ dns.namespace }} {{ item.old }} {{ item.file }} {{ item.new }} {{ item.replicas }}{% endif %}
    timeoutSeconds: 900
verify:
  - each: dns.parts
    note: {en: "{{ item.new }} runs with the new addresses", zh: "{{ item.new }} 已使用新地址运行"}
    on: workstation
    call: skydns_assert_rolled {{ dns.namespace }} {{ item.new }} app={{ item.app }},version={{ dns.next | quoted }} {{ item.replicas }} {{ item.flag }} {{ item.members | join(',') }}
    timeoutSeconds: 300
    retryEverySeconds: 10
  - note: {en: "The DNS Service has endpoints", zh: "DNS Service 有可用的 Endpoints"}
    on: workstation
    call: skydns_assert_endpoints {{ dns.namespace }} {{ dns.service }}
    timeoutSeconds: 180
    retryEverySeconds: 5
rollback:
  - each: dns.parts
    note: {en: "Restore {{ item.old }} from its backup", zh: "从备份恢复 {{ item.old }}"}
    on: workstation
    call: skydns_restore {{ dns.namespace }} {{ item.old }} {{ item.new }} app={{ item.app }},version={{ dns.version | quoted }} {{ item.replicas }}
    timeoutSeconds: 900
  - note: {en: "Restore the selector of the Service", zh: "恢复 Service 原来的选择器"}
    on: workstation
    call: skydns_restore_selector {{ dns.namespace }} {{ dns.service }}
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "Names of Services do not resolve", zh: "Service 名称无法解析"}
    action: {en: "Run the rollback: the old replication controllers come back with the old addresses, which are etcd members until phase `80-swap-etcd`. Then read the log of kube2sky.", zh: "执行回滚：旧的 ReplicationController 会以旧地址恢复，这些地址在阶段 `80-swap-etcd` 之前仍是 etcd 成员。随后查看 kube2sky 的日志。"}
  - when: systemd.has_rolling_update
    symptom: {en: "`rolling-update` was interrupted", zh: "`rolling-update` 中断"}
    action: {en: "Run this step again: the rolling update continues where it stopped.", zh: "重新执行本步骤即可：会从中断处继续。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Editing the selector by hand, and keeping no copy of the old replication controllers. If names do not resolve afterwards, there is nothing to restore."
  zh: "手工编辑选择器，且不保存旧的 ReplicationController。之后若名称无法解析，就没有可恢复的内容。"
