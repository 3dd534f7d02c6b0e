# After the last client that the plan gives a new endpoint itself.
risk:
  en: "The plan does not reconfigure other clients of {{ former }}, such as pipelines, monitoring and copies of admin.conf. The next operation gives Calico or Cilium the new address, if kubespray has installed them: restart their pods after it. Local proxies keep running on the workers, and no later step updates their upstreams."
  zh: "计划不会重新配置 {{ former }} 的其他客户端，例如流水线、监控与 admin.conf 的副本。若 Calico 或 Cilium 由 kubespray 安装，下一次操作会把新地址交给它们：请在该操作之后重启其 Pod。工作节点上的本地代理会继续运行，但后续步骤不再更新其上游。"
