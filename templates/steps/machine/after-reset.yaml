# The end of a step that removes a running node.
run:
  - note: {en: "Delete any address of the cluster that kube-vip has left there", zh: "删除 kube-vip 遗留在该机器上的集群地址"}
    on: workstation
    call: services_release_addresses {{ reset | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
