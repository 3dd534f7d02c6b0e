# Starts a new load balancer in front of the API servers that stay.
title: {en: "Start {{ balancer.name }} on {{ here.name }}", zh: "在 {{ here.name }} 上启动 {{ balancer.name }}"}
why:
  en: "Clients connect to {{ here.name }}, port {{ balancer.port }}, once it holds the virtual IP. {{ balancer.name }} forwards their connections to {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}, all of which already run; an API server that fails is skipped after a second."
  zh: "虚拟 IP 漂移到本机后，客户端将访问 {{ here.name }} 的端口 {{ balancer.port }}。{{ balancer.name }} 将连接转发到已提供服务的 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}；某个 API server 失效时，一秒后即跳过它。"
preconditions:
  - each: upstreams
    note: {en: "It can reach the API server of {{ item.name }}", zh: "可连接 {{ item.name }} 的 API server"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.api_responds(api, 'https://' ~ item.host ~ ':' ~ api.port) }}
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the file of the distribution", zh: "备份发行版自带的文件"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      mkdir -p {{ balancer.directory }}
      {{ balancing.kept(migration, step, balancer) }}
      echo 'ready for the new file'
    expect: ready for the new file
  - ship: "{{ balancer.artifact }}"
  - note: {en: "{{ 'Write' if balancer.daemon.pod else 'Check' }} the configuration, then start {{ balancer.name }}", zh: "{{ '写入' if balancer.daemon.pod else '校验' }}配置，然后启动 {{ balancer.name }}"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ daemon.written(balancer.file, '0644') if balancer.daemon.pod else balancer_program.check(balancer) }}
      {% if balancer.is_whole %}
      {{ daemon.enabled(balancer.daemon, 'restart') }}
      {% else %}
      systemctl enable {{ balancer.service }}
      if systemctl is-active --quiet {{ balancer.service }}; then systemctl reload {{ balancer.service }}; else systemctl start {{ balancer.service }}; fi
      {% endif %}
      echo '{{ balancer.name }} runs'
    expect: "{{ balancer.name }} runs"
    timeoutSeconds: 120
verify:
  - note: {en: "The API responds through this {{ balancer.name }}", zh: "通过该 {{ balancer.name }} 可访问 API"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.api_responds(api, balancer.own_url) }}
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "It forwards to these API servers, and to no others", zh: "仅转发到这些 API server"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      export LC_ALL=C
      listed=$({{ balancer_program.upstreams(balancer) }} | sort | tr '\n' ' ')
      wanted=$(printf '%s\n'{% for m in upstreams %} '{{ m.host }}:{{ api.port }}'{% endfor %} | sort | tr '\n' ' ')
      [ "$listed" = "$wanted" ] || { echo "it routes to $listed, not to $wanted" >&2; exit 1; }
      echo "it routes to $listed"
    expect: it routes to
rollback:
  - on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ balancing.copy(migration, step, balancer) }}
      if [ -e "$kept.state" ]; then
        {% if balancer.daemon.pod %}
        {{ daemon.stopped(balancer.daemon) | indent(2) }}
        rm -f {{ balancer.file }}.replank
        {% endif %}
        if {{ shell.made_in_this_run(migration, step, balancer.file) }}; then
          rm -f {{ balancer.file }}
          if [ -e "$kept.conf" ]; then cp -p "$kept.conf" {{ balancer.file }}; fi
        fi
        {% if balancer.daemon.pod %}
        rmdir {{ balancer.directory }} 2> /dev/null || true
        {% else %}
        # The page of a distribution is served again where it was.
        if grep -qx active "$kept.state"; then
          {{ balancer_program.check(balancer) }}
          systemctl {% if balancer.is_whole %}restart{% else %}reload{% endif %} {{ balancer.service }}
        else
          systemctl stop {{ balancer.service }}
        fi
        if ! grep -qx enabled "$kept.state"; then systemctl disable {{ balancer.service }}; fi
        {% endif %}
        {{ shell.brought_back('"$kept.state"') }}
      fi
      echo '{{ balancer.name }} is as before'
    expect: "{{ balancer.name }} is as before"
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - when: "!balancer.daemon.pod"
    symptom: {en: "{{ balancer_program.is_confined(balancer, 'en') }}", zh: "{{ balancer_program.is_confined(balancer, 'zh') }}"}
    action: {en: "{{ balancer_program.allow_it(balancer, 'en') }}", zh: "{{ balancer_program.allow_it(balancer, 'zh') }}"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again: no client uses this load balancer yet.", zh: "重新执行即可：此时还没有客户端使用该负载均衡。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "{{ balancer_program.common_mistake(balancer, 'en') }}"
  zh: "{{ balancer_program.common_mistake(balancer, 'zh') }}"
