# Included where resource versions have gone back. A watch from a later version gets no events (kubernetes/kubernetes#107457).
run:
  - when: has_agents
    note: {en: "Restart the agents; their pods keep running", zh: "重启各 agent；其 Pod 继续运行"}
    on: workstation
    call: k3s_restart_agents
    timeoutSeconds: 1800
  - note: {en: "Begin a rolling restart of the workloads of kube-system", zh: "开始滚动重启 kube-system 的工作负载"}
    on: workstation
    call: k3s_restart_system_workloads
    timeoutSeconds: 300
