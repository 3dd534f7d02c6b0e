# Updates the unit or the manifest of a member that stays. etcd ignores the member list once it has data, so a new unit needs no restart;
# a kubelet restarts the pod at any change of its manifest.
title:
  en: "{% if etcd.pod %}Restart etcd on {{ here.name }} with its final manifest{% else %}Write the final etcd unit on {{ here.name }}{% endif %}"
  zh: "{% if etcd.pod %}以最终的静态 Pod 清单重启 {{ here.name }} 上的 etcd{% else %}在 {{ here.name }} 上写入最终的 etcd unit{% endif %}"
why:
  en: "{% if etcd.pod %}The manifest must list the final members and have the cluster state `existing`. If the member existed before this plan, everything else in the manifest stays as it is. etcd reads the member list only when its data directory is empty; if the manifest still contains `new` or lists removed members then, the member may form a separate cluster or fail to start. The kubelet restarts the member when its manifest changes. Only one member is therefore changed at a time, and all members must be healthy voters before and after. If this member is the leader, the leader is moved to another member first.{% else %}The unit must list the final members and have the cluster state `existing`. etcd reads the member list only when its data directory is empty; if the unit still contains `new` or lists removed machines then, the member may form a separate cluster or fail to start. The running process is not affected.{% endif %}"
  zh: "{% if etcd.pod %}静态 Pod 清单应列出最终成员，并声明集群已存在；对于本计划之前就有的成员，清单的其余内容保持原样。etcd 只在数据目录为空时读取成员列表；届时若清单仍写着 `new` 或仍列着已移除的成员，该成员可能另起一个集群，或无法启动。清单一有变化，kubelet 就会重启该成员，因此每次只改一个成员，且前后都须确认所有成员都是投票成员且状态健康。若该成员是 leader，先将 leader 移交给其他成员。{% else %}unit 应列出最终成员，并声明集群已存在。etcd 只在数据目录为空时读取成员列表；届时若 unit 仍写着 `new` 或仍列着已移除的机器，该成员可能另起一个集群，或无法启动。运行中的进程不受影响。{% endif %}"
risk:
  en: "{% if etcd.pod %}The member on {{ here.name }} is down for the few seconds of its restart, and etcd tolerates one failure fewer meanwhile.{% endif %}"
  zh: "{% if etcd.pod %}{{ here.name }} 上的成员在重启的数秒内不可用，期间 etcd 可容忍的故障少一个。{% endif %}"
