# Deletes the key that the plan wrote, and verifies that all members hold the same data.
title: {en: "Verify that all etcd members hold the same data", zh: "确认所有 etcd 成员数据一致"}
why:
  en: "The one key that this plan wrote to etcd is deleted. Then every member computes a hash of its keys up to the same revision, and all hashes must be equal."
  zh: "先删除本计划写入 etcd 的唯一一个键。然后每个成员对同一修订版本以内的键计算哈希，结果必须一致。"
preconditions:
  - note: {en: "All members are started voters", zh: "所有成员均已启动且为投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled(etcd.voters) }}
    expect: "{{ etcd.voters.count }} members, all voting and started"
    retryEverySeconds: 5
run:
  - note: {en: "Delete the key that this plan wrote", zh: "删除本计划写入的键"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      etcdctl del 'replank/{{ migration }}'
verify:
  - note: {en: "All members have the same hash at the same revision", zh: "同一修订版本下，所有成员的哈希一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ store.alike(etcd.voters.count) }}
    expect: "{{ etcd.voters.count }} members, 1 hash"
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
trouble:
  - symptom: {en: "The hashes still differ", zh: "哈希始终不一致"}
    action: {en: "Stop here, and do not clean up anything. Compare the revisions with `endpoint status`. A member whose hash differs at the same revision must be replaced before you do anything else.", zh: "立即停止，不要清理任何内容。用 `endpoint status` 对比修订版本；若同一修订版本下某个成员的哈希不同，必须先更换该成员，再做其他操作。"}
pause: {en: "Yes.", zh: "可以。"}
