# Starts a new load balancer in front of the API servers that stay.
title: {en: "Start nginx on {{ here.name }}", zh: "在 {{ here.name }} 上启动 nginx"}
why:
  en: "Clients connect to {{ here.name }}, port {{ balancer.port }}, once it holds the virtual IP. nginx forwards their connections to {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}, all of which already run; an API server that fails is skipped after a second."
  zh: "虚拟 IP 漂移到本机后，客户端将访问 {{ here.name }} 的端口 {{ balancer.port }}。nginx 将连接转发到已提供服务的 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}；某个 API server 失效时，一秒后即跳过它。"
preconditions:
  - each: upstreams
    note: {en: "It can reach the API server of {{ item.name }}", zh: "可连接 {{ item.name }} 的 API server"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      curl --globoff --silent --show-error --fail --insecure --max-time 5 https://{{ item.host }}:{{ api.port }}/readyz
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
      {{ shell.balancer_kept(migration, step, balancer) }}
      echo 'ready for the new file'
    expect: ready for the new file
  - ship: nginx.conf
  - note: {en: "Check the configuration, then start nginx", zh: "校验配置，然后启动 nginx"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      nginx -t
      systemctl enable nginx
      {% if balancer.is_whole %}
      systemctl restart nginx
      {% else %}
      if systemctl is-active --quiet nginx; then systemctl reload nginx; else systemctl start nginx; fi
      {% endif %}
      echo 'nginx runs'
    expect: nginx runs
    timeoutSeconds: 60
verify:
  - note: {en: "The API responds through this nginx", zh: "通过该 nginx 可访问 API"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      curl --globoff --silent --show-error --fail --insecure --max-time 5 {{ balancer.own_url }}/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "It forwards to these API servers, and to no others", zh: "仅转发到这些 API server"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      export LC_ALL=C
      listed=$(nginx -T 2>/dev/null | awk '$1 == "upstream" && $2 == "kube_apiserver" { on = 1 } on && $1 == "server" { print $2 } on && $1 == "}" { on = 0 }' | sort | tr '\n' ' ')
      wanted=$(printf '%s\n'{% for m in upstreams %} '{{ m.host }}:{{ api.port }}'{% endfor %} | sort | tr '\n' ' ')
      [ "$listed" = "$wanted" ] || { echo "it routes to $listed, not to $wanted" >&2; exit 1; }
      echo "it routes to $listed"
    expect: it routes to
rollback:
  - on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.balancer_copy(migration, step) }}
      if [ -e "$kept.state" ]; then
        if {{ shell.made_in_this_run(migration, step, balancer.file) }}; then
          rm -f {{ balancer.file }}
          if [ -e "$kept.conf" ]; then cp -p "$kept.conf" {{ balancer.file }}; fi
        fi
        # The page of a distribution is served again where it was.
        if grep -qx active "$kept.state"; then
          nginx -t
          systemctl {% if balancer.is_whole %}restart{% else %}reload{% endif %} nginx
        else
          systemctl stop nginx
        fi
        if ! grep -qx enabled "$kept.state"; then systemctl disable nginx; fi
        {{ shell.brought_back('"$kept.state"') }}
      fi
      echo 'nginx is as before'
    expect: nginx is as before
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`bind() to … failed (13: Permission denied)`, or nginx cannot connect to any API server", zh: "`bind() to … failed (13: Permission denied)`，或 nginx 无法连接任何 API server"}
    action: {en: "SELinux blocks nginx: run `setsebool -P httpd_can_network_connect 1`, and for an unusual port also `semanage port -a -t http_port_t -p tcp {{ balancer.port }}`.", zh: "SELinux 限制了 nginx：执行 `setsebool -P httpd_can_network_connect 1`；非常用端口还需 `semanage port -a -t http_port_t -p tcp {{ balancer.port }}`。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again: no client uses this load balancer yet.", zh: "重新执行即可：此时还没有客户端使用该负载均衡。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Setting `max_fails=0`, and keeping nginx's default connection timeout of one minute. When one of three machines is down, every third connection then hangs for that minute."
  zh: "设置 `max_fails=0`，同时保留 nginx 默认一分钟的连接超时。三台机器中有一台宕机时，每三个连接就有一个要挂起一分钟。"
