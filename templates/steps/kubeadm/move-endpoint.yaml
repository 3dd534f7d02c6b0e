# The endpoint is the address of one control plane, and moves with the control planes. The commands are those of `kubeadm/publish`.
title: {en: "Make the address of {{ server.name }} the endpoint of the cluster", zh: "将 {{ server.name }} 的地址设为集群的 API 地址"}
why:
  en: "{% if is_first %}kubeadm lets no control plane join a cluster without a `controlPlaneEndpoint`. The address that all clients use today becomes that endpoint, so nothing changes for them.{% else %}The next steps point every node, kube-proxy and the workstation at {{ server.address }}.{% endif %}"
  zh: "{% if is_first %}集群没有 `controlPlaneEndpoint` 时，kubeadm 不允许控制平面加入。本步骤将所有客户端当前使用的地址设为该地址，客户端不受影响。{% else %}后续步骤会将所有节点、kube-proxy 和操作机指向 {{ server.address }}。{% endif %}"
risk:
  en: "Clients reach the API only at {{ server.name }}, {% if until %}until step `{{ until }}`{% else %}also after the plan{% endif %}: if that machine fails, they lose the API.{% if not is_first %} The plan does not reconfigure other clients: pipelines, monitoring, copies of admin.conf, or a network plugin that was given the address (Cilium's `k8sServiceHost`, Calico's `kubernetes-services-endpoint`). Point them at {{ join_url }} before the next control plane is removed.{% endif %}"
  zh: "{% if until %}在步骤 `{{ until }}` 之前{% else %}包括计划结束之后{% endif %}，客户端只能通过 {{ server.name }} 访问 API：该机器故障即无法访问。{% if not is_first %}计划不会修改其他客户端：流水线、监控、admin.conf 的副本，或配置了该地址的网络插件（Cilium 的 `k8sServiceHost`、Calico 的 `kubernetes-services-endpoint`）。请在移除下一个控制平面之前将它们指向 {{ join_url }}。{% endif %}"
