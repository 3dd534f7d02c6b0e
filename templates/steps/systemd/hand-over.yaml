# Stops the old control plane for good, then starts the new API server. In between, the API is not available.
title: {en: "Hand the API over from {{ from.name }} to {{ here.name }}", zh: "将 API 从 {{ from.name }} 切换到 {{ here.name }}"}
why:
  en: "Only one API server may write at a time. The controller manager and the scheduler stop first, so that no node is treated as lost while the nodes switch to the new API server. Then the old API server stops, and the new one starts. The controllers stay stopped until every node has connected to it. Running pods are not affected."
  zh: "同一时刻只能有一个 API server 写入。先停止控制器（controller-manager 与 scheduler），避免节点切换 API 期间被误判失联；再停止旧的 API server；最后启动新的。在所有节点都连上之前，控制器保持停止。运行中的 Pod 不受影响。"
risk:
  en: "The API is not available for some seconds between the two commands. From here until step `66-start-controllers`, no pods are scheduled, replaced or evicted. There is no hurry: the kubelet still restarts containers that exit on its own node."
  zh: "两条命令之间 API 不可用，持续数秒。从此刻到步骤 `66-start-controllers` 期间不会调度、替换或驱逐任何 Pod；不必着急，节点上异常退出的容器仍由其 kubelet 重启。"
preconditions:
  - note: {en: "The old API server responds, or this step was started before", zh: "旧的 API server 正常响应，或本步骤已开始过"}
    on: workstation
    shell: |
      set -euo pipefail
      if [ "$({{ from_ready }} 2>/dev/null || true)" = ok ]; then echo 'the old API serves'; exit 0; fi
      # The file of {{ systemd.controller }} is the first that is put aside.
      {{ from.ssh }} "{{ from.sudo }}test -e '{{ marks }}.{{ systemd.controller }}.service'" </dev/null || {
        echo 'the old API does not serve, and nothing has been put aside on {{ from.name }}: find out why, this step has not begun' >&2
        exit 1
      }
      echo 'begun before'
    expect: the old API serves|begun before
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The new control plane is installed and can reach etcd", zh: "新的控制平面已安装，并能连接 etcd"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% for files in systemd.artifacts %}
      if {{ shell.made_in_this_run(migration, installed_by, files.unit) }}; then :; else echo '{{ files.unit }} is not the one that step {{ installed_by }} has put there' >&2; exit 1; fi
      {% endfor %}
      {% for m in etcd.voters.list %}
      curl --globoff --silent --fail --max-time 10 --output /dev/null {{ m.client_url }}/version || { echo 'cannot reach {{ m.name }}' >&2; exit 1; }
      {% endfor %}
      echo 'ready'
    expect: ^ready$
    timeoutSeconds: 180
    retryEverySeconds: 5
run:
  - note: {en: "Stop the control plane on {{ from.name }} for good: the controllers first, the API server last", zh: "永久停止 {{ from.name }} 上的控制平面组件：先停止控制器，最后停止 API server"}
    on: "{{ from.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(from) }}
      {{ binary.stand_where_known(units) }}
      install -d -m 0700 /var/backups/replank/{{ migration }}
      {{ binary.retire(marks) }}
      retire {{ systemd.controller }}
      retire {{ systemd.scheduler }}
      {% if systemd.proxy or systemd.flannel %}
      {{ binary.needed_by(systemd.components) }}
      # Both serve others on this machine as well: without flannel docker would not start at the next boot.
      {% if not (systemd.proxy and systemd.flannel) %}
      # shellcheck disable=SC2043
      {% endif %}
      for unit in{% if systemd.proxy %} {{ systemd.proxy }}{% endif %}{% if systemd.flannel %} {{ systemd.flannel }}{% endif %}; do
        needing=$(needed_by "$unit")
        if [ -n "$needing" ]; then echo "$unit stays, and goes on: ${needing//$'\n'/, } would not start without it"; else retire "$unit"; fi
      done
      {% endif %}
      # Last: from here on nobody answers.
      retire {{ systemd.api }}
      if ss -ltn 'sport = :{{ systemd.port }}' | sed 1d | grep -q .; then echo 'something still listens on port {{ systemd.port }}' >&2; exit 1; fi
      echo '{{ from.name }} writes no more'
    timeoutSeconds: 600
    expect: writes no more
  - note: {en: "Start the API server{% if systemd.flannel %} and flannel{% endif %} on {{ here.name }}, but not the controller manager and the scheduler", zh: "在 {{ here.name }} 上启动 API server{% if systemd.flannel %} 与 flannel{% endif %}，不启动 controller-manager 与 scheduler"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      systemctl daemon-reload
      {% if systemd.flannel %}
      systemctl enable {{ systemd.flannel }}
      systemctl start --no-block {{ systemd.flannel }}
      {% endif %}
      systemctl enable {{ systemd.api }}
      systemctl start --no-block {{ systemd.api }}
      for _ in $(seq 120); do
        if [ "$(curl --globoff --silent --max-time 2 {{ to_url }}/healthz || true)" = ok ]; then echo 'the API server is ready'; exit 0; fi
        sleep 1
      done
      journalctl --no-pager -u {{ systemd.api }} -n 40 >&2 || true
      echo 'not ready within two minutes' >&2
      exit 1
    timeoutSeconds: 300
    expect: the API server is ready
  - when: systemd.proxy
    note: {en: "Start kube-proxy", zh: "启动 kube-proxy"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      systemctl enable {{ systemd.proxy }}
      timeout 90 systemctl start {{ systemd.proxy }}
verify:
  - note: {en: "The new API server lists every node, and the old one does not respond any more", zh: "新的 API server 列出了所有节点，旧的已不再响应"}
    on: workstation
    shell: |
      set -euo pipefail
      export LC_ALL=C
      names=$({{ to_kubectl }} get nodes --no-headers | awk '{ print $1 }' | sort)
      diff <(printf '%s{% if nodes %}\n{% endif %}' "$names") - <<'NODES'
      {% for node in nodes %}
      {{ node }}
      {% endfor %}
      NODES
      if curl --globoff --silent --max-time 5 --output /dev/null {{ from_url }}/healthz; then echo 'the old API server still answers' >&2; exit 1; fi
      echo 'one API server, {{ nodes | length }} nodes'
    expect: one API server
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The controller manager and the scheduler are stopped on both machines", zh: "两台机器上的 controller-manager 与 scheduler 均已停止"}
    on: workstation
    shell: |
      set -euo pipefail
      for reach in '{{ from.ssh }}' '{{ here.ssh }}'; do
        for unit in {{ systemd.controller }} {{ systemd.scheduler }}; do
          state=$($reach "systemctl is-active $unit || true" </dev/null || true)
          case $state in
            inactive | failed | unknown) ;;
            '') echo "no answer about $unit from ${reach##*@}" >&2; exit 1 ;;
            *) echo "$unit at ${reach##*@} is $state" >&2; exit 1 ;;
          esac
        done
      done
      echo 'no controller runs'
    expect: no controller runs
    timeoutSeconds: 60
