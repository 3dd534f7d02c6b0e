# Joins a control plane with its member of etcd.
title: {en: "Add {{ here.name }} as a control plane and etcd member", zh: "将 {{ here.name }} 作为控制平面节点与 etcd 成员加入"}
why:
  en: "{{ here.name }} gets the CA certificates and keys and the service account key from {{ api.machine.name }}, and joins through {{ kubeadm.endpoint }} with `kubeadm join` for a control plane. kubeadm adds its etcd member {% if learner %}as a learner, which does not count for quorum until it has all data{% else %}as a voter{% endif %}."
  zh: "{{ here.name }} 从 {{ api.machine.name }} 取得 CA 证书与私钥以及 service account 密钥，再通过 {{ kubeadm.endpoint }} 以控制平面方式执行 `kubeadm join`。kubeadm 将其 etcd 成员{% if learner %}作为 learner 加入，在同步全部数据之前不计入法定人数{% else %}作为投票成员加入{% endif %}。"
risk:
  en: "{% if not learner %}Until the new member has started, it counts for quorum without helping it.{% if etcd.others.count == 1 %} etcd and the API stand still during that time. If the member does not start, the join ends after five minutes: read beforehand what to do when etcd has lost its quorum.{% endif %}{% endif %}"
  zh: "{% if not learner %}新成员在启动之前已计入法定人数，却无法参与投票。{% if etcd.others.count == 1 %}其间 etcd 与 API 停止服务。若该成员无法启动，加入会在五分钟后结束：请事先阅读 etcd 失去法定人数时的处理方法。{% endif %}{% endif %}"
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
  - note: {en: "It is not part of a cluster yet, and reaches the API at {{ kubeadm.endpoint }}", zh: "它尚未加入任何集群，且可通过 {{ kubeadm.endpoint }} 访问 API"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if ! { {{ shell.made_in_this_run(migration, step, '/etc/kubernetes/replank/join.yaml') }}; }; then
        found=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/replank/joined 2> /dev/null || true)
        [ -z "$found" ] || { printf 'an older cluster is here:\n%s\n' "$found" >&2; exit 1; }
        {{ stacked.has_no_data(etcd) | indent(2) }}
      fi
      curl --globoff --silent --show-error --insecure --max-time 5 {{ kubeadm.endpoint }}/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "If an earlier attempt has failed: remove its member and its node, and reset the machine", zh: "若此前的尝试失败：移除其成员与节点，并重置该机器"}
    on: workstation
    shell: |
      set -euo pipefail
      if {{ here.ssh }} '{{ here.sudo }}test -e /etc/kubernetes/replank/joined' </dev/null; then echo 'it has joined before'; exit 0; fi
      {{ stacked.attempt(here, migration, step) }}
      if [ "$attempt" != failed ]; then echo 'no attempt has failed'; exit 0; fi
      {{ stacked.taken_back(here, member, heir, api, etcd, kubeadm, migration, step, member_files) }}
    timeoutSeconds: 1800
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
  - ship: join.yaml
  - note: {en: "Copy the CA certificates and keys and the service account key (their content is not shown)", zh: "复制 CA 证书与私钥以及 service account 密钥（不显示内容）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.machine.ssh }} '{{ api.machine.sudo }}tar -C {{ kubeadm.certificates }} -chf - ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key' </dev/null |
        {{ here.ssh }} '{{ here.sudo }}mkdir -p -m 0755 {{ kubeadm.certificates }} && {{ here.sudo }}tar -C {{ kubeadm.certificates }} --no-same-owner -xpf -'
  - note: {en: "Join as a control plane; if that fails, remove a member that has not become a running voter", zh: "以控制平面节点身份加入；若失败，则移除尚未成为投票成员或尚未启动的成员"}
    on: workstation
    shell: |
      set -euo pipefail
      if {{ here.ssh }} '{{ here.sudo }}test -e /etc/kubernetes/replank/joined' </dev/null; then echo 'it has joined before'; exit 0; fi
      {{ master.discovery(api.machine, here, kubeadm, migration) }}
      if {{ here.ssh }} '{{ here.sudo }}bash -s' <<'JOIN'; then echo 'it has joined'; exit 0; fi
      set -euo pipefail
      {{ shell.full_path() }}
      exec 9< /etc/kubernetes/replank
      flock 9
      {{ master.tell_runtime(kubeadm, '/etc/kubernetes/replank/join.yaml') }}
      # kubeadm refuses a data directory that is not empty.
      rmdir '{{ etcd.data_dir }}/lost+found' 2> /dev/null || true
      systemctl stop kubelet
      systemctl enable kubelet
      {% if not learner and etcd.others.count == 1 %}
      # Without quorum kubeadm waits for more than ten minutes, and the API is down meanwhile.
      {% endif %}
      {{ 'timeout 300 ' if not learner and etcd.others.count == 1 }}kubeadm join --config /etc/kubernetes/replank/join.yaml </dev/null 2>&1 |
        # etcd refuses to promote the learner until it has all data, and kubeadm logs each try as a warning.
        sed -u '/can only promote a learner member which is in sync with leader/d'
      touch /etc/kubernetes/replank/joined
      rm -f {{ kubeadm.discovery }}
      JOIN
      {{ etcd.witness.ssh }} '{{ etcd.witness.sudo }}bash -s' <<'REMOVE'
      set -euo pipefail
      {{ shell.full_path() }}
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.others.endpoints }}' "$@"; }
      id=$(etcdctl member list | awk -F', ' -v url='{{ member.peer_url }}' '$4 == url && ($2 != "started" || $6 == "true") { print $1 }')
      if [ -n "$id" ]; then etcdctl member remove "$id"; fi
      REMOVE
      echo 'kubeadm join has failed' >&2
      exit 1
    expect: it has joined
    timeoutSeconds: 1800
  - include: kubeadm/revoke-token
  - note: {en: "Copy etcdctl out of its pod, for later steps", zh: "从其 Pod 中复制 etcdctl，供后续步骤使用"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ stacked.programs(etcd) }}
    expect: etcdctl version
    timeoutSeconds: 120
    retryEverySeconds: 5
