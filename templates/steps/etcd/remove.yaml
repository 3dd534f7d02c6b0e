# Removes one etcd member: moves the leader away from it, removes it by the ID that the cluster reports, stops it, and makes sure that it cannot start again.
title: {en: "Remove {{ here.name }} from etcd", zh: "将 {{ here.name }} 移出 etcd"}
why:
  en: "{% if has_failed %}{{ here.name }} does not respond, but still counts for quorum. Until it is removed, etcd tolerates one failure fewer and accepts no new member. This step runs nothing on the machine.{% else %}No component is configured with this member any more. If it is the leader, the leader is first moved to {{ heir.machine.name }}, which remains a member: removing a leader stops all writes for about seven seconds. Once the other members work without it, its {% if etcd.pod %}manifest{% else %}unit{% endif %} and data are deleted as well, because an old member that is started by accident can form a separate, empty cluster.{% endif %}"
  zh: "{% if has_failed %}{{ here.name }} 没有响应，却仍计入法定人数（quorum）：在移除它之前，etcd 可容忍的故障少一个，也不接受新成员。本步骤不在该机器上执行任何命令。{% else %}已没有任何组件使用该成员。若它是 leader，先把 leader 移交给保留的 {{ heir.machine.name }}：直接移除 leader 会使写入中断约七秒。确认其余成员在没有它的情况下运行正常后，再删除它的{% if etcd.pod %}静态 Pod 清单{% else %} unit {% endif %}与数据，否则旧成员被误启动时，可能另起一个空的同名集群。{% endif %}"
preconditions:
  - when: has_failed
    note: {en: "You have confirmed that the machine is off, and nothing responds at its address", zh: "已有人确认它处于关机状态，且其地址没有响应"}
    on: workstation
    call: fence_assert_off {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 10
  - note: {en: "All other members are voters and healthy", zh: "其余成员都是投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.others | names }} {{ (etcd.failed if has_failed else [here]) | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Take a snapshot before the change", zh: "变更前创建快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
  - when: "!has_failed"
    note: {en: "Move the leader to a remaining member, if necessary", zh: "如有必要，将 leader 移交给保留的成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_move_leader {{ here.name }} {{ etcd.others | names }} {{ heir.machine.name }}
    timeoutSeconds: 240
  - note: {en: "Remove the member from etcd", zh: "移除成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.others | names }}
    timeoutSeconds: 300
  - note: {en: "The other members work without it and accept writes", zh: "其余成员在没有它的情况下正常运行且可写"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ etcd.others | names }}{% if has_failed %} {{ etcd.failed | names }}{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!has_failed"
    note: {en: "Stop and disable etcd there, and delete its data", zh: "停止并禁用该机器上的 etcd，删除其数据"}
    on: "{{ here.name }}"
    call: etcd_uninstall {{ etcd.others | names }}
    timeout: "{% if etcd.pod %}240{% else %}120{% endif %}"
verify:
  - note: {en: "The machine is not an etcd member any more", zh: "它已不是成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_not_member {{ here.name }} {{ etcd.others | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The other members are healthy voters and accept writes", zh: "其余成员均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ etcd.others | names }}{% if has_failed %} {{ etcd.failed | names }}{% endif %}
    retryEverySeconds: 5
noWayBack:
  en: "A removed member cannot come back with its old ID and data. {% if comes_back %}The next steps add {{ here.name }} as a new member.{% elif has_failed %}If {{ here.name }} is repaired, it joins as a new machine, with an empty disk.{% else %}To get {{ here.name }} back, add it as a new member: swap source and target in the spec, and compile a new plan.{% endif %}"
  zh: "被移除的成员无法再以原来的 ID 与数据加入。{% if comes_back %}后续步骤会将 {{ here.name }} 作为新成员加入。{% elif has_failed %}若 {{ here.name }} 修复，须清空磁盘后作为新机器加入。{% else %}若要恢复 {{ here.name }}，须将它作为新成员加入：在 spec 文件中对调 source 与 target，重新生成计划。{% endif %}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again from its preconditions. Nothing is deleted as long as the cluster still lists the member.", zh: "从前置检查开始重新执行。只要集群仍列出该成员，就不会删除任何内容。"}
  - when: "!has_failed"
    symptom: {en: "{{ here.name }} does not respond", zh: "{{ here.name }} 无响应"}
    action: {en: "The member can be removed without the machine. Make sure that the machine is off and stays off, run only the commands for the other machines (`bash run.sh show STEP` prints them), and finish with `bash run.sh done STEP`. Clean the machine up when it responds again.", zh: "移除该成员不需要这台机器响应。确认它已关机且不会自行启动，只执行其他机器上的命令（`bash run.sh show STEP` 可将其打印出来），再以 `bash run.sh done STEP` 结束本步骤；待其恢复后再清理。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "{% if has_failed %}Adding the replacement first. The failed member still counts, so that the new one raises the quorum before it has started.{% else %}Removing members without checking which one is the leader, and leaving their {% if etcd.pod %}manifests{% else %}units enabled{% endif %} and their data in place. Writes stop for seconds, and an old member that starts again can form a separate, empty cluster.{% endif %}"
  zh: "{% if has_failed %}先加入替代的成员。故障成员仍计入法定人数，因此新成员尚未启动就已抬高法定人数。{% else %}移除成员前不看谁是 leader，也不{% if etcd.pod %}移走清单{% else %}停用 unit{% endif %}、不删除数据。结果是写入中断数秒，而旧成员再次启动时可能另起一个空集群。{% endif %}"
