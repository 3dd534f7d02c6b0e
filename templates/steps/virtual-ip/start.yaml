# Starts a new candidate as a backup.
title: {en: "Start keepalived on {{ here.name }} with priority {{ priority }}", zh: "在 {{ here.name }} 上以优先级 {{ priority }} 启动 keepalived"}
why:
  en: "{{ here.name }} already serves the API, and becomes a candidate. {% if others %}It starts as a backup and, because of `nopreempt`, does not take the address. Its priority is higher than that of all candidates that leave, so that the address then moves directly to one that stays.{% else %}It is the first candidate and takes the address.{% endif %}"
  zh: "{{ here.name }} 已提供 API 服务，现在成为候选节点。{% if others %}它以备节点身份启动，由于 `nopreempt` 不会抢占虚拟 IP；其优先级高于所有即将停止的候选节点，因此它们停止时虚拟 IP 会直接漂移到保留的候选节点。{% else %}它是第一个候选节点，将持有虚拟 IP。{% endif %}"
preconditions:
  - when: "!others"
    note: {en: "No machine uses the address yet", zh: "该地址尚未被占用"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      command -v ping > /dev/null || { echo 'ping is needed' >&2; exit 1; }
      if ping -c 2 -W 1 '{{ virtual_ip.address }}' > /dev/null 2>&1; then
        holds=$(ip -o addr show to '{{ virtual_ip.address }}')
        [ -n "$holds" ] || { echo 'another machine answers at {{ virtual_ip.address }}' >&2; exit 1; }
      fi
      echo 'no other machine answers there'
    expect: no other machine answers there
    timeoutSeconds: 30
  - note: {en: "The API responds on this machine", zh: "本机可访问 API"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.api_responds(api, virtual_ip.own_url) }}
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Create the directory, and back up what is already in it", zh: "创建目录，并备份其中已有的内容"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -m 0755 /etc/keepalived
      {{ vrrp.kept(migration, step) }}
  - ship: check_apiserver.sh
  - ship: keepalived.conf
  - note: {en: "{{ 'Write' if virtual_ip.daemon.pod else 'Check' }} the configuration, then start keepalived", zh: "{{ '写入' if virtual_ip.daemon.pod else '校验' }}配置，然后启动 keepalived"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% if virtual_ip.daemon.pod %}
      {{ vrrp.written(virtual_ip) }}
      {{ vrrp.health_check_passes(virtual_ip) }}
      {% else %}
      {{ vrrp.health_check_passes(virtual_ip) }}
      test -s /etc/keepalived/keepalived.conf
      keepalived --config-test --use-file /etc/keepalived/keepalived.conf
      {% endif %}
      {{ daemon.enabled(virtual_ip.daemon, 'restart') }}
      # Three advertisements and the skew, and a second more: by then a candidate that should not take the address has shown that.
      sleep 5
      {{ vrrp.no_fault(virtual_ip.daemon) }}
      {{ vrrp.is_active(virtual_ip.daemon) }}
    expect: ^active$
    timeoutSeconds: 180
verify:
  - note: {en: "{% if others %}The address stays where it was{% else %}It holds the address{% endif %}", zh: "{% if others %}虚拟 IP 仍在原处{% else %}它持有虚拟 IP{% endif %}"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.holders(everyone, virtual_ip.address) }}
      echo "held by:$holders"
    expect: "{% if others %}^held by: ({% for m in others %}{{ m.name }}{% if not loop.last %}|{% endif %}{% endfor %})${% else %}^held by: {{ here.name }}${% endif %}"
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if {{ shell.made_in_this_run(migration, step, '/etc/keepalived/keepalived.conf') }}; then
        {{ daemon.disabled(virtual_ip.daemon) | indent(2) }}
        rm -f /etc/keepalived/keepalived.conf
      else
        echo 'this step has written no keepalived.conf: keepalived is left as it is'
      fi
      if {{ shell.made_in_this_run(migration, step, '/etc/keepalived/check_apiserver.sh') }}; then rm -f /etc/keepalived/check_apiserver.sh; fi
      {% if virtual_ip.daemon.pod %}
      rm -f /etc/keepalived/check_apiserver.sh.replank /etc/keepalived/keepalived.conf.replank
      {% endif %}
      {{ vrrp.copy(migration, step) }}
      if [ -e "$archive" ]; then
        tar -C / -xzf "$archive"
        {{ shell.brought_back('"$archive"') }}
      fi
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "This machine holds the address although another candidate runs, or two machines hold it", zh: "有其他候选节点在运行，虚拟 IP 却到了本机，或两台机器同时持有"}
    action: {en: "Run the rollback at once. The candidates reject each other's advertisements: compare router id, password and advertisement interval.", zh: "请立即执行回滚。候选节点互不承认对方的通告：请比对 router id、密码与通告间隔。"}
  - symptom: {en: "keepalived enters FAULT", zh: "keepalived 进入 FAULT"}
    action: {en: "Its health check fails: run /etc/keepalived/check_apiserver.sh by hand, with `sh -x`. It asks {{ virtual_ip.own_url }}/readyz.", zh: "健康检查失败：用 `sh -x` 手工运行 /etc/keepalived/check_apiserver.sh。它请求的是 {{ virtual_ip.own_url }}/readyz。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Running keepalived without a health check, and writing the password into keepalived.conf. A machine whose API server has failed then keeps the address, and everyone who can read the file knows the password."
  zh: "不配置健康检查，并把密码写进 keepalived.conf。这样 API server 已故障的机器会一直占着虚拟 IP，能读取该文件的人也都知道密码。"
