# Included by every step that drains a node. `kubectl drain` ends when the evicted pods are gone, whether or not their replacements run.
run:
  - note: {en: "No workload and no replicated storage is worse than before the first removal", zh: "工作负载与多副本存储的状态均不差于第一次移除之前"}
    on: workstation
    call: "{% if wave %}wave_wait_no_worse {{ wave.number }} {{ wave.workers | names }}{% else %}workloads_wait_no_worse {{ here.name }}{% endif %}"
    timeoutSeconds: 1900
    retryEverySeconds: 5
  - include: node/evict-replicas
  - note: {en: "Record how many Ready pods the workloads on the node have", zh: "记录该节点上各工作负载的就绪 Pod 数量"}
    on: workstation
    call: "{% if wave %}wave_save_workloads {{ wave.number }}{% else %}node_save_workloads{% endif %} {{ wave.workers | names if wave and wave.is_one_operation else here.name }}"
    retryEverySeconds: 5
  - note: {en: "Drain {{ 'all nodes of the wave' if wave and wave.is_one_operation else 'the node' }}", zh: "排空{{ '本波次的全部节点' if wave and wave.is_one_operation else '该节点' }}"}
    on: workstation
    call: "{% if wave and wave.is_one_operation %}wave_drain {{ wave.workers | names }}{% else %}node_drain {{ here.name }}{% endif %}{% if wave %} {{ 900 + wave.more_seconds }}{% endif %}"
    timeout: "{{ 960 + (wave.more_seconds if wave else 0) }}"
  - note: {en: "Wait until the evicted workloads are as ready as before", zh: "等待被驱逐的工作负载恢复到排空前的就绪状态"}
    on: workstation
    call: node_wait_for_workloads {{ here.name }}{% if wave %} {{ 600 + wave.more_seconds }}{% endif %}
    timeout: "{{ 700 + (wave.more_seconds if wave else 0) }}"
trouble:
  - symptom: {en: "The drain repeats `Cannot evict pod`, or `expected the evicted workloads to be as ready as before`", zh: "drain 反复输出 `Cannot evict pod`，或出现 `expected the evicted workloads to be as ready as before`"}
    action: {en: "The replacements of evicted pods do not become Ready. {{ here.name }} still runs, and `kubectl uncordon {{ here.name }}` lets pods return to it. `kubectl get pods -A -o wide` shows the replacements and their nodes, and `kubectl describe pod` the cause. If a workload may have fewer pods from now on, scale it down, or delete its line from the file that the message names. Then run this step again.", zh: "被驱逐 Pod 的替代 Pod 未能就绪。{{ here.name }} 仍在运行，执行 `kubectl uncordon {{ here.name }}` 可让 Pod 回到该节点。`kubectl get pods -A -o wide` 可查看替代 Pod 及其所在节点，`kubectl describe pod` 可查看原因。若某个工作负载今后可以少运行一些 Pod，请将其缩容，或从消息所指的文件中删除对应的行。然后重新执行本步骤。"}
