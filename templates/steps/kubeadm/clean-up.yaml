# Deletes what `kubeadm reset` leaves on a machine that has no role any more.
title: {en: "Clean up {{ here.name }}", zh: "清理 {{ here.name }}"}
why:
  en: "{% if comes_back %}{{ here.name }} joins again as a new machine, without its old keys and data.{% else %}{{ here.name }} has no role in the cluster any more. Leftovers could be started again by accident.{% endif %}"
  zh: "{% if comes_back %}{{ here.name }} 将作为新机器重新加入，不保留原有的密钥与数据。{% else %}{{ here.name }} 在集群中已没有任何角色。残留内容日后可能被误启动。{% endif %}"
preconditions:
  - note: {en: "The Node object is gone", zh: "集群中已没有该节点"}
    on: workstation
    call: node_assert_unknown {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - when: has_own_kubelet
    note: {en: "Stop the kubelet that ran etcd", zh: "停止运行 etcd 的 kubelet"}
    on: "{{ here.name }}"
    call: kubelet_stop_standalone {{ etcd.pod.directory }}
  - when: has_member_data
    note: {en: "Delete the data of its removed etcd member", zh: "删除其已被移除的 etcd 成员的数据"}
    on: "{{ here.name }}"
    call: etcd_delete_data
    timeoutSeconds: 120
  - note: {en: "Delete the keys and the configuration that the cluster left", zh: "删除集群留下的密钥与配置"}
    on: "{{ here.name }}"
    call: kubeadm_clean_up {{ files | join(' ') }}
    timeoutSeconds: 120
  - when: balancer
    note: {en: "Delete the configuration of {{ balancer.name }}, if a plan wrote it", zh: "删除由计划写入的 {{ balancer.name }} 配置（如有）"}
    on: "{{ here.name }}"
    call: balancer_delete_file
  - include: node/remove-kubeconfigs
