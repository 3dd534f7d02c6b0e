# A machine that failed cannot be cleaned up: the step checks that it is still off and that nothing in the cluster refers to it.
title: {en: "Confirm that {{ here.name }} is still off", zh: "确认 {{ here.name }} 仍处于关机状态"}
why:
  en: "{{ here.name }} does not respond and has no role any more. If it is switched on again, the old cluster data on its disk becomes active again."
  zh: "{{ here.name }} 没有响应，也不再承担任何角色。一旦它重新开机，磁盘上残留的旧集群数据会随之生效。"
preconditions:
  - when: was_node
    note: {en: "The Node object is gone", zh: "集群中已无该节点"}
    on: workstation
    call: node_assert_absent {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "The machine is still off; wipe its disk before it is used again", zh: "它仍处于关机状态；再次使用前请清空其磁盘"}
    on: workstation
    call: fence_assert_silent {{ here.name }}
    timeoutSeconds: 120
verify:
  - when: "!asks_etcd"
    note: {en: "The node has not registered again", zh: "该节点没有重新注册"}
    on: workstation
    call: node_assert_absent {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: asks_etcd
    note: {en: "No etcd member has its address", zh: "etcd 成员中没有它的地址"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_not_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
noWayBack:
  en: "{{ here.name }} can join again only as a new machine, with an empty disk."
  zh: "{{ here.name }} 只能在清空磁盘后作为新机器重新加入。"
trouble:
  - symptom: {en: "{{ here.name }} responds again", zh: "{{ here.name }} 恢复响应"}
    action: {en: "Disconnect it from the network and wipe its disk. Its services are still configured for the cluster{% if was_node %}, and its kubelet registers the node again. If the Node object is back, delete it{% endif %}.", zh: "请将其断网并清空磁盘。该机器上的程序仍认为自己属于集群{% if was_node %}，会重新注册节点。若节点再次出现，请将其删除{% endif %}。"}
pause: {en: "Yes.", zh: "可以。"}
