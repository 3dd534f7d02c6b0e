# Updates kubeadm-config and cluster-info, from which machines join later, and the endpoints of monitoring.
title: {en: "Update kubeadm-config{% if monitoring %}, cluster-info and the monitoring endpoints{% else %} and cluster-info{% endif %}", zh: "更新 kubeadm-config{% if monitoring %}、cluster-info 与监控的 Endpoints{% else %} 与 cluster-info{% endif %}"}
why:
  en: "`kubeadm join` sets up machines from the ConfigMap `kubeadm-config`, and finds the API through `cluster-info`. Both still describe the cluster before the migration, and machines that join later would be set up for that cluster.{% if monitoring %} Monitoring finds the API servers through Endpoints objects, which are updated as well.{% endif %}"
  zh: "`kubeadm join` 依据 ConfigMap `kubeadm-config` 配置新机器，并通过 `cluster-info` 找到 API。二者描述的仍是迁移前的集群，今后加入的机器会按旧的内容配置。{% if monitoring %}监控系统通过 Endpoints 对象找到 API server，这些对象也一并更新。{% endif %}"
preconditions:
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API responds at {{ join_url }}, with a certificate for that address", zh: "可通过 {{ join_url }} 访问，且证书包含该地址"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ join_url }} {{ kubeadm.certificates }}/ca.crt
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the objects that this step changes", zh: "备份当前内容"}
    on: workstation
    call: objects_backup kube-system/configmap/kubeadm-config kube-public/configmap/cluster-info{% for each in monitoring %} {{ each.namespace }}/endpoints/{{ each.name }}{% endfor %}
    timeoutSeconds: 120
  - ship: kubeadm.yaml
  - note: {en: "Upload the configuration with the current addresses", zh: "上传包含当前地址的配置"}
    on: "{{ here.name }}"
    call: kubeadm_upload_configuration{{ ' ' ~ join_url if bypasses_endpoint }}
    timeoutSeconds: 120
  - when: cluster_status
    note: {en: "Update the list of control planes, which this release keeps in the same ConfigMap", zh: "更新控制平面节点列表（此版本将其保存在同一个 ConfigMap 中）"}
    on: workstation
    call: kubeadm_write_cluster_status
    timeoutSeconds: 60
  - note: {en: "Point cluster-info at the API endpoint", zh: "将 cluster-info 指向 API 地址"}
    on: workstation
    call: configmap_set_server kube-public cluster-info kubeconfig {{ join_url }}
    timeoutSeconds: 120
  - each: monitoring
    note: {en: "Point the Endpoints {{ item.namespace }}/{{ item.name }} at the current API servers", zh: "将 Endpoints {{ item.namespace }}/{{ item.name }} 指向当前的 API server"}
    on: workstation
    call: endpoints_set {{ item.namespace }} {{ item.name }} {{ item.addresses | quoted }} {{ item.ports | quoted }}
    timeoutSeconds: 60
verify:
  - note: {en: "cluster-info names the API endpoint", zh: "cluster-info 指向 API 地址"}
    on: workstation
    call: kubeadm_assert_cluster_info {{ join_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: lists_members
    note: {en: "kubeadm-config lists the etcd members of the target, and no others", zh: "kubeadm-config 中只列出 target 的 etcd 成员"}
    on: workstation
    call: kubeadm_assert_etcd_endpoints {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: monitoring
    note: {en: "The Endpoints {{ item.namespace }}/{{ item.name }} have the addresses of the current API servers", zh: "Endpoints {{ item.namespace }}/{{ item.name }} 包含当前 API server 的地址"}
    on: workstation
    call: endpoints_assert {{ item.namespace }} {{ item.name }} {{ servers | map(attribute='address') | join(' ') }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the objects from their backups", zh: "恢复原有内容"}
    on: workstation
    call: objects_restore kube-system/configmap/kubeadm-config kube-public/configmap/cluster-info{% for each in monitoring %} {{ each.namespace }}/endpoints/{{ each.name }}{% endfor %}
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
  - "{{ kubeadm.configuration }}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again.", zh: "重新执行本步骤即可。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Leaving `kubeadm-config` and `cluster-info` as they were. The next `kubeadm join` then fails, because it uses addresses that are gone."
  zh: "没有更新 `kubeadm-config` 与 `cluster-info`。下一次 `kubeadm join` 会因使用已失效的地址而失败。"
