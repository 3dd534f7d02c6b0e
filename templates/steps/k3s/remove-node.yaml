# Removes a node: drained, stopped, deleted, in this order. A kubelet that has stopped cannot register the node again.
title: {en: "Drain and remove {{ here.name }}", zh: "排空并移除 {{ here.name }}"}
why:
  en: "Its pods move to the other nodes. Then k3s stops there, and only then is the Node object deleted: a kubelet that still runs would register the node again.{% if is_server %} The API server of this machine stops as well; the others continue to serve.{% endif %}"
  zh: "先把它的 Pod 迁移到其他节点，再停止 k3s，最后才删除节点：仍在运行的 kubelet 会重新注册节点。{% if is_server %}该机器上的 API server 也随之停止，其余 API server 继续服务。{% endif %}"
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
  - note: {en: "Stopping the containers of k3s affects no other service on the machine", zh: "停止 k3s 的容器不会影响该机器上的其他服务"}
    on: "{{ here.name }}"
    call: k3s_assert_killall_is_safe
    inAdvance: always
    timeoutSeconds: 60
run:
  - include: node/cordon
  - include: node/drain
  - include: services/exclude
  - note: {en: "Stop and disable k3s there", zh: "停止并禁用该机器上的 k3s"}
    on: "{{ here.name }}"
    call: k3s_stop {{ service }}
    timeoutSeconds: 300
  - note: {en: "Delete the Node object", zh: "删除该节点"}
    on: workstation
    call: node_delete {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
verify:
  - note: {en: "The Node object is gone, and the node has not registered again", zh: "节点已删除，且没有重新注册"}
    on: workstation
    call: node_assert_gone {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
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
rollback:
  - when: renews_token
    note: {en: "If the agent has joined with a bootstrap token, make that valid for one hour", zh: "若该 agent 曾以 bootstrap token 加入，使该 token 再次生效一小时"}
    on: workstation
    call: k3s_renew_token {{ api.machine.name }} {{ here.name }}
    timeoutSeconds: 120
  - note: {en: "Start k3s again; the node registers itself", zh: "重新启动 k3s，节点会自行注册"}
    on: "{{ here.name }}"
    call: k3s_undo_stop {{ service }}
  - note: {en: "Uncordon the nodes that this step cordoned, and no others", zh: "仅将本步骤设为禁止调度的节点恢复为可调度"}
    on: workstation
    call: "{% if wave %}k3s_restore_wave_cordons {{ wave.number }}{% else %}k3s_restore_cordons{% endif %} {{ here.name }}"
    timeoutSeconds: 300
  - each: leaving_for_good
    note: {en: "If this step has evicted replicas of Longhorn, allow them on the node again", zh: "若本步骤迁走了 Longhorn 副本，重新允许该节点存放副本"}
    on: workstation
    call: longhorn_undo_evict {{ item }}
    retryEverySeconds: 5
  - note: {en: "If this step has excluded the node from load balancers, undo that", zh: "若本步骤曾将该节点排除在负载均衡之外，则撤销该操作"}
    on: workstation
    call: services_include_node {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Put its archive aside: the next attempt makes a new one", zh: "搁置其配置归档：再次执行时会重新归档"}
    on: workstation
    call: configuration_forget {{ here.name }}
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "`expected no local PersistentVolume`: volumes are bound to the node", zh: "`expected no local PersistentVolume`：有卷绑定在该节点上"}
    action: {en: "A drain does not move their data. Declare them under `localVolumes` or `storage` in the spec, or move the data with a hook before this phase. Then compile the plan again.", zh: "排空节点不会迁移这些卷的数据。请在 spec 的 `localVolumes` 或 `storage` 中声明，或用该阶段之前的 hook 迁移数据，然后重新生成计划。"}
  - symptom: {en: "The drain does not finish, or fails because of a pod without a controller", zh: "drain 一直不结束，或因存在没有控制器的 Pod 而报错"}
    action: {en: "A PodDisruptionBudget or a pod without a controller blocks the drain. Fix that for the pod in the message; `--force` would delete a pod without a controller permanently. To give up, run the rollback.", zh: "排空被 PodDisruptionBudget 或没有控制器的 Pod 阻挡。请针对该 Pod 处理；`--force` 会将没有控制器的 Pod 永久删除。如要放弃，请执行回滚。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again: draining a drained node and deleting a deleted one change nothing.", zh: "重新执行即可：对已排空或已删除的节点重复操作不会有影响。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Deleting the Node object, and leaving k3s running on the machine. The node then registers again{% if is_server %}, and its API server keeps serving unmonitored{% endif %}."
  zh: "只删除 Node 对象，不停止该机器上的 k3s。结果是节点重新注册{% if is_server %}，其 API server 也会在无人维护的情况下继续提供服务{% endif %}。"
