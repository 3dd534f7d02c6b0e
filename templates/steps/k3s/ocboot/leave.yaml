# Part of the removal of a running server: its keepalived pod is removed first, so that it is no candidate for the virtual IP any more.
run:
  - note: {en: "Remove the keepalived pod from {{ here.name }}, so that the virtual IP moves before its API server stops", zh: "先移除 {{ here.name }} 上 keepalived 的 Pod，使虚拟 IP 在其 API server 停止之前漂移"}
    on: "{{ here.name }}"
    call: ocboot_stop_keepalived {{ virtual_ip.manifest }}
    timeoutSeconds: 180
  - note: {en: "Exactly one of the other machines holds the virtual IP", zh: "其余机器中恰有一台持有虚拟 IP"}
    on: workstation
    call: vip_assert_holder {{ others | names }}
    timeoutSeconds: 120
    retryEverySeconds: 2
  - note: {en: "The API responds at the virtual IP", zh: "通过虚拟 IP 可访问 API"}
    on: workstation
    call: api_assert_ready {{ virtual_ip.url }}
    timeoutSeconds: 120
    retryEverySeconds: 2
trouble:
  - symptom: {en: "You cancel the step before its member is removed from etcd, and {{ here.name }} should be a candidate again", zh: "在从 etcd 中移除其成员之前撤销本步骤，且 {{ here.name }} 需重新成为候选节点"}
    action: {en: "On {{ here.name }}: `cp -p /var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.keepalived.yaml {{ virtual_ip.manifest }}`.", zh: "在 {{ here.name }} 上执行：`cp -p /var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.keepalived.yaml {{ virtual_ip.manifest }}`。"}
