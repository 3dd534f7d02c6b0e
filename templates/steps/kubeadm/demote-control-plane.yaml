# Turns a control plane that stays into a worker.
title: {en: "Demote {{ here.name }} to worker", zh: "将 {{ here.name }} 降级为工作节点"}
why:
  en: "{% if not kubeadm.kube_vip %}The API endpoint no longer routes to {{ here.name }}. {% endif %}Its API server is stopped before any etcd member that it uses is removed. The node stays in the cluster, and its pods keep running. The keys of the cluster are deleted from the machine."
  zh: "{% if not kubeadm.kube_vip %}API 地址已不再指向 {{ here.name }}。{% endif %}它的 API server 会在其所用的任何 etcd 成员被移除之前停止。节点保留在集群中，其上的 Pod 继续运行。集群的密钥会从该机器上删除。"
preconditions:
  - note: {en: "The API is available without {{ here.name }}", zh: "没有该节点时 API 仍可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "keepalived does not run on it", zh: "其上未运行 keepalived"}
    on: "{{ here.name }}"
    call: keepalived_assert_stopped
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The machine reaches the API at its endpoint", zh: "它可通过 API 的统一入口访问集群"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ join_url }} {{ kubeadm.certificates }}/ca.crt
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up its configuration to the workstation; the machine itself must not keep the keys", zh: "将现有配置备份到操作机（该机器上不得留下集群密钥）"}
    on: workstation
    call: control_plane_backup_for_demotion {{ here.name }}
    timeoutSeconds: 120
  - note: {en: "Point its kubelet at the API endpoint", zh: "其 kubelet 改用 API 地址"}
    on: "{{ here.name }}"
    call: kubelet_set_server {{ join_url }}
    timeoutSeconds: 180
  - when: leads
    note: {en: "Stop its load balancer, to which the virtual IP never pointed", zh: "停止其负载均衡（虚拟 IP 从未指向该机器）"}
    on: "{{ here.name }}"
    call: balancer_retire{{ ' check' if not balancer.is_proved }}
    timeoutSeconds: 60
  - note: {en: "Delete the static pod manifests, then the keys of the cluster", zh: "删除静态 Pod 清单，再删除集群密钥"}
    on: "{{ here.name }}"
    call: control_plane_remove
    timeoutSeconds: 180
  - note: {en: "Remove the labels and taints of a control plane, and uncordon the node", zh: "删除控制平面节点的标签与污点，并恢复调度"}
    on: workstation
    call: control_plane_set_marks {{ here.name }}
    timeoutSeconds: 60
verify:
  - note: {en: "Nothing listens on the ports of a control plane any more", zh: "控制平面组件的端口上不再有进程监听"}
    on: "{{ here.name }}"
    call: assert_ports_free {{ api.port }}{% if has_balancer %} {{ balancer.port }}{% endif %} 10257 10259
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Its kubelet has reported through the endpoint, and the node is Ready", zh: "其 kubelet 已通过 API 地址上报，节点就绪"}
    on: workstation
    call: node_wait_reported {{ here.name }}
    timeoutSeconds: 360
    retryEverySeconds: 5
  - note: {en: "The endpoints of the `kubernetes` Service are exactly the running API servers", zh: "`kubernetes` Service 的 endpoints 恰好是正在运行的 API server"}
    on: workstation
    call: api_assert_endpoints {{ serving | join(' ') }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Every kubelet still renews its Lease", zh: "每个 kubelet 仍在续订其 Lease"}
    on: workstation
    call: node_assert_all_report
    timeoutSeconds: 180
    retryEverySeconds: 5
rollback:
  - when: leads
    note: {en: "Start its load balancer again", zh: "重新启动其负载均衡"}
    on: "{{ here.name }}"
    call: balancer_undo_retire
    timeoutSeconds: 60
  - note: {en: "Restore its files, restart the kubelet, and restore the labels and taints of the node", zh: "恢复其文件，重启 kubelet，并恢复节点的标签与污点"}
    on: workstation
    call: control_plane_undo_demotion {{ here.name }}
    timeoutSeconds: 900
leaves:
  - "{% if leads %}{{ daemon.leaves(balancer.daemon) }}{% endif %}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - when: has_balancer
    symptom: {en: "`expected port {{ balancer.port }} to be free`", zh: "`expected port {{ balancer.port }} to be free`（端口仍被占用）"}
    action: {en: "{{ balancer.name }} was started again after the virtual IP had moved. No traffic should reach this {{ balancer.name }}: {% if balancer.daemon.pod %}remove {{ balancer.daemon.pod.manifest }}{% else %}run `systemctl disable --now {{ balancer.service }}`{% endif %}, then run the verification again.", zh: "虚拟 IP 切换之后，{{ balancer.name }} 又被启动。该机器上不应再有流量：{% if balancer.daemon.pod %}删除 {{ balancer.daemon.pod.manifest }}{% else %}执行 `systemctl disable --now {{ balancer.service }}`{% endif %}，再重新执行验证。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again: what has been removed already is skipped.", zh: "重新执行本步骤即可：已移除的内容会跳过。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Removing the API server, but not the keys and the taint. The machine then still holds the keys of the whole cluster, and most pods cannot be scheduled on it."
  zh: "只移除 API server，却留下密钥与污点。该机器上仍有整个集群的密钥，而大多数 Pod 无法调度到该节点。"
