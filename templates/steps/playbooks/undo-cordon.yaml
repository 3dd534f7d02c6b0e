# Included before an operation that runs `upgrade-cluster.yml`, which leaves a node cordoned when it fails.
run:
  - note: {en: "Record which control planes are schedulable; after a failed attempt, uncordon them", zh: "记录哪些控制面节点可调度；若上次尝试失败，则恢复这些节点的调度"}
    on: workstation
    call: kubespray_undo_cordons {{ operation.name }} {{ operation.cordons | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
