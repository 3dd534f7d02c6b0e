# Starts a new load balancer in front of the API servers that stay.
title: {en: "Start {{ balancer.name }} on {{ here.name }}", zh: "在 {{ here.name }} 上启动 {{ balancer.name }}"}
why:
  en: "Clients connect to {{ here.name }}, port {{ balancer.port }}, once it holds the virtual IP. {{ balancer.name }} forwards their connections to {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}, all of which already run; an API server that fails is skipped after a second."
  zh: "虚拟 IP 漂移到本机后，客户端将访问 {{ here.name }} 的端口 {{ balancer.port }}。{{ balancer.name }} 将连接转发到已提供服务的 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}；某个 API server 失效时，一秒后即跳过它。"
checks:
  - when: balancer.can_be_checked
    note: {en: "{{ balancer.name }} accepts the configuration of the plan", zh: "{{ balancer.name }} 接受本计划的配置"}
    on: workstation
    call: balancer_check_step_file {{ balancer.artifact }} {{ here.name }}
preconditions:
  - note: {en: "The machine reaches all API servers of the list", zh: "它可访问列表中的所有 API server"}
    on: "{{ here.name }}"
    call: api_assert_servers_respond {{ upstreams | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the configuration file of {{ balancer.name }}, if there is one", zh: "备份发行版自带的文件"}
    on: "{{ here.name }}"
    call: balancer_backup
  - ship: "{{ balancer.artifact }}"
  - note: {en: "{{ 'Write' if balancer.daemon.pod else 'Check' }} the configuration, then start {{ balancer.name }}", zh: "{{ '写入' if balancer.daemon.pod else '校验' }}配置，然后启动 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_start
    timeoutSeconds: 120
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
  - note: {en: "Restore the previous file and state of {{ balancer.name }}", zh: "恢复 {{ balancer.name }} 原来的文件与状态"}
    on: "{{ here.name }}"
    call: balancer_undo_start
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
