# Runs the installer on all machines of the inventory.
title: {en: "Configure every machine from the inventory", zh: 按主机清单配置所有机器}
why:
  en: "kubespray writes the current control planes and etcd members into the configuration of the workers' proxies, the API servers and the etcd members. Until then they use the previous list."
  zh: "kubespray 把当前的控制平面节点与 etcd 成员写入工作节点上的代理、API server 与 etcd 成员的配置。在此之前，它们使用的仍是旧列表。"
risk:
  en: "{% if installation.etcd_is_host %}kubespray restarts etcd if its configuration has changed. The API may not respond during the restart.{% else %}kubespray works on all machines at the same time here: the kubelets, schedulers and controller managers of all control planes, and the proxies of all workers, may restart together. The API may not respond during the restart; running pods are not affected.{% endif %}"
  zh: "{% if installation.etcd_is_host %}若 etcd 的配置有变化，kubespray 会重启 etcd，重启期间 API 可能短暂不响应。{% else %}kubespray 在此同时处理所有机器：各控制平面节点的 kubelet、scheduler、controller-manager 与各工作节点的代理可能一起重启。重启期间 API 可能短暂不响应；运行中的 Pod 不受影响。{% endif %}"
preconditions:
  - note: {en: "No other operation is running, and the inventory is unchanged since the plan wrote it", zh: "没有其他操作正在执行，主机清单自计划写入后未被改动"}
    on: workstation
    call: |-
      {{ runner }}_assert_idle {{ operation.name }}{% if operation.changes_inventory_before %} own{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "All etcd members are healthy voters", zh: "所有 etcd 成员均为投票成员且健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - when: operation.changes_inventory_before
    note: {en: "Apply the inventory of this step", zh: "应用本步骤的主机清单"}
    on: workstation
    call: "{{ runner }}_apply_inventory"
    timeoutSeconds: 120
  - {when: operation.cordons, include: playbooks/undo-cordon}
  - note: {en: "Run the operation, and wait until it finishes", zh: "执行操作，并等待其完成"}
    on: workstation
    call: |-
      {{ runner }}_operate {{ operation.name }} {{ 7200 + 60 * count_of_listed }} {{ operation.files | join(' ') }}
    timeout: "{{ 7320 + 60 * count_of_listed }}"
verify:
  - note: {en: "All nodes are Ready", zh: "所有节点就绪"}
    on: workstation
    call: kubespray_assert_nodes_ready
    timeoutSeconds: 300
    retryEverySeconds: 10
  - each: api_servers
    note: {en: "The API server at {{ item }} is available", zh: "{{ item }} 上的 API server 可用"}
    on: workstation
    call: api_assert_ready {{ item }}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - when: uses_only_members
    note: {en: "No API server uses an etcd endpoint that is not a member", zh: "没有 API server 仍在使用已不是成员的 etcd 地址"}
    on: workstation
    call: kubespray_assert_only_members_used {{ etcd.voters | names }}
    timeoutSeconds: 300
    retryEverySeconds: 10
  - note: {en: "All etcd members are healthy voters", zh: "所有 etcd 成员均为投票成员且健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}{% if etcd.failed.count %} {{ etcd.failed | names }}{% endif %}
    timeoutSeconds: 120
    retryEverySeconds: 5
noWayBack:
  en: "The machines are configured from the inventory as it is; there is nothing to undo. To apply a different inventory, run another operation."
  zh: "机器按当前的主机清单配置，没有可撤销的内容。若要应用另一份主机清单，需另外执行一次操作。"
trouble:
  - when: uses_only_members
    symptom: {en: "An API server still uses an etcd endpoint that is not a member (`expected only etcd members in --etcd-servers`)", zh: "某个 API server 仍在使用已不是成员的 etcd 地址（`expected only etcd members in --etcd-servers`）"}
    action: {en: "Some releases of kubespray do not update `--etcd-servers` on control planes that already run. Do as its docs/operations/nodes.md describes, on one control plane after the other: edit that line in /etc/kubernetes/manifests/kube-apiserver.yaml by hand so that it lists the members, and wait until its /readyz returns ok. Edit the ConfigMap kubeadm-config in kube-system in the same way. Then run the verification again.", zh: "kubespray 的部分版本不会更新已在运行的控制平面节点上的 `--etcd-servers`。请按其 docs/operations/nodes.md 所述逐台处理：手动编辑 /etc/kubernetes/manifests/kube-apiserver.yaml 中的该行，使其只列出现有成员，等该节点的 /readyz 返回 ok 后再处理下一台。kube-system 中的 ConfigMap kubeadm-config 也作同样修改。随后重新执行验证。"}
  - symptom: {en: "Names of other domains no longer resolve, or images cannot be pulled", zh: "其他域名无法解析，或无法拉取镜像"}
    action: {en: "kubespray has rewritten the configuration of DNS and containerd from its variables. The configuration from before the plan is in ~/replank-backups/{{ migration }}/{{ runner }} (`coredns.Corefile`, `nodelocaldns.Corefile`) and on each machine in /var/backups/replank/{{ migration }}/containerd.tar.gz. Restore what is missing, and add it to {% if kubean is defined %}`variables` in the spec{% else %}the variables of the inventory{% endif %}; otherwise the next operation removes it again.", zh: "kubespray 已按其变量重写 DNS 与 containerd 的配置。执行计划之前的配置保存在 ~/replank-backups/{{ migration }}/{{ runner }}（`coredns.Corefile`、`nodelocaldns.Corefile`）以及各机器的 /var/backups/replank/{{ migration }}/containerd.tar.gz。请恢复缺失的部分，并写入{% if kubean is defined %} spec 的 `variables`{% else %}主机清单的变量{% endif %}，否则下一次操作会再次将其移除。"}
  - symptom: {en: "The operation failed", zh: "操作失败"}
    action: {en: "Read its log from the first `fatal:` on and fix the cause. Then run this step again from its preconditions: a playbook can be repeated, and the step starts a new attempt{% if kubean is defined %} whose name has the next number (such as -02){% else %} with a log of its own{% endif %}.", zh: "从第一处 `fatal:` 开始查看日志并修复原因，再从前置检查开始重新执行本步骤：playbook 可重复执行，本步骤会{% if kubean is defined %}以新的名称（末尾编号递增，如 -02）{% endif %}重新发起操作。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "The operation continues without {% if kubean is defined %}the workstation{% else %}the terminal{% endif %}. Run this step again: it waits for the operation that is running and does not start another one.", zh: "操作不依赖{% if kubean is defined %}操作机{% else %}终端{% endif %}，会继续执行。重新执行本步骤即可：它会等待正在执行的操作，不会重复发起。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: apiInterrupted
unlike:
  en: "Changing the inventory without applying it to the remaining machines. The proxies on the workers then keep sending requests to a control plane that has been removed."
  zh: "只修改主机清单，却不应用到保留的机器。工作节点上的代理会继续把请求发往已移除的控制平面节点。"
