# Adds a k3s agent.
title: {en: "Add {{ here.name }} as a worker", zh: "将 {{ here.name }} 作为工作节点加入"}
why:
  en: "It joins through {{ join_url }}, an address that remains valid after the migration."
  zh: "它通过 {{ join_url }} 加入，该地址在迁移后仍然有效。"
preconditions:
  - note: {en: "The machine can reach the join address", zh: "可以连接该地址"}
    on: "{{ here.name }}"
    call: assert_reaches {{ join_address }} {{ join_port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - ship: config.yaml
  - ship: install.env
  - note: {en: "Install and start the agent in a clean environment", zh: "清空环境变量后安装并启动 agent"}
    on: "{{ here.name }}"
    call: k3s_start {{ service }} 180
    timeoutSeconds: 780
verify:
  - include: node/like-model
  - include: node/joined
  - {when: k3s.creates_tokens, include: node/revoke-token}
rollback:
  - note: {en: "Stop and uninstall the agent", zh: "停止并卸载 agent"}
    on: "{{ here.name }}"
    call: k3s_undo_start {{ service }}
    timeoutSeconds: 300
  - note: {en: "Delete the Node object", zh: "删除该节点"}
    on: workstation
    call: node_delete {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - {when: k3s.creates_tokens, include: node/revoke-token}
leaves:
  - "{{ k3s.agent_data_dir }}"
  - "/var/lib/kubelet"
  - "/etc/rancher/node"
  - "/usr/local/bin/kubectl"
  - "/usr/local/bin/crictl"
  - "/usr/local/bin/ctr"
trouble:
  - symptom: {en: "`Node password rejected, duplicate hostname`", zh: "`Node password rejected, duplicate hostname`"}
    action: {en: "The cluster still has the password of an earlier node with this name. Run the rollback, then run the step again: it deletes that password as long as no node of this name exists.", zh: "集群中仍保留着同名旧节点的密码。请先执行回滚，再重做本步骤：只要集群中没有同名节点，本步骤就会删除旧密码。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Joining agents through a server that is removed later: an agent that loses its state then has no server to connect to. Another mistake is to look for a kubeconfig on an agent, which never has one."
  zh: "让 agent 通过一台随后会被移除的 server 加入：agent 一旦丢失状态，就没有可连接的 server。另一个错误是在 agent 上查找 kubeconfig：agent 上从来没有这个文件。"
