# Part of the removal of a machine that gets another address.
preconditions:
  - note: {en: "The cluster has a route to {{ new_address }}, the new address of {{ here.name }}", zh: "集群有通往 {{ here.name }} 新地址 {{ new_address }} 的路由"}
    on: "{{ api.machine.name }}"
    call: address_assert_route {{ new_address }}
    inAdvance: always
  - when: keeps_its_disk
    note: {en: "No other machine has {{ new_address }}", zh: "没有其他机器使用 {{ new_address }}"}
    on: "{{ here.name }}"
    call: address_assert_free {{ new_address }}
    inAdvance: always
run:
  - when: keeps_its_disk
    note: {en: "Leave a file by which the machine is recognized at its new address", zh: "留下一个文件，以便在新地址上识别该机器"}
    on: "{{ here.name }}"
    call: address_mark {{ new_address }}
