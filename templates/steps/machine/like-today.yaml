# Part of the preparation of a new node: the network to a running one, and the files that its settings name.
checks:
  - note: {en: "Its ports can be reached from {{ model.name }}, and large packets arrive", zh: "{{ model.name }} 可访问其端口，且大数据包可以到达"}
    on: workstation
    call: network_check {{ model.name }} {{ here.name }} {{ open_ports | join(' ') }}
preconditions:
  - when: can_differ
    note: {en: "The files that settings name can be copied from {{ model.name }}, or are the same here", zh: "配置所引用的文件可从 {{ model.name }} 复制，或与本机的一致"}
    on: workstation
    call: recipe_assert_compatible {{ model.name }} {{ here.name }} {{ role }}
run:
  - when: copies_recipe
    note: {en: "Copy those files (their content is not shown)", zh: "复制这些文件（不显示其内容）"}
    on: workstation
    call: recipe_copy {{ model.name }} {{ here.name }} worker
    timeoutSeconds: 600
leaves:
  - "{% if copies_recipe %}{{ recipe_paths | join('\\n') }}{% endif %}"
