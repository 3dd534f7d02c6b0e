# The control plane stays, and its API server switches to other etcd members.
title: {en: "Point the API server of {{ here.name }} to other etcd members", zh: "将 {{ here.name }} 的 API server 指向其他 etcd 成员"}
why:
  en: "Its API server uses etcd members that will be removed, and switches to {{ datastore }}. Its units and addresses are written again from the spec, after a check that the spec leaves nothing out, and the API server restarts. The controllers keep running: the API is unavailable for a few seconds, and a node counts as lost only after {{ systemd.grace }}."
  zh: "其 API server 使用的 etcd 成员即将下线，现改用 {{ datastore }}。先确认 spec 文件没有遗漏，再按 spec 文件重写 unit 与地址，并重启 API server。控制器继续运行：API 只中断数秒，而节点失联 {{ systemd.grace }} 后才会被判为异常。"
preconditions:
  - each: systemd.components
    note: {en: "{{ item.unit }} runs with the flags from the spec", zh: "{{ item.unit }} 的运行参数与 spec 文件一致"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ binary.agrees(item, none) }}
      dropins=$(systemctl show -p DropInPaths {{ item.unit }} | cut -d = -f 2-)
      [ -z "$dropins" ] || { echo "these would go on changing the new unit: $dropins" >&2; exit 1; }
      echo 'the spec and {{ item.unit }} agree'
    expect: agree
  - note: {en: "The etcd members can be reached from here", zh: "本机可以连接各 etcd 成员"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      for url in {{ datastore | replace(',', ' ') }}; do
        curl --globoff --silent --fail --max-time 10 --output /dev/null "$url/version" || { echo "cannot reach $url" >&2; exit 1; }
      done
      echo 'reaches all'
    expect: reaches all
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current files", zh: "备份现有文件"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      umask 077
      mkdir -p /var/backups/replank/{{ migration }}
      archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz
      if [ ! -e "$archive" ]; then
        found=$(cd / && ls{% for files in systemd.artifacts %} .{{ files.unit }} .{{ files.environment }}{% endfor %} 2>/dev/null || true)
        # shellcheck disable=SC2086
        tar -C / -czf "$archive.part" --files-from /dev/null $found
        for unit in{% for c in systemd.components %} {{ c.unit }}{% endfor %}; do
          if [ "$(systemctl is-enabled "$unit" 2>/dev/null || true)" = enabled ]; then touch "$archive.$unit.enabled"; fi
        done
        mv "$archive.part" "$archive"
      fi
  - ship: kube-apiserver.service
  - ship: kube-apiserver.env
  - ship: kube-controller-manager.service
  - ship: kube-controller-manager.env
  - ship: kube-scheduler.service
  - ship: kube-scheduler.env
  - when: systemd.proxy
    ship: kube-proxy.service
  - when: systemd.proxy
    ship: kube-proxy.env
  - when: systemd.flannel
    ship: flanneld.service
  - when: systemd.flannel
    ship: flanneld.env
  - note: {en: "Restart the API server, then flannel; the other components keep running", zh: "先重启 API server，再重启 flannel；其他组件继续运行"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      systemctl daemon-reload
      systemctl reenable {% for c in systemd.components %}{{ c.unit }} {% endfor %}

      {{ shell.restart(systemd.api) }}
      {% if systemd.flannel %}
      timeout 90 systemctl restart --job-mode=ignore-dependencies {{ systemd.flannel }}
      {% endif %}
      for _ in $(seq 120); do
        if [ "$(curl --globoff --silent --max-time 2 {{ api.url }}/healthz || true)" = ok ]; then echo 'the API server is ready'; exit 0; fi
        sleep 1
      done
      echo 'not ready within two minutes' >&2
      exit 1
    timeoutSeconds: 600
    expect: the API server is ready
verify:
  - note: {en: "The API server runs with the new list of etcd members", zh: "API server 已使用新的 etcd 成员列表运行"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      pid=$(systemctl show -p MainPID {{ systemd.api }} | cut -d = -f 2-)
      tr '\0' '\n' < "/proc/$pid/cmdline" | grep -xF -- '--etcd-servers={{ datastore }}'
    expect: etcd-servers
  - note: {en: "The API responds", zh: "API 正常响应"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get nodes > /dev/null
      echo 'the API answers'
    expect: the API answers
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.kept(migration, step) }}
      for unit in{% for c in systemd.components %} {{ c.unit }}{% endfor %}; do
        if [ ! -e "$archive.$unit.enabled" ]; then systemctl disable "$unit" 2>/dev/null || true; fi
      done
      {% for files in systemd.artifacts %}
      {{ shell.remove_if_made_by_plan(files.unit) }}
      {{ shell.remove_if_made_by_plan(files.environment) }}
      {% endfor %}
      tar -C / -xzpf "$archive"
      systemctl daemon-reload
      {{ shell.restart(systemd.api) }}
      {% if systemd.flannel %}
      timeout 90 systemctl restart --job-mode=ignore-dependencies {{ systemd.flannel }}
      {% endif %}
      for _ in $(seq 120); do
        if [ "$(curl --globoff --silent --max-time 2 {{ api.url }}/healthz || true)" = ok ]; then
          {{ shell.brought_back('"$archive"') }}
          rm -f "$archive".*.enabled
          echo 'as before'
          exit 0
        fi
        sleep 1
      done
      echo 'not ready within two minutes' >&2
      exit 1
    timeoutSeconds: 600
    expect: as before|nothing to bring back
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "A flag is set here and not in the spec (`runs with flags that the spec does not know`), or the other way round (`in the spec, and not set here`)", zh: "本机设置了 spec 文件中没有的参数（`runs with flags that the spec does not know`），或相反（`in the spec, and not set here`）"}
    action: {en: "Nothing has been changed. Correct `flags` in the spec, and compile the plan again; otherwise the new unit would not have the flags of today.", zh: "尚未变更任何内容。请更正 spec 文件中的 `flags`，重新生成计划；否则新 unit 的参数会与现在不同。"}
  - symptom: {en: "The API server does not become ready", zh: "API server 无法就绪"}
    action: {en: "Run the rollback, then read `journalctl -u {{ systemd.api }}`.", zh: "执行回滚，再查看 `journalctl -u {{ systemd.api }}`。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