verify:
  - note: {en: "Its member is a started voter, and all members are healthy", zh: "其成员已启动且为投票成员，所有成员状态健康"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ joined.endpoints }}' "$@"; }
      {{ shell.settled(joined) }}
      etcdctl endpoint health
    expect: "{{ joined.count }} members, all voting and started"
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 就绪"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server={{ own_url }} --request-timeout=20s get --raw=/readyz 2>&1 |
        sed 's/.*Forbidden.*/the API server is starting, and has not loaded its authorization rules yet/'
    expect: ^ok
    timeoutSeconds: 300
    retryEverySeconds: 5
  - include: node/joined
rollback:
  - note: {en: "Drain the node, remove its member from etcd, reset the machine, and delete the Node object", zh: "排空节点，从 etcd 中移除其成员，重置该机器，并删除节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ stacked.attempt(here, migration, step) }}
      if [ "$attempt" = none ]; then echo 'nothing to take back: the step had not begun here'; exit 0; fi
      {{ stacked.taken_back(here, member, heir, api, etcd, kubeadm, migration, step, member_files) }}
    timeoutSeconds: 1800
  - include: kubeadm/revoke-token
leaves:
  - "~/replank-backups/{{ migration }}"
  - "/var/backups/replank/{{ migration }}"
  - "/var/lib/kubelet"
  - "{{ kubeadm.certificates }}"
  - "{{ etcd.bin }}"
  - "{{ etcd.data_dir }}"
trouble:
  - symptom: {en: "`kubeadm join has failed`, or the step was interrupted", zh: "`kubeadm join has failed`，或步骤中途中断"}
    action: {en: "Read kubeadm's output and, on {{ here.name }}, `journalctl -u kubelet` and `crictl logs` of etcd. Fix the cause and run this step again: it first removes what the attempt has left. Never run `kubeadm reset` yourself: it can delete the data of a member that still counts.", zh: "请查看 kubeadm 的输出，以及 {{ here.name }} 上的 `journalctl -u kubelet` 与 etcd 的 `crictl logs`。排除原因后重新执行本步骤：它会先清除上次尝试的残留。不要自行执行 `kubeadm reset`：它可能删除仍计入法定人数的成员的数据。"}
  - symptom: {en: "`not a started voter`, or `etcd cluster is not healthy`", zh: "`not a started voter` 或 `etcd cluster is not healthy`"}
    action: {en: "etcd lists a member that is down, or a learner of an earlier join. Repair its machine; if there is none any more, remove it with `etcdctl member remove` and the ID that was printed.", zh: "etcd 中有已停止的成员，或此前加入时遗留的 learner。请修复其机器；若该机器已不存在，请用 `etcdctl member remove` 加上输出中的 ID 将其移除。"}
  - symptom: {en: "The node does not become Ready", zh: "节点未能就绪"}
    action: {en: "`kubectl describe node {{ here.name }}` shows the reason under Conditions, and lists the pods of the network plugin and kube-proxy. On {{ here.name }}, read `journalctl -u kubelet`. Fix the cause and run this step again: it does not join twice.", zh: "`kubectl describe node {{ here.name }}` 的 Conditions 会给出原因，并列出网络插件与 kube-proxy 的 Pod。请在 {{ here.name }} 上查看 `journalctl -u kubelet`。排除原因后重新执行本步骤：不会重复加入。"}
pause: {en: "{% if joined.count == 2 %}Yes, for as long as you accept that etcd has two members, neither of which may fail.{% else %}Yes, after the verification.{% endif %}", zh: "{% if joined.count == 2 %}可以短暂暂停：期间 etcd 有两个成员，任何一个都不能故障。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if joined.count == 2 %}degraded{% endif %}"
unlike:
  en: "Trying a failed join again without looking at etcd. Its member is still registered, and blocks every further join."
  zh: "加入失败后不检查 etcd 就重试。上次的成员仍处于注册状态，会阻止之后的每一次加入。"
