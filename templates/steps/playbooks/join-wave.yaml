# Comes before `playbooks/join` in the step that adds all workers of a wave.
title: {en: "Add {{ machines | length }} workers to the cluster, from {{ here.name }} on", zh: "将 {{ here.name }} 等 {{ machines | length }} 个工作节点加入集群"}
why:
  en: "This step adds the whole wave: {{ machines | map(attribute='name') | join(', ') }}. It verifies {{ here.name }}, and the next steps verify the others. The texts below apply to each of them."
  zh: "本步骤加入整个波次：{{ machines | map(attribute='name') | join('、') }}。本步骤验证 {{ here.name }}，后续步骤验证其余节点。下文对其中每个节点都适用。"
noWayBack:
  en: "To undo this step, remove {{ machines | map(attribute='name') | join(', ') }} again: compile a plan whose target does not list them. The cluster can be used as usual meanwhile."
  zh: "若要撤销，需再次移除 {{ machines | map(attribute='name') | join('、') }}：请用不含这些节点的 target 重新生成计划。期间集群可照常使用。"
trouble:
  - symptom: {en: "The operation failed on one machine", zh: "操作在某一台机器上失败"}
    action: {en: "kubespray then stops on all machines of the wave. The next attempt covers all of them again, and a worker that has joined stays in the cluster.", zh: "此时 kubespray 会在整个波次的所有机器上停止。下一次尝试仍针对全部机器，已加入的工作节点会留在集群中。"}
