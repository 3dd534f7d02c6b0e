# Adds a machine with all its roles in one operation of kubespray.
title: {en: "Add {{ here.name }} to the cluster", zh: "将 {{ here.name }} 加入集群"}
why:
  en: "{{ here.name }} becomes {% if is_control_plane %}a control plane{% elif is_worker %}a worker{% endif %}{% if is_member %}{% if is_node %} and {% endif %}an etcd member{% endif %}. One operation does all of this. Whether it worked is checked in the cluster; the status of the operation is not enough.{% if is_control_plane or is_member %} The operation is limited to control planes and etcd members, and adds one machine at a time.{% endif %}"
  zh: "{{ here.name }} 将成为{% if is_control_plane %}控制平面节点{% elif is_worker %}工作节点{% endif %}{% if is_member %}{% if is_node %}与{% endif %} etcd 成员{% endif %}。全部由一次操作完成；是否完成以集群的实际状态为准，不以操作返回的状态为准。{% if is_control_plane or is_member %}操作仅限于控制平面节点与 etcd 成员，且每次只加入一台机器。{% endif %}"
risk:
  en: "{% if stops_etcd %}From the moment the new member is registered until it has started, etcd needs two members and has one: it accepts no writes, and the API does not respond. This normally takes some seconds. If the new member does not start, it lasts until you act: see below.{% elif is_voter_at_once %}From the moment the new member is registered until it has started, it counts for etcd's quorum but cannot vote.{% elif is_member %}The new member copies the data of etcd as a learner first. It counts for quorum only after it has caught up.{% endif %}"
  zh: "{% if stops_etcd %}新成员注册之后、启动完成之前，etcd 需要两个成员而只有一个：无法写入，API 也不响应。通常持续数秒；若新成员未能启动，则会一直持续，须人工处理，方法见下文。{% elif is_voter_at_once %}新成员注册之后、启动完成之前，已计入 etcd 的法定人数（quorum），但还不能投票。{% elif is_member %}新成员先以 learner 身份复制 etcd 的数据，追上之后才计入法定人数（quorum）。{% endif %}"
