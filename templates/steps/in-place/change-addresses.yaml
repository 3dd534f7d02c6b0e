# The only control plane, and any workers, get other addresses without leaving the cluster.
title:
  en: "{% if has_changed %}Configure the cluster for{% else %}Stop the control plane, and give {{ here.name }}{% endif %} the address {{ here.address }}{% if has_changed %} of {{ here.name }}{% endif %}"
  zh: "{% if has_changed %}按 {{ here.name }} 的地址 {{ here.address }} 配置集群{% else %}停止控制平面，并将 {{ here.name }} 的地址改为 {{ here.address }}{% endif %}"
why:
  en: "{{ here.name }} is the only control plane, so it cannot leave the cluster and join it again. {% if not has_changed %}The step stops it, and waits while you change the addresses of {{ count }} {{ 'machine' if count == 1 else 'machines' }}. It then{% else %}The step{% endif %} replaces the old addresses in the files of {{ 'k3s' if not has_configmaps else 'Kubernetes' }}, in /etc/hosts and in the kubeconfig of root, on every node, and gives {% if has_configmaps %}the certificates and {% endif %}the datastore the new one. No node is drained, and every Node object and local volume stays. The rollback is the same change in the other direction: it waits until you have given the machines their old addresses, and loses no write."
  zh: "{{ here.name }} 是唯一的控制平面，无法先离开集群再重新加入。{% if not has_changed %}本步骤先将其停止，并等待你修改 {{ count }} 台机器的地址；随后{% else %}本步骤{% endif %}在每个节点上替换 {{ 'k3s' if not has_configmaps else 'Kubernetes' }} 的文件、/etc/hosts 与 root 的 kubeconfig 中的旧地址，并为{% if has_configmaps %}证书与{% endif %}数据存储写入新地址。不排空任何节点，所有 Node 对象与本地卷均保留。回滚是反方向的同一变更：它等待你恢复各机器的旧地址，不会丢失任何写入。"
risk:
  en: "The API is unavailable until the control plane runs at {{ here.address }}. Pods keep running, but those on a machine with a new address are cut off from other nodes until the step has restarted the pod network. Pods in the host network of those machines are restarted. The plan does not change other kubeconfigs, or objects that contain an old address: the step lists those objects at its end."
  zh: "在控制平面于 {{ here.address }} 上运行之前，API 不可用。Pod 继续运行，但地址已变更的机器上的 Pod 在本步骤重启 Pod 网络之前无法与其他节点通信。这些机器上使用主机网络的 Pod 会被重启。计划不会修改其他 kubeconfig，也不会修改含有旧地址的对象：本步骤结束时会列出这些对象。"
run:
  - when: "!has_changed"
    note: {en: "Stop the control plane; other pods keep running", zh: "停止控制平面；其他 Pod 继续运行"}
    on: workstation
    call: readdress_stop {{ here.name }}
    timeoutSeconds: 300
  - when: "!has_changed"
    note: {en: "Change the addresses now; this command only waits for the result, for up to four hours", zh: "请你现在修改地址；本命令只等待结果，最长四小时"}
    on: workstation
    call: readdress_wait new
    timeoutSeconds: 14520
  - note: {en: "Back up the data and the files of the control plane, change the addresses in them, and start it", zh: "备份控制平面的数据与文件，修改其中的地址并启动"}
    on: workstation
    call: readdress_server new {{ here.name }}
    timeoutSeconds: 1800
  - when: "!has_configmaps"
    note: {en: "Write the new addresses into the Node objects and the hosts of CoreDNS; k3s restarts until its Node has them", zh: "将新地址写入 Node 对象与 CoreDNS 的主机列表；在其 Node 更新之前，k3s 会反复重启"}
    on: workstation
    call: readdress_node_objects new {{ here.name }}
    timeoutSeconds: 600
    retryEverySeconds: 1
  - when: has_workers
    note: {en: "Back up the files of each worker, change the addresses in them, and restart its kubelet", zh: "备份各工作节点的文件，修改其中的地址并重启 kubelet"}
    on: workstation
    call: readdress_workers new {{ here.name }}
    timeoutSeconds: 1800
  - note: {en: "Wait until the API is ready", zh: "等待 API 就绪"}
    on: workstation
    call: readdress_assert_api new {{ here.name }}
    timeoutSeconds: 600
    retryEverySeconds: 3
  - note: {en: "Change the address in the kubeconfig of the workstation", zh: "修改操作机 kubeconfig 中的地址"}
    on: workstation
    call: readdress_kubeconfig new
  - note: {en: "Wait until the nodes and the `kubernetes` Service have the new addresses", zh: "等待各节点与 `kubernetes` Service 使用新地址"}
    on: workstation
    call: readdress_assert_nodes new {{ here.name }}
    timeoutSeconds: 300
    retryEverySeconds: 3
  - when: has_configmaps
    note: {en: "Change the addresses in kubeadm-config, cluster-info and the ConfigMap of kube-proxy, and restart kube-proxy", zh: "修改 kubeadm-config、cluster-info 与 kube-proxy 的 ConfigMap 中的地址，并重启 kube-proxy"}
    on: workstation
    call: readdress_configmaps new {{ here.name }}
    timeoutSeconds: 2100
  - note: {en: "Restart the pods in the host network of the machines with a new address", zh: "重启地址已变更的机器上使用主机网络的 Pod"}
    on: workstation
    call: readdress_restart_pods new {{ here.name }}
    timeoutSeconds: 1800
