# After the last client that the plan reconfigures itself.
risk:
  en: "The plan does not reconfigure other clients of {{ former }}: pipelines, monitoring, copies of admin.conf, or a network plugin that was given the address (Cilium's `k8sServiceHost`, Calico's `kubernetes-services-endpoint`). Change them before you continue. Later steps do not keep that address working, and the plan does not remove it."
  zh: "计划不知道 {{ former }} 的其他客户端：流水线、监控、admin.conf 的副本，或配置了该地址的网络插件（Cilium 的 `k8sServiceHost`、Calico 的 `kubernetes-services-endpoint`）。请先修改它们再继续。后续步骤不保证该地址仍然可用，计划也不会将其撤除。"
