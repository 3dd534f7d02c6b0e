# Adds one etcd member: registers it, starts it, promotes it, and verifies it.
title: {en: "Add {{ here.name }} to etcd", zh: "将 {{ here.name }} 加入 etcd"}
why:
  en: "etcd grows by one member at a time, and the next change waits until this member is verified. The {% if etcd.pod %}manifest{% else %}unit{% endif %} of this step lists exactly the {{ joined.count }} members that the cluster has at this point, including {{ here.name }}. With one member too few or too many in the list, etcd refuses to join."
  zh: "etcd 每次只增加一个成员，验证通过后才进行下一次变更。本步骤的{% if etcd.pod %}静态 Pod 清单{% else %} unit {% endif %}恰好列出此时的 {{ joined.count }} 个成员（包括 {{ here.name }} 自己）：多一个或少一个，etcd 都会拒绝加入。"
risk:
  en: "{% if learner %}While it copies the data, the new member is a learner and does not count for quorum.{% else %}The new member counts for quorum as soon as it is registered, before it has started.{% endif %}"
  zh: "{% if learner %}复制数据期间，新成员是 learner，不计入法定人数（quorum）。{% else %}新成员从注册的那一刻起就计入法定人数（quorum），即使尚未启动。{% endif %}"
preconditions:
  - note: {en: "No other membership change is in progress", zh: "没有其他正在进行的成员变更"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled_besides(etcd.voters, joiner) }}
      etcdctl endpoint health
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
      test -x {{ etcd.bin }}/etcd{% if etcd.pod %}ctl{% endif %}

      echo 'the data directory is empty'
    expect: is empty|begun before
run:
  - note: {en: "Register the new member with the cluster", zh: "在集群中注册新成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      registered() {
        etcdctl member list |
          awk -F', ' -v own='{{ joiner.peer_url }}' '$4 == own { found = 1 } END { exit !found }'
      }
      for _ in $(seq 12); do
        if registered; then echo '{{ joiner.name }} is registered'; exit 0; fi
        if message=$(etcdctl member add '{{ joiner.name }}' {% if learner %}--learner {% endif %}--peer-urls='{{ joiner.peer_url }}' 2>&1); then continue; fi
        case $message in
          # A member counts as connected five seconds after the last change; until then etcd refuses the next one. Within the second
          # of a removal, the same member would get the same ID again, and is not found.
          *'unhealthy cluster'* | *'member not found'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
          *) echo "$message" >&2; exit 1 ;;
        esac
      done
      echo 'not registered within a minute' >&2
      exit 1
    timeoutSeconds: 300
    expect: is registered
  - note: {en: "Create the data directory", zh: "创建数据目录"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -o {{ etcd.user }} -g "$(id -gn {{ etcd.user }})" -m 0700 '{{ etcd.data_dir }}'
  - when: "!etcd.pod"
    ship: etcd.service
  - when: etcd.pod
    ship: etcd.yaml
  - note: {en: "Start etcd", zh: "启动 etcd"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ runner.start(etcd, own_ctl, joiner.client_url) }}
    timeoutSeconds: 180
    expect: etcd is active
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
  - when: learner
    note: {en: "Promote it to a voter as soon as it has caught up", zh: "数据同步完成后，将其提升为投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      for _ in $(seq 120); do
        line=$(etcdctl member list | awk -F', ' -v own='{{ joiner.peer_url }}' '$4 == own { print $1, $2, $6 }')
        case $line in
          *' started false') echo '{{ joiner.name }} votes'; exit 0 ;;
          *' started true')
            if message=$(etcdctl member promote "${line%% *}" 2>&1); then continue; fi
            case $message in
              *'in sync with leader'* | *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2 ;;
              *) echo "$message" >&2; exit 1 ;;
            esac ;;
          '') echo '{{ joiner.name }} is not registered' >&2; exit 1 ;;
        esac
        sleep 5
      done
      echo 'it has not caught up within ten minutes' >&2
      exit 1
    timeoutSeconds: 900
    expect: "{{ joiner.name }} votes"
