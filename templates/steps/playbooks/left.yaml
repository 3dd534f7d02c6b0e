# A worker that the operation of its wave has removed.
title: {en: "Verify that {{ here.name }} has left the cluster", zh: "确认 {{ here.name }} 已移出集群"}
why:
  en: "The operation of `{{ operation_step }}` has removed {{ here.name }}. A kubelet that still runs would register its node again."
  zh: "`{{ operation_step }}` 的操作已移除 {{ here.name }}。仍在运行的 kubelet 会重新注册其节点。"
preconditions:
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
verify:
  - note: {en: "The Node object is gone and does not come back", zh: "节点已删除且不再出现"}
    on: workstation
    call: node_assert_gone {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "No component of the cluster runs on it any more", zh: "该机器上不再运行集群组件"}
    on: "{{ here.name }}"
    call: kubespray_assert_stopped 10250
    timeoutSeconds: 60
    retryEverySeconds: 5
noWayBack:
  en: "{{ here.name }} has been removed already, and this step changes nothing."
  zh: "{{ here.name }} 已被移除，本步骤不做任何变更。"
trouble:
  - symptom: {en: "The node still exists, or its kubelet still runs", zh: "节点仍然存在，或其 kubelet 仍在运行"}
    action: {en: "Read the lines of {{ here.name }} in the log of the operation. Run `systemctl disable --now kubelet` on that machine, then `kubectl delete node {{ here.name }}`, and run this step again.", zh: "请查看操作日志中与 {{ here.name }} 有关的行。在该机器上执行 `systemctl disable --now kubelet`，再执行 `kubectl delete node {{ here.name }}`，然后重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
