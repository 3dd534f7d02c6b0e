# In place of the fence, for a failed node that responds to ssh and joins again with its installation.
title: {en: "Stop the node on {{ here.name }}, which has dropped out of the cluster", zh: "停止 {{ here.name }} 上已脱离集群的节点"}
why:
  en: "The node {{ here.name }} is not Ready, and its machine responds at {{ here.address }}. The next steps remove the node, and add the machine again without a reinstallation. Its pods must stop first: the cluster starts them on other nodes when the Node object is deleted."
  zh: "节点 {{ here.name }} 未就绪，但其机器在 {{ here.address }} 上有响应。后续步骤会移除该节点，再将该机器重新加入，无需重装。必须先停止其上的 Pod：Node 对象删除后，集群会在其他节点上启动它们。"
preconditions:
  - note: {en: "The node is not Ready, and this is its machine", zh: "该节点未就绪，且这正是它的机器"}
    on: workstation
    call: fence_assert_dropped_out {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "No PersistentVolume has its data on the machine, except those that are recreated later", zh: "该机器上没有 PersistentVolume 的数据（稍后重建的除外）"}
    on: workstation
    call: node_assert_no_volumes {{ here.name }} {{ recovered_later | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Note the ID of the machine, and create the backup directory of this run there", zh: "记录该机器的 ID，并在其上创建本次执行的备份目录"}
    on: workstation
    call: machine_adopt {{ here.name }}
    timeoutSeconds: 120
  - note: {en: "Archive the configuration of the machine on the workstation", zh: "将该机器的配置归档到操作机"}
    on: workstation
    call: configuration_save {{ here.name }} {{ role }}
    timeoutSeconds: 900
  - when: is_candidate
    note: {en: "Stop keepalived", zh: "停止 keepalived"}
    on: "{{ here.name }}"
    call: fence_stop_keepalived
    timeoutSeconds: 120
  - when: has_balancer
    note: {en: "Stop the load balancer", zh: "停止负载均衡"}
    on: "{{ here.name }}"
    call: balancer_retire check
    timeoutSeconds: 120
  - when: k3s_unit
    note: {en: "Stopping k3s affects no other service on the machine", zh: "停止 k3s 不影响该机器上的其他服务"}
    on: "{{ here.name }}"
    call: k3s_assert_killall_is_safe
    timeoutSeconds: 60
  - note: {en: "Stop the node and its pods; the data of etcd stays until the member is removed", zh: "停止该节点及其 Pod；etcd 数据保留到成员被移除之后"}
    on: "{{ here.name }}"
    call: "{{ 'k3s_stop ' ~ k3s_unit if k3s_unit else 'kubespray_stop_node' if has_installer else 'kubeadm_leave' }}"
    timeoutSeconds: 600
  - when: has_moved
    note: {en: "Leave a file by which the machine is recognized at its new address", zh: "留下一个文件，以便在新地址上识别该机器"}
    on: "{{ here.name }}"
    call: address_mark {{ here.address }}
verify:
  - note: {en: "No program of the cluster listens on the machine", zh: "该机器上没有集群的程序在监听"}
    on: "{{ here.name }}"
    call: assert_ports_free {{ ports | join(' ') }}
    timeoutSeconds: 60
    retryEverySeconds: 5
noWayBack:
  en: "The pods on {{ here.name }} are stopped, and the plan does not start the old node again. The next steps add the machine as a new node."
  zh: "{{ here.name }} 上的 Pod 会被停止，计划不会再启动原来的节点。后续步骤会将该机器作为新节点加入。"
trouble:
  - symptom: {en: "`expected an ssh connection to {{ here.name }}`", zh: "`expected an ssh connection to {{ here.name }}`（无法连接）"}
    action: {en: "Connect once by hand, so that ssh saves the host key for {{ here.address }}. If the machine is dead, take it out of `target`, or give it an `os` with which it is reinstalled.", zh: "请先手工连接一次，以便 ssh 为 {{ here.address }} 保存主机密钥。若该机器已损坏，请将其从 `target` 中移除，或为其指定用于重装的 `os`。"}
pause: {en: "Yes.", zh: "可以。"}
