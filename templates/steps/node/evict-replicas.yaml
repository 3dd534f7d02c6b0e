# Included before a node is drained, by the plan or by a playbook.
run:
  - each: leaving_for_good
    note: {en: "If the node has replicas of Longhorn, move them to other nodes", zh: "若该节点上有 Longhorn 副本，将其迁到其他节点"}
    on: workstation
    call: longhorn_evict {{ item }}
    timeoutSeconds: 43300
