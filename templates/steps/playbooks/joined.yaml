# A worker that the operation of its wave has added.
title: {en: "Verify that {{ here.name }} has joined the cluster", zh: "确认 {{ here.name }} 已加入集群"}
why:
  en: "The operation of `{{ operation_step }}` has added {{ here.name }}. Its status does not show whether the node can run pods."
  zh: "`{{ operation_step }}` 的操作已加入 {{ here.name }}。操作的状态不能说明该节点能否运行 Pod。"
preconditions:
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
verify:
  - {include: playbooks/node-ready}
  - {include: node/joined}
noWayBack:
  en: "{{ here.name }} has joined already. To remove it, compile a plan whose target does not list it."
  zh: "{{ here.name }} 已经加入。若要移除，请用不含它的 target 重新生成计划。"
trouble:
  - symptom: {en: "The node does not exist, or is not Ready", zh: "节点不存在或未就绪"}
    action: {en: "Read `journalctl -u kubelet` on {{ here.name }}, and its lines in the log of the operation. Fix the cause on that machine, and run this step again: it does not repeat the operation.", zh: "请查看 {{ here.name }} 上的 `journalctl -u kubelet`，以及操作日志中与它有关的行。在该机器上修复原因后重新执行本步骤：本步骤不会重复执行操作。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
