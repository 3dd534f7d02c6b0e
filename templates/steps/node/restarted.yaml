# Included by every step that restarts the kubelet of a node that stays.
run:
  - note: {en: "The kubelet has reported since the restart, and the node is Ready", zh: "kubelet 重启后已上报状态，节点就绪"}
    on: workstation
    call: node_wait_reported {{ here.name }}
    timeoutSeconds: 360
    retryEverySeconds: 5
