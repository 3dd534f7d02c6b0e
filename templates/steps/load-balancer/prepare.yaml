# Checks a machine that will have a load balancer: its program, and a free port.
why:
  en: "{{ balancer_program.why_prepared(balancer, 'en') }}"
  zh: "{{ balancer_program.why_prepared(balancer, 'zh') }}"
preconditions:
  - note: {en: "{{ balancer_program.is_usable(balancer, 'en') }}", zh: "{{ balancer_program.is_usable(balancer, 'zh') }}"}
    on: "{{ here.name }}"
    call: |-
      {{ 'pod_assert_balancer_possible' if balancer.daemon.pod else 'balancer_assert_possible' }}
    timeoutSeconds: 60
run:
  - when: balancer.daemon.pod
    note: {en: "Copy the manifest of {{ balancer.name }} from {{ balancer.daemon.pod.copied_from.name }} without starting the pod, and pull its image", zh: "从 {{ balancer.daemon.pod.copied_from.name }} 复制 {{ balancer.name }} 的清单（暂不启动 Pod），并拉取其镜像"}
    on: workstation
    call: pod_copy {{ balancer.service }} {{ balancer.daemon.pod.copied_from.name }} {{ here.name }}
    timeoutSeconds: 900
leaves:
  - "{% if balancer.daemon.pod %}/var/backups/replank/{{ migration }}{% endif %}"
trouble:
  - when: "!balancer.daemon.pod"
    symptom: {en: "`expected {{ balancer.service }} to serve only the API`", zh: "`expected {{ balancer.service }} to serve only the API`（还承担其他服务）"}
    action: {en: "{{ balancer_program.make_room(balancer, 'en') }}", zh: "{{ balancer_program.make_room(balancer, 'zh') }}"}
  - when: "!balancer.daemon.pod"
    symptom: {en: "{{ balancer_program.lacks_a_part(balancer, 'en') }}", zh: "{{ balancer_program.lacks_a_part(balancer, 'zh') }}"}
    action: {en: "{{ balancer_program.install_the_part(balancer, 'en') }}", zh: "{{ balancer_program.install_the_part(balancer, 'zh') }}"}
