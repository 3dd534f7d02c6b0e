# Follows every step with playbooks.
trouble:
  - symptom: {en: "The operation was killed (`found that it was killed`), or lost its ssh agent", zh: "操作被终止（`found that it was killed`），或失去了 ssh agent"}
    action: {en: "The playbooks run on the workstation. They end when it restarts, or at logout where logind has `KillUserProcesses=yes`. A forwarded ssh agent ends with your connection: use a key or an agent on the workstation. Run this step again from its preconditions.", zh: "playbook 在操作机上运行。操作机重启，或 logind 设置了 `KillUserProcesses=yes` 时注销，都会使其终止。转发的 ssh agent 会随连接一起断开：请使用操作机本地的密钥或 agent。随后从前置检查开始重新执行本步骤。"}
