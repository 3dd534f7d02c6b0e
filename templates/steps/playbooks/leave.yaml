# Removes a machine with all its roles in one operation of kubespray.
title: {en: "Remove {{ here.name }} from the cluster", zh: "将 {{ here.name }} 移出集群"}
why:
  en: "{% if has_failed %}{{ here.name }} does not respond. It is removed from the cluster{% if is_member %} and from etcd, where it still counts for quorum but cannot vote{% endif %}; the operation connects only to machines that run.{% elif is_node %}The pods of {{ here.name }} move to other nodes{% if is_member %}, its etcd member is removed{% endif %}, and the cluster's data on its disk is wiped.{% else %}{{ here.name }} is not a node: its etcd member is removed, and the cluster's data on its disk is wiped.{% endif %}{% if comes_back %} It joins again later with the same name and address, and another operating system.{% endif %}"
  zh: "{% if has_failed %}{{ here.name }} 无响应。将它从集群{% if is_member %}与 etcd {% endif %}中移除{% if is_member %}（它仍计入法定人数，却已无法投票）{% endif %}；操作只连接在线的机器。{% elif is_node %}{{ here.name }} 上的 Pod 迁移到其他节点{% if is_member %}，其 etcd 成员被移除{% endif %}，磁盘上属于集群的数据被清除。{% else %}{{ here.name }} 不是节点：其 etcd 成员被移除，磁盘上属于集群的数据被清除。{% endif %}{% if comes_back %}之后它会以相同的名称与地址、不同的操作系统重新加入。{% endif %}"
risk:
  en: "{% if is_member %}etcd runs with {{ after.count }} members after this step.{% if grows_again %} Do not stop or change any of them until a member has been added again.{% endif %}{% endif %}"
  zh: "{% if is_member %}本步骤之后 etcd 只有 {{ after.count }} 个成员。{% if grows_again %}在重新加入成员之前，不要停止或变更其中任何一个。{% endif %}{% endif %}"