verify:
  - note: {en: "The workstation and every kubelet reach the API", zh: "操作机与每个 kubelet 均可访问 API"}
    on: workstation
    call: readdress_assert_clients new {{ here.name }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "List the objects that still contain an old address", zh: "列出仍含有旧地址的对象"}
    on: workstation
    call: readdress_note_references
    timeoutSeconds: 600
    retryEverySeconds: 5
rollback:
  - note: {en: "Stop the control plane; other pods keep running", zh: "停止控制平面；其他 Pod 继续运行"}
    on: workstation
    call: readdress_stop {{ here.name }}
    timeoutSeconds: 300
  - note: {en: "Give the machines their old addresses now; this command only waits for the result, for up to four hours", zh: "请你现在恢复各机器的旧地址；本命令只等待结果，最长四小时"}
    on: workstation
    call: readdress_wait old
    timeoutSeconds: 14520
  - note: {en: "Write the old addresses into the files of the control plane, and start it", zh: "将旧地址写回控制平面的文件并启动"}
    on: workstation
    call: readdress_server old {{ here.name }}
    timeoutSeconds: 1800
  - when: "!has_configmaps"
    note: {en: "Write the old addresses into the Node objects and the hosts of CoreDNS; k3s restarts until its Node has them", zh: "将旧地址写入 Node 对象与 CoreDNS 的主机列表；在其 Node 更新之前，k3s 会反复重启"}
    on: workstation
    call: readdress_node_objects old {{ here.name }}
    timeoutSeconds: 600
    retryEverySeconds: 1
  - when: has_workers
    note: {en: "Write the old addresses into the files of each worker, and restart its kubelet", zh: "将旧地址写回各工作节点的文件并重启 kubelet"}
    on: workstation
    call: readdress_workers old {{ here.name }}
    timeoutSeconds: 1800
  - note: {en: "Wait until the nodes and the `kubernetes` Service have the old addresses", zh: "等待各节点与 `kubernetes` Service 恢复旧地址"}
    on: workstation
    call: readdress_assert_nodes old {{ here.name }}
    timeoutSeconds: 900
    retryEverySeconds: 3
  - note: {en: "Change the address in the kubeconfig of the workstation", zh: "修改操作机 kubeconfig 中的地址"}
    on: workstation
    call: readdress_kubeconfig old
  - when: has_configmaps
    note: {en: "Write the old addresses into the ConfigMaps, and restart kube-proxy", zh: "将旧地址写回各 ConfigMap，并重启 kube-proxy"}
    on: workstation
    call: readdress_configmaps old {{ here.name }}
    timeoutSeconds: 2100
  - note: {en: "Restart the pods in the host network of those machines", zh: "重启这些机器上使用主机网络的 Pod"}
    on: workstation
    call: readdress_restart_pods old {{ here.name }}
    timeoutSeconds: 1800
  - note: {en: "The workstation and every kubelet reach the API", zh: "操作机与每个 kubelet 均可访问 API"}
    on: workstation
    call: readdress_assert_clients old {{ here.name }}
    timeoutSeconds: 300
    retryEverySeconds: 5
leaves:
  - "/var/backups/replank/{{ migration }}"
disruptions: apiUnavailable
trouble:
  - symptom: {en: "The step was interrupted, or the workstation has lost its connection", zh: "步骤中途中断，或操作机连接断开"}
    action: {en: "Run this step again, or its rollback. Until then {{ 'the kubelet' if has_configmaps else 'k3s' }} may be disabled on {{ here.name }}, so that a reboot does not start the control plane with the wrong address.", zh: "重新执行本步骤，或执行其回滚。在此之前 {{ here.name }} 上的 {{ 'kubelet' if has_configmaps else 'k3s' }} 可能处于禁用状态，以免重启后控制平面以错误的地址启动。"}
  - symptom: {en: "`expected every kubelet to renew its Lease`, or `expected the API at … to list the nodes`", zh: "`expected every kubelet to renew its Lease` 或 `expected the API at … to list the nodes`"}
    action: {en: "That client reaches the API through a name or a load balancer that still leads to the old address. Correct DNS, /etc/hosts of the workstation, or the load balancer, and run this step again.", zh: "该客户端经由仍指向旧地址的域名或负载均衡访问 API。请修正 DNS、操作机的 /etc/hosts 或负载均衡，然后重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "{% if has_configmaps %}Running `kubeadm reset` and `kubeadm init` at the new address. That creates an empty cluster.{% else %}Deleting the directory `server/db` when k3s reports that it is not a member of the etcd cluster. That creates an empty cluster.{% endif %}"
  zh: "{% if has_configmaps %}在新地址上执行 `kubeadm reset` 与 `kubeadm init`。这会创建一个空集群。{% else %}在 k3s 报告自己不是 etcd 集群成员时删除 `server/db` 目录。这会创建一个空集群。{% endif %}"
