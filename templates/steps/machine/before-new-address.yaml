# Part of the removal of a machine that gets another address.
preconditions:
  - each: readdressed
    note: {en: "The cluster has a route to {{ item.new_address }}, the new address of {{ item.name }}", zh: "集群有通往 {{ item.name }} 新地址 {{ item.new_address }} 的路由"}
    on: "{{ api.machine.name }}"
    call: address_assert_route {{ item.new_address }}
    inAdvance: always
  - each: keeping_their_disks
    note: {en: "No other machine has {{ item.new_address }}", zh: "没有其他机器使用 {{ item.new_address }}"}
    on: "{{ item.name }}"
    call: address_assert_free {{ item.new_address }}
    inAdvance: always
run:
  - each: keeping_their_disks
    note: {en: "Leave a file by which the machine is recognized at its new address", zh: "留下一个文件，以便在新地址上识别该机器"}
    on: "{{ item.name }}"
    call: address_mark {{ item.new_address }}
