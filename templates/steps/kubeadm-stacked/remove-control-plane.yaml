# Removes a control plane: drained, its API server stopped, its member removed, reset, its node deleted, in this order.
title: {en: "Drain and remove the control plane {{ here.name }}", zh: "排空并移除控制平面节点 {{ here.name }}"}
why:
  en: "The drain ends first, because the kubelet may need the API server of its own machine. That API server stops next, while it still has its etcd member. Then the member is removed. The machine is reset only after {{ etcd.witness.name }} has confirmed that, and the Node object is deleted last."
  zh: "先完成排空，因为 kubelet 可能依赖本机的 API server。接着趁 etcd 成员仍在时停止该 API server，再移除成员。经 {{ etcd.witness.name }} 确认成员已移除后才重置机器，最后删除节点。"
preconditions:
  - note: {en: "All other members are voters and healthy", zh: "其余成员都是投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.others.endpoints }}' "$@"; }
      {{ shell.settled_besides(etcd.others, member) }}
      etcdctl endpoint health
    expect: "{{ etcd.others.count }} other members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API is available without it", zh: "没有该节点时 API 仍可用"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The other nodes have room for its pods", zh: "其余节点可容纳它的 Pod"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.room(api.kubectl, here, leaving) }}
    expect: pods move, and find room
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "No volume is bound to it", zh: "没有绑定到该节点的卷"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.no_volume(api.kubectl, here) }}
    expect: no volume is bound to it
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Cordon the nodes that leave", zh: "将即将下线的节点设为禁止调度"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.close(api.kubectl, migration, step, leaving) }}
    timeoutSeconds: 300
    expect: are cordoned
    retryEverySeconds: 5
  - include: node/drain
  - note: {en: "Take a snapshot of etcd", zh: "创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      install -d -m 0700 /var/backups/replank/{{ migration }}
      file=/var/backups/replank/{{ migration }}/etcd-before-{{ step | replace('/', '.') }}.db
      {{ etcd.ctl | replace('--command-timeout=10s', '--command-timeout=300s') }} --endpoints='{{ etcd.witness_url }}' snapshot save "$file.part"
      chmod 0600 "$file.part"
      mv -f "$file.part" "$file"
    timeoutSeconds: 600
  - note: {en: "Stop its API server, controller manager and scheduler{% if has_balancer %}, and {{ balancer.name }}{% endif %}", zh: "停止其 API server、controller manager、scheduler{% if has_balancer %} 与 {{ balancer.name }}{% endif %}"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% if has_balancer %}
      {{ balancing.ended(balancer) }}
      {% endif %}
      {{ stacked.api_server_stops() }}
    timeoutSeconds: 180
  - note: {en: "Move the leader of etcd to {{ heir.name }}, if necessary", zh: "如有必要，将 etcd 的 leader 移交给 {{ heir.name }}"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.others.endpoints }}' "$@"; }
      {{ store.leader_moved(etcd, member, heir) }}
    expect: the leader is
    timeoutSeconds: 240
  - note: {en: "Remove its member from etcd, if all others are still healthy", zh: "确认其余成员仍然健康后，从 etcd 中移除其成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.others.endpoints }}' "$@"; }
      etcdctl endpoint health
      {{ store.member_removed(here.name, member.peer_url) }}
    expect: is no member
    timeoutSeconds: 300
  - note: {en: "The other members work without it and accept writes", zh: "其余成员在没有它的情况下正常运行且可写"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.others.endpoints }}' "$@"; }
      {{ shell.settled(etcd.others) }}
      etcdctl put 'replank/{{ migration }}' '{{ step }}'
    expect: "{{ etcd.others.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Reset the machine with kubeadm, and delete its etcd data; this cannot be undone", zh: "用 kubeadm 重置该机器，并删除其 etcd 数据（无法撤销）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ stacked.wiped(here, member, etcd, kubeadm, migration, member_files) }}
    timeoutSeconds: 900
  - note: {en: "Delete the Node object", zh: "从集群中删除该节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} delete node '{{ here.name }}' --ignore-not-found
    timeoutSeconds: 120
    retryEverySeconds: 5
verify:
  - note: {en: "The Node object is gone and does not come back", zh: "节点已删除且不再出现"}
    on: workstation
    shell: |
      set -euo pipefail
      sleep 10
      {{ shell.nodes_called(api.kubectl, here.name) }}
      echo "nodes called {{ here.name }}: $found"
      [ "$found" = 0 ]
    expect: "nodes called {{ here.name }}: 0"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The endpoints of the `kubernetes` Service are exactly the running API servers", zh: "`kubernetes` Service 的 Endpoints 只包含仍在提供服务的 API server"}
    on: workstation
    shell: |
      set -euo pipefail
      export LC_ALL=C
      published=$({{ api.kubectl }} get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
      published=$(tr ' ' '\n' <<< "$published" | sort | tr '\n' ' ')
      [ "$published" = '{{ serving | join(' ') }} ' ] || { echo "the endpoints are $published, expected {{ serving | join(' ') }}" >&2; exit 1; }
      echo 'the API is published where it is served'
    expect: the API is published where it is served
    timeoutSeconds: 120
    retryEverySeconds: 5
noWayBack:
  en: "A removed member cannot come back with its ID and data. {% if comes_back %}The next steps add {{ here.name }} as a new machine.{% else %}To have {{ here.name }} in the cluster again, compile a plan whose target lists it.{% endif %}"
  zh: "被移除的成员无法再以原来的 ID 与数据加入。{% if comes_back %}后续步骤会将 {{ here.name }} 作为新机器重新加入。{% else %}若要让 {{ here.name }} 重新加入集群，请以包含它的 target 重新生成计划。{% endif %}"
trouble:
  - symptom: {en: "Volumes are bound to the node (`these volumes lie on …`)", zh: "有卷绑定在该节点上（`these volumes lie on …`）"}
    action: {en: "A drain does not move their data. Move the data with the application's own tools, as a hook before this phase, and compile again.", zh: "排空节点不会迁移这些卷的数据。请用应用自身的工具迁移数据，作为该阶段之前的 hook 加入 spec，并重新生成计划。"}
  - symptom: {en: "The drain does not finish, or fails because of a pod without a controller", zh: "drain 一直不结束，或因存在没有控制器的 Pod 而报错"}
    action: {en: "A PodDisruptionBudget or a bare pod (a pod without a controller) blocks the drain. Solve this for that pod; `--force` would delete a bare pod for good. To stop here instead, uncordon the node.", zh: "排空被 PodDisruptionBudget 或裸 Pod（没有控制器的 Pod）阻挡。请针对该 Pod 处理；`--force` 会将裸 Pod 永久删除。若要放弃，请对该节点执行 uncordon。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again: what is already done is skipped.", zh: "重新执行本步骤即可：已完成的部分会跳过。"}
pause: {en: "{% if etcd.others.count == 2 %}Yes, for as long as you accept that etcd has only two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %}", zh: "{% if etcd.others.count == 2 %}可以短暂暂停：期间 etcd 只有两个成员，任何一个都不能故障。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if etcd.others.count == 2 %}degraded{% endif %}"
unlike:
  en: "Deleting the node, or trusting the exit code of `kubeadm reset`. Neither proves that the member is gone; it still counts for quorum, and the next join fails."
  zh: "只删除节点，或相信 `kubeadm reset` 的退出码。二者都不能证明成员已移除；它仍计入法定人数，下一次加入会失败。"
