# Checks a machine that will have a load balancer: its program, and a free port.
why:
  en: "{{ balancer_program.why_prepared(balancer, 'en') }}"
  zh: "{{ balancer_program.why_prepared(balancer, 'zh') }}"
preconditions:
  - note: {en: "{{ balancer_program.is_usable(balancer, 'en') }}", zh: "{{ balancer_program.is_usable(balancer, 'zh') }}"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ daemon.is_absent(balancer.daemon) if balancer.daemon.pod else balancer_program.usable(balancer) | trim }}
      # What this run has put there is no obstacle when the step is done again.
      if ! { {{ shell.made_in_this_run(migration, '.*', balancer.file) }}; }; then
        {% if balancer.daemon.pod %}
        {% elif balancer.is_whole %}
        # One that neither runs nor starts with the machine serves nobody; its configuration is kept.
        if systemctl is-active --quiet {{ balancer.service }} || systemctl is-enabled --quiet {{ balancer.service }}; then
          {{ balancer_program.alone(balancer, 'none') | indent(4) }}
        fi
        {% else %}
        if [ -s {{ balancer.file }} ]; then
          {{ balancer_program.alone(balancer, 'none') | indent(4) }}
        fi
        {% endif %}
        taken=$(ss -ltnp "sport = :{{ balancer.port }}" | sed 1d)
        [ -z "$taken" ] || { echo "port {{ balancer.port }} is taken: $taken" >&2; exit 1; }
      fi
      echo '{{ balancer.name }} can pass connections on'
    expect: "{{ balancer.name }} can pass connections on"
    timeoutSeconds: 60
run:
  - when: balancer.daemon.pod
    note: {en: "Copy the manifest of {{ balancer.name }} from {{ balancer.daemon.pod.copied_from.name }} without starting the pod, and pull its image", zh: "从 {{ balancer.daemon.pod.copied_from.name }} 复制 {{ balancer.name }} 的清单（暂不启动 Pod），并拉取其镜像"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ daemon.brought(balancer.daemon, here, kubeadm) }}
    timeoutSeconds: 900
leaves:
  - "{% if balancer.daemon.pod %}/var/backups/replank/{{ migration }}{% endif %}"
trouble:
  - when: "!balancer.daemon.pod"
    symptom: {en: "{{ balancer.name }} serves more than the API (`has more than the API`)", zh: "{{ balancer.name }} 除 API 外还提供其他服务（`has more than the API`）"}
    action: {en: "{{ balancer_program.make_room(balancer, 'en') }}", zh: "{{ balancer_program.make_room(balancer, 'zh') }}"}
  - when: "!balancer.daemon.pod"
    symptom: {en: "{{ balancer_program.lacks_a_part(balancer, 'en') }}", zh: "{{ balancer_program.lacks_a_part(balancer, 'zh') }}"}
    action: {en: "{{ balancer_program.install_the_part(balancer, 'en') }}", zh: "{{ balancer_program.install_the_part(balancer, 'zh') }}"}