preconditions:
  - note: {en: "No other operation is running, and the inventory is unchanged since the plan wrote it", zh: "没有其他操作正在执行，主机清单自计划写入后未被改动"}
    on: workstation
    call: |-
      {{ runner }}_assert_idle {{ operation.name }}{% if operation.changes_inventory_before %} own{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: machines
    note: {en: "{{ item.prefix }}The machine is not yet registered in the cluster or in etcd", zh: "{{ item.prefix }}该机器尚未在集群与 etcd 中注册"}
    on: workstation
    call: kubespray_assert_unregistered {{ operation.name }} {{ item.name }} {{ etcd.witness.name }} {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "All other etcd members are healthy voters", zh: "其余 etcd 成员均为投票成员且健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }} {{ ([here] + etcd.failed.list) | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: machines
    note: {en: "The machine responds, has the address from the spec, and has Python", zh: "它可以响应，正是计划中的机器，且装有 Python"}
    on: "{{ item.name }}"
    call: kubespray_assert_python
    timeoutSeconds: 60
run:
  - when: is_member
    note: {en: "Take a snapshot of etcd before the change", zh: "变更前创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
    retryEverySeconds: 10
  - each: machines
    note: {en: "{{ item.prefix }}Remove the leftovers of a failed join: because of them, kubespray would treat the machine as joined", zh: "{{ item.prefix }}清除上一次未成功的加入在该机器上的残留：否则 kubespray 会误认为它已加入"}
    on: workstation
    call: |-
      {% if is_stacked %}kubespray_clear_failed_stacked_join{% else %}kubespray_clear_failed_join{% endif %} {{ operation.name }} {{ item.name }} {% if is_control_plane %}{{ own_url }}{% elif is_stacked %}''{% endif %}{% if is_stacked %} {{ etcd.witness.name }} {{ etcd.voters | names }}{% endif %}
    timeoutSeconds: 600
  - when: is_member
    note: {en: "Remove the etcd member of a failed join, if it has never started or has lost its data", zh: "从 etcd 中移除上一次未成功的加入留下的成员（已注册但未启动，或数据已丢失）"}
    on: workstation
    call: kubespray_clear_failed_member {{ operation.name }} {{ here.name }} {{ etcd.witness.name }} {{ etcd.voters | names }}
    timeoutSeconds: 180
  - when: operation.changes_inventory_before
    note: {en: "Add the machine{{ 's' if machines | length > 1 }} to the inventory", zh: "将该机器写入主机清单"}
    on: workstation
    call: "{{ runner }}_apply_inventory"
    timeoutSeconds: 120
  - {when: operation.cordons, include: playbooks/undo-cordon}
  - note: {en: "Run the operation that adds {{ 'them' if machines | length > 1 else 'it' }}, and wait until it finishes", zh: "执行加入操作，并等待其完成"}
    on: workstation
    call: |-
      {{ runner }}_operate {{ operation.name }} {{ 7200 if is_control_plane or is_member else 5400 }} {{ operation.files | join(' ') }}
    timeout: "{% if is_control_plane or is_member %}7320{% else %}5520{% endif %}"
  - each: with_labels
    note: {en: "{{ item.prefix }}Restore its labels and taints (annotations are not restored: set those yourself)", zh: "{{ item.prefix }}恢复原有的标签与污点（注解不会恢复，请自行设置）"}
    on: workstation
    call: kubespray_restore_labels {{ item.name }}
    timeoutSeconds: 300
  - {when: self_reliant, include: playbooks/use-own-api-server}
verify:
  - {when: is_node, include: playbooks/node-ready}
  - {when: is_node, include: node/joined}
  - when: is_member
    note: {en: "All etcd members, including the new one, are healthy voters and accept writes", zh: "包括新成员在内，所有 etcd 成员均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ after | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - when: is_member
    note: {en: "The data of its etcd member is on disk, so the member can restart", zh: "其 etcd 成员的数据在磁盘上，重启后仍可运行"}
    on: "{{ here.name }}"
    call: kubespray_assert_member_data
    timeoutSeconds: 60
  - when: is_control_plane
    note: {en: "Its own API server is available", zh: "该机器自身的 API server 可用"}
    on: workstation
    call: api_assert_ready {{ own_url }}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - when: is_service
    note: {en: "Every API server is configured with all etcd members", zh: "每个 API server 都配置了全部 etcd 成员"}
    on: workstation
    call: kubespray_assert_all_members_used {{ after | names }}
    timeoutSeconds: 300
    retryEverySeconds: 10
  - when: is_member
    note: {en: "Every API server reaches etcd", zh: "每个 API server 都可访问 etcd"}
    on: workstation
    call: kubespray_assert_etcd_reached {{ api_servers | join(' ') }}{% if is_control_plane %} {{ own_url }}{% endif %}
    timeoutSeconds: 300
    retryEverySeconds: 10
noWayBack:
  en: "To undo this step, remove {{ here.name }} again, in an operation of its own: compile a plan whose target does not list it. Nothing else has to be undone first, and the cluster can be used as usual meanwhile."
  zh: "没有可直接执行的回滚命令；若要撤销，需另外执行一次操作，再次移除 {{ here.name }}：请用不含 {{ here.name }} 的 target 重新生成计划。在此之前没有其他内容需要撤销，集群可照常使用。"
trouble:
  - when: stops_etcd
    symptom: {en: "The API does not respond for more than five minutes, and etcd on {{ here.name }} does not start", zh: "API 超过五分钟不响应，且 {{ here.name }} 上的 etcd 未能启动"}
    action: {en: "etcd on {{ etcd.witness.name }} has all data and waits for a second member. Make it a single-member cluster again. On {{ here.name }}, as root: {% if installation.etcd_is_host %}`systemctl disable --now etcd`{% else %}delete /etc/kubernetes/manifests/etcd.yaml{% endif %} and delete {{ etcd.data_dir }}/member. On {{ etcd.witness.name }}, as root: {% if installation.etcd_is_host %}add the line `ETCD_FORCE_NEW_CLUSTER=true` to /etc/etcd.env and run `systemctl restart etcd`{% else %}add `- --force-new-cluster` to the command in /etc/kubernetes/manifests/etcd.yaml{% endif %}. As soon as the API responds, remove that line again: at a later start it would remove all other members from the cluster. Then find the cause in the log of etcd on {{ here.name }}, fix it, and run this step again from its preconditions.", zh: "{{ etcd.witness.name }} 上的 etcd 拥有全部数据，正在等待第二个成员。请让它重新成为单成员集群。在 {{ here.name }} 上以 root 身份{% if installation.etcd_is_host %}执行 `systemctl disable --now etcd`{% else %}删除 /etc/kubernetes/manifests/etcd.yaml{% endif %}，并删除 {{ etcd.data_dir }}/member。在 {{ etcd.witness.name }} 上以 root 身份{% if installation.etcd_is_host %}向 /etc/etcd.env 添加一行 `ETCD_FORCE_NEW_CLUSTER=true` 并执行 `systemctl restart etcd`{% else %}向 /etc/kubernetes/manifests/etcd.yaml 的启动命令添加 `- --force-new-cluster`{% endif %}。API 恢复响应后立即删除该行：否则以后启动时会移除所有其他成员。随后查看 {{ here.name }} 上 etcd 的日志并修复原因，再从前置检查开始重新执行本步骤。"}
  - symptom: {en: "The operation failed", zh: "操作失败"}
    action: {en: "Read its log from the first `fatal:` on and fix the cause. Then run this step again from its preconditions: it removes the leftovers of the failed join, because of which kubespray would treat the machine as joined, and starts a new attempt{% if kubean is defined %} whose name has the next number (such as -02){% else %} with a log of its own{% endif %}.", zh: "从第一处 `fatal:` 开始查看日志并修复原因，再从前置检查开始重新执行本步骤：它会先清除未完成的加入留下的文件（否则 kubespray 会误认为机器已加入），再{% if kubean is defined %}以新的名称（末尾编号递增，如 -02）{% endif %}重新发起操作。"}
  - symptom: {en: "The operation succeeded, but the verification fails", zh: "操作成功，但验证失败"}
    action: {en: "An operation that succeeded is not repeated. {% if kubean is defined %}Delete it (`{{ kubean.management }} delete clusteroperations.kubean.io {{ operation.name }}`, or the name of the last attempt), wait until its Job `kubean-{{ operation.name }}-job` and its ConfigMaps are gone,{% else %}Move its directory ~/replank-backups/{{ migration }}/kubespray/{{ operation.name }} away,{% endif %} and run this step again. If the preconditions then find a node or an etcd member, remove it by hand: `kubectl delete node {{ here.name }}`, `etcdctl member remove` with its ID.", zh: "成功的操作不会重复执行。{% if kubean is defined %}请删除该操作（`{{ kubean.management }} delete clusteroperations.kubean.io {{ operation.name }}`，或最后一次尝试的名称），等其 Job `kubean-{{ operation.name }}-job` 与 ConfigMap 均已消失后，{% else %}请移走其目录 ~/replank-backups/{{ migration }}/kubespray/{{ operation.name }} 后，{% endif %}重新执行本步骤。若前置检查发现遗留的节点或 etcd 成员，请手动移除：`kubectl delete node {{ here.name }}`，`etcdctl member remove` 加其 ID。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "The operation continues without {% if kubean is defined %}the workstation{% else %}the terminal{% endif %}. Run this step again: it waits for the operation that is running and does not start another one.", zh: "操作不依赖{% if kubean is defined %}操作机{% else %}终端{% endif %}，会继续执行。重新执行本步骤即可：它会等待正在执行的操作，不会重复发起。"}
  - when: is_member
    symptom: {en: "etcd on {{ here.name }} does not start: `member count is unequal`", zh: "{{ here.name }} 上的 etcd 无法启动：`member count is unequal`"}
    action: {en: "The new member is registered and counts for quorum: do not touch any other member. Two members have the same name, which happens when `etcd_member_name` is set for machines. {% if kubean is defined %}Remove that variable,{% else %}Give the new machine an unused value of that variable in `host_vars`,{% endif %} remove the member that has not started by its ID, and run this step again.", zh: "新成员已注册并计入法定人数（quorum）：不要操作其他成员。原因是两个成员同名，通常是因为给机器设置了 `etcd_member_name`。{% if kubean is defined %}请删除该变量，{% else %}请在 `host_vars` 中为新机器设置未被使用的值，{% endif %}按 ID 移除未启动的成员，再重新执行本步骤。"}
  - when: is_member
    symptom: {en: "`expected the data of the etcd member`", zh: "提示 `expected the data of the etcd member`"}
    action: {en: "kubespray from June 2026 on, which the image of kubean v0.37.0 contains, runs `kubeadm reset` after a failed join. That deletes the data of a member that is running. The member responds until its next restart, so remove it now: on {{ etcd.witness.name }}, find its ID with `member list` and remove it with `member remove`; on {{ here.name }}, stop etcd and delete {{ etcd.data_dir }}/member. Then continue as for “The operation succeeded, but the verification fails”.", zh: "2026 年 6 月起的 kubespray（kubean v0.37.0 的镜像即包含它）在加入失败后会执行 `kubeadm reset`，从而删除正在运行的成员的数据。该成员在下次重启之前仍会响应，因此请立即移除：在 {{ etcd.witness.name }} 上用 `member list` 查出其 ID，并用 `member remove` 移除；在 {{ here.name }} 上停止 etcd 并删除 {{ etcd.data_dir }}/member。随后按“操作成功，但验证失败”处理。"}
  - when: is_control_plane
    symptom: {en: "`kubeadm join` waits for an address that does not respond", zh: "`kubeadm join` 一直等待无响应的地址"}
    action: {en: "`cluster-info` in kube-public or `kubeadm-config` in kube-system names a machine that has been removed. {% if bootstrap_step %}`{{ bootstrap_step }}` has repointed them: run its verification again.{% else %}Look at both: `kubectl -n kube-public get configmap cluster-info -o yaml` (`server`) and `kubectl -n kube-system get configmap kubeadm-config -o yaml` (`controlPlaneEndpoint`). If one of them contains an address that does not respond, replace it with `kubectl edit` by one that does, and run this step again.{% endif %}", zh: "kube-public 中的 `cluster-info` 或 kube-system 中的 `kubeadm-config` 仍指向已移除的机器。{% if bootstrap_step %}`{{ bootstrap_step }}` 已修正二者：请重新执行该步骤的验证。{% else %}请查看二者：`kubectl -n kube-public get configmap cluster-info -o yaml`（`server`）与 `kubectl -n kube-system get configmap kubeadm-config -o yaml`（`controlPlaneEndpoint`）。若其中的地址无响应，请用 `kubectl edit` 改为有响应的地址，再重新执行本步骤。{% endif %}"}
  - when: repo_lines
    symptom: {en: "Packages cannot be found", zh: "找不到软件包"}
    action: {en: "The machine installs its packages from {{ kubean.repository }}. With apt, the source list is written once and not changed afterwards: if /etc/apt/sources.list.d/extension.list on {{ here.name }} is wrong, delete it and run this step again.", zh: "该机器从 {{ kubean.repository }} 安装软件包。使用 apt 时，源列表只写入一次，之后不再改动：若 {{ here.name }} 上的 /etc/apt/sources.list.d/extension.list 内容有误，请将其删除后重新执行本步骤。"}
pause: {en: "Yes, after the verification. Not while the operation runs.", zh: "可以，但须在验证通过之后；操作执行期间不可暂停。"}
unlike:
  en: "{% if is_control_plane %}Leaving `kube_version` unset. The operation then takes the version {% if kubean is defined %}from the image{% else %}from kubespray{% endif %}, and `upgrade-cluster.yml` upgrades the cluster instead of only adding a machine.{% else %}Running the playbook without a limit to the new machine. kubespray then also changes machines that are in use.{% endif %}"
  zh: "{% if is_control_plane %}没有固定 `kube_version`。操作会采用{% if kubean is defined %}镜像中的版本{% else %} kubespray 的默认版本{% endif %}，`upgrade-cluster.yml` 不只是加入机器，还会真正升级集群。{% else %}执行 playbook 时没有限定到新机器。kubespray 会同时改动正在使用的机器。{% endif %}"
