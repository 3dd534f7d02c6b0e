# Removes a control plane: drained, its API server stopped, its member removed, reset, its node deleted, in this order.
title: {en: "Drain and remove the control plane {{ here.name }}", zh: "排空并移除控制平面节点 {{ here.name }}"}
why:
  en: "The drain ends first, because the kubelet may need the API server of its own machine. That API server stops next, while it still has its etcd member. Then the member is removed. The machine is reset only after {{ etcd.witness.name }} has confirmed that, and the Node object is deleted last."
  zh: "先完成排空，因为 kubelet 可能依赖本机的 API server。接着趁 etcd 成员仍在时停止该 API server，再移除成员。经 {{ etcd.witness.name }} 确认成员已移除后才重置机器，最后删除节点。"
preconditions:
  - note: {en: "All other members are voters and healthy", zh: "其余成员都是投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.others | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API is available without {{ here.name }}", zh: "没有该节点时 API 仍可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The other nodes have room for its pods", zh: "其余节点可容纳它的 Pod"}
    on: workstation
    call: node_assert_capacity {{ here.name }} {{ leaving | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "No local PersistentVolume is bound to the node", zh: "没有绑定到该节点的卷"}
    on: workstation
    call: node_assert_no_volumes {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - include: kubeadm/can-reset
  - note: {en: "No remaining node reaches the API through {{ here.name }}", zh: "其余节点均不经由 {{ here.name }} 访问 API"}
    on: workstation
    call: kubeadm_assert_unused {{ here.name }} {{ "''" if serves_again else here.name }} {{ leaving | names }}
    timeoutSeconds: 1800
run:
  - note: {en: "Cordon the nodes that will be removed", zh: "将即将下线的节点设为禁止调度"}
    on: workstation
    call: node_cordon {{ leaving | names }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - include: node/drain
  - include: services/exclude
  - note: {en: "Take a snapshot of etcd", zh: "创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
  - when: has_balancer
    note: {en: "Stop {{ balancer.name }}", zh: "停止 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_retire{{ ' check' if not balancer.is_proved }}
  - note: {en: "Stop its API server, controller manager and scheduler", zh: "停止其 API server、controller-manager 与 scheduler"}
    on: "{{ here.name }}"
    call: control_plane_stop
    timeoutSeconds: 180
  - note: {en: "Move the leader of etcd to {{ heir.name }}, if necessary", zh: "如有必要，将 etcd 的 leader 移交给 {{ heir.name }}"}
    on: "{{ etcd.witness.name }}"
    call: etcd_move_leader {{ here.name }} {{ etcd.others | names }} {{ heir.machine.name }}
    timeoutSeconds: 240
  - note: {en: "All other members are still healthy voters", zh: "其余成员仍是健康的投票成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.others | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Remove its member from etcd", zh: "从 etcd 中移除其成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.others | names }}
    timeoutSeconds: 300
  - note: {en: "The other members work without it and accept writes", zh: "其余成员在没有它的情况下正常运行且可写"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ etcd.others | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Reset the machine with kubeadm, and delete its etcd data; this cannot be undone", zh: "用 kubeadm 重置该机器，并删除其 etcd 数据（无法撤销）"}
    on: workstation
    call: stacked_reset {{ here.name }} {{ etcd.witness.name }}
    timeoutSeconds: 900
  - note: {en: "Delete the Node object", zh: "从集群中删除该节点"}
    on: workstation
    call: node_delete {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
verify:
  - note: {en: "The Node object is gone and does not come back", zh: "节点已删除且不再出现"}
    on: workstation
    call: node_assert_gone {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The endpoints of the `kubernetes` Service are exactly the running API servers", zh: "`kubernetes` Service 的 Endpoints 只包含仍在提供服务的 API server"}
    on: workstation
    call: api_assert_endpoints {{ serving | join(' ') }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Every kubelet still renews its Lease", zh: "每个 kubelet 仍在续订其 Lease"}
    on: workstation
    call: node_assert_all_report
    timeoutSeconds: 180
    retryEverySeconds: 5
noWayBack:
  en: "A removed member cannot come back with its ID and data. {% if comes_back %}The next steps add {{ here.name }} as a new machine.{% else %}To have {{ here.name }} in the cluster again, compile a plan whose target lists it.{% endif %}"
  zh: "被移除的成员无法再以原来的 ID 与数据加入。{% if comes_back %}后续步骤会将 {{ here.name }} 作为新机器重新加入。{% else %}若要让 {{ here.name }} 重新加入集群，请以包含它的 target 重新生成计划。{% endif %}"
trouble:
  - symptom: {en: "`expected no local PersistentVolume`: volumes are bound to the node", zh: "`expected no local PersistentVolume`：有卷绑定在该节点上"}
    action: {en: "A drain does not move their data. Declare them under `localVolumes` or `storage` in the spec, or move the data with a hook before this phase. Then compile the plan again.", zh: "排空节点不会迁移这些卷的数据。请在 spec 的 `localVolumes` 或 `storage` 中声明，或用该阶段之前的 hook 迁移数据，然后重新生成计划。"}
  - symptom: {en: "The drain does not finish, or fails because of a pod without a controller", zh: "drain 一直不结束，或因存在没有控制器的 Pod 而报错"}
    action: {en: "A PodDisruptionBudget or a pod without a controller blocks the drain. Fix that for the pod in the message; `--force` would delete a pod without a controller permanently. To stop here instead, uncordon the nodes that this step has cordoned.", zh: "排空被 PodDisruptionBudget 或裸 Pod（没有控制器的 Pod）阻挡。请针对该 Pod 处理；`--force` 会将裸 Pod 永久删除。若要放弃，请对本步骤 cordon 过的节点执行 uncordon。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again: what is already done is skipped.", zh: "重新执行本步骤即可：已完成的部分会跳过。"}
pause: {en: "{% if etcd.others.count == 2 %}Yes, for as long as you accept that etcd has only two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %}", zh: "{% if etcd.others.count == 2 %}可以短暂暂停：期间 etcd 只有两个成员，任何一个都不能故障。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if etcd.others.count == 2 %}degraded{% endif %}"
unlike:
  en: "Deleting the node, or trusting the exit code of `kubeadm reset`. Neither proves that the member is gone; it still counts for quorum, and the next join fails."
  zh: "只删除节点，或相信 `kubeadm reset` 的退出码。二者都不能证明成员已移除；它仍计入法定人数，下一次加入会失败。"