preconditions:
  - note: {en: "The member is registered with the name and address that the new {% if etcd.pod %}manifest{% else %}unit{% endif %} has", zh: "成员注册的名称与地址与新的{% if etcd.pod %}静态 Pod 清单{% else %} unit {% endif %}一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_registered {{ etcd.voters | names }} {{ member.name }}={{ member.peer_url }}
    retryEverySeconds: 5
  - when: etcd.pod
    note: {en: "All members are voters and healthy, so that one of them may restart", zh: "所有成员都是投票成员且状态健康，允许其中一个重启"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: ships_pod
    note: {en: "Its data is in the directory that the new manifest uses", zh: "数据目录与新的静态 Pod 清单一致"}
    on: "{{ here.name }}"
    call: etcd_assert_data_directory
  - when: "!etcd.pod"
    note: {en: "Its data is in the directory that the new unit uses", zh: "数据目录与新的 unit 一致"}
    on: "{{ here.name }}"
    call: etcd_service_assert_replaceable
run:
  - when: etcd.pod
    note: {en: "Back up the current manifest, outside the directory that the kubelet reads", zh: "将当前的静态 Pod 清单备份到 kubelet 不读取的目录"}
    on: "{{ here.name }}"
    call: etcd_pod_backup
  - when: keeps_manifest
    note: {en: "Write the final member list into a copy of the manifest, and set the cluster state to `existing`; everything else stays", zh: "在清单的副本中写入最终成员列表，并将集群状态设为 `existing`；其余内容不变"}
    on: "{{ here.name }}"
    call: etcd_pod_stage_member_list {{ member.name }} {{ initial_cluster }}
  - when: has_other_pods
    note: {en: "Move the leader to another member, if necessary", zh: "如有必要，将 leader 移交给其他成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_move_leader {{ here.name }} {{ etcd.others | names }} {{ etcd.witness.name }}
    timeoutSeconds: 240
  - when: "!etcd.pod"
    note: {en: "Back up the current unit", zh: "备份当前的 unit"}
    on: "{{ here.name }}"
    call: etcd_service_backup_unit
  - when: "!etcd.pod"
    ship: etcd.service
  - when: ships_pod
    ship: etcd.yaml
  - when: etcd.pod
    note: {en: "Stop the member, wait until it has exited, and start it with the new manifest", zh: "停止该成员，待其完全退出后以新清单启动"}
    on: "{{ here.name }}"
    call: etcd_pod_restart
    timeoutSeconds: 420
  - when: "!etcd.pod"
    note: {en: "Reload systemd and enable the new unit; nothing restarts", zh: "让 systemd 重新加载并启用新的 unit；不重启任何服务"}
    on: "{{ here.name }}"
    call: etcd_service_enable_unit
verify:
  - when: etcd.pod
    note: {en: "etcd runs with the final member list", zh: "它以最终成员列表运行"}
    on: "{{ here.name }}"
    call: etcd_pod_assert_member_list {{ initial_cluster }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: etcd.pod
    note: {en: "All members are voters and healthy again", zh: "所有成员恢复为投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!etcd.pod"
    note: {en: "The new unit is in place, and etcd keeps running", zh: "unit 已更新，etcd 持续运行"}
    on: "{{ here.name }}"
    call: etcd_service_assert_unit
rollback:
  - when: etcd.pod
    note: {en: "Restore the previous manifest; the member restarts once more", zh: "恢复原来的清单；该成员会再重启一次"}
    on: "{{ here.name }}"
    call: etcd_pod_restore
    timeoutSeconds: 420
  - when: "!etcd.pod"
    note: {en: "Restore the previous unit; nothing restarts", zh: "恢复原来的 unit；不重启任何服务"}
    on: "{{ here.name }}"
    call: etcd_service_restore_unit
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - when: etcd.pod
    symptom: {en: "`expected etcd to respond within 2 minutes`", zh: "`expected etcd to respond within 2 minutes`（etcd 未能启动）"}
    action: {en: "The other members still have quorum, so there is time. The last lines of the member's log are above this message; `journalctl -u kubelet` shows whether the kubelet rejected the manifest. Run the rollback, and change no other member before this one votes again.", zh: "其余成员仍满足法定人数（quorum），不必着急。该提示上方是该成员日志的最后几行；`journalctl -u kubelet` 会显示 kubelet 是否拒绝了清单。请执行回滚；在该成员恢复投票之前，不要变更其他成员。"}
  - when: etcd.pod
    symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again. If this member is down, the preconditions fail: run the rollback first, which starts the member with its previous manifest.", zh: "重新执行本步骤。若该成员已停止，前置检查无法通过：请先回滚，回滚会以原清单启动该成员。"}
  - symptom: {en: "`expected the etcd member …`, or its data is in another directory", zh: "`expected the etcd member …`，或其数据位于其他目录"}
    action: {en: "The spec does not match the etcd that is running (member name, ports, dataDir). Leave the {% if etcd.pod %}manifest{% else %}unit{% endif %} on the machine as it is, correct the spec, and compile the plan again.", zh: "spec 文件与实际运行的 etcd 不符（成员名、端口或 dataDir）。不要改动机器上的{% if etcd.pod %}静态 Pod 清单{% else %} unit{% endif %}，请更正 spec 文件，重新生成计划。"}
pause: {en: "Yes{% if etcd.pod %}, after the verification{% endif %}.", zh: "可以{% if etcd.pod %}，须在验证通过之后{% endif %}。"}
