# Configures a k3s server that stays from the spec, and restarts it alone.
title: {en: "Restart the API server of {{ here.name }} with the configuration of the plan", zh: "按计划中的配置重启 {{ here.name }} 的 API server"}
why:
  en: "{% if datastore %}It stores its data in {{ datastore }}, so that its configuration names no machine that will be removed{% if certificate_address %}, and its certificate includes {{ certificate_address }}{% endif %}{% else %}Its certificate must include {{ certificate_address }}, and its configuration must name only servers that stay{% endif %}. {% if api.machine.name == here.name %}It is the only server, so the API is unavailable while it restarts{% else %}Only this server restarts; the others continue to serve{% endif %}. From now on its whole configuration comes from the spec. The step therefore checks first that the spec leaves nothing out."
  zh: "{% if datastore %}它的数据存放于 {{ datastore }}，因此其配置不再引用即将下线的机器{% if certificate_address %}，证书也包含 {{ certificate_address }}{% endif %}{% else %}其证书须包含 {{ certificate_address }}，其配置只能引用不会下线的 server{% endif %}。{% if api.machine.name == here.name %}它是唯一的 server，重启期间 API 不可用{% else %}只重启这一台，其余 server 继续服务{% endif %}。此后它的全部配置都由 spec 给出，因此先检查 spec 没有遗漏。"
risk:
  en: "During the restart, one API server fewer is available{% if not datastore %}, and etcd has one member fewer{% endif %}.{% if certificate_address %} If this machine holds the virtual IP, it releases the address first: no machine holds it for up to a second, then another candidate takes it, if there is one.{% endif %}"
  zh: "重启期间少一台可用的 API server{% if not datastore %}，etcd 也少一个成员{% endif %}。{% if certificate_address %}若该机器持有虚拟 IP，会先行释放：该地址最多中断一秒，随后漂移到其他候选节点（若有）。{% endif %}"
preconditions:
  - note: {en: "{% if datastore %}It can reach the datastore, and the{% else %}The{% endif %} files to install are present", zh: "{% if datastore %}可以连接数据存储，且{% endif %}安装文件齐备"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% for member in datastore_members %}
      timeout 5 bash -c ': </dev/tcp/{{ member.machine.address }}/{{ etcd.client_port }}'
      {% endfor %}
      test -s '{{ k3s.install_script }}' || { echo 'missing: {{ k3s.install_script }}' >&2; exit 1; }
      /usr/local/bin/k3s --version
    expect: "{{ k3s.version | replace('.', '\\\\.') | replace('+', '\\\\+') }}"
    timeoutSeconds: 60
  - note: {en: "The running server has exactly the options in the spec", zh: "运行中的 server 的选项与 spec 完全一致"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.runs_as_said(here, service, false) }}
    expect: k3s runs as the spec says
    timeoutSeconds: 60
  - when: "!datastore"
    note: {en: "All etcd members are healthy before this one restarts", zh: "重启之前，所有 etcd 成员均正常"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled(etcd.voters) }}
      etcdctl endpoint health
    expect: "{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current configuration", zh: "备份原有配置"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -m 0700 /var/backups/replank/{{ migration }}
      archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz
      if [ ! -e "$archive" ]; then
        umask 077
        tar -C / -czf "$archive.part" etc/systemd/system/{{ service }}.service etc/systemd/system/{{ service }}.service.env "$(cd / && ls -d etc/rancher)"
        mv "$archive.part" "$archive"
      fi
      mkdir -p /etc/rancher/k3s
  - ship: config.yaml
  - ship: install.env
  - include: load-balancer/take-out
  - note: {en: "Install the configuration and restart", zh: "应用配置并重启"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.check_token(k3s, here) }}
      {{ shell.no_other_files() }}
      {{ shell.install() }} '{{ k3s.install_script }}'
      systemctl daemon-reload
      {% if certificate_address %}
      {{ vrrp.let_go(service, certificate_address) }}
      {% endif %}
      {{ shell.restart(service) }}
      {{ shell.wait_ready(service, 300) }}
    timeoutSeconds: 600
    expect: the API server is ready
  - include: load-balancer/put-back
  - when: certificate_address
    note: {en: "Start keepalived again, if this step stopped it", zh: "若本步骤停止过 keepalived，则重新启动它"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ vrrp.candidate_again() }}
    expect: keepalived is as before
    timeoutSeconds: 60
verify:
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 已就绪"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server={{ own_url }} --request-timeout=20s get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 120
    retryEverySeconds: 5
  - include: node/restarted
  - when: "!datastore"
    note: {en: "Its etcd member is back, and all members are voters", zh: "其 etcd 成员已恢复，所有成员均为投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled(etcd.voters) }}
      etcdctl endpoint health
    expect: "{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 120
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
  - include: load-balancer/take-out
  - note: {en: "Restore the previous configuration and restart", zh: "恢复原有配置并重启"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.kept(migration, step) }}
      rm -f /etc/rancher/k3s/config.yaml /etc/rancher/k3s/install.env
      tar -C / -xzf "$archive"
      systemctl daemon-reload
      {% if certificate_address %}
      {{ vrrp.let_go(service, certificate_address) }}
      {% endif %}
      {{ shell.restart(service) }}
      (
        {{ shell.wait_ready(service, 300) | indent(2) }}
      )
      {{ shell.brought_back('"$archive"') }}
    timeoutSeconds: 600
    expect: the API server is ready|nothing to bring back here
  - include: load-balancer/put-back
  - when: certificate_address
    note: {en: "Start keepalived again, if this step stopped it", zh: "若本步骤停止过 keepalived，则重新启动它"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ vrrp.candidate_again() }}
    expect: keepalived is as before
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`k3s runs with this, and the spec does not say so`: an option is missing in the spec", zh: "`k3s runs with this, and the spec does not say so`：运行中的选项在 spec 中没有"}
    action: {en: "Nothing has been changed. Add the option to `serverConfig` in the spec, compile the plan again, and start with the new plan.", zh: "尚未变更任何内容。请把该选项加入 spec 的 `serverConfig`，重新生成计划，再按新计划执行。"}
  - symptom: {en: "The API server does not become ready", zh: "API server 迟迟未就绪"}
    action: {en: "Run the rollback. The old configuration still works at this point of the plan.", zh: "请执行回滚。在计划的这个阶段，旧配置仍然可用。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Leaving the old addresses in the configuration of running servers. They work until their next restart, and then try to connect to machines that are gone."
  zh: "不更新运行中 server 的配置，仍保留旧地址。它们会一直工作到下次重启，届时连接的是已不存在的机器。"
