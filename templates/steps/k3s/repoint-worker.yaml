# Configures a k3s agent that stays with a join address that stays.
title: {en: "Point the worker {{ here.name }} at the new address", zh: "将工作节点 {{ here.name }} 指向新地址"}
why:
  en: "The address at which it joined may belong to a machine that will be removed. A running agent knows all servers, but loses that list with its state; then only the configured address counts. From now on, that is {{ join_url }}."
  zh: "它加入时使用的地址可能属于即将下线的机器。运行中的 agent 知道所有 server，但一旦丢失状态，就只能使用配置中的地址。此后该地址为 {{ join_url }}。"
preconditions:
  - note: {en: "It can reach that address", zh: "可以连接该地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      timeout 5 bash -c ': </dev/tcp/{{ join_address }}/{{ join_port }}'
      echo 'in reach'
    expect: in reach
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The running agent has exactly the options in the spec", zh: "运行中的 agent 的选项与 spec 完全一致"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.runs_as_said(here, service, false) }}
    expect: k3s runs as the spec says
    timeoutSeconds: 60
run:
  - note: {en: "Back up the current configuration", zh: "备份原有配置"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -m 0700 /var/backups/replank/{{ migration }}
      archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz
      mkdir -p /etc/rancher/k3s
      if [ ! -e "$archive" ]; then
        umask 077
        tar -C / -czf "$archive.part" etc/systemd/system/{{ service }}.service etc/systemd/system/{{ service }}.service.env etc/rancher
        mv "$archive.part" "$archive"
      fi
  - note: {en: "Copy the install script from {{ api.machine.name }}, unless it is there", zh: "若本机没有安装脚本，则从 {{ api.machine.name }} 复制"}
    on: workstation
    shell: |
      set -euo pipefail
      if {{ here.ssh }} '{{ here.sudo }}test -s {{ k3s.install_script }}' </dev/null; then exit 0; fi
      {{ k3s_files.copy(k3s.install_script, api.machine.ssh ~ (' sudo -n' if api.machine.sudo else ''), here.ssh ~ (' sudo -n' if here.sudo else '')) }}
  - ship: config.yaml
  - ship: install.env
  - note: {en: "Install the configuration and restart the agent", zh: "应用配置并重启 agent"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.check_token(k3s, here) }}
      {{ shell.no_other_files() }}
      {{ shell.install() }} '{{ k3s.install_script }}'
      systemctl daemon-reload
      {{ shell.restart(service) }}
      for _ in $(seq 90); do
        if systemctl is-active --quiet {{ service }}; then echo 'the agent is active'; exit 0; fi
        sleep 2
      done
      journalctl --no-pager -u {{ service }} -n 40 >&2 || true
      exit 1
    timeoutSeconds: 300
    expect: the agent is active
verify:
  - include: node/restarted
rollback:
  - note: {en: "Restore the previous configuration and restart the agent", zh: "恢复原有配置并重启 agent"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.kept(migration, step) }}
      rm -f /etc/rancher/k3s/config.yaml /etc/rancher/k3s/install.env
      tar -C / -xzf "$archive"
      systemctl daemon-reload
      systemctl restart --no-block {{ service }}
      {{ shell.brought_back('"$archive"') }}
  - include: node/restarted
leaves:
  - "{{ k3s.install_script }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The agent does not become active", zh: "agent 未能启动"}
    action: {en: "Its pods keep running meanwhile. Read the log above; if the cause is not clear, run the rollback.", zh: "该节点上的 Pod 仍在运行。请查看上面的日志；若原因不明，请执行回滚。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
