# Checks that the current load balancers serve nothing that would be lost when the plan reconfigures or stops them.
why:
  en: "The plan {% if balancer.is_whole %}replaces the whole configuration of {{ balancer.name }} on the remaining control planes, and stops {{ balancer.name }} on those that are removed or demoted{% else %}replaces {{ balancer.file }} on the remaining control planes, and empties it on those that are removed or demoted{% endif %}. Anything else that is served from there must be moved elsewhere first."
  zh: "计划会{% if balancer.is_whole %}在保留的机器上替换整个 {{ balancer.name }} 配置，并在被移除或降级的机器上停止 {{ balancer.name }}{% else %}在保留的机器上替换 {{ balancer.file }}，并在被移除或降级的机器上将其清空{% endif %}。由此提供的其他服务必须事先迁走。"
preconditions:
  - each: balancers
    when: balancer.daemon.pod
    note: {en: "The pod of {{ balancer.name }} on {{ item.name }} can be copied to another machine", zh: "{{ item.name }} 上的 {{ balancer.name }} Pod 可复制到其他机器"}
    on: "{{ item.name }}"
    call: pod_assert_expected {{ balancer.service }} {{ balancer.file }}
  - each: balancers
    note: {en: "{% if balancer.is_whole %}{{ balancer.name }} on {{ item.name }} forwards{% else %}{{ balancer.file }} on {{ item.name }} forwards{% endif %} to the API, and serves nothing else", zh: "{{ item.name }} 上的 {% if balancer.is_whole %}{{ balancer.name }}{% else %}{{ balancer.file }}{% endif %} 只转发到 API，不提供其他服务"}
    on: "{{ item.name }}"
    call: balancer_assert_only_api
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`expected {{ balancer.service }} to serve only the API`", zh: "`expected {{ balancer.service }} to serve only the API`（还承担其他服务）"}
    action: {en: "{{ balancer_program.separate_first(balancer, 'en') }}", zh: "{{ balancer_program.separate_first(balancer, 'zh') }}"}
  - when: balancer.daemon.pod
    symptom: {en: "`the pod of {{ balancer.service }} …`", zh: "`the pod of {{ balancer.service }} …`"}
    action: {en: "{{ daemon.advice(balancer.daemon, 'en') }}", zh: "{{ daemon.advice(balancer.daemon, 'zh') }}"}
