# Configures a k3s agent that stays with a join address that stays.
title: {en: "Point the worker {{ here.name }} at {{ join_url }}", zh: "将工作节点 {{ here.name }} 指向 {{ join_url }}"}
why:
  en: "The address at which it joined may belong to a machine that will be removed. A running agent caches the addresses of all servers. If it loses that cache, it connects only to the configured address. From now on, that is {{ join_url }}."
  zh: "它加入时使用的地址可能属于即将下线的机器。运行中的 agent 知道所有 server，但一旦丢失状态，就只能使用配置中的地址。此后该地址为 {{ join_url }}。"
preconditions:
  - note: {en: "The machine can reach the join address", zh: "可以连接该地址"}
    on: "{{ here.name }}"
    call: assert_reaches {{ join_address }} {{ join_port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The running agent has exactly the options in the spec", zh: "运行中的 agent 的选项与 spec 完全一致"}
    on: workstation
    call: k3s_assert_settings {{ here.name }} {{ service }}
    timeoutSeconds: 60
run:
  - note: {en: "Back up the current configuration", zh: "备份原有配置"}
    on: "{{ here.name }}"
    call: k3s_backup_configuration {{ service }}
  - when: k3s.install_script
    note: {en: "Copy the install script from {{ api.machine.name }}, unless it is there", zh: "若本机没有安装脚本，则从 {{ api.machine.name }} 复制"}
    on: workstation
    call: k3s_provide_file copy {{ k3s.install_script }} script {{ here.name }} {{ api.machine.name }}
  - ship: config.yaml
  - ship: install.env
  - note: {en: "Install the configuration", zh: "安装配置"}
    on: "{{ here.name }}"
    call: k3s_reconfigure {{ service }}
  - note: {en: "Restart the agent", zh: "重启 agent"}
    on: "{{ here.name }}"
    call: k3s_restart {{ service }}
    timeoutSeconds: 930
verify:
  - include: node/restarted
rollback:
  - note: {en: "Restore the previous configuration and restart the agent", zh: "恢复原有配置并重启 agent"}
    on: "{{ here.name }}"
    call: k3s_restore_configuration k3s_restart {{ service }}
    timeoutSeconds: 930
  - include: node/restarted
leaves:
  - "{{ k3s.install_script }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The agent does not become active", zh: "agent 未能启动"}
    action: {en: "Its pods keep running meanwhile. Read the log that the command has printed; if the cause is not clear, run the rollback.", zh: "该节点上的 Pod 仍在运行。请查看上面的日志；若原因不明，请执行回滚。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
