# Included after the drain of a node that leaves. Before it, the node may have the only pod of a Service with `externalTrafficPolicy: Local`.
run:
  - note: {en: "Exclude the node from load balancers, so that MetalLB moves its addresses", zh: "将该节点排除在负载均衡之外，使 MetalLB 迁移其地址"}
    on: workstation
    call: services_exclude_node {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
