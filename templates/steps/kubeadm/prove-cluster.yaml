# Where only workers change: compares the few control plane settings of the spec with the cluster.
why:
  en: "This plan changes only workers, and takes no backup. It checks neither the etcd members nor the load balancer: the figures in the review assume that they are as the spec lists them."
  zh: "本计划只变更工作节点，不做备份，也不检查 etcd 成员与负载均衡的内部配置：集群状态表以 spec 中所列为准。"
preconditions:
  - note: {en: "The control planes are those in the spec, and run {{ kubeadm.version }}", zh: "控制平面节点与 spec 一致，且运行 {{ kubeadm.version }}"}
    on: workstation
    call: kubeadm_assert_control_planes {{ servers | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "cluster-info directs new nodes to {{ kubeadm.endpoint }}", zh: "集群让新节点连接 {{ kubeadm.endpoint }}"}
    on: workstation
    call: kubeadm_assert_cluster_info {{ kubeadm.endpoint }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The cluster's configuration agrees with the spec on etcd and the directory of certificates", zh: "集群配置中的 etcd 类型与证书目录与 spec 一致"}
    on: workstation
    call: kubeadm_assert_layout {{ etcd_kind or '' }}
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "`expected the control planes as in the plan`", zh: "`expected the control planes as in the plan`（控制平面节点不一致）"}
    action: {en: "Correct `controlPlane` or `version` in the spec, and compile again. If the control planes run different releases, finish their upgrade first.", zh: "请修正 spec 中的 `controlPlane` 或 `version` 并重新生成计划。若各控制平面节点版本不一致，请先完成升级。"}
  - symptom: {en: "`expected the server … in cluster-info`", zh: "`expected the server … in cluster-info`（地址不一致）"}
    action: {en: "See which server /etc/kubernetes/kubelet.conf names on a worker. Write that as `controlPlaneEndpoint` and compile again; if cluster-info is out of date, correct it with `kubectl -n kube-public edit configmap cluster-info`.", zh: "查看某个工作节点上 /etc/kubernetes/kubelet.conf 中的 server，将其写入 `controlPlaneEndpoint` 并重新生成计划；若 cluster-info 已过时，请用 `kubectl -n kube-public edit configmap cluster-info` 修正。"}
  - symptom: {en: "`expected the certificatesDir …`, or `expected the etcd topology …`", zh: "`expected the certificatesDir …` 或 `expected the etcd topology …`"}
    action: {en: "For another directory, copy the cluster's own configuration into `clusterConfiguration`. List the members of an external etcd as `etcd` of `source` and `target`, and none of a stacked one. Then compile again.", zh: "证书目录不同时，请将集群自身的配置复制到 `clusterConfiguration`。外部 etcd 须在 `source` 与 `target` 的 `etcd` 中列出成员，堆叠式 etcd 则不要列出。然后重新生成计划。"}
