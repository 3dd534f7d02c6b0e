# Comes before `playbooks/leave` in the step that removes all workers of a wave.
title: {en: "Remove {{ leaving | length }} workers from the cluster, from {{ here.name }} on", zh: "将 {{ here.name }} 等 {{ leaving | length }} 个工作节点移出集群"}
why:
  en: "This step drains and wipes the whole wave: {{ leaving | join(', ') }}. It verifies {{ here.name }}, and the next steps verify the others. The texts below apply to each of them."
  zh: "本步骤排空并清除整个波次：{{ leaving | join('、') }}。本步骤验证 {{ here.name }}，后续步骤验证其余节点。下文对其中每个节点都适用。"
noWayBack:
  en: "One operation wipes {{ leaving | join(', ') }}. They can join again only as new machines. Until the operation has started, `kubectl uncordon {{ leaving | join(' ') }}` lets pods return to them."
  zh: "一次操作会清除 {{ leaving | join('、') }}。它们只能作为新机器重新加入。操作开始之前，执行 `kubectl uncordon {{ leaving | join(' ') }}` 可让 Pod 回到这些节点。"
