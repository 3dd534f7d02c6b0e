# Adds a k3s server that is an etcd member from its first start.
title: {en: "Add {{ here.name }} as a server", zh: "将 {{ here.name }} 作为 server 加入"}
why:
  en: "It joins through {{ join_url }}, an address at which the other servers can be reached now and after the migration. k3s registers it in etcd as a learner and promotes it to a voter when it has copied the data; the next change waits until that is verified. It gets the token of the running servers, because the CA keys of the cluster are encrypted with it.{% if certificate_address %} Its certificate includes the virtual IP before any client uses that address.{% endif %}"
  zh: "它通过 {{ join_url }} 连接其他 server，该地址在迁移后仍然有效。k3s 先以 learner 身份将其注册到 etcd，数据追平后提升为投票成员；确认之后才进行下一次变更。它使用现有 server 的 token，因为集群的 CA 私钥用该 token 加密。{% if certificate_address %}在客户端使用虚拟 IP 之前，其证书已包含该地址。{% endif %}"
risk:
  en: "{% if joined.count == 2 %}With two members, etcd cannot tolerate the failure of either. Do not pause before the third has joined.{% endif %}"
  zh: "{% if joined.count == 2 %}只有两个成员时，任何一个故障都会使 etcd 失去多数。第三个成员加入之前不要暂停。{% endif %}"
preconditions:
  - note: {en: "No other change of etcd members is in progress", zh: "没有其他正在进行的 etcd 成员变更"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled_besides(etcd.voters, joiner) }}
      etcdctl endpoint health
    expect: "{{ etcd.voters.count }} other members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "It can reach the other servers, and has no data of another cluster", zh: "可以连接其他 server，且没有其他集群的数据"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      timeout 5 bash -c ': </dev/tcp/{{ join_host }}/{{ join_port }}'
      {% for m in etcd.voters.list %}
      timeout 5 bash -c ': </dev/tcp/{{ m.machine.address }}/{{ etcd.peer_port }}'
      {% endfor %}
      if {{ shell.made_in_this_run(migration, step, '/etc/rancher/k3s/config.yaml') }}; then echo 'this step was begun before'; exit 0; fi
      test ! -e /var/lib/rancher/k3s/server/db/etcd || { echo 'with /var/lib/rancher/k3s/server/db/etcd on disk k3s would not join, but go on with what lies there' >&2; exit 1; }
      echo 'the others are in reach'
    expect: the others are in reach|begun before
    timeoutSeconds: 60
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - ship: config.yaml
  - ship: install.env
  - note: {en: "Install and start k3s in a clean environment", zh: "清空环境变量后安装并启动 k3s"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.check_token(k3s, here) }}
      {{ shell.install() }} '{{ k3s.install_script }}'
      systemctl daemon-reload
      {{ server.no_flags(service) }}
      systemctl restart --no-block {{ service }}
      {{ shell.wait_ready(service, 600) | indent(0) }}
    timeoutSeconds: 720
    expect: the API server is ready
  - note: {en: "Every other member can reach its peer port", zh: "其他每个成员都能连接它的 peer 端口"}
    on: workstation
    shell: |
      set -euo pipefail
      while read -r name reach; do
        $reach 'timeout 5 bash -c ": </dev/tcp/{{ here.address }}/{{ etcd.peer_port }}"' || { echo "$name cannot reach {{ here.address }}:{{ etcd.peer_port }}" >&2; exit 1; }
      done <<'MEMBERS'
      {% for m in etcd.voters.list %}
      {{ m.machine.name }} {{ m.machine.ssh | replace('ssh ', 'ssh -n ') }}
      {% endfor %}
      MEMBERS
      echo 'reachable from all'
    expect: reachable from all
    timeoutSeconds: 180
