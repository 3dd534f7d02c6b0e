# Included by every step that adds a control plane, whose rollback may delete these files.
run:
  - when: recipe.control_plane
    note: {en: "Copy the files that settings name from {{ api.machine.name }} (their content is not shown)", zh: "从 {{ api.machine.name }} 复制配置所引用的文件（不显示其内容）"}
    on: workstation
    call: recipe_copy {{ api.machine.name }} {{ here.name }} control-plane
    timeoutSeconds: 600
