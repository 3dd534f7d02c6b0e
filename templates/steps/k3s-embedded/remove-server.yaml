# Removes a server: drained, removed from etcd, stopped, its node deleted, in this order.
title: {en: "Drain and remove the server {{ here.name }}", zh: "排空并移除 server {{ here.name }}"}
why:
  en: "Its pods move to the other nodes. Then its member is removed from etcd while it still runs: a member that is stopped first still counts for quorum, and if there are only two members, the other one loses quorum. Then k3s stops there, and only then is the Node object deleted: a kubelet that still runs would register the node again."
  zh: "先把它的 Pod 迁移到其他节点。随后在其 etcd 成员仍在运行时将其移出 etcd：若先停服务，该成员仍计入法定人数；只有两个成员时，剩下的一个会失去多数。再停止 k3s，最后才删除节点：仍在运行的 kubelet 会重新注册节点。"
preconditions:
  - note: {en: "All members are voters and respond", zh: "所有成员均为投票成员且响应正常"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ after.endpoints }}' "$@"; }
      {{ shell.settled_besides(after, member) }}
      etcdctl endpoint health
    expect: "{{ after.count }} other members, all voting and started"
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
  - note: {en: "The other nodes have room for its pods", zh: "其余节点能够容纳它的 Pod"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.room(api.kubectl, here, leaving) }}
    expect: pods move, and find room
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "No volume is bound to this node", zh: "没有绑定到该节点的卷"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.no_volume(api.kubectl, here) }}
    expect: no volume is bound to it
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Stopping the containers of k3s affects no other service on the machine", zh: "停止 k3s 的容器不会影响该机器上的其他服务"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.nobody_else_is_hit(etcd) }}
    expect: k3s alone is hit
    timeoutSeconds: 60
run:
  - note: {en: "Cordon the nodes that will be removed", zh: "将即将下线的节点设为禁止调度"}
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
  - when: heir
    note: {en: "Move the leader of etcd to a member that stays, if necessary", zh: "如有必要，将 etcd 的 leader 移交给不下线的成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ after.endpoints }}' "$@"; }
      {{ store.leader_moved(etcd, member, heir) }}
    timeoutSeconds: 240
    expect: the leader is
  - note: {en: "Prevent k3s from restarting there: without its member, it would join etcd again as a new one", zh: "禁止该机器上的 k3s 自动重启：成员移除后若再次启动，它会作为新成员重新加入"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ server.stays_down(service) }}
    timeoutSeconds: 60
    expect: starts no more
  - note: {en: "Remove its member from etcd", zh: "从 etcd 中移除其成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ after.endpoints }}' "$@"; }
      {{ store.member_removed(here.name, member.peer_url) }}
    timeoutSeconds: 300
    expect: is no member
  - note: {en: "Stop and disable k3s there, and delete its etcd data", zh: "停止并禁用该机器上的 k3s，删除其 etcd 数据"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if systemctl cat {{ service }} >/dev/null 2>&1; then systemctl disable --now {{ service }}; fi
      if systemctl is-active --quiet {{ service }}; then exit 1; fi
      # Containers of DaemonSets would run on beside a cluster that no longer has them.
      {{ shell.killed() }}
      {% if k3s.docker %}
      docker ps -q --filter name=^k8s_ | xargs -r docker rm -f > /dev/null
      {% endif %}
      rm -rf -- /var/lib/rancher/k3s/server/db/etcd
      {{ server.may_start(service) }}
      echo 'k3s is stopped'
    timeoutSeconds: 300
    expect: k3s is stopped
  - note: {en: "Delete the Node object and its node-password Secret", zh: "删除节点及其 node-password Secret"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.forgotten(api, here.name) }}
    timeoutSeconds: 120
    expect: no longer has
  - note: {en: "Wait until the Node object is gone", zh: "等待节点删除完成"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.let_go_of(api, here.name) }}
    timeoutSeconds: 300
    expect: the node is gone
verify:
  - note: {en: "The Node object is gone, and the node has not registered again", zh: "节点已删除，且没有重新注册"}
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
  - note: {en: "The other members are healthy, and etcd accepts a write", zh: "其余成员运行正常，且 etcd 可以写入"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ after.endpoints }}' "$@"; }
      {{ shell.settled(after) }}
      etcdctl endpoint health
      etcdctl put 'replank/{{ migration }}' '{{ step }}'
    expect: "{{ after.count }} members, all voting and started"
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
  en: "The identity and the data of a removed member can never be used again. {% if comes_back %}The next steps add {{ here.name }} as a new machine.{% else %}To have {{ here.name }} in the cluster again, compile a plan whose target lists it: it joins as a new server.{% endif %}"
  zh: "被移除成员的身份与数据不可再用。{% if comes_back %}后续步骤会将 {{ here.name }} 作为新机器重新加入。{% else %}若要让 {{ here.name }} 重新加入集群，请以包含它的 target 重新生成计划：它会作为新的 server 加入。{% endif %}"
trouble:
  - symptom: {en: "The drain does not finish, or fails because of a pod without a controller", zh: "drain 一直不结束，或因存在没有控制器的 Pod 而报错"}
    action: {en: "A PodDisruptionBudget or a bare pod blocks the drain. Solve it for that pod; `--force` would delete a bare pod for good. You can cancel this step until its member is removed from etcd: on the workstation, `xargs -r {{ api.kubectl }} uncordon < ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.cordoned`, and on {{ here.name }}, `rm -f /run/systemd/system/{{ service }}.service.d/replank.conf; systemctl daemon-reload; systemctl enable {{ service }}`.", zh: "排空被 PodDisruptionBudget 或没有控制器的 Pod 阻挡。请针对该 Pod 处理；`--force` 会将没有控制器的 Pod 永久删除。在从 etcd 中移除该成员之前，可以撤销本步骤：在操作机上执行 `xargs -r {{ api.kubectl }} uncordon < ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.cordoned`，并在 {{ here.name }} 上执行 `rm -f /run/systemd/system/{{ service }}.service.d/replank.conf; systemctl daemon-reload; systemctl enable {{ service }}`。"}
  - symptom: {en: "`these volumes lie on …`: volumes are bound to the node", zh: "`these volumes lie on …`：有卷绑定在该节点上"}
    action: {en: "A drain does not move them. Declare them under `storage` in the spec, or move the data by the means of the application, as a hook before this phase. Then compile the plan again.", zh: "排空节点不会迁移这些卷。请在 spec 的 `storage` 中声明，或用应用自身的方式迁移数据（作为该阶段之前的 hook），然后重新生成计划。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again: what is already drained, removed or deleted is skipped.", zh: "重新执行即可：已排空、已移除或已删除的部分会被跳过。"}
pause: {en: "{% if after.count == 2 %}Yes, for as long as you accept that etcd has only two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %}", zh: "{% if after.count == 2 %}可以短暂暂停：期间 etcd 只有两个成员，任何一个都不能故障，时间以你们能接受这一风险为限。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if after.count == 2 %}degraded{% endif %}"
unlike:
  en: "Uninstalling k3s first. That does not remove the etcd member, which still counts for quorum, and etcd may lose its quorum."
  zh: "先卸载 k3s。这不会移除 etcd 成员，该成员仍计入法定人数，etcd 可能因此失去多数。"
