# Gives a running load balancer a new list of API servers.
title: {en: "Point {{ balancer.name }} on {{ here.name }} to {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}", zh: "将 {{ here.name }} 上的 {{ balancer.name }} 指向 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}"}
why:
  en: "The list of API servers to which {{ balancer.name }} on {{ here.name }} forwards changes. All API servers of the new list already run. Reloading {{ balancer.name }} refuses no new connection."
  zh: "{{ here.name }} 上 {{ balancer.name }} 所指向的 API server 列表有变化。新列表中的 API server 均已提供服务。重新加载 {{ balancer.name }} 不会拒绝新连接。"
risk:
  en: "{% if balancer.is_whole %}Ten seconds after the reload, {{ balancer.name }} closes every connection from before it. Kubelets and controllers reconnect; `kubectl exec`, `port-forward` and `logs -f` end.{% endif %}"
  zh: "{% if balancer.is_whole %}重新加载十秒后，{{ balancer.name }} 会关闭此前的所有连接。kubelet 与控制器会自动重连；`kubectl exec`、`port-forward` 与 `logs -f` 会中断。{% endif %}"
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
  - when: "!balancer.is_proved"
    note: {en: "{{ balancer.name }} serves only what the spec describes", zh: "{{ balancer.name }} 只承担 spec 文件中声明的用途"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ balancer_program.alone(balancer) }}
      grep -qx api <<< "$served" || { echo 'nothing there passes connections at port {{ balancer.port }} on' >&2; exit 1; }
      echo '{{ balancer.name }} routes to the API servers'
    expect: "{{ balancer.name }} routes to the API servers"
    timeoutSeconds: 60
run:
  - note: {en: "Back up the current file", zh: "备份当前文件"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      test -e {{ balancer.file }}
      {{ balancing.kept(migration, step, balancer) }}
      echo 'the current file is backed up'
    expect: is backed up
  - ship: "{{ balancer.artifact }}"
  - note: {en: "Check the configuration, then reload {{ balancer.name }}", zh: "校验配置，然后重新加载 {{ balancer.name }}"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% if balancer.daemon.pod %}
      {{ daemon.entered(balancer.daemon) }}
      {{ daemon.written(balancer.file, '0644') }}
      {% endif %}
      # At a broken file a reload says nothing, and the old configuration goes on.
      {{ balancing.copy(migration, step, balancer) }}
      {{ balancer_program.check(balancer) }} || { cp -p "$kept.conf" {{ balancer.file }}; exit 1; }
      {{ balancing.reloaded(balancer) }}
      echo '{{ balancer.name }} has read it'
    expect: "{{ balancer.name }} has read it"
    timeoutSeconds: 60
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
        rm -f {{ balancer.file }}.replank
        {{ daemon.entered(balancer.daemon) | indent(2) }}
        {% endif %}
        cp -p "$kept.conf" {{ balancer.file }}
        {{ balancer_program.check(balancer) }}
        {{ balancing.reloaded(balancer) | indent(2) }}
        {{ shell.brought_back('"$kept.state"') }}
      fi
      echo '{{ balancer.name }} is as before'
    expect: "{{ balancer.name }} is as before"
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "{{ balancer.name }} serves more than the API (`has more than the API`)", zh: "{{ balancer.name }} 除 API 外还提供其他服务（`has more than the API`）"}
    action: {en: "{{ balancer_program.separate(balancer, 'en') }}", zh: "{{ balancer_program.separate(balancer, 'zh') }}"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again: reloading the same file changes nothing.", zh: "重新执行即可：重复加载同一文件不会有影响。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