rollback:
  - note: {en: "Stop the new API server", zh: "停止新的 API server"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      for unit in{% if systemd.proxy %} {{ systemd.proxy }}{% endif %}{% if systemd.flannel %} {{ systemd.flannel }}{% endif %} {{ systemd.api }}; do
        systemctl disable "$unit" 2>/dev/null || true
        # What requires it, as docker may flannel, goes on.
        timeout 90 systemctl stop --job-mode=ignore-dependencies "$unit"
      done
      if ss -ltn 'sport = :{{ systemd.port }}' | sed 1d | grep -q .; then echo 'something still listens on port {{ systemd.port }}' >&2; exit 1; fi
    timeoutSeconds: 300
  - note: {en: "Restore the old control plane", zh: "恢复旧的控制平面"}
    on: "{{ from.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(from) }}
      {{ binary.bring_back(marks) }}
      bring_back {{ systemd.api }}
      for _ in $(seq 60); do
        if [ "$(curl --globoff --silent --max-time 2 {{ from_url }}/healthz || true)" = ok ]; then break; fi
        sleep 2
      done
      [ "$(curl --globoff --silent --max-time 5 {{ from_url }}/healthz || true)" = ok ] || { echo 'the old API server does not come back' >&2; exit 1; }
      {% if systemd.proxy %}
      bring_back {{ systemd.proxy }}
      {% endif %}
      {% if systemd.flannel %}
      bring_back {{ systemd.flannel }}
      {% endif %}
      bring_back {{ systemd.controller }}
      bring_back {{ systemd.scheduler }}
      for unit in {{ units | join(' ') }}; do
        file='{{ marks }}'".$unit.service"
        if [ -e "$file" ]; then {{ shell.brought_back('"$file"') }}; fi
      done
      echo 'the old control plane serves'
    timeoutSeconds: 600
    expect: the old control plane serves
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The new API server does not become ready", zh: "新的 API server 无法就绪"}
    action: {en: "Run the rollback: the old API server is back within seconds, and the nodes are not affected. Then read `journalctl -u {{ systemd.api }}` on {{ here.name }}.", zh: "执行回滚：旧的 API server 数秒内恢复，节点不受影响。随后在 {{ here.name }} 上查看 `journalctl -u {{ systemd.api }}`。"}
  - when: systemd.flannel
    symptom: {en: "`{{ systemd.flannel }} stays, and goes on`", zh: "提示 `{{ systemd.flannel }} stays, and goes on`"}
    action: {en: "Another service on {{ from.name }} requires it, for example docker. It still uses the etcd members from its own settings. Before the last of those members is removed, replace them in these settings with members of the target, and restart it with `systemctl restart --job-mode=ignore-dependencies {{ systemd.flannel }}`. Otherwise neither of the two starts at the next boot.", zh: "{{ from.name }} 上还有其他服务（例如 docker）依赖它。它仍使用自身配置中的 etcd 成员。在其中最后一个成员被移除之前，请将该配置改为 target 中的成员，并执行 `systemctl restart --job-mode=ignore-dependencies {{ systemd.flannel }}`；否则下次开机时二者都无法启动。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again from its preconditions: components that are already stopped stay stopped. Or run the rollback.", zh: "从前置检查开始重新执行：已停止的组件保持停止。也可以执行回滚。"}
pause: {en: "Yes, after the verification. But no pods are scheduled until step `66-start-controllers`.", zh: "可以，须在验证通过之后；但在步骤 `66-start-controllers` 之前不会调度任何 Pod。"}
unlike:
  en: "Stopping the old units and leaving their files in place. They have no [Install] section, so `systemctl disable` has no effect. If one is started later, by hand or by another unit, two control planes write at the same time."
  zh: "只停止旧的 unit，不移走其文件。这些 unit 没有 [Install] 段，`systemctl disable` 不起作用；之后一旦被手工或其他 unit 启动，就会有两套控制平面同时写入。"
