# Included before the drain of a node that may be a worker.
run:
  - note: {en: "Cordon the nodes that will be removed", zh: "将即将下线的节点设为禁止调度"}
    on: workstation
    call: "{% if wave %}wave_cordon {{ wave.number }} {{ here.name }}{% else %}node_cordon{% endif %} {{ leaving | names }}"
    timeoutSeconds: 300
    retryEverySeconds: 5
