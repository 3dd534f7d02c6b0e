# Adds a k3s server that is an etcd member from its first start.
title: {en: "Add {{ here.name }} as a server", zh: "将 {{ here.name }} 作为 server 加入"}
why:
  en: "It joins through {{ join_url }}. k3s registers it in etcd as a learner and promotes it to a voter when it has copied the data; the next change waits until that is verified. It gets the token of the running servers, because the CA keys of the cluster are encrypted with it.{% if certificate_address %} Its certificate includes the virtual IP before any client uses that address.{% endif %}"
  zh: "它通过 {{ join_url }} 连接其他 server。k3s 先以 learner 身份将其注册到 etcd，数据追平后提升为投票成员；确认之后才进行下一次变更。它使用现有 server 的 token，因为集群的 CA 私钥用该 token 加密。{% if certificate_address %}在客户端使用虚拟 IP 之前，其证书已包含该地址。{% endif %}"
risk:
  en: "{% if joined.count == 2 %}With two members, etcd cannot tolerate the failure of either.{% endif %}"
  zh: "{% if joined.count == 2 %}只有两个成员时，任何一个故障都会使 etcd 失去多数。{% endif %}"
preconditions:
  - note: {en: "All etcd members are healthy voters, and no other membership change is in progress", zh: "所有 etcd 成员均为健康的投票成员，且没有其他成员变更正在进行"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The machine can reach the other servers, and has no data of another cluster", zh: "可以连接其他 server，且没有其他集群的数据"}
    on: "{{ here.name }}"
    call: k3s_assert_can_join {{ etcd.voters | names }} {{ join_host }} {{ join_port }}
    timeoutSeconds: 60
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Take a snapshot of etcd", zh: "创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
  - when: etcd.has_one_member
    note: {en: "Copy that snapshot to the workstation: etcd has only one member", zh: "将该快照复制到操作机：etcd 只有一个成员"}
    on: workstation
    call: etcd_fetch_snapshot {{ etcd.witness.name }} etcd-before-{{ step | replace('/', '.') }}.db
    timeoutSeconds: 600
  - ship: config.yaml
  - ship: install.env
  - include: node/copy-recipe
  - note: {en: "Install and start k3s in a clean environment", zh: "清空环境变量后安装并启动 k3s"}
    on: "{{ here.name }}"
    call: k3s_join_server
    timeoutSeconds: 720
  - note: {en: "Every other member can reach its peer port", zh: "其他每个成员都能连接它的 peer 端口"}
    on: workstation
    call: on_machines {{ etcd.voters | names }} assert_reaches {{ here.address }} {{ etcd.peer_port }}
    timeoutSeconds: 180
verify:
  - note: {en: "All etcd members, including the new one, are healthy voters and accept writes", zh: "包括新成员在内的所有 etcd 成员均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ joined | names }}
    timeoutSeconds: 600
    retryEverySeconds: 5
  - include: node/like-model
  - include: node/joined
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 就绪"}
    on: workstation
    call: api_assert_ready {{ own_url }}
    timeoutSeconds: 240
    retryEverySeconds: 5
  - note: {en: "Its node is labelled as an etcd member", zh: "其节点带有 etcd 成员标签"}
    on: workstation
    call: k3s_assert_etcd_label {{ here.name }}
    timeoutSeconds: 240
    retryEverySeconds: 5
  - when: certificate_address
    note: {en: "Its certificate includes the virtual IP", zh: "其证书包含虚拟 IP"}
    on: "{{ here.name }}"
    call: api_assert_certificate_covers {{ certificate_address }} {{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Prevent k3s from restarting there: without its member, it would join etcd again as a new one", zh: "禁止该机器上的 k3s 自动重启：成员移除后若再次启动，它会作为新成员重新加入"}
    on: "{{ here.name }}"
    call: k3s_prevent_restart
    timeoutSeconds: 60
  - note: {en: "Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it", zh: "先从 etcd 中移除该成员，再停止 k3s：若先停止，它仍计入法定人数，其余成员可能失去多数"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 300
  - note: {en: "Stop and uninstall k3s, and delete the data of this server", zh: "停止并卸载 k3s，删除该 server 的数据"}
    on: "{{ here.name }}"
    call: k3s_undo_join_server
    timeoutSeconds: 300
  - note: {en: "Delete the Node object and its node-password Secret", zh: "删除节点及其 node-password Secret"}
    on: workstation
    call: node_delete_with_password {{ here.name }}
    timeoutSeconds: 120
  - note: {en: "Wait until the Node object is gone", zh: "等待节点删除完成"}
    on: workstation
    call: node_wait_deleted {{ here.name }}
    timeoutSeconds: 300
  - note: {en: "etcd has the same members as before this step", zh: "etcd 成员与本步骤之前相同"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "{{ k3s.data_dir }}/agent"
  - "{{ k3s.data_dir }}/data"
  - "/var/lib/kubelet"
  - "/etc/rancher/node"
  - "/usr/local/bin/kubectl"
  - "/usr/local/bin/crictl"
  - "/usr/local/bin/ctr"
  - "{{ recipe.control_plane | join('\\n') }}"
  - "{% if etcd.has_one_member %}~/replank-backups/{{ migration }}{% endif %}"
trouble:
  - symptom: {en: "`Node password rejected, duplicate hostname`", zh: "`Node password rejected, duplicate hostname`"}
    action: {en: "The cluster still has the password of an earlier node with this name. Run the step again: it deletes that password as long as no node of this name exists.", zh: "集群中仍保留着同名旧节点的密码。请重新执行本步骤：只要集群中没有同名节点，本步骤就会删除旧密码。"}
  - symptom: {en: "The new etcd member remains a learner", zh: "一直停留在 learner"}
    action: {en: "k3s promotes it when it has copied the data. Look at `journalctl -u {{ service }}` there: usual causes are a slow disk, or a peer port that can be reached from one side only. If it does not become a voter, run the rollback.", zh: "数据追平后，k3s 会将其提升为投票成员。请在该机器上查看 `journalctl -u {{ service }}`：常见原因是磁盘过慢，或 peer 端口只有单向可达。若始终没有成为投票成员，请执行回滚。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again from its preconditions. If k3s on {{ here.name }} keeps restarting, run the rollback first, then the step again.", zh: "从前置检查开始重新执行。若 {{ here.name }} 上的 k3s 反复重启，请先执行回滚，再重做本步骤。"}
pause: {en: "{% if joined.count == 2 %}Yes, for as long as you accept that etcd has two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %}", zh: "{% if joined.count == 2 %}可以短暂暂停：期间 etcd 有两个成员，任何一个都不能故障。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if joined.count == 2 %}degraded{% endif %}"
unlike:
  en: "Continuing as soon as the node appears in the cluster. Its etcd member may still be a learner, which does not count for quorum."
  zh: "节点一出现在集群中就继续后面的操作。此时它的 etcd 成员可能仍是 learner，不计入法定人数。"
