# Part of the preparation of a new node: the network to a running one, and the files of its model.
checks:
  - note: {en: "Its ports can be reached from {{ neighbor.name }}, and large packets arrive", zh: "{{ neighbor.name }} 可访问其端口，且大数据包可以到达"}
    on: workstation
    call: network_check {{ neighbor.name }} {{ here.name }} {{ open_ports | join(' ') }}
preconditions:
  - note: {en: "The files of its model, which steps/10-prepare/workstation/models names, can be copied, or are the same here", zh: "其参照机器（见 steps/10-prepare/workstation/models）的文件可以复制，或与本机的一致"}
    on: workstation
    call: recipe_assert_compatible {{ here.name }} {{ role }} {{ api.machine.name }}
run:
  - when: copies_recipe
    note: {en: "Copy those files (their content is not shown)", zh: "复制这些文件（不显示其内容）"}
    on: workstation
    call: recipe_copy {{ here.name }} worker {{ api.machine.name }}
    timeoutSeconds: 600
leaves:
  - "{% if copies_recipe %}{{ recipe_paths | join('\\n') }}{% endif %}"
