# Part of the first step, where the only control plane changes its address in place.
checks:
  - when: has_api
    note: {en: "The objects that contain an old address", zh: "含有旧地址的对象"}
    on: workstation
    call: readdress_note_references
    timeoutSeconds: 600
  - note: {en: "No certificate expires within 30 days", zh: "没有证书将在 30 天内过期"}
    on: "{{ server.name }}"
    call: check_certificates
preconditions:
  - note: {en: "The machines have their roles, and {{ server.name }} has the CA of the kubeconfig, all data of the cluster, and room for a copy", zh: "各机器角色正确；{{ server.name }} 具有 kubeconfig 中的 CA、集群的全部数据，且有空间存放副本"}
    on: workstation
    call: readdress_assert_possible {{ 'old' if has_api else 'new' }} {{ server.name }}
    timeoutSeconds: 1800
  - when: has_api
    note: {en: "No other machine has one of the new addresses", zh: "没有其他机器使用这些新地址"}
    on: workstation
    call: readdress_assert_free
    timeoutSeconds: 1800