verify:
  - note: {en: "An existing member lists it as a voter", zh: "由原有成员确认它已是投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ joined.endpoints }}' "$@"; }
      {{ shell.settled(joined) }}
      etcdctl endpoint health
      etcdctl endpoint status -w fields |
        awk -F' : ' '/^"ClusterID"/ { seen[$2] = 1 } END { for (id in seen) n++; if (n != 1) print n + 0, "clusters"; exit n != 1 }'
    expect: "{{ joined.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: etcd.pod
    note: {en: "Its image has the same etcd version as the other members", zh: "镜像中的 etcd 版本与其他成员一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      {{ etcd.ctl }} --endpoints='{{ joined.endpoints }}' endpoint status -w fields |
        awk -F' : ' '/^"Version"/ { seen[$2] = 1; last = $2 } END { for (version in seen) n++; if (n == 1) print "all run", last; else print n + 0, "releases"; exit n != 1 }'
    expect: all run
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The cluster accepts writes", zh: "集群可写"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ joined.endpoints }}' "$@"; }
      etcdctl put 'replank/{{ migration }}' '{{ step }}' > /dev/null
      # A member with a smaller quota raises its alarm at the first write, and refuses the second for all.
      etcdctl put 'replank/{{ migration }}' '{{ step }}'
      alarms=$(etcdctl alarm list)
      [ -z "$alarms" ] || { echo "$alarms" >&2; exit 1; }
    expect: ^OK$
    retryEverySeconds: 5
rollback:
  - note: {en: "Remove the new member from the cluster", zh: "从集群中移除新成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      for _ in $(seq 12); do
        id=$(etcdctl member list | awk -F', ' -v own='{{ joiner.peer_url }}' '$4 == own { print $1 }')
        if [ -z "$id" ]; then echo '{{ joiner.name }} is no member'; exit 0; fi
        if message=$(etcdctl member remove "$id" 2>&1); then continue; fi
        case $message in
          *'unhealthy cluster'* | *'timed out'* | *'deadline exceeded'*) echo "waiting: $message" >&2; sleep 5 ;;
          *) echo "$message" >&2; exit 1 ;;
        esac
      done
      exit 1
    timeoutSeconds: 300
    expect: is no member
  - note: {en: "The members are the same as before this step", zh: "成员与执行本步骤之前相同"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled(etcd.voters) }}
      etcdctl put 'replank/{{ migration }}' 'rolled back {{ step }}'
    expect: "{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Remove what this step created on {{ here.name }}", zh: "清除本步骤在 {{ here.name }} 上创建的内容"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      etcdctl() { {{ own_ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      members=$(etcdctl member list)
      case $members in *', {{ joiner.peer_url }},'*) echo 'it is still a member: nothing is deleted' >&2; exit 1 ;; esac
      {{ runner.undo(etcd, migration, step) }}
    timeout: "{% if etcd.pod %}240{% else %}120{% endif %}"
leaves:
  - "{{ etcd.data_dir }}"
  - "{% if etcd.pod %}/var/backups/replank/{{ migration }}{% endif %}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again from its preconditions: each command recognizes what is already done. If etcd on {{ here.name }} keeps restarting, run the rollback first, then the step again.", zh: "从前置检查开始重新执行：每条命令都会识别已完成的部分。若 {{ here.name }} 上的 etcd 反复重启，请先执行回滚，再重做本步骤。"}
  - symptom: {en: "`couldn't find local name`, `member count is unequal`, `PeerURLs: no match found`", zh: "日志出现 `couldn't find local name`、`member count is unequal` 或 `PeerURLs: no match found`"}
    action: {en: "The cluster does not have the {{ etcd.voters.count }} members for which this plan was made. Run the rollback, and compare the output of `member list` with the members in the commands of this step.", zh: "集群成员与本计划所依据的 {{ etcd.voters.count }} 个成员不符。请执行回滚，并将 `member list` 的输出与本步骤命令中列出的成员对照。"}
  - symptom: {en: "etcd is active, but another member cannot reach its peer port", zh: "etcd 已启动，但其他成员无法连接其 peer 端口"}
    action: {en: "A firewall on {{ here.name }} allows outgoing connections and blocks incoming ones, so the member cannot receive a snapshot. Open port {{ etcd.peer_port }} and run the command again.", zh: "{{ here.name }} 的防火墙允许出站但阻止入站，新成员因此无法接收快照。请开放端口 {{ etcd.peer_port }}，然后重新执行该命令。"}
pause: {en: "Yes, after the verification. Not while the member is registered and cannot vote yet.", zh: "可以，但须在验证通过之后。成员已注册、尚不能投票期间不可暂停。"}
unlike:
  en: "Creating all unit files in advance with the list of the old members. Each new member then exits because its own name is not in the list, and later members also fail because the number of members differs."
  zh: "事先用旧成员列表一次生成所有 unit 文件。这样每个新成员都会因列表中没有自己而退出，后续成员还会因成员数量不符而无法加入。"
