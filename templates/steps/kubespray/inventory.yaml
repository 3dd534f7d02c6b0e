# Follows every step that needs the inventory as the plan has left it.
trouble:
  - symptom: {en: "The inventory has other content (`expected the inventory as the plan has it at this step`)", zh: "主机清单的内容不同（`expected the inventory as the plan has it at this step`）"}
    action: {en: "{{ kubespray.inventory }} was edited or checked out again during the migration, or an earlier step was not run. Undo that change; `group_vars` and `host_vars` may be edited. ~/replank-backups/{{ migration }} has the file from before each edit of the plan, and `inventory.diff` of that step shows the edit.", zh: "迁移期间 {{ kubespray.inventory }} 被修改或被重新检出，或者有前序步骤未执行。请撤销该改动；`group_vars` 与 `host_vars` 可以修改。~/replank-backups/{{ migration }} 保存着计划每次修改之前的文件，对应步骤的 `inventory.diff` 给出该次修改。"}
