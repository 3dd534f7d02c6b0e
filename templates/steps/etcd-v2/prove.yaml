# Deletes the key that the plan wrote, and verifies that all members hold the same keys of the v2 API.
title: {en: "Verify that all etcd members hold the same data", zh: "确认所有 etcd 成员数据一致"}
why:
  en: "The one key that this plan wrote to etcd is deleted. Then all keys are read from each member's own copy, without quorum, and the results must be equal. The remaining lifetime of keys that expire is ignored, and so are keys that are written during the comparison. Each member is read last once, and every key that has not changed since the first member was read must exist on all members."
  zh: "先删除本计划写入 etcd 的唯一一个键。然后分别从每个成员的本地副本读取全部键（不要求 quorum），结果必须一致。比较时忽略会过期的键的剩余时间，以及比较期间写入的键。每个成员轮流最后被读取一次；自读取首个成员以来未变化的键，必须存在于所有成员上。"
preconditions:
  - note: {en: "All members are healthy voters", zh: "所有成员都是健康的投票成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_assert_healthy {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Delete the key that this plan wrote", zh: "删除本计划写入的键"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_delete_test_key {{ etcd.voters | names }}
verify:
  - note: {en: "All members have the same keys", zh: "所有成员的键一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_assert_same_data {{ etcd.voters | names }}
    timeoutSeconds: 600
    retryEverySeconds: 2
rollback:
  - on: workstation
    call: nothing_to_undo
trouble:
  - symptom: {en: "`expected the same keys on all etcd members` appears again and again", zh: "反复出现 `expected the same keys on all etcd members`"}
    action: {en: "A member may lag behind for a moment, so the check is repeated for ten minutes. If it still fails, stop here and do not clean up anything. Compare the output of `/v2/keys/?recursive=true` on each member.", zh: "某个成员可能暂时滞后：因此该检查会重试十分钟。若仍然失败，请立即停止，不要清理任何内容，并对比各成员 `/v2/keys/?recursive=true` 的输出。"}
pause: {en: "Yes.", zh: "可以。"}
