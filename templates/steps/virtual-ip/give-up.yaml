# Stops the last candidates in the network that a virtual IP leaves.
title: {en: "Give up the old virtual IP {{ virtual_ip.address }}", zh: "停用旧的虚拟 IP {{ virtual_ip.address }}"}
why:
  en: "The nodes, kube-proxy and the workstation use the new virtual IP, {{ kubeadm.endpoint_address }}. keepalived stops on the last candidates in the old network."
  zh: "各节点、kube-proxy 与工作站均已使用新的虚拟 IP {{ kubeadm.endpoint_address }}。旧网络中最后的候选节点将停止 keepalived。"
risk:
  en: "After this step the API does not respond at {{ virtual_ip.address }}. Change every other client before it: pipelines, monitoring, copies of admin.conf, and a network plugin that was given the address.{% if kubeadm.endpoint_name %} Wait until the old DNS record of {{ kubeadm.endpoint_name }} has expired.{% endif %}"
  zh: "本步骤之后，API 不再通过 {{ virtual_ip.address }} 响应。请先修改其他所有客户端：流水线、监控、admin.conf 的副本，以及配置了该地址的网络插件。{% if kubeadm.endpoint_name %}请等待 {{ kubeadm.endpoint_name }} 的旧 DNS 记录过期。{% endif %}"
preconditions:
  - when: kubeadm.endpoint_name
    each: leaving
    note: {en: "{{ item.name }}: the host name of the API resolves to the new virtual IP", zh: "{{ item.name }}：API 的主机名解析到新的虚拟 IP"}
    on: "{{ item.name }}"
    call: assert_resolves {{ kubeadm.endpoint_name }} {{ kubeadm.endpoint_address }}
  - note: {en: "The API responds at the new endpoint", zh: "API 可通过新地址响应"}
    on: workstation
    call: api_assert_ready {{ kubeadm.endpoint }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - each: leaving
    note: {en: "{{ item.name }}: stop keepalived, unless the machine holds the address", zh: "{{ item.name }}：若未持有该地址，则停止 keepalived"}
    on: "{{ item.name }}"
    call: handover_stop_backup
    timeoutSeconds: 60
  - each: leaving
    note: {en: "{{ item.name }}: if the machine holds the address, close its connections and release the address", zh: "{{ item.name }}：若持有该地址，则关闭连接并释放地址"}
    on: "{{ item.name }}"
    call: handover_stop_holder{% if item.retires and balancer %} balancer_retire{{ ' check' if not balancer.is_proved }}{% endif %}
    timeoutSeconds: 120
verify:
  - note: {en: "No machine holds the old address", zh: "没有机器持有旧地址"}
    on: workstation
    call: vip_assert_released {{ leaving | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API responds at the new endpoint", zh: "API 可通过新地址响应"}
    on: workstation
    call: api_assert_ready {{ kubeadm.endpoint }}
    timeoutSeconds: 90
    retryEverySeconds: 5
  - each: leaving
    note: {en: "{{ item.name }}: keepalived does not start at boot", zh: "{{ item.name }}：keepalived 不再随开机启动"}
    on: "{{ item.name }}"
    call: handover_assert_done{{ ' retired' if item.retires and balancer }}
    timeoutSeconds: 180
    retryEverySeconds: 5
rollback:
  - each: leaving
    note: {en: "{{ item.name }}: make it a candidate again", zh: "{{ item.name }}：恢复为候选节点"}
    on: "{{ item.name }}"
    call: handover_restore_candidate{{ ' balancer_undo_retire' if balancer }}
leaves:
  - "{{ daemon.leaves(virtual_ip.daemon) }}"
  - "{{ daemon.leaves(service) }}"
trouble:
  - symptom: {en: "A client has lost the API", zh: "某个客户端无法访问 API"}
    action: {en: "Run the rollback: the old address responds again. Change that client, and run this step again.", zh: "执行回滚，旧地址即恢复响应。修改该客户端后重新执行本步骤。"}
pause: {en: "Yes. The rollback is possible until the next step removes the machine.", zh: "可以。在下一步移除该机器之前均可回滚。"}
