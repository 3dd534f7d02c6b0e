# Included by every step that adds a control plane, whose rollback may delete these files.
run:
  - note: {en: "Copy the files of its model (their content is not shown)", zh: "复制其参照机器的文件（不显示其内容）"}
    on: workstation
    call: recipe_copy {{ here.name }} control-plane {{ api.machine.name }}
    timeoutSeconds: 600
