# Adds one etcd member: registers it, starts it, promotes it, and verifies it.
title: {en: "Add {{ here.name }} to etcd", zh: "将 {{ here.name }} 加入 etcd"}
why:
  en: "etcd grows by one member at a time, and the next change waits until this member is verified. The {% if etcd.pod %}manifest{% else %}unit{% endif %} of this step lists exactly the {{ joined.count }} members that the cluster has at this point, including {{ here.name }}. With one member too few or too many in the list, etcd refuses to join."
  zh: "etcd 每次只增加一个成员，验证通过后才进行下一次变更。本步骤的{% if etcd.pod %}静态 Pod 清单{% else %} unit {% endif %}恰好列出此时的 {{ joined.count }} 个成员（包括 {{ here.name }} 自己）：多一个或少一个，etcd 都会拒绝加入。"
risk:
  en: "{% if learner %}While it copies the data, the new member is a learner and does not count for quorum.{% else %}The new member counts for quorum as soon as it is registered, before it has started.{% endif %}"
  zh: "{% if learner %}复制数据期间，新成员是 learner，不计入法定人数（quorum）。{% else %}新成员从注册的那一刻起就计入法定人数（quorum），即使尚未启动。{% endif %}"
preconditions:
  - note: {en: "All members are healthy voters, and no other membership change is in progress", zh: "所有成员均为健康的投票成员，且没有其他成员变更正在进行"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The data directory of etcd is empty", zh: "数据目录为空"}
    on: "{{ here.name }}"
    call: etcd_assert_can_start {{ 'etcdctl' if etcd.pod else 'etcd' }}
run:
  - note: {en: "Take a snapshot of etcd", zh: "创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
  - note: {en: "Register the new member with the cluster", zh: "在集群中注册新成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_add_member {{ here.name }} {{ etcd.voters | names }} {{ joiner.name }}{{ ' --learner' if learner }}
    timeoutSeconds: 300
  - note: {en: "Create the data directory of etcd", zh: "创建数据目录"}
    on: "{{ here.name }}"
    call: etcd_create_data_directory
  - when: "!etcd.pod"
    ship: etcd.service
  - when: etcd.pod
    ship: etcd.yaml
  - note: {en: "Start etcd", zh: "启动 etcd"}
    on: "{{ here.name }}"
    call: |-
      {{ 'etcd_pod_start' if etcd.pod else 'etcd_service_start' }}
    timeoutSeconds: 180
  - note: {en: "Every other member can reach its peer port", zh: "其他每个成员都能连接它的 peer 端口"}
    on: workstation
    call: on_machines {{ etcd.voters | names }} assert_reaches {{ here.address }} {{ etcd.peer_port }}
    timeoutSeconds: 180
  - when: learner
    note: {en: "Promote the learner to a voter as soon as it has caught up", zh: "数据同步完成后，将其提升为投票成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_promote_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 900
verify:
  - note: {en: "All members, including the new one, are healthy voters and accept writes", zh: "包括新成员在内的所有成员均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ joined | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: etcd.pod
    note: {en: "Its image has the same etcd version as the other members", zh: "镜像中的 etcd 版本与其他成员一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_pod_assert_one_version {{ joined | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Remove the new member from the cluster", zh: "从集群中移除新成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 300
  - note: {en: "etcd has the same members as before this step", zh: "成员与执行本步骤之前相同"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Remove what this step created on {{ here.name }}", zh: "清除本步骤在 {{ here.name }} 上创建的内容"}
    on: "{{ here.name }}"
    call: etcd_undo_start {{ etcd.voters | names }}
    timeout: "{% if etcd.pod %}240{% else %}120{% endif %}"
leaves:
  - "{{ etcd.data_dir }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again from its preconditions: each command recognizes what is already done. If etcd on {{ here.name }} keeps restarting, run the rollback first, then the step again.", zh: "从前置检查开始重新执行：每条命令都会识别已完成的部分。若 {{ here.name }} 上的 etcd 反复重启，请先执行回滚，再重做本步骤。"}
  - symptom: {en: "`couldn't find local name`, `member count is unequal`, `PeerURLs: no match found`", zh: "日志出现 `couldn't find local name`、`member count is unequal` 或 `PeerURLs: no match found`"}
    action: {en: "The cluster does not have the {{ etcd.voters.count }} members for which this plan was made. Run the rollback, and compare the output of `member list` with the members in the commands of this step.", zh: "集群成员与本计划所依据的 {{ etcd.voters.count }} 个成员不符。请执行回滚，并将 `member list` 的输出与本步骤命令中列出的成员对照。"}
  - symptom: {en: "etcd is active, but another member cannot reach its peer port", zh: "etcd 已启动，但其他成员无法连接其 peer 端口"}
    action: {en: "A firewall on {{ here.name }} allows outgoing connections and blocks incoming ones, so the member cannot receive a snapshot. Open port {{ etcd.peer_port }} and run this step again.", zh: "{{ here.name }} 的防火墙允许出站但阻止入站，新成员因此无法接收快照。请开放端口 {{ etcd.peer_port }}，然后重新执行本步骤。"}
pause:
  en: "{% if joined.count == 2 %}Yes, for as long as you accept that etcd has two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %} Not while the member is registered and cannot vote yet."
  zh: "{% if joined.count == 2 %}可以短暂暂停：期间 etcd 有两个成员，任何一个都不能故障。{% else %}可以，须在验证通过之后。{% endif %}成员已注册、尚不能投票期间不可暂停。"
mayPause: "{% if joined.count == 2 %}degraded{% endif %}"
unlike:
  en: "Creating all {% if etcd.pod %}manifests{% else %}unit files{% endif %} in advance with the list of the old members. Each new member then exits because its own name is not in the list, and later members also fail because the number of members differs."
  zh: "事先用旧成员列表一次生成所有{% if etcd.pod %}清单{% else %} unit 文件{% endif %}。这样每个新成员都会因列表中没有自己而退出，后续成员还会因成员数量不符而无法加入。"
