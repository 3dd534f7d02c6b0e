# Uninstalls k3s from a machine that has no role any more.
title: {en: "Clean up {{ here.name }}", zh: "清理 {{ here.name }}"}
why:
  en: "{% if comes_back %}{{ here.name }} joins again as a new machine, without its old keys and data.{% else %}{{ here.name }} has no role any more. What is left on it could be started by accident later.{% endif %}"
  zh: "{% if comes_back %}{{ here.name }} 将作为新机器重新加入，不保留原有的密钥与数据。{% else %}{{ here.name }} 已不再承担任何角色。残留内容日后可能被误启动。{% endif %}"
preconditions:
  - note: {en: "The Node object is gone", zh: "集群中已无该节点"}
    on: workstation
    call: node_assert_unknown {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Uninstalling k3s affects no other service on the machine", zh: "卸载 k3s 不会影响该机器上的其他服务"}
    on: "{{ here.name }}"
    call: k3s_assert_killall_is_safe
    inAdvance: always
    timeoutSeconds: 60
  - note: {en: "No PersistentVolume has its data on the machine", zh: "没有 PersistentVolume 的数据位于该机器上"}
    on: workstation
    call: node_assert_no_volumes {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Uninstall k3s and delete its data", zh: "卸载 k3s 并删除其数据"}
    on: "{{ here.name }}"
    call: k3s_clean_up {{ kept | join(' ') }}
    timeoutSeconds: 900
  - include: node/remove-kubeconfigs
