# Starts the controller manager and the scheduler, when every node has reported.
title: {en: "Start the controller manager and the scheduler on {{ here.name }}", zh: "在 {{ here.name }} 上启动 controller-manager 与 scheduler"}
why:
  en: "Every node reports to the new API server, so that none is treated as lost. From here on there is a deadline again: a node that does not report for {{ systemd.grace }} becomes NotReady, and its pods are evicted {{ systemd.eviction }} later."
  zh: "所有节点都在向新的 API server 上报，不会有节点被误判失联。从此重新有时间限制：节点停止上报 {{ systemd.grace }} 后变为 NotReady，再过 {{ systemd.eviction }} 其 Pod 会被驱逐。"
preconditions:
  - note: {en: "Every node sends a new status report to the API server", zh: "所有节点此刻都在上报"}
    on: workstation
    call: binaries_wait_for_reports nodes {{ 'leases' if systemd.has_leases else 'status' }}
    timeoutSeconds: 600
run:
  - note: {en: "Start the controller manager and the scheduler, and enable them at boot", zh: "启动二者并设为开机启动"}
    on: "{{ here.name }}"
    call: units_start {{ systemd.controller }} {{ systemd.scheduler }}
    timeoutSeconds: 240
verify:
  - note: {en: "All nodes are Ready", zh: "所有节点均为 Ready"}
    on: workstation
    call: workstation_assert_nodes
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - on: "{{ here.name }}"
    call: units_stop {{ systemd.scheduler }} {{ systemd.controller }}
    timeoutSeconds: 240
trouble:
  - symptom: {en: "A node has not reported (`expected a new report from every node`)", zh: "某节点没有上报（`expected a new report from every node`）"}
    action: {en: "Do not start the controllers. Check the log of the kubelet on that node, and the API address in its settings. Then run this step again.", zh: "不要启动控制器。检查该节点 kubelet 的日志及其配置中的 API 地址，然后重新执行本步骤。"}
  - symptom: {en: "A node becomes NotReady after the start", zh: "启动后某节点变为 NotReady"}
    action: {en: "Its pods are evicted after {{ systemd.eviction }}. Run the rollback first: while the controllers are stopped, nothing is evicted. Then check the node.", zh: "再过 {{ systemd.eviction }} 其 Pod 就会被驱逐。请先执行回滚：控制器停止期间不会驱逐任何 Pod。然后检查该节点。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Starting the controllers as soon as `kubectl get nodes` shows every node as Ready. While the controllers are stopped, a node stays Ready however long it has been unreachable."
  zh: "看到 `kubectl get nodes` 中所有节点都是 Ready 就启动控制器。控制器停止期间，无论节点失联多久都会显示 Ready。"
