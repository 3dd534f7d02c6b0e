# Gives a running load balancer a new list of API servers.
title: {en: "Point {{ balancer.name }} on {{ here.name }} to {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}", zh: "将 {{ here.name }} 上的 {{ balancer.name }} 指向 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}"}
why:
  en: "The list of API servers to which {{ balancer.name }} on {{ here.name }} forwards changes. All API servers of the new list already run. No new connection is refused during the reload."
  zh: "{{ here.name }} 上 {{ balancer.name }} 所指向的 API server 列表有变化。新列表中的 API server 均已提供服务。重新加载 {{ balancer.name }} 不会拒绝新连接。"
risk:
  en: "{% if balancer.is_whole %}Ten seconds after the reload, {{ balancer.name }} closes every connection from before it. Kubelets and controllers reconnect; `kubectl exec`, `port-forward` and `logs -f` end.{% endif %}"
  zh: "{% if balancer.is_whole %}重新加载十秒后，{{ balancer.name }} 会关闭此前的所有连接。kubelet 与控制器会自动重连；`kubectl exec`、`port-forward` 与 `logs -f` 会中断。{% endif %}"
checks:
  - when: balancer.can_be_checked
    note: {en: "{{ balancer.name }} accepts the configuration of the plan", zh: "{{ balancer.name }} 接受本计划的配置"}
    on: workstation
    call: balancer_check_step_file {{ balancer.artifact }} {{ here.name }}
  - note: {en: "The file of the plan has the statements of the running one", zh: "计划生成的文件包含现有文件中的各条语句"}
    on: workstation
    call: balancer_check_replaced_file {{ balancer.artifact }} {{ here.name }}
preconditions:
  - note: {en: "The machine reaches all API servers of the new list", zh: "它可访问新列表中的所有 API server"}
    on: "{{ here.name }}"
    call: api_assert_servers_respond {{ upstreams | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!balancer.is_proved"
    note: {en: "{{ balancer.name }} serves only what the spec describes", zh: "{{ balancer.name }} 只承担 spec 文件中声明的用途"}
    on: "{{ here.name }}"
    call: balancer_assert_only_api
    timeoutSeconds: 60
run:
  - note: {en: "Back up the configuration file of {{ balancer.name }}", zh: "备份当前文件"}
    on: "{{ here.name }}"
    call: balancer_backup
  - ship: "{{ balancer.artifact }}"
  - note: {en: "Check the configuration, then reload {{ balancer.name }}", zh: "校验配置，然后重新加载 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_apply
    timeoutSeconds: 60
verify:
  - note: {en: "The API responds through this {{ balancer.name }}", zh: "通过该 {{ balancer.name }} 可访问 API"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ balancer.own_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "{{ balancer.name }} forwards to the API servers of this step, and to no others", zh: "仅转发到这些 API server"}
    on: "{{ here.name }}"
    call: balancer_assert_upstreams {{ upstreams | names }}
rollback:
  - note: {en: "Restore the previous file, and reload {{ balancer.name }}", zh: "恢复原来的文件，并重新加载 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_restore
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`expected {{ balancer.service }} to serve only the API`", zh: "`expected {{ balancer.service }} to serve only the API`（还承担其他服务）"}
    action: {en: "{{ balancer_program.separate(balancer, 'en') }}", zh: "{{ balancer_program.separate(balancer, 'zh') }}"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again: reloading the same file changes nothing.", zh: "重新执行即可：重复加载同一文件不会有影响。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
