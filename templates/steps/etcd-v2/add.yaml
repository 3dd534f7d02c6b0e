# Adds one etcd member through the v2 API: registers it as a voter, starts it, and verifies it.
title: {en: "Add {{ here.name }} to etcd", zh: "将 {{ here.name }} 加入 etcd"}
why:
  en: "etcd grows by one member at a time, and the next change waits until this member is verified. The unit of this step lists exactly the {{ joined.count }} members that the cluster has at this point, including {{ here.name }}. With one member too few or too many in the list, etcd refuses to join."
  zh: "etcd 每次只增加一个成员，验证通过后才进行下一次变更。本步骤的 unit 恰好列出此时的 {{ joined.count }} 个成员（包括 {{ here.name }} 自己）：多一个或少一个，etcd 都会拒绝加入。"
risk:
  en: "The v2 API has no learners: the new member counts for quorum as soon as it is registered, before it has started."
  zh: "v2 API 没有 learner：新成员从注册的那一刻起就计入法定人数（quorum），即使尚未启动。"
preconditions:
  - note: {en: "All members are healthy voters, and no other membership change is in progress", zh: "所有成员都是健康的投票成员，且没有其他正在进行的成员变更"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_assert_healthy {{ etcd.voters | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The data directory of etcd is empty", zh: "数据目录为空"}
    on: "{{ here.name }}"
    call: etcd_assert_can_start etcd
  - note: {en: "The machine can reach the peer port of every member", zh: "它能连接每个成员的 peer 端口"}
    on: "{{ here.name }}"
    call: assert_reaches_machines {{ etcd.voters | names }} {{ etcd.peer_port }}
    timeoutSeconds: 120
run:
  - note: {en: "Save all keys before the change", zh: "变更前保存全部键"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_snapshot
    timeoutSeconds: 600
  - note: {en: "Create the data directory of etcd", zh: "创建数据目录"}
    on: "{{ here.name }}"
    call: etcd_create_data_directory
  - ship: etcd.service
  - note: {en: "Register the new member with the cluster", zh: "在集群中注册新成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_add_member {{ here.name }} {{ etcd.voters | names }} {{ joiner.name | quoted }}
    timeoutSeconds: 600
  - note: {en: "Start etcd at once: until it runs, it counts as a voter that is down", zh: "立即启动：启动之前，它相当于一个已宕机的投票成员"}
    on: "{{ here.name }}"
    call: etcd_service_start
    timeoutSeconds: 180
verify:
  - note: {en: "All members, including the new one, are healthy voters and receive a write", zh: "所有成员（包括新成员）都是健康的投票成员，且能同步写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_assert_writable {{ joined | names }}
    timeoutSeconds: 240
    retryEverySeconds: 5
rollback:
  - note: {en: "Remove the new member from the cluster", zh: "从集群中移除新成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 600
  - note: {en: "etcd has the same members as before this step", zh: "成员与执行本步骤之前相同"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_assert_writable {{ etcd.voters | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Remove what this step created on {{ here.name }}", zh: "清除本步骤在 {{ here.name }} 上创建的内容"}
    on: "{{ here.name }}"
    call: etcd_undo_start {{ etcd.voters | names }}
leaves:
  - "{{ etcd.data_dir }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again from its preconditions at once, because a registered member that does not run counts as down. If etcd on {{ here.name }} keeps restarting, run the rollback first, then the step again.", zh: "请立即从前置检查开始重新执行：已注册而未运行的成员相当于宕机。若 {{ here.name }} 上的 etcd 反复重启，请先执行回滚，再重做本步骤。"}
  - symptom: {en: "`couldn't find local name`, `member count is unequal`, `PeerURLs: no match found`", zh: "日志出现 `couldn't find local name`、`member count is unequal` 或 `PeerURLs: no match found`"}
    action: {en: "The cluster does not have the {{ etcd.voters.count }} members for which this plan was made. Run the rollback, and compare the output of `member list` with the members in the commands of this step.", zh: "集群成员与本计划所依据的 {{ etcd.voters.count }} 个成员不符。请执行回滚，并将 `member list` 的输出与本步骤命令中列出的成员对照。"}
pause: {en: "Yes, after the verification. Not while the member is registered and has not started yet.", zh: "可以，但须在验证通过之后。成员已注册、尚未启动期间不可暂停。"}
unlike:
  en: "Starting a new member with `-initial-cluster-state new`, as scripts for a new cluster do. It then forms a cluster of its own instead of joining this one."
  zh: "像新建集群的脚本那样，用 `-initial-cluster-state new` 启动新成员。这样它会另起一个集群，而不是加入现有集群。"
