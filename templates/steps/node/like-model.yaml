# Included before node/joined with k3s and kubeadm. A static pod may need the kubeconfig that the join writes.
run:
  - note: {en: "Copy the static pods of its model, if there are any", zh: "复制其参照机器上的静态 Pod（如有）"}
    on: workstation
    call: recipe_copy_pods {{ here.name }} {{ role }} {{ api.machine.name }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "A node that joins again gets its labels and taints back; a control plane is excluded from load balancers only if its model is", zh: "重新加入的节点恢复其标签与污点；控制平面节点是否排除在负载均衡之外与其参照机器一致"}
    on: workstation
    call: model_apply_metadata {{ here.name }} {{ role }} {{ api.machine.name }}
    timeoutSeconds: 180
    retryEverySeconds: 2
