# Changes the order of the inventory: the first machine of a group must be one that runs and stays.
title: {en: "Change the order of the inventory", zh: 调整主机清单的顺序}
why:
  en: "kubespray reads information about all machines from the first machine of each group: certificates, tokens, etcd members. That machine must be running and must stay in the cluster."
  zh: "kubespray 从每个分组的第一台机器读取其他机器的信息：证书、token、etcd 成员。该机器必须在线，且不会下线。"
preconditions:
  - note: {en: "No other operation is running, and the inventory is unchanged since the plan wrote it", zh: "没有其他操作正在执行，主机清单自计划写入后未被改动"}
    on: workstation
    call: |-
      {{ runner }}_assert_idle '' own
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current inventory, then replace it with that of this step", zh: "先备份现有的主机清单，再替换为本步骤的主机清单"}
    on: workstation
    call: "{{ runner }}_apply_inventory"
    timeoutSeconds: 120
verify:
  - note: {en: "The inventory has the new order", zh: "确认新顺序已生效"}
    on: workstation
    call: "{{ runner }}_assert_order"
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the previous inventory", zh: "恢复原来的顺序"}
    on: workstation
    call: "{{ runner }}_restore_inventory"
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Changing the order in a group that kubespray does not read, or with a tool that sorts the keys again. The old first machine then stays first, and is removed while kubespray still reads from it."
  zh: "在 kubespray 不读取的分组中调整顺序，或使用会重新对键排序的工具。原来的首台机器实际仍排在首位，在 kubespray 还要从它读取信息时就被移除。"
