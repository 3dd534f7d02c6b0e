# Drains a node, resets the machine with kubeadm, and deletes the Node object.
title: {en: "Drain and remove {{ here.name }}", zh: "排空并移除 {{ here.name }}"}
why:
  en: "The pods of {{ here.name }} move to other nodes; then kubeadm resets the machine, and the Node object is deleted.{% if is_server %} Its API server stops; the others continue to serve.{% endif %}{% if is_member %} The machine is still an etcd member: the member, its data and its certificates are not touched.{% endif %}"
  zh: "先将 {{ here.name }} 上的 Pod 迁移到其他节点，再由 kubeadm 重置该机器，最后删除节点。{% if is_server %}它的 API server 会停止，其余的继续提供服务。{% endif %}{% if is_member %}该机器此时仍是 etcd 成员：该成员及其数据与证书均保留。{% endif %}"
preconditions:
  - note: {en: "The API is available without {{ here.name }}", zh: "没有该节点时 API 仍可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - include: node/room
  - note: {en: "No local PersistentVolume is bound to the node", zh: "没有绑定到该节点的卷"}
    on: workstation
    call: node_assert_no_volumes {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - include: kubeadm/can-reset
  - when: is_server
    note: {en: "No remaining node reaches the API through {{ here.name }}", zh: "其余节点均不经由 {{ here.name }} 访问 API"}
    on: workstation
    call: kubeadm_assert_unused {{ here.name }} {{ here.name }} {{ leaving | names }}
    timeoutSeconds: 1800
run:
  - include: node/cordon
  - include: node/drain
  - include: services/exclude
  - when: has_balancer
    note: {en: "Stop {{ balancer.name }}", zh: "停止 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_retire{{ ' check' if not balancer.is_proved }}
  - note: {en: "Reset the machine with kubeadm; this cannot be undone", zh: "用 kubeadm 重置该机器（无法撤销）"}
    on: "{{ here.name }}"
    call: kubeadm_leave
    timeoutSeconds: 600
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
  - when: is_member
    note: {en: "Its etcd member still has its data and certificates", zh: "其 etcd 成员的数据与证书完好"}
    on: "{{ here.name }}"
    call: etcd_assert_member_files
    timeoutSeconds: 60
  - when: is_server
    note: {en: "The endpoints of the `kubernetes` Service are exactly the running API servers", zh: "`kubernetes` Service 的 Endpoints 只包含仍在提供服务的 API server"}
    on: workstation
    call: api_assert_endpoints {{ serving | join(' ') }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: is_server
    note: {en: "Every kubelet still renews its Lease", zh: "每个 kubelet 仍在续订其 Lease"}
    on: workstation
    call: node_assert_all_report
    timeoutSeconds: 180
    retryEverySeconds: 5
noWayBack:
  en: "kubeadm keeps no copy of what it resets. {% if comes_back %}The next steps add {{ here.name }} as a new machine.{% else %}To bring {{ here.name }} back, add it as a new machine: compile a plan whose target lists it.{% endif %}"
  zh: "kubeadm 重置时不保留任何备份。{% if comes_back %}后续步骤会将 {{ here.name }} 作为新机器重新加入。{% else %}若要恢复 {{ here.name }}，需作为新机器加入：请用包含它的 target 重新生成计划。{% endif %}"
trouble:
  - symptom: {en: "`expected no local PersistentVolume`: volumes are bound to the node", zh: "`expected no local PersistentVolume`：有卷绑定在该节点上"}
    action: {en: "A drain does not move their data. Declare them under `localVolumes` or `storage` in the spec, or move the data with a hook before this phase. Then compile the plan again.", zh: "排空节点不会迁移这些卷的数据。请在 spec 的 `localVolumes` 或 `storage` 中声明，或用该阶段之前的 hook 迁移数据，然后重新生成计划。"}
  - symptom: {en: "The drain does not finish, or fails because of a pod without a controller", zh: "drain 一直不结束，或因存在没有控制器的 Pod 而报错"}
    action: {en: "A PodDisruptionBudget or a pod without a controller blocks the drain. Fix that for the pod in the message; `--force` would delete a pod without a controller permanently. To stop here instead, uncordon the nodes that this step has cordoned.", zh: "排空被 PodDisruptionBudget 或裸 Pod（没有控制器的 Pod）阻挡。请针对该 Pod 处理；`--force` 会将裸 Pod 永久删除。若要放弃，请对本步骤 cordon 过的节点执行 uncordon。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again: what is already done is skipped.", zh: "重新执行本步骤即可：已完成的部分会跳过。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Deleting a node without draining it first. All its pods stop at once, regardless of PodDisruptionBudgets."
  zh: "未排空就删除节点。其上的 Pod 会同时停止，PodDisruptionBudget 不起作用。"
