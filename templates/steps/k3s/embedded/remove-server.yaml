# Removes a server: drained, removed from etcd, stopped, its node deleted, in this order.
title: {en: "Drain and remove the server {{ here.name }}", zh: "排空并移除 server {{ here.name }}"}
why:
  en: "Its pods move to the other nodes. Then its member is removed from etcd while it still runs: a member that is stopped first still counts for quorum, and if there are only two members, the other one loses quorum. Then k3s stops there, and only then is the Node object deleted: a kubelet that still runs would register the node again."
  zh: "先把它的 Pod 迁移到其他节点。随后在其 etcd 成员仍在运行时将其移出 etcd：若先停服务，该成员仍计入法定人数；只有两个成员时，剩下的一个会失去多数。再停止 k3s，最后才删除节点：仍在运行的 kubelet 会重新注册节点。"
preconditions:
  - note: {en: "All other etcd members are healthy voters", zh: "其余 etcd 成员均为健康的投票成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ after | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API is available without {{ here.name }}", zh: "没有该节点时 API 仍可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The other nodes have room for its pods", zh: "其余节点能够容纳它的 Pod"}
    on: workstation
    call: node_assert_capacity {{ here.name }} {{ leaving | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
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
  - when: heir
    note: {en: "Move the leader of etcd to a remaining member, if necessary", zh: "如有必要，将 etcd 的 leader 移交给不下线的成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_move_leader {{ here.name }} {{ after | names }} {{ heir.machine.name }}
    timeoutSeconds: 240
  - note: {en: "Prevent k3s from restarting there: without its member, it would join etcd again as a new one", zh: "禁止该机器上的 k3s 自动重启：成员移除后若再次启动，它会作为新成员重新加入"}
    on: "{{ here.name }}"
    call: k3s_prevent_restart
    timeoutSeconds: 60
  - note: {en: "All other members are still healthy voters", zh: "其余成员仍是健康的投票成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ after | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Remove its member from etcd", zh: "从 etcd 中移除其成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ after | names }}
    timeoutSeconds: 300
  - note: {en: "Stop and disable k3s there, and delete its etcd data", zh: "停止并禁用该机器上的 k3s，删除其 etcd 数据"}
    on: "{{ here.name }}"
    call: k3s_stop_server
    timeoutSeconds: 300
  - note: {en: "Delete the Node object and its node-password Secret", zh: "删除节点及其 node-password Secret"}
    on: workstation
    call: node_delete_with_password {{ here.name }}
    timeoutSeconds: 120
  - note: {en: "Wait until the Node object is gone", zh: "等待节点删除完成"}
    on: workstation
    call: node_wait_deleted {{ here.name }}
    timeoutSeconds: 300
verify:
  - note: {en: "The Node object is gone, and the node has not registered again", zh: "节点已删除，且没有重新注册"}
    on: workstation
    call: node_assert_gone {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The other members are healthy, and etcd accepts a write", zh: "其余成员运行正常，且 etcd 可以写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ after | names }}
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
  en: "The identity and the data of a removed member can never be used again. {% if comes_back %}The next steps add {{ here.name }} as a new machine.{% else %}To have {{ here.name }} in the cluster again, compile a plan whose target lists it: it joins as a new server.{% endif %}"
  zh: "被移除成员的身份与数据不可再用。{% if comes_back %}后续步骤会将 {{ here.name }} 作为新机器重新加入。{% else %}若要让 {{ here.name }} 重新加入集群，请以包含它的 target 重新生成计划：它会作为新的 server 加入。{% endif %}"
trouble:
  - symptom: {en: "The drain does not finish, or fails because of a pod without a controller", zh: "drain 一直不结束，或因存在没有控制器的 Pod 而报错"}
    action: {en: "A PodDisruptionBudget or a pod without a controller blocks the drain. Fix that for the pod in the message; `--force` would delete a pod without a controller permanently. You can cancel this step until its member is removed from etcd: on the workstation, `xargs -r {{ api.kubectl }} uncordon < ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.cordoned`, and on {{ here.name }}, `rm -f /run/systemd/system/{{ service }}.service.d/replank.conf; systemctl daemon-reload; systemctl enable {{ service }}`.", zh: "排空被 PodDisruptionBudget 或没有控制器的 Pod 阻挡。请针对该 Pod 处理；`--force` 会将没有控制器的 Pod 永久删除。在从 etcd 中移除该成员之前，可以撤销本步骤：在操作机上执行 `xargs -r {{ api.kubectl }} uncordon < ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.cordoned`，并在 {{ here.name }} 上执行 `rm -f /run/systemd/system/{{ service }}.service.d/replank.conf; systemctl daemon-reload; systemctl enable {{ service }}`。"}
  - symptom: {en: "`expected no local PersistentVolume`: volumes are bound to the node", zh: "`expected no local PersistentVolume`：有卷绑定在该节点上"}
    action: {en: "A drain does not move their data. Declare them under `localVolumes` or `storage` in the spec, or move the data with a hook before this phase. Then compile the plan again.", zh: "排空节点不会迁移这些卷的数据。请在 spec 的 `localVolumes` 或 `storage` 中声明，或用该阶段之前的 hook 迁移数据，然后重新生成计划。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again: what is already drained, removed or deleted is skipped.", zh: "重新执行即可：已排空、已移除或已删除的部分会被跳过。"}
pause: {en: "{% if after.count == 2 %}Yes, for as long as you accept that etcd has only two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %}", zh: "{% if after.count == 2 %}可以短暂暂停：期间 etcd 只有两个成员，任何一个都不能故障，时间以你们能接受这一风险为限。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if after.count == 2 %}degraded{% endif %}"
unlike:
  en: "Uninstalling k3s first. That does not remove the etcd member, which still counts for quorum, and etcd may lose its quorum."
  zh: "先卸载 k3s。这不会移除 etcd 成员，该成员仍计入法定人数，etcd 可能因此失去多数。"
