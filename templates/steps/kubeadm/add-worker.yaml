# Adds a worker.
title: {en: "Add {{ here.name }} as a worker", zh: "将 {{ here.name }} 作为工作节点加入"}
why:
  en: "It joins through {{ join_url }}{{ '' if kubeadm.endpoint_moves else ', an address that remains valid after the migration' }}, with a token that is valid for one hour."
  zh: "它通过 {{ join_url }} 加入{{ '' if kubeadm.endpoint_moves else '，该地址在迁移后仍然有效' }}；所用 token 一小时后失效。"
preconditions:
  - note: {en: "The machine reaches the API at the join address", zh: "它可通过该地址访问 API"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ join_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - ship: join.yaml
  - note: {en: "Join the cluster", zh: "加入集群"}
    on: workstation
    call: kubeadm_join {{ here.name }} {{ api.machine.name }}
    timeoutSeconds: 600
  - include: node/revoke-token
verify:
  - include: node/like-model
  - include: node/joined
  - note: {en: "The API server reaches its kubelet", zh: "API server 可访问其 kubelet"}
    on: workstation
    call: node_assert_kubelet_reached {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - note: {en: "Reset the machine", zh: "重置该机器"}
    on: "{{ here.name }}"
    call: kubeadm_undo_join
    timeoutSeconds: 300
  - note: {en: "Delete the Node object", zh: "从集群中删除该节点"}
    on: workstation
    call: node_delete {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - include: node/revoke-token
leaves:
  - "/etc/systemd/system/multi-user.target.wants/kubelet.service"
  - "/var/lib/kubelet"
  - "{{ kubeadm.certificates }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again from its preconditions. If `kubeadm join` itself was interrupted, run the rollback first.", zh: "从前置检查开始重新执行本步骤。若 `kubeadm join` 自身中途中断，请先执行回滚。"}
  - symptom: {en: "The node does not become Ready", zh: "节点未能就绪"}
    action: {en: "`kubectl describe node {{ here.name }}` shows the reason under Conditions, and lists the pods of the network plugin and kube-proxy. On {{ here.name }}, read `journalctl -u kubelet`. Fix the cause and run this step again: it does not join twice.", zh: "`kubectl describe node {{ here.name }}` 的 Conditions 会给出原因，并列出网络插件与 kube-proxy 的 Pod。请在 {{ here.name }} 上查看 `journalctl -u kubelet`。排除原因后重新执行本步骤：不会重复加入。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
