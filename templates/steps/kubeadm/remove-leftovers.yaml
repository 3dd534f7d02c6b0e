# Begins the preparation of a machine with `leftovers: remove`. The checks that an older installation would fail come after its removal.
preconditions:
  - note: {en: "The cluster has no node with this name or address", zh: "集群中没有使用该名称或地址的节点"}
    on: workstation
    call: node_assert_unknown {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: removes_member
    note: {en: "{{ here.name }} is not an etcd member", zh: "{{ here.name }} 不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    call: stacked_assert_not_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "kubelet, kubeadm and the container runtime are ready, and a reset deletes no other data", zh: "kubelet、kubeadm 与容器运行时就绪，且重置不会删除其他数据"}
    on: "{{ here.name }}"
    call: kubeadm_assert_can_remove_leftovers{{ ' crictl' if kubeadm.calls_crictl }}
    timeoutSeconds: 60
run:
  - note: {en: "Back up /etc/kubernetes, and reset the older node with its pods and keys", zh: "备份 /etc/kubernetes，并重置旧节点（含其 Pod 与密钥）"}
    on: "{{ here.name }}"
    call: kubeadm_remove_leftovers
    timeoutSeconds: 600
  - when: removes_member
    note: {en: "Delete the data and the keys of its older etcd", zh: "删除其旧 etcd 的数据与密钥"}
    on: "{{ here.name }}"
    call: stacked_delete_data
    timeoutSeconds: 120
  - note: {en: "There are no leftovers of an older cluster any more", zh: "已没有旧集群的残留"}
    on: "{{ here.name }}"
    call: kubeadm_assert_can_be_node
    timeoutSeconds: 60
  - when: checks_control_plane
    note: {en: "The ports of the control plane are free, and the machine has no certificates of another one", zh: "控制平面的端口空闲，且该机器上没有其他控制平面的证书"}
    on: "{{ here.name }}"
    call: control_plane_assert_possible
    timeoutSeconds: 60
  - when: removes_member
    note: {en: "The machine has no etcd data, its etcd ports are free, and it reaches every control plane", zh: "该机器没有 etcd 数据，etcd 端口空闲，且可访问每个控制平面节点"}
    on: "{{ here.name }}"
    call: stacked_assert_possible {{ etcd.others | names }}
    timeoutSeconds: 120
leaves:
  - "/var/backups/replank/{{ migration }}"
