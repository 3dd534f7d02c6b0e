# Points the kubelet of a node that stays at the API endpoint.
title: {en: "Point the kubelet of {{ here.name }} at {{ join_url }}", zh: "将 {{ here.name }} 的 kubelet 指向 {{ join_url }}"}
why:
  en: "The kubelet of {{ here.name }} may use an address that will stop working.{% if own_url %} If it uses the API server of its own machine, it keeps that.{% endif %} The certificates of all API servers behind the new address cover that address by now. Running pods are not affected by the restart of the kubelet."
  zh: "{{ here.name }} 的 kubelet 可能在使用即将失效的地址。{% if own_url %}若它使用本机的 API server，则保持不变。{% endif %}新地址背后各 API server 的证书均已包含该地址。重启 kubelet 不影响运行中的 Pod。"
preconditions:
  - note: {en: "The machine reaches the API at the new address, and the certificate is trusted", zh: "它可通过新地址访问 API，且证书可信"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ join_url }} {{ kubeadm.certificates }}/ca.crt
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the kubelet's kubeconfigs, change the address in them, and restart the kubelet", zh: "先备份 kubelet 的各个 kubeconfig，再修改其中的地址并重启 kubelet"}
    on: "{{ here.name }}"
    call: kubelet_repoint {{ join_url }} {{ own_url or '' }}
    timeoutSeconds: 180
verify:
  - include: node/restarted
rollback:
  - note: {en: "Restore the kubelet's kubeconfigs, and restart the kubelet", zh: "恢复 kubelet 的 kubeconfig，并重启 kubelet"}
    on: "{{ here.name }}"
    call: kubelet_restore
    timeoutSeconds: 180
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The node becomes NotReady", zh: "节点变为 NotReady"}
    action: {en: "Run the rollback, then read `journalctl -u kubelet`. Usually a proxy variable is set in the kubelet's unit, and requests to the new address go through that proxy.", zh: "执行回滚后查看 `journalctl -u kubelet`：常见原因是 kubelet unit 中设置了代理变量，发往新地址的请求走了代理。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again: repeating the change does no harm.", zh: "重新执行即可：重复修改不会有影响。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Changing the address without restarting the kubelet, or before the certificates cover the new address. The kubelet keeps using the old address, or the node becomes NotReady."
  zh: "修改地址后没有重启 kubelet，或在证书尚未包含新地址时就修改。前者使 kubelet 继续使用旧地址，后者使节点变为 NotReady。"
