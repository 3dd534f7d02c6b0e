# Included in the preconditions of the removal of a node that may be a worker.
run:
  - when: "!wave"
    note: {en: "The other nodes have room for its pods", zh: "其余节点可容纳它的 Pod"}
    on: workstation
    call: node_assert_capacity {{ here.name }} {{ leaving | names }}
    timeout: "{{ 60 + list_seconds }}"
    retryEverySeconds: 5
  - when: wave
    note: {en: "The other nodes have room for the pods of the whole wave{{ ', even if one more fails' if wave.spare_nodes }}", zh: "其余节点可容纳整个波次的 Pod{{ '，即使再有一个节点故障' if wave.spare_nodes }}"}
    on: workstation
    call: wave_assert_capacity {{ here.name }} {{ wave.workers | names }} {{ leaving | names }} {{ wave.spare_nodes }}
    timeout: "{{ 120 + 2 * list_seconds }}"
    retryEverySeconds: 5
  - when: wave
    note: {en: "Every Longhorn volume with several replicas in the wave has two more outside of it", zh: "在本波次中有多个副本的 Longhorn 卷，在波次之外还有两个副本"}
    on: workstation
    call: wave_assert_replicas {{ wave.workers | names }}
    inAdvance: wave.begins_here
    timeoutSeconds: 120
