# Before a machine joins, or its older k3s is removed. k3s promotes a learner whether or not its kubelet has registered, so a machine without a Node
# object can be a voter (k3s-io/k3s#2306).
preconditions:
  - note: {en: "{{ here.name }} is not an etcd member", zh: "{{ here.name }} 不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    call: k3s_assert_not_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "`expected {{ here.name }} not to be an etcd member`", zh: "`expected {{ here.name }} not to be an etcd member`（它已是 etcd 成员）"}
    action: {en: "An earlier attempt to join has left a member. Do not stop or uninstall k3s on {{ here.name }} yet: etcd could lose its quorum. Find the ID of the member with `etcdctl member list` on {{ etcd.witness.name }}, remove it with `etcdctl member remove ID`, stop k3s on {{ here.name }} at once, and run this step again.", zh: "先前的加入尝试留下了一个成员。暂时不要在 {{ here.name }} 上停止或卸载 k3s，否则 etcd 可能失去多数。请在 {{ etcd.witness.name }} 上用 `etcdctl member list` 查到其 ID，用 `etcdctl member remove ID` 移除，随即停止 {{ here.name }} 上的 k3s，然后重新执行本步骤。"}
