# Checks that nothing depends on a control plane that leaves: no client, and not the address of the API itself.
preconditions:
  - when: joins_by_cluster_info
    note: {en: "cluster-info directs new nodes to {{ kubeadm.endpoint }}", zh: "集群让新节点连接 {{ kubeadm.endpoint }}"}
    on: workstation
    call: kubeadm_assert_cluster_info {{ kubeadm.endpoint }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: going
    note: {en: "Neither the workstation, kube-proxy nor a node reaches the API through a control plane that will be removed", zh: "操作机、kube-proxy 与各节点均不经由即将移除的控制平面访问 API"}
    on: workstation
    call: kubeadm_assert_no_clients {{ going | names }} {{ gone | names }}
    timeoutSeconds: 1800
  - each: behind_others
    note: {en: "The address of the API does not depend on {{ item.name }}", zh: "API 地址不依赖于 {{ item.name }}"}
    on: "{{ item.name }}"
    call: kubeadm_assert_endpoint_elsewhere {{ kubeadm.endpoint_address }}
    timeoutSeconds: 60
trouble:
  - when: going
    symptom: {en: "`expected … to use a lasting API address`", zh: "`expected … to use a lasting API address`（客户端使用即将移除的地址）"}
    action: {en: "Point that client at {{ kubeadm.endpoint }}, and restart it. To let the plan do that for all clients, write the endpoint as `target.controlPlaneEndpoint` under `kubeadm`; with an external etcd, write that control plane as `source.joinAddress` instead.", zh: "请将该客户端指向 {{ kubeadm.endpoint }} 并重启。若要由计划修改所有客户端，请在 `kubeadm` 下将该地址写入 `target.controlPlaneEndpoint`；使用外部 etcd 时，则将该控制平面节点写入 `source.joinAddress`。"}
  - when: joins_by_cluster_info
    symptom: {en: "`expected the server … in cluster-info`", zh: "`expected the server … in cluster-info`（地址不一致）"}
    action: {en: "New nodes would connect to the address in cluster-info. Correct it with `kubectl -n kube-public edit configmap cluster-info`.", zh: "新节点会被指向该地址。请用 `kubectl -n kube-public edit configmap cluster-info` 修正。"}
  - when: behind_others
    symptom: {en: "`expected the API address … to be independent of …`", zh: "`expected the API address … to be independent of …`（API 地址依赖该机器）"}
    action: {en: "According to the spec, the address is managed outside the cluster, but it would be lost when the control planes are removed. Describe keepalived as `cluster.virtualIp`, or the static pod of kube-vip as `kubeVip`, and compile again.", zh: "spec 将其视为由他人管理的地址，但它会随控制平面节点一起消失。请用 `cluster.virtualIp` 描述 keepalived，或用 `kubeVip` 描述 kube-vip 的静态 Pod，然后重新生成计划。"}
