# Removes a machine that failed from the cluster, without running anything on it.
title: {en: "Remove the failed machine {{ here.name }} from the cluster", zh: "将已故障的 {{ here.name }} 强制移出集群"}
why:
  en: "{% if has_dropped_out %}The node on {{ here.name }} is stopped.{% else %}{{ here.name }} is off and does not respond.{% endif %} A drain would wait for a kubelet that never confirms; deleting the Node object is what releases its pods.{% if carries_member %} {% if node_takes_member %}k3s then removes its member from etcd by itself.{% else %}That does not remove its etcd member, so this step removes the member first.{% endif %} This must happen before another member joins: a failed voter still counts, and each new member would raise the quorum first.{% endif %}{% if recovered_later %} Pods whose volumes are on {{ here.name }} wait until these volumes are recreated.{% endif %}"
  zh: "{% if has_dropped_out %}{{ here.name }} 上的节点已停止。{% else %}{{ here.name }} 已关机，没有响应。{% endif %}drain 会一直等待 kubelet 的确认；只有删除节点才能释放其 Pod。{% if carries_member %}{% if node_takes_member %}随后 k3s 会自行将其成员移出 etcd。{% else %}删除节点不会移除其 etcd 成员，因此本步骤先移除成员。{% endif %}这必须在新成员加入之前完成：故障的投票成员仍计入法定人数，而每加入一个新成员都会先抬高法定人数。{% endif %}{% if recovered_later %}卷位于 {{ here.name }} 上的 Pod 会一直等待，直到这些卷重建完成。{% endif %}"
preconditions:
  - when: has_dropped_out
    note: {en: "The node is still not Ready", zh: "该节点仍未就绪"}
    on: workstation
    call: fence_assert_not_ready {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!has_dropped_out"
    note: {en: "You have confirmed that the machine is off, and nothing responds at its address", zh: "已有人确认它处于关机状态，且其地址没有响应"}
    on: workstation
    call: fence_assert_off {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 10
  - note: {en: "The API is available without {{ here.name }}", zh: "没有该节点时 API 仍可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: carries_member
    note: {en: "The members that respond are voters, and have quorum", zh: "有响应的成员均为投票成员，且达到法定人数"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ after | names }} {{ etcd.failed | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Every volume on it is declared in the spec and is recreated later", zh: "该机器上的卷均已在 spec 中声明，稍后重建"}
    on: workstation
    call: node_assert_no_volumes {{ here.name }} {{ recovered_later | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - when: carries_member
    note: {en: "Take a snapshot of etcd", zh: "创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
  - when: member_goes_first
    note: {en: "Remove its member from etcd", zh: "从 etcd 中移除其成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.others | names }}
    timeoutSeconds: 300
  - note: {en: "Delete the Node object{% if has_password %} and its node-password Secret{% endif %}", zh: "删除节点{% if has_password %}及其 node-password Secret{% endif %}"}
    on: workstation
    call: |-
      {{ 'node_delete_with_password' if has_password else 'node_start_deletion' }} {{ here.name }}
    timeoutSeconds: 120
  - when: node_takes_member
    note: {en: "Wait until k3s has removed its member from etcd; if it does not, remove the member", zh: "等待 k3s 将其成员移出 etcd；若未移出，则直接移除"}
    on: "{{ etcd.witness.name }}"
    call: k3s_await_member_removal {{ here.name }} {{ after | names }}
    timeoutSeconds: 420
  - note: {en: "Wait until the Node object is gone", zh: "等待节点删除完成"}
    on: workstation
    call: node_wait_deleted {{ here.name }}
    timeoutSeconds: 300
  # The machine may have failed in its own join, in an earlier plan of this migration.
  - include: node/revoke-token
verify:
  - note: {en: "The Node object is gone, and the node has not registered again", zh: "节点已删除，且没有重新注册"}
    on: workstation
    call: node_assert_stays_absent {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: carries_member
    note: {en: "The machine is not an etcd member any more", zh: "它已不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_not_member {{ here.name }} {{ after | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: carries_member
    note: {en: "The other etcd members are healthy voters, and accept writes", zh: "其余 etcd 成员均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ after | names }} {{ etcd.failed | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: is_server
    note: {en: "The endpoints of the `kubernetes` Service no longer include it", zh: "`kubernetes` Service 的 Endpoints 中已不包含它"}
    on: workstation
    call: api_assert_endpoint {{ here.address }} absent
    timeoutSeconds: 180
    retryEverySeconds: 5
noWayBack:
  en: "{% if carries_member %}The identity and the data of a removed member can never be used again. {% endif %}{% if comes_back %}The next steps add {{ here.name }} as a new machine.{% else %}If {{ here.name }} is repaired, it joins as a new machine, with an empty disk.{% endif %}"
  zh: "{% if carries_member %}被移除成员的身份与数据不可再用。{% endif %}{% if comes_back %}后续步骤会将 {{ here.name }} 作为新机器重新加入。{% else %}若 {{ here.name }} 修复，须清空磁盘后作为新机器加入。{% endif %}"
trouble:
  - symptom: {en: "`expected {{ here.name }} to be off`: something responds at its address", zh: "`expected {{ here.name }} to be off`：其地址上仍有响应"}
    action: {en: "Stop. Make sure first that it is off, as the step `25-recover-failed/{{ here.name }}.fence` describes.", zh: "立即停止。请先按步骤 `25-recover-failed/{{ here.name }}.fence` 的说明确保它已关机。"}
  - symptom: {en: "`expected no local PersistentVolume on …`: volumes on it are not declared", zh: "`expected no local PersistentVolume on …`：其上有未声明的卷"}
    action: {en: "Their data is on a machine that does not respond. Declare them under `storage`, with the data that may be lost, and compile the plan again. Or restore the data from the application's own backup, and delete the PVC and the volume yourself.", zh: "它们的数据位于没有响应的机器上。请在 spec 的 `storage` 中声明（包括哪些数据可以丢失），并重新生成计划；或从应用自身的备份恢复数据，再自行删除 PVC 与 PV。"}
  - symptom: {en: "A released pod does not start on another node: `Multi-Attach error`", zh: "释放出的 Pod 在其他节点上无法启动，并报 `Multi-Attach error`"}
    action: {en: "Its network volume is still attached to {{ here.name }}. Kubernetes detaches it after six minutes, and the pod then starts by itself.", zh: "它的网络卷仍挂接在 {{ here.name }} 上。Kubernetes 会在六分钟后将其分离，随后 Pod 自行启动。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again: deleting something twice changes nothing.", zh: "重新执行即可：重复删除不会有影响。"}
pause: {en: "{% if carries_member %}Yes, for as long as you accept that etcd has only {{ after.count }} members.{% else %}Yes.{% endif %}", zh: "{% if carries_member %}可以短暂暂停：期间 etcd 只有 {{ after.count }} 个成员，时间以你们能接受这一风险为限。{% else %}可以。{% endif %}"}
mayPause: "{% if carries_member %}degraded{% endif %}"
unlike:
  en: "Draining a node whose machine has failed. The drain never finishes, because its kubelet cannot confirm that the pods have stopped."
  zh: "对已故障机器的节点执行 drain。kubelet 无法确认 Pod 已停止，因此 drain 永远不会结束。"
