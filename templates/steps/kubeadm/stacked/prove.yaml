# Compares the members with what kubeadm would set up, and gets etcdctl.
checks:
  - note: {en: "All etcd members are healthy and hold the same data, and their release can change members safely", zh: "所有 etcd 成员均健康且数据一致，其版本可安全变更成员"}
    on: "{{ etcd.witness.name }}"
    call: stacked_check_etcd {{ etcd.voters | names }} {{ etcd.failed | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
preconditions:
  - each: servers
    note: {en: "etcd on {{ item.name }} runs with the data directory and the flags of the cluster's configuration", zh: "{{ item.name }} 上 etcd 的数据目录与参数与集群配置一致"}
    on: "{{ item.name }}"
    call: |-
      {% if writes_manifests %}stacked_assert_member_flags {{ member_flags | map('quoted') | join(' ') }}{% else %}stacked_assert_member{% endif %}
    timeoutSeconds: 60
run:
  - each: servers
    note: {en: "Copy etcdctl out of the pod, unless it is in {{ etcd.bin }}", zh: "若 {{ etcd.bin }} 中没有 etcdctl，则从 Pod 中复制"}
    on: "{{ item.name }}"
    call: stacked_copy_etcdctl
leaves:
  - "{{ etcd.bin }}"
trouble:
  - symptom: {en: "etcdctl is missing, or does not run", zh: "缺少 etcdctl，或无法运行"}
    action: {en: "Put etcdctl and etcdutl of the running etcd release into {{ etcd.bin }} on every control plane, old and new. `cluster.etcd.binaryDirectory` names another directory.", zh: "请将与所运行 etcd 同版本的 etcdctl 与 etcdutl 放入所有新旧控制平面节点的 {{ etcd.bin }}。可用 `cluster.etcd.binaryDirectory` 指定其他目录。"}
