# Checks a machine on which kubeadm will start a member. One that the others cannot reach costs etcd its quorum (kubernetes/kubeadm#2275).
preconditions:
  - when: "!removes_node"
    note: {en: "The machine has no etcd data, its etcd ports are free, and it reaches every control plane", zh: "没有 etcd 数据，etcd 端口空闲，且可连接所有控制平面节点"}
    on: "{{ here.name }}"
    call: stacked_assert_possible {{ etcd.others | names }}
    timeoutSeconds: 120
  - each: etcd.others.list
    note: {en: "No firewall blocks connections from {{ item.machine.name }} to the etcd ports of {{ here.name }}", zh: "{{ item.machine.name }} 到其 etcd 端口的连接未被防火墙拦截"}
    on: "{{ item.machine.name }}"
    call: network_assert_open {{ here.name }} {{ etcd.client_port }} {{ etcd.peer_port }}
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`expected a TCP connection`", zh: "`expected a TCP connection`（端口不可达）"}
    action: {en: "Open the ports {{ etcd.client_port }}, {{ etcd.peer_port }} and {{ api.port }} between all control planes, in both directions, and check again.", zh: "请在所有控制平面节点之间双向放行端口 {{ etcd.client_port }}、{{ etcd.peer_port }} 与 {{ api.port }}，然后重新检查。"}