preconditions:
  - note: {en: "No other operation is running, and the inventory is unchanged since the plan wrote it", zh: "没有其他操作正在执行，主机清单自计划写入后未被改动"}
    on: workstation
    call: |-
      {{ runner }}_assert_idle {{ operation.name }}{% if operation.changes_inventory_after %} own{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API is available without {{ here.name }}", zh: "没有该节点时 API 仍可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "All other etcd members are healthy voters", zh: "其余 etcd 成员均为投票成员且健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.others | names }} {{ ([here] + etcd.failed.list) | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - {include: playbooks/recent-backup}
  - each: with_old_system
    note: {en: "The machine still runs the operating system that is to be replaced", zh: "它仍在运行待更换的操作系统"}
    on: "{{ item.name }}"
    call: kubespray_assert_system is-not {{ item.os.id }} {{ item.os.version }}
    timeoutSeconds: 60
  - note: {en: "Every machine of the inventory responds: one that does not would stop every playbook", zh: "主机清单中每台机器均可响应：任何一台无响应都会使 playbook 中止"}
    on: workstation
    call: workstation_assert_machines
    timeout: "{{ 300 + count_of_listed // at_once }}"
    retryEverySeconds: 10
  - when: is_node
    note: {en: "No more pods are Pending than before the first removal", zh: "处于 Pending 状态的 Pod 不多于首次移除之前"}
    on: workstation
    call: kubespray_assert_no_more_pending_pods
    timeoutSeconds: 900
    retryEverySeconds: 15
  - when: has_failed
    note: {en: "The machine is off: nothing responds at its address, and its node is not Ready", zh: "它已关机：其地址无任何响应，节点未就绪"}
    on: workstation
    call: kubespray_assert_off {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - {when: drains, include: node/room}
  - each: machines
    when: drains
    note: {en: "{{ item.prefix }}The machine runs no bare pods (pods without a controller): kubespray would delete them permanently", zh: "{{ item.prefix }}该节点上没有裸 Pod（不受控制器管理）：kubespray 会将其永久删除"}
    on: workstation
    call: kubespray_assert_no_bare_pods {{ item.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: machines
    when: is_node
    note: {en: "{{ item.prefix }}No local PersistentVolume is bound to the node", zh: "{{ item.prefix }}没有绑定到该节点的卷"}
    on: workstation
    call: node_assert_no_volumes {{ item.name }}{% if recovered_later %} {{ recovered_later | names }}{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: machines
    when: "!has_failed"
    note: {en: "The machine runs no containers outside Kubernetes and no nginx service: the reset would delete them", zh: "该机器上没有 Kubernetes 以外的容器，也没有 nginx 服务：reset 会将其删除"}
    on: "{{ item.name }}"
    call: kubespray_assert_can_reset
    inAdvance: always
    timeoutSeconds: 60
run:
  - {when: self_reliant, include: playbooks/use-own-api-server}
  - when: is_node
    note: {en: "Record which pods are Pending before the first removal", zh: "记录首次移除之前处于 Pending 状态的 Pod"}
    on: workstation
    call: kubespray_save_pending_pods
    timeoutSeconds: 60
  - each: with_labels
    note: {en: "{{ item.prefix }}Save its labels and taints (annotations are not saved: write down those that you need)", zh: "{{ item.prefix }}保存其标签与污点（不含注解：需要的注解请自行记录）"}
    on: workstation
    call: kubespray_save_labels {{ item.name }}
    timeoutSeconds: 60
  - {when: wave, include: node/cordon}
  - {when: drains_before_operation, include: node/drain}
  - {when: drains_in_operation, include: node/evict-replicas}
  - when: is_member
    note: {en: "Take a snapshot of etcd before the change", zh: "变更前创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
    retryEverySeconds: 10
  - when: heir
    note: {en: "If it is the etcd leader, move the leader to a remaining member", zh: "若它是 etcd 的 leader，则将 leader 移交给保留的成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_move_leader {{ here.name }} {{ etcd.others | names }} {{ heir }}
    timeoutSeconds: 240
  - note: {en: "Run the operation that removes {{ 'them' if wave else 'it' }}, and wait until it finishes", zh: "执行移除操作，并等待其完成"}
    on: workstation
    call: |-
      {{ runner }}_operate {{ operation.name }} {{ 7200 if is_control_plane or is_member else 5400 }} {{ operation.files | join(' ') }}
    timeout: "{% if is_control_plane or is_member %}7320{% else %}5520{% endif %}"
  - when: operation.changes_inventory_after
    note: {en: "Remove {{ unlisted | join(', ') }} from the inventory", zh: "将 {{ unlisted | join('、') }} 从主机清单中移除"}
    on: workstation
    call: "{{ runner }}_apply_inventory"
    timeoutSeconds: 120
verify:
  - when: is_node
    note: {en: "The Node object is gone and does not come back", zh: "节点已删除且不再出现"}
    on: workstation
    call: "{{ 'node_assert_stays_absent' if has_failed else 'node_assert_gone' }} {{ here.name }}"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: is_member
    note: {en: "The machine is not an etcd member any more", zh: "它已不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_not_member {{ here.name }} {{ after | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: is_member
    note: {en: "The other etcd members are healthy voters and accept writes", zh: "其余 etcd 成员均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ after | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: "!has_failed"
    note: {en: "No component of the cluster runs on it any more", zh: "该机器上不再运行集群组件"}
    on: "{{ here.name }}"
    call: kubespray_assert_stopped {% if is_control_plane %}{{ api.port }} {% endif %}{% if is_member %}{{ etcd.client_port }} {{ etcd.peer_port }} {% endif %}10250
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: is_control_plane
    note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - when: is_control_plane
    note: {en: "The endpoints of the `kubernetes` Service do not include this machine", zh: "`kubernetes` Service 的 Endpoints 中不再包含该机器"}
    on: workstation
    call: api_assert_endpoint {{ here.address }} absent
    timeoutSeconds: 180
    retryEverySeconds: 5
noWayBack:
  en: "{% if is_member %}The identity and the data of a removed etcd member cannot be used again. {% endif %}{% if comes_back %}{{ here.name }} joins again in the next steps, as a new machine.{% else %}To bring {{ here.name }} back, add it as a new machine: compile a plan whose target lists it.{% endif %}"
  zh: "{% if is_member %}被移除的 etcd 成员，其身份与数据不可再用。{% endif %}{% if comes_back %}{{ here.name }} 会通过后续步骤作为新机器重新加入。{% else %}若要恢复 {{ here.name }}，需作为新机器加入：请用包含它的 target 重新生成计划。{% endif %}"
trouble:
  - symptom: {en: "The operation failed", zh: "操作失败"}
    action: {en: "Read its log from the first `fatal:` on and fix the cause.{% if drains %} If a PodDisruptionBudget blocks the drain, the drain fails after three attempts of six minutes each: solve this for the pod that the log names.{% endif %} Then run this step again from its preconditions.{% if is_member and looks_for_gone_member and (is_node or not has_failed) %} kubespray v2.27 to v2.30 fails when it looks for an etcd member that has already been removed. If `etcdctl member list` no longer lists {{ here.name }} and the rest is not done yet, finish by hand{% if is_node and not has_failed %} (not earlier: `kubeadm reset` deletes the data of a member that still votes){% endif %}: {% if is_node %}{% if not has_failed %}on {{ here.name }}, run `kubeadm reset -f` and `systemctl disable --now kubelet{% if installation.etcd_is_host %} etcd{% endif %}`; then {% endif %}run `kubectl delete node {{ here.name }}`{% else %}on {{ here.name }}, run `systemctl disable --now etcd`, then `rm -rf {{ etcd.data_dir }} /etc/etcd.env`{% endif %}. Then run the verification of this step.{% endif %}", zh: "从第一处 `fatal:` 开始查看日志并修复原因。{% if drains %}若排空受 PodDisruptionBudget 阻挡，会在尝试三次（每次六分钟）后失败：请针对日志中的 Pod 处理。{% endif %}随后从前置检查开始重新执行本步骤。{% if is_member and looks_for_gone_member and (is_node or not has_failed) %}kubespray v2.27 至 v2.30 在查找已移除的 etcd 成员时会失败。若 `etcdctl member list` 中已没有 {{ here.name }} 而其余工作尚未完成，请手动完成{% if is_node and not has_failed %}（在此之前不可执行：`kubeadm reset` 会删除仍在投票的成员的数据）{% endif %}：{% if is_node %}{% if not has_failed %}在 {{ here.name }} 上执行 `kubeadm reset -f` 与 `systemctl disable --now kubelet{% if installation.etcd_is_host %} etcd{% endif %}`，再{% endif %}执行 `kubectl delete node {{ here.name }}`{% else %}在 {{ here.name }} 上执行 `systemctl disable --now etcd`，再执行 `rm -rf {{ etcd.data_dir }} /etc/etcd.env`{% endif %}。然后执行本步骤的验证。{% endif %}"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "The operation continues without {% if kubean is defined %}the workstation{% else %}the terminal{% endif %}. Run this step again: it waits for the operation that is running and does not start another one.", zh: "操作不依赖{% if kubean is defined %}操作机{% else %}终端{% endif %}，会继续执行。重新执行本步骤即可：它会等待正在执行的操作，不会重复发起。"}
  - when: is_node
    symptom: {en: "The operation succeeded, but the node still exists", zh: "操作成功，但节点仍然存在"}
    action: {en: "The operation is left over from an earlier run, or its inventory did not list the machine. {% if kubean is defined %}Compare the operation's inventory with that of the plan, delete the operation by its name,{% else %}Read its log, move its directory ~/replank-backups/{{ migration }}/kubespray/{{ operation.name }} away,{% endif %} and run this step again.", zh: "该操作可能是以前留下的，或其主机清单中没有这台机器。{% if kubean is defined %}请核对该操作的主机清单与计划是否一致，按名称删除该操作后{% else %}请查看其日志，移走其目录 ~/replank-backups/{{ migration }}/kubespray/{{ operation.name }} 后{% endif %}重新执行本步骤。"}
  - when: is_node
    symptom: {en: "Volumes are bound to the node (`expected no local PersistentVolume`), or a bare pod runs on it (`expected no pods without a controller`)", zh: "有卷绑定在该节点上（`expected no local PersistentVolume`），或该节点上有裸 Pod（`expected no pods without a controller`）"}
    action: {en: "{% if has_failed %}The data is on a machine that does not respond. Restore it elsewhere from its own backup. If the data is not needed any more, delete its PVC and PV and run this step again.{% else %}A drain does not move them. Move the data with the application's own tools, or delete the pod yourself if it is not needed any more, and run this step again.{% endif %}", zh: "{% if has_failed %}数据位于无响应的机器上。请从其自身的备份恢复到别处；若数据已不再需要，删除对应的 PVC 与 PV 后重新执行本步骤。{% else %}排空节点不会迁移它们。请用应用自身的工具迁移数据，或在确认 Pod 不再需要后自行删除，再重新执行本步骤。{% endif %}"}
  - when: "!has_failed"
    symptom: {en: "Containers outside Kubernetes, or an nginx service, run on {{ here.name }}", zh: "{{ here.name }} 上运行着 Kubernetes 以外的容器，或 nginx 服务"}
    action: {en: "Nothing has been deleted. The reset deletes all Docker containers with their volumes, /var/lib/docker and /etc/nginx, no matter what they belong to. Move them to another machine, or remove them yourself if they are not needed any more, and run this step again.", zh: "尚未删除任何内容。reset 会删除 Docker 的所有容器及其卷、/var/lib/docker 与 /etc/nginx，不论属于谁。请先将其迁移到其他机器，或在确认不再需要后自行删除，再重新执行本步骤。"}
  - when: leaves_static_pods
    symptom: {en: "A process still listens on port {{ etcd.client_port }} or {{ api.port }} there", zh: "该机器上仍有进程监听端口 {{ etcd.client_port }} 或 {{ api.port }}"}
    action: {en: "Some releases of kubespray from v2.21 to v2.26 leave static pods running and remove the container runtime. These pods must not be used any more: end their processes on that machine (`pkill -x kube-apiserver`; likewise the others that `ss -ltnp` shows), then run the verification again.", zh: "kubespray v2.21 至 v2.26 中的部分版本会遗留正在运行的静态 Pod，同时移除容器运行时。这些 Pod 不可再被使用：请在该机器上结束其进程（`pkill -x kube-apiserver`；`ss -ltnp` 显示的其他进程同理），再重新执行验证。"}
  - when: is_only_member
    symptom: {en: "A process still listens on port {{ etcd.client_port }} there", zh: "该机器上仍有进程监听端口 {{ etcd.client_port }}"}
    action: {en: "etcd still runs there, but is no longer a member. Stop it on {{ here.name }} with `systemctl disable --now etcd`, then run the verification again.", zh: "etcd 仍在该机器上运行，但已不是成员。请在 {{ here.name }} 上执行 `systemctl disable --now etcd` 停止它，再重新执行验证。"}
pause: {en: "{% if comes_back and is_member %}Yes, for a short time: etcd has only {{ after.count }} members meanwhile. Pause only for as long as you accept that risk.{% else %}Yes, after the verification.{% endif %}", zh: "{% if comes_back and is_member %}可以短暂暂停：期间 etcd 只有 {{ after.count }} 个成员，时间以你们能接受这一风险为限。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if comes_back and is_member %}degraded{% endif %}"
unlike:
  en: "{% if is_member %}Removing an etcd member without checking that the others are healthy. If another member is down, etcd may lose quorum.{% else %}Removing the next machine before this operation has finished. Pods then move to a node that is about to be removed as well.{% endif %}"
  zh: "{% if is_member %}未确认其余成员健康就移除 etcd 成员。若此时另有成员故障，etcd 可能失去多数。{% else %}本次操作尚未完成就移除下一台机器。Pod 会迁移到同样即将下线的节点上。{% endif %}"
