# Follows `playbooks/reorder`.
trouble:
  - symptom: {en: "The ConfigMap was changed after the plan wrote it (`expected … as the plan wrote it`)", zh: "ConfigMap 在计划写入之后被改动（`expected … as the plan wrote it`）"}
    action: {en: "The cluster is being changed outside this plan, possibly through a console. Find out what was changed. When the machines are in the state that the plan expects, restore {{ kubean.hosts_conf }} from ~/replank-backups/{{ migration }}/kubean/hosts.yml.", zh: "有人正在同时变更本集群，可能是通过控制台。请查明改动了什么；确认机器状态符合计划后，用 ~/replank-backups/{{ migration }}/kubean/hosts.yml 恢复 {{ kubean.hosts_conf }}。"}
