# Deletes the key that the plan wrote, and verifies that all members hold the same data.
title: {en: "Verify that all etcd members hold the same data", zh: "确认所有 etcd 成员数据一致"}
why:
  en: "Every member computes a hash of its keys up to the same revision, and all hashes must be equal."
  zh: "每个成员对同一修订版本以内的键计算哈希，结果必须一致。"
preconditions:
  - note: {en: "All members are healthy voters", zh: "所有成员均为健康的投票成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}
    retryEverySeconds: 5
run:
  - note: {en: "Delete the test key of this plan, if an interrupted step has left it", zh: "删除本计划的测试键（若被中断的步骤留下了它）"}
    on: "{{ etcd.witness.name }}"
    call: etcd_ctl {{ etcd.voters | names }} del replank/{{ migration }}
verify:
  - note: {en: "All members have the same hash at the same revision", zh: "同一修订版本下，所有成员的哈希一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_same_data {{ etcd.voters | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - note: {en: "Nothing in the cluster was changed", zh: "集群未被变更"}
    on: workstation
    call: nothing_to_undo
trouble:
  - symptom: {en: "The hashes still differ", zh: "哈希始终不一致"}
    action: {en: "Stop here, and do not clean up anything. Compare the revisions with `endpoint status`. A member whose hash differs at the same revision must be replaced before you do anything else.", zh: "立即停止，不要清理任何内容。用 `endpoint status` 对比修订版本；若同一修订版本下某个成员的哈希不同，必须先更换该成员，再做其他操作。"}
pause: {en: "Yes.", zh: "可以。"}
