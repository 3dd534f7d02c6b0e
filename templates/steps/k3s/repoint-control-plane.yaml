# Configures a k3s server that stays from the spec, and restarts it alone.
title: {en: "Restart the API server of {{ here.name }} with the configuration of the plan", zh: "按计划中的配置重启 {{ here.name }} 的 API server"}
why:
  en: "{% if datastore %}It stores its data in {{ datastore }}, so that its configuration names no machine that will be removed{% if certificate_address %}, and its certificate includes {{ certificate_address }}{% endif %}{% else %}Its certificate must include {{ certificate_address }}, and its configuration must name only servers of the target{% endif %}. {% if api.machine.name == here.name %}It is the only server, so the API is unavailable while it restarts{% else %}Only this server restarts; the others continue to serve{% endif %}. From now on its whole configuration comes from the spec. The step therefore checks first that the spec leaves nothing out."
  zh: "{% if datastore %}它的数据存放于 {{ datastore }}，因此其配置不再引用即将下线的机器{% if certificate_address %}，证书也包含 {{ certificate_address }}{% endif %}{% else %}其证书须包含 {{ certificate_address }}，其配置只能引用不会下线的 server{% endif %}。{% if api.machine.name == here.name %}它是唯一的 server，重启期间 API 不可用{% else %}只重启这一台，其余 server 继续服务{% endif %}。此后它的全部配置都由 spec 给出，因此先检查 spec 没有遗漏。"
risk:
  en: "During the restart, one API server fewer is available{% if not datastore %}, and etcd has one member fewer{% endif %}.{% if certificate_address %} If this machine holds the virtual IP, it releases the address first: no machine holds it for up to a second, then another candidate takes it, if there is one.{% endif %}"
  zh: "重启期间少一台可用的 API server{% if not datastore %}，etcd 也少一个成员{% endif %}。{% if certificate_address %}若该机器持有虚拟 IP，会先行释放：该地址最多中断一秒，随后漂移到其他候选节点（若有）。{% endif %}"
preconditions:
  - when: datastore
    note: {en: "The machine can reach the datastore", zh: "它可访问数据存储"}
    on: "{{ here.name }}"
    call: assert_reaches_machines {{ datastore_members | names }} {{ etcd.client_port }}
    timeoutSeconds: 60
  - note: {en: "It runs {{ k3s.version }}, and has the install script", zh: "它运行 {{ k3s.version }}，且具有安装脚本"}
    on: "{{ here.name }}"
    call: k3s_assert_reconfigurable
    timeoutSeconds: 60
  - note: {en: "The running server has exactly the options in the spec", zh: "运行中的 server 的选项与 spec 完全一致"}
    on: workstation
    call: k3s_assert_settings {{ here.name }} {{ service }}
    timeoutSeconds: 60
  - when: "!datastore"
    note: {en: "All etcd members are healthy before this one restarts", zh: "重启之前，所有 etcd 成员均正常"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current configuration", zh: "备份原有配置"}
    on: "{{ here.name }}"
    call: k3s_backup_configuration {{ service }}
  - ship: config.yaml
  - ship: install.env
  - include: load-balancer/take-out
  - note: {en: "Install the configuration", zh: "安装配置"}
    on: "{{ here.name }}"
    call: k3s_reconfigure {{ service }}
  - note: {en: "Restart k3s, and wait until its API server is ready", zh: "重启 k3s，并等待其 API server 就绪"}
    on: "{{ here.name }}"
    call: k3s_restart {{ service }}{% if certificate_address %} keepalived_pause{% endif %}
    timeoutSeconds: 600
  - include: load-balancer/put-back
  - when: certificate_address
    note: {en: "Start keepalived again, if this step stopped it", zh: "若本步骤停止过 keepalived，则重新启动它"}
    on: "{{ here.name }}"
    call: keepalived_resume
    timeoutSeconds: 60
verify:
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 已就绪"}
    on: workstation
    call: api_assert_ready {{ own_url }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - include: node/restarted
  - when: "!datastore"
    note: {en: "Its etcd member is back, and all members are voters", zh: "其 etcd 成员已恢复，所有成员均为投票成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: certificate_address
    note: {en: "Its certificate includes the virtual IP", zh: "其证书包含虚拟 IP"}
    on: "{{ here.name }}"
    call: api_assert_certificate_covers {{ certificate_address }} {{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - include: load-balancer/take-out
  - note: {en: "Restore the previous configuration and restart", zh: "恢复原有配置并重启"}
    on: "{{ here.name }}"
    call: k3s_restore_configuration k3s_restart {{ service }}{% if certificate_address %} keepalived_pause{% endif %}
    timeoutSeconds: 600
  - include: load-balancer/put-back
  - when: certificate_address
    note: {en: "Start keepalived again, if this step stopped it", zh: "若本步骤停止过 keepalived，则重新启动它"}
    on: "{{ here.name }}"
    call: keepalived_resume
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`not in the spec`: k3s runs with an option that the spec lacks", zh: "`not in the spec`：spec 缺少 k3s 正在使用的选项"}
    action: {en: "Nothing has been changed. Add the option to `serverConfig` in the spec, compile the plan again, and start with the new plan.", zh: "尚未变更任何内容。请把该选项加入 spec 的 `serverConfig`，重新生成计划，再按新计划执行。"}
  - symptom: {en: "The API server does not become ready", zh: "API server 迟迟未就绪"}
    action: {en: "Run the rollback. The old configuration still works at this point of the plan.", zh: "请执行回滚。在计划的这个阶段，旧配置仍然可用。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Leaving the old addresses in the configuration of running servers. They work until their next restart, and then try to connect to machines that are gone."
  zh: "不更新运行中 server 的配置，仍保留旧地址。它们会一直工作到下次重启，届时连接的是已不存在的机器。"
