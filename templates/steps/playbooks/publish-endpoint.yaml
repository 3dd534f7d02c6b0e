# Writes a new endpoint into the two ConfigMaps from which machines join.
title: {en: "Point joining machines at {{ join_url }}", zh: "让新加入的机器连接 {{ join_url }}"}
why:
  en: "`kubeadm join` reads the address of the API from the ConfigMaps `cluster-info` and `kubeadm-config`. kubespray does not change them when `loadbalancer_apiserver` changes."
  zh: "`kubeadm join` 从 ConfigMap `cluster-info` 与 `kubeadm-config` 读取 API 地址。`loadbalancer_apiserver` 变更时，kubespray 不会修改二者。"
preconditions:
  - note: {en: "The API responds at {{ join_url }}, with a certificate for that address", zh: "API 在 {{ join_url }} 上有响应，且证书包含该地址"}
    on: "{{ server }}"
    call: api_assert_responds {{ join_url }} {{ kubeadm.certificates }}/ca.crt
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up both ConfigMaps, then change the address in them", zh: "先备份两个 ConfigMap，再修改其中的地址"}
    on: workstation
    call: bootstrap_publish {{ join_url }}
    timeoutSeconds: 180
verify:
  - note: {en: "Both ConfigMaps have the new address", zh: "两个 ConfigMap 均已是新地址"}
    on: workstation
    call: bootstrap_assert_published {{ join_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore both ConfigMaps", zh: "恢复原有内容"}
    on: workstation
    call: bootstrap_restore
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "The API does not respond at {{ join_url }}", zh: "API 在 {{ join_url }} 上无响应"}
    action: {en: "No client has been changed yet. The load balancer must pass TCP through to the control planes. The plan does not install kube-vip: deploy it with kubespray before the plan, while `loadbalancer_apiserver` has its old value.", zh: "尚未改动任何客户端。负载均衡必须把 TCP 连接透传到控制平面节点。计划不会安装 kube-vip：请在执行计划之前、`loadbalancer_apiserver` 仍为旧值时用 kubespray 部署它。"}
pause: {en: "Yes.", zh: "可以。"}
