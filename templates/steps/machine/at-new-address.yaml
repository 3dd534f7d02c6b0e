# Checks a machine that has just got its new address.
verify:
  - note: {en: "Neither /etc/hosts nor the flags of its kubelet have the old address", zh: "/etc/hosts 与 kubelet 的参数中均没有旧地址"}
    on: "{{ here.name }}"
    call: address_assert_forgotten {{ old_address }}
  - note: {en: "The machine reaches the API server of {{ api.machine.name }}", zh: "该机器可以访问 {{ api.machine.name }} 的 API server"}
    on: "{{ here.name }}"
    call: address_assert_reaches {{ api.machine.name }} {{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "`the old and the new network must reach each other`", zh: "`the old and the new network must reach each other`（新旧网络不通）"}
    action: {en: "The cluster spans both networks during the plan. Add routes without NAT between them, and open the firewalls. If that is not possible, this cluster cannot move while it runs: give {{ here.name }} its old address back, remove it from `target`, and add it again in the spec that `replank continue` prints.", zh: "计划执行期间集群跨越两个网络。请在两者之间添加不经 NAT 的路由并放通防火墙。若无法做到，该集群不能在运行中迁移：请恢复 {{ here.name }} 的旧地址，将其从 `target` 中移除，再在 `replank continue` 输出的 spec 中重新加入。"}
