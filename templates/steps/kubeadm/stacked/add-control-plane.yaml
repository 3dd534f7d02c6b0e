# Joins a control plane with its member of etcd.
title: {en: "Add {{ here.name }} as a control plane and etcd member", zh: "将 {{ here.name }} 作为控制平面节点与 etcd 成员加入"}
why:
  en: "{{ here.name }} gets the CA certificates and keys and the service account key from {{ api.machine.name }}, and joins through {{ kubeadm.endpoint }} with `kubeadm join` for a control plane. kubeadm adds its etcd member {% if learner %}as a learner, which does not count for quorum until it has all data{% else %}as a voter{% endif %}."
  zh: "{{ here.name }} 从 {{ api.machine.name }} 取得 CA 证书与私钥以及 service account 密钥，再通过 {{ kubeadm.endpoint }} 以控制平面方式执行 `kubeadm join`。kubeadm 将其 etcd 成员{% if learner %}作为 learner 加入，在同步全部数据之前不计入法定人数{% else %}作为投票成员加入{% endif %}。"
risk:
  en: "{% if not learner %}Until the new member has started, it counts for quorum but cannot vote.{% if etcd.others.count == 1 %} etcd and the API are unavailable during that time. If the member does not start, the join ends after five minutes: read beforehand what to do when etcd has lost its quorum.{% endif %}{% endif %}"
  zh: "{% if not learner %}新成员在启动之前已计入法定人数，却无法参与投票。{% if etcd.others.count == 1 %}其间 etcd 与 API 停止服务。若该成员无法启动，加入会在五分钟后结束：请事先阅读 etcd 失去法定人数时的处理方法。{% endif %}{% endif %}"
preconditions:
  - note: {en: "All other members are voters and healthy", zh: "其余成员都是投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.others | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The machine is not part of a cluster yet, and reaches the API at {{ kubeadm.endpoint }}", zh: "它尚未加入任何集群，且可通过 {{ kubeadm.endpoint }} 访问 API"}
    on: "{{ here.name }}"
    call: stacked_assert_can_join
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "If an earlier attempt has failed: remove its member and its node, and reset the machine", zh: "若此前的尝试失败：移除其成员与节点，并重置该机器"}
    on: workstation
    call: stacked_clear_failed_join {{ here.name }} {{ etcd.witness.name }} {{ etcd.others | names }}
    timeoutSeconds: 1800
  - note: {en: "Take a snapshot of etcd", zh: "创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
  - when: etcd.has_one_member
    note: {en: "Copy that snapshot to the workstation: etcd has only one member", zh: "将该快照复制到操作机：etcd 只有一个成员"}
    on: workstation
    call: etcd_fetch_snapshot {{ etcd.witness.name }} etcd-before-{{ step | replace('/', '.') }}.db
    timeoutSeconds: 600
  - ship: join.yaml
  - include: node/copy-recipe
  - note: {en: "Copy the CA certificates and keys and the service account key (their content is not shown)", zh: "复制 CA 证书与私钥以及 service account 密钥（不显示内容）"}
    on: workstation
    call: control_plane_copy_keys {{ api.machine.name }} {{ here.name }} etcd/ca.crt etcd/ca.key
  - note: {en: "Join as a control plane; if that fails, remove a member that has not become a running voter", zh: "以控制平面节点身份加入；若失败，则移除尚未成为投票成员或尚未启动的成员"}
    on: workstation
    call: stacked_join {{ here.name }} {{ api.machine.name }} {{ etcd.witness.name }} {{ etcd.others | names }}{{ ' 300' if not learner and etcd.others.count == 1 }}
    timeoutSeconds: 1800
  - include: node/revoke-token
  - note: {en: "Copy etcdctl out of its pod, for later steps", zh: "从其 Pod 中复制 etcdctl，供后续步骤使用"}
    on: "{{ here.name }}"
    call: stacked_copy_etcdctl
    timeoutSeconds: 120
    retryEverySeconds: 5
verify:
  - note: {en: "All etcd members, including the new one, are healthy voters and accept writes", zh: "包括新成员在内的所有 etcd 成员均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ joined | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 就绪"}
    on: workstation
    call: api_assert_ready {{ own_url }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - include: node/like-model
  - include: node/joined
  - note: {en: "The API server reaches its kubelet", zh: "API server 可访问其 kubelet"}
    on: workstation
    call: node_assert_kubelet_reached {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - note: {en: "Drain the node, remove its member from etcd, reset the machine, and delete the Node object", zh: "排空节点，从 etcd 中移除其成员，重置该机器，并删除节点"}
    on: workstation
    call: stacked_undo_join {{ here.name }} {{ etcd.witness.name }} {{ etcd.others | names }}
    timeoutSeconds: 1800
  - include: node/revoke-token
leaves:
  - "~/replank-backups/{{ migration }}"
  - "/var/backups/replank/{{ migration }}"
  - "/var/lib/kubelet"
  - "{{ kubeadm.certificates }}"
  - "{{ etcd.bin }}"
  - "{{ etcd.data_dir }}"
  - "{{ recipe.control_plane | join('\\n') }}"
trouble:
  - symptom: {en: "`expected kubeadm join to succeed`, or the step was interrupted", zh: "`expected kubeadm join to succeed`，或步骤中途中断"}
    action: {en: "Read kubeadm's output and, on {{ here.name }}, `journalctl -u kubelet` and `crictl logs` of etcd. Fix the cause and run this step again: it first removes what the attempt has left. Never run `kubeadm reset` yourself: it can delete the data of a member that still counts for quorum.", zh: "请查看 kubeadm 的输出，以及 {{ here.name }} 上的 `journalctl -u kubelet` 与 etcd 的 `crictl logs`。排除原因后重新执行本步骤：它会先清除上次尝试的残留。不要自行执行 `kubeadm reset`：它可能删除仍计入法定人数的成员的数据。"}
  - symptom: {en: "`expected the started etcd voters`, or `etcd cluster is not healthy`", zh: "`expected the started etcd voters` 或 `etcd cluster is not healthy`"}
    action: {en: "etcd lists a member that is down, or a learner of an earlier join. Repair its machine; if there is none any more, remove it with `etcdctl member remove` and the ID that was printed.", zh: "etcd 中有已停止的成员，或此前加入时遗留的 learner。请修复其机器；若该机器已不存在，请用 `etcdctl member remove` 加上输出中的 ID 将其移除。"}
  - symptom: {en: "The node does not become Ready", zh: "节点未能就绪"}
    action: {en: "`kubectl describe node {{ here.name }}` shows the reason under Conditions, and lists the pods of the network plugin and kube-proxy. On {{ here.name }}, read `journalctl -u kubelet`. Fix the cause and run this step again: it does not join twice.", zh: "`kubectl describe node {{ here.name }}` 的 Conditions 会给出原因，并列出网络插件与 kube-proxy 的 Pod。请在 {{ here.name }} 上查看 `journalctl -u kubelet`。排除原因后重新执行本步骤：不会重复加入。"}
pause: {en: "{% if joined.count == 2 %}Yes, for as long as you accept that etcd has two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %}", zh: "{% if joined.count == 2 %}可以短暂暂停：期间 etcd 有两个成员，任何一个都不能故障。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if joined.count == 2 %}degraded{% endif %}"
unlike:
  en: "Trying a failed join again without looking at etcd. Its member is still registered, and blocks every further join."
  zh: "加入失败后不检查 etcd 就重试。上次的成员仍处于注册状态，会阻止之后的每一次加入。"
