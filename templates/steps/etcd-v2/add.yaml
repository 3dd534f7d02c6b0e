# Adds one etcd member through the v2 API: registers it as a voter, starts it, and verifies it.
title: {en: "Add {{ here.name }} to etcd", zh: "将 {{ here.name }} 加入 etcd"}
why:
  en: "etcd grows by one member at a time, and the next change waits until this member is verified. The unit of this step lists exactly the {{ joined.count }} members that the cluster has at this point, including {{ here.name }}. With one member too few or too many in the list, etcd refuses to join."
  zh: "etcd 每次只增加一个成员，验证通过后才进行下一次变更。本步骤的 unit 恰好列出此时的 {{ joined.count }} 个成员（包括 {{ here.name }} 自己）：多一个或少一个，etcd 都会拒绝加入。"
risk:
  en: "The v2 API has no learners: the new member counts for quorum as soon as it is registered, before it has started."
  zh: "v2 API 没有 learner：新成员从注册的那一刻起就计入法定人数（quorum），即使尚未启动。"
preconditions:
  - note: {en: "No other membership change is in progress", zh: "没有其他正在进行的成员变更"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      {{ members.settled_besides(etcd.voters, joiner) }}
    expect: "{{ etcd.voters.count }} other members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The data directory is empty", zh: "数据目录为空"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ runner.begun(etcd, migration, step) }}
      found=$(find '{{ etcd.data_dir }}' -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank' 2>/dev/null || true)
      if [ -n "$found" ]; then echo "not empty: $found" >&2; exit 1; fi
      test -x {{ etcd.bin }}/etcd
      echo 'the data directory is empty'
    expect: is empty|begun before
  - note: {en: "It can reach the peer port of every member", zh: "它能连接每个成员的 peer 端口"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      while read -r name host port; do
        timeout 5 bash -c ": </dev/tcp/$host/$port" || { echo "cannot reach $name at $host:$port" >&2; exit 1; }
      done <<'MEMBERS'
      {% for m in etcd.voters.list %}
      {{ m.machine.name }} {{ m.machine.address }} {{ etcd.peer_port }}
      {% endfor %}
      MEMBERS
      echo 'reaches all'
    expect: reaches all
    timeoutSeconds: 120
run:
  - note: {en: "Create the data directory", zh: "创建数据目录"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -o {{ etcd.user }} -g "$(id -gn {{ etcd.user }})" -m 0700 '{{ etcd.data_dir }}'
  - ship: etcd.service
  - note: {en: "Register the new member with the cluster", zh: "在集群中注册新成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      for _ in $(seq 12); do
        id=$({{ members.id_of(joiner) }})
        if [ -n "$id" ]; then echo '{{ joiner.name }} is registered'; exit 0; fi
        if message=$(etcdctl member add '{{ joiner.name }}' '{{ joiner.peer_url }}' 2>&1); then continue; fi
        case $message in
          # A member counts as connected five seconds after the last change; until then etcd refuses the next one, and its client calls the cluster unavailable.
          *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
          *) echo "$message" >&2; exit 1 ;;
        esac
      done
      echo 'not registered within a minute' >&2
      exit 1
    timeoutSeconds: 600
    expect: is registered
  - note: {en: "Start it at once: until it runs, it counts as a voter that is down", zh: "立即启动：启动之前，它相当于一个已宕机的投票成员"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      systemctl daemon-reload
      systemctl enable etcd
      systemctl start --no-block etcd
      for _ in $(seq 60); do
        if systemctl is-active --quiet etcd; then echo 'etcd is active'; exit 0; fi
        sleep 2
      done
      journalctl --no-pager -u etcd -n 30 >&2 || true
      echo 'etcd did not become active within two minutes' >&2
      exit 1
    timeoutSeconds: 180
    expect: etcd is active
verify:
  - note: {en: "An existing member lists it as a voter", zh: "由原有成员确认它已是投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ joined.endpoints }}' "$@"; }
      {{ members.settled(joined) }}
      {{ members.healthy() }}
    expect: "{{ joined.count }} members, all voting and started"
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The cluster accepts a write, and the new member has received it", zh: "集群可写，且新成员已同步该写入"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ joined.endpoints }}' "$@"; }
      etcdctl set '/replank/{{ migration }}' '{{ step }}' > /dev/null
      for _ in $(seq 30); do
        own=$(curl --globoff --silent --max-time 5 '{{ joiner.client_url }}/v2/keys/replank/{{ migration }}' || true)
        case $own in *'"value":"{{ step }}"'*) echo '{{ joiner.name }} has the last write'; exit 0 ;; esac
        sleep 2
      done
      echo '{{ joiner.name }} does not have the last write' >&2
      exit 1
    timeoutSeconds: 240
    expect: has the last write
    retryEverySeconds: 5
rollback:
  - note: {en: "Remove the new member from the cluster", zh: "从集群中移除新成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      for _ in $(seq 12); do
        id=$({{ members.id_of(joiner) }})
        if [ -z "$id" ]; then echo '{{ joiner.name }} is no member'; exit 0; fi
        if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
        case $message in
          *'unhealthy cluster'* | *'unavailable or misconfigured'* | *'timed out'* | *'timeout'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
          *) echo "$message" >&2; exit 1 ;;
        esac
      done
      exit 1
    timeoutSeconds: 600
    expect: is no member
  - note: {en: "The members are the same as before this step", zh: "成员与执行本步骤之前相同"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      {{ members.settled(etcd.voters) }}
      etcdctl set '/replank/{{ migration }}' 'rolled back {{ step }}'
    expect: "{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Remove what this step created on {{ here.name }}", zh: "清除本步骤在 {{ here.name }} 上创建的内容"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      etcdctl() { {{ own_ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      id=$({{ members.id_of(joiner) }})
      if [ -n "$id" ]; then echo 'it is still a member: nothing is deleted' >&2; exit 1; fi
      {{ runner.undo(etcd, migration, step) }}
leaves:
  - "{{ etcd.data_dir }}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again from its preconditions at once, because a registered member that does not run counts as down. If etcd on {{ here.name }} keeps restarting, run the rollback first, then the step again.", zh: "请立即从前置检查开始重新执行：已注册而未运行的成员相当于宕机。若 {{ here.name }} 上的 etcd 反复重启，请先执行回滚，再重做本步骤。"}
  - symptom: {en: "`couldn't find local name`, `member count is unequal`, `PeerURLs: no match found`", zh: "日志出现 `couldn't find local name`、`member count is unequal` 或 `PeerURLs: no match found`"}
    action: {en: "The cluster does not have the {{ etcd.voters.count }} members for which this plan was made. Run the rollback, and compare the output of `member list` with the members in the commands of this step.", zh: "集群成员与本计划所依据的 {{ etcd.voters.count }} 个成员不符。请执行回滚，并将 `member list` 的输出与本步骤命令中列出的成员对照。"}
pause: {en: "Yes, after the verification. Not while the member is registered and has not started yet.", zh: "可以，但须在验证通过之后。成员已注册、尚未启动期间不可暂停。"}
unlike:
  en: "Starting a new member with `-initial-cluster-state new`, as scripts for a new cluster do. It then forms a cluster of its own instead of joining this one."
  zh: "像新建集群的脚本那样，用 `-initial-cluster-state new` 启动新成员。这样它会另起一个集群，而不是加入现有集群。"
