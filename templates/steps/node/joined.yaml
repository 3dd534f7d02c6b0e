# Included by every step in which a node joins. A node can be Ready although no pod starts on it: its CNI plugins may be missing, or the network of an
# earlier cluster may be in the way.
run:
  - note: {en: "The node has registered, and is Ready", zh: "节点已注册并就绪"}
    on: workstation
    call: node_wait_ready {{ here.name }}
    timeoutSeconds: 300
    retryEverySeconds: 2
  - when: here.node.taints
    note: {en: "Set the taints from the spec", zh: "设置 spec 中的污点"}
    on: workstation
    call: node_set taint {{ here.name }} {{ here.node.taints | map('quoted') | join(' ') }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: here.node.labels
    note: {en: "Set the labels from the spec", zh: "设置 spec 中的标签"}
    on: workstation
    call: node_set label {{ here.name }} {{ here.node.labels | map('quoted') | join(' ') }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: here.node.annotations
    note: {en: "Set the annotations from the spec", zh: "设置 spec 中的注解"}
    on: workstation
    call: node_annotate {{ here.name }} {{ here.node.annotations | map('quoted') | join(' ') }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "A test pod starts on the node, and reaches a pod on another node; it is deleted again", zh: "测试 Pod 可在该节点上启动，并能访问其他节点上的 Pod；随后删除该 Pod"}
    on: workstation
    call: node_assert_pod_starts {{ here.name }}
    timeoutSeconds: 360
    retryEverySeconds: 60
  - note: {en: "The pods of its DaemonSets, and its static pods, are Ready", zh: "其 DaemonSet 的 Pod 与静态 Pod 均已就绪"}
    on: workstation
    call: node_wait_for_daemons {{ here.name }}
    timeoutSeconds: 660
trouble:
  - symptom: {en: "`expected a pod with the pod network to start`", zh: "`expected a pod with the pod network to start`（节点上无法启动使用 Pod 网络的 Pod）"}
    action: {en: "The lines above it are the events of the pod. `failed to find plugin`: the container runtime on {{ here.name }} looks for CNI plugins in another directory than the one that has them (`bin_dir` of containerd). `already has an IP address`: the machine still has the bridge of an earlier cluster, so reboot it. Otherwise read the log of the network plugin's pod on this node. Then run this step again.", zh: "该消息之前的几行是 Pod 的事件。`failed to find plugin`：{{ here.name }} 上的容器运行时在别的目录中查找 CNI 插件（containerd 的 `bin_dir`）。`already has an IP address`：机器上仍有旧集群的网桥，请重启机器。其他情况请查看该节点上网络插件 Pod 的日志。然后重新执行本步骤。"}
  - symptom: {en: "`problem: pod-network/…` or `problem: daemonset/…`", zh: "`problem: pod-network/…` 或 `problem: daemonset/…`"}
    action: {en: "{{ here.name }} has joined, and may already get pods: `kubectl cordon {{ here.name }}` prevents that until you uncordon it. Compare its firewall, kernel modules and packages with those of a running node, and run this step again.", zh: "{{ here.name }} 已加入集群，可能已开始接收 Pod：执行 `kubectl cordon {{ here.name }}` 可阻止调度，直至将其恢复。请对比它与运行中节点的防火墙、内核模块和软件包，然后重新执行本步骤。"}
