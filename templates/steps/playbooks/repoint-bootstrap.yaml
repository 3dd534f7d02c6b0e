# Points machines that join at a control plane that runs.
title: {en: "Point joining machines at {{ to.name }}", zh: "让新加入的机器连接 {{ to.name }}"}
why:
  en: "`kubeadm join` reads two ConfigMaps: `cluster-info` contains the address of the API, and `kubeadm-config` the control plane to use afterwards. Both may still name the control plane that has been removed; a machine that joins would then wait for an address that does not respond."
  zh: "`kubeadm join` 会读取两个 ConfigMap：`cluster-info` 说明 API 的地址，`kubeadm-config` 说明此后使用哪个控制平面节点。二者都可能仍指向已移除的节点，使新加入的机器一直等待无响应的地址。"
preconditions:
  - note: {en: "The API server of {{ to.name }} is available", zh: "{{ to.name }} 的 API server 可用"}
    on: workstation
    call: api_assert_ready https://{{ to.host }}:{{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "`cluster-info` contains the CA certificate of the cluster", zh: "`cluster-info` 中的 CA 证书与集群一致"}
    on: workstation
    call: bootstrap_assert_ca
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up both ConfigMaps, then change the address where it is that of another machine of this plan", zh: "先备份两个 ConfigMap，再修改其中的地址（仅当它属于本计划中的其他机器时才修改）"}
    on: workstation
    call: bootstrap_repoint {{ to.host }}:{{ api.port }}
    timeoutSeconds: 180
verify:
  - note: {en: "Neither ConfigMap points to another machine of this plan", zh: "二者都不再指向本计划中的其他机器"}
    on: workstation
    call: bootstrap_assert_repointed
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
  - symptom: {en: "The CA certificate differs (`expected the CA certificate of the cluster in cluster-info`)", zh: "CA 证书不一致（`expected the CA certificate of the cluster in cluster-info`）"}
    action: {en: "The CA was replaced, which this plan never does. Find out when and why before any machine joins.", zh: "有人更换了 CA，而本计划从不这样做。在任何机器加入之前，请先查明更换的时间与原因。"}
  - symptom: {en: "One of the ConfigMaps contains another address and was not changed (`… stays as it is`)", zh: "某个 ConfigMap 指向其他地址，未被修改（`… stays as it is`）"}
    action: {en: "The address belongs neither to {{ to.name }} nor to another machine of this plan: it is a load balancer or a name. That is correct as long as it points to a control plane that runs.", zh: "该地址既不属于 {{ to.name }}，也不属于本计划中的其他机器，而是负载均衡器或域名。只要它指向正在运行的控制平面节点即可。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Changing these addresses also where they point to a load balancer. Machines that join then depend on a single control plane."
  zh: "即使其中是负载均衡器的地址也照样修改。新加入的机器会因此依赖单个控制平面节点。"
