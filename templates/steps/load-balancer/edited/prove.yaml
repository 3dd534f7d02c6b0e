# Checks that the servers of the API can be found in the team's own file.
why:
  en: "In {{ balancer.file }}, the plan changes only the servers of the API. It stops {{ balancer.name }} on machines that are removed or demoted."
  zh: "计划只修改 {{ balancer.file }} 中 API 的 server，并在被移除或降级的机器上停止 {{ balancer.name }}。"
checks:
  - when: loses_machines
    each: balancers
    note: {en: "The other backends on {{ item.name }} keep a server", zh: "{{ item.name }} 上的其他后端仍保有 server"}
    on: workstation
    call: balancer_check_backends {{ item.name }}
preconditions:
  - when: balancer.daemon.pod
    each: balancers
    note: {en: "The pod of {{ balancer.name }} on {{ item.name }} can be copied to another machine", zh: "{{ item.name }} 上 {{ balancer.name }} 的 Pod 可复制到其他机器"}
    on: "{{ item.name }}"
    call: pod_assert_expected {{ balancer.service }} {{ balancer.file }}
  - each: balancers
    note: {en: "{{ balancer.file }} on {{ item.name }} lists the API servers", zh: "{{ item.name }} 上的 {{ balancer.file }} 列有 API server"}
    on: "{{ item.name }}"
    call: balancer_assert_editable
    timeoutSeconds: 60