verify:
  - note: {en: "An existing member reports it as a voter", zh: "由原有成员确认它已是投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ joined.endpoints }}' "$@"; }
      {{ shell.settled(joined) }}
      etcdctl endpoint health
      etcdctl endpoint status -w fields |
        awk -F' : ' '/^"ClusterID"/ { seen[$2] = 1 } END { for (id in seen) n++; if (n != 1) print n + 0, "clusters"; exit n != 1 }'
    expect: "{{ joined.count }} members, all voting and started"
    timeoutSeconds: 600
    retryEverySeconds: 5
  - note: {en: "etcd accepts a write, and no alarm is set", zh: "etcd 可以写入，且没有告警"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ joined.endpoints }}' "$@"; }
      etcdctl put 'replank/{{ migration }}' '{{ step }}'
      alarms=$(etcdctl alarm list)
      [ -z "$alarms" ] || { echo "$alarms" >&2; exit 1; }
    expect: ^OK$
    timeoutSeconds: 60
    retryEverySeconds: 5
  - include: node/joined
  - note: {en: "Its API server is ready, and its node is labelled as an etcd member", zh: "其 API server 已就绪，节点带有 etcd 成员标签"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server={{ own_url }} --request-timeout=20s get --raw=/readyz
      members=$({{ api.kubectl }} get nodes -l node-role.kubernetes.io/etcd=true --no-headers -o custom-columns=NAME:.metadata.name)
      grep -qx '{{ here.name }}' <<< "$members" || { echo 'its node is not marked as a member of etcd: deleting it would not remove the member' >&2; exit 1; }
    timeoutSeconds: 240
    expect: ^ok
    retryEverySeconds: 5
  - when: certificate_address
    note: {en: "Its certificate includes the virtual IP", zh: "其证书包含虚拟 IP"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      openssl s_client -connect {{ here.host }}:{{ api.port }} </dev/null 2>/dev/null | openssl x509 -noout -checkip {{ certificate_address }}
    expect: does match certificate
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Prevent k3s from restarting there: without its member, it would join etcd again as a new one", zh: "禁止该机器上的 k3s 自动重启：成员移除后若再次启动，它会作为新成员重新加入"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ server.stays_down(service) }}
    timeoutSeconds: 60
    expect: starts no more
  - note: {en: "Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it", zh: "先从 etcd 中移除该成员，再停止 k3s：若先停止，它仍计入法定人数，其余成员可能失去多数"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ store.member_removed(here.name, joiner.peer_url) }}
    timeoutSeconds: 300
    expect: is no member
  - note: {en: "Stop and uninstall k3s, and delete the data of this server", zh: "停止并卸载 k3s，删除该 server 的数据"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.uninstalled(migration, step, service, ['/var/lib/rancher/k3s/server']) }}
      {{ server.may_start(service) }}
    timeoutSeconds: 300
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
  - note: {en: "etcd has the same members as before this step", zh: "etcd 成员与本步骤之前相同"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled(etcd.voters) }}
    expect: "{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
leaves:
  - "/var/lib/rancher/k3s/agent"
  - "/var/lib/rancher/k3s/data"
  - "/var/lib/kubelet"
  - "/etc/rancher/node"
  - "/usr/local/bin/kubectl"
  - "/usr/local/bin/crictl"
  - "/usr/local/bin/ctr"
trouble:
  - symptom: {en: "`Node password rejected, duplicate hostname`", zh: "`Node password rejected, duplicate hostname`"}
    action: {en: "The cluster still has the password of an earlier node with this name. Run the step again: it deletes that password as long as no node of this name exists.", zh: "集群中仍保留着同名旧节点的密码。请重新执行本步骤：只要集群中没有同名节点，本步骤就会删除旧密码。"}
  - symptom: {en: "It stays a learner", zh: "一直停留在 learner"}
    action: {en: "k3s promotes it when it has copied the data. Look at `journalctl -u {{ service }}` there: usual causes are a slow disk, or a peer port that can be reached from one side only. If it does not become a voter, run the rollback.", zh: "数据追平后，k3s 会将其提升为投票成员。请在该机器上查看 `journalctl -u {{ service }}`：常见原因是磁盘过慢，或 peer 端口只有单向可达。若始终没有成为投票成员，请执行回滚。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again from its preconditions. If k3s on {{ here.name }} keeps restarting, run the rollback first, then the step again.", zh: "从前置检查开始重新执行。若 {{ here.name }} 上的 k3s 反复重启，请先执行回滚，再重做本步骤。"}
pause: {en: "{% if joined.count == 2 %}No. Add the next server at once.{% else %}Yes, after the verification.{% endif %}", zh: "{% if joined.count == 2 %}不可以，请立即加入下一台。{% else %}可以，须在验证通过之后。{% endif %}"}
mayPause: "{% if joined.count == 2 %}no{% endif %}"
unlike:
  en: "Going on as soon as the node appears in the cluster. Its etcd member may still be a learner, which does not count for quorum."
  zh: "节点一出现在集群中就继续后面的操作。此时它的 etcd 成员可能仍是 learner，不计入法定人数。"
