# Starts a load balancer with the team's own configuration.
title: {en: "Start {{ balancer.name }} on {{ here.name }}", zh: "在 {{ here.name }} 上启动 {{ balancer.name }}"}
why:
  en: "{{ here.name }} gets the whole configuration of {{ balancer.name }} from {{ copied.model.name }}, with the certificates and other files that it names. Its own addresses and interfaces replace those of that machine, and the servers of the API are {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}. All other servers stay as they are."
  zh: "{{ here.name }} 从 {{ copied.model.name }} 获得 {{ balancer.name }} 的完整配置，以及其中引用的证书等文件。原机器的地址与网络接口会替换为本机的，API 的 server 为 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}。其他 server 保持不变。"
preconditions:
  - note: {en: "The machine reaches all API servers of the list", zh: "该机器可访问列表中的所有 API server"}
    on: "{{ here.name }}"
    call: api_assert_servers_respond {{ upstreams | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the file and the state of {{ balancer.name }}", zh: "备份 {{ balancer.name }} 的配置文件与状态"}
    on: "{{ here.name }}"
    call: balancer_backup
  - note: {en: "Copy the configuration of {{ copied.model.name }} (its content is not shown)", zh: "复制 {{ copied.model.name }} 的配置（不显示其内容）"}
    on: workstation
    call: daemon_copy {{ balancer.service }} {{ copied.model.name }} {{ copied.running.name }} {{ here.name }} {{ balancer.file }}
    timeoutSeconds: 600
  - note: {en: "Edit the servers of the API, then start {{ balancer.name }}", zh: "修改 API 的 server 列表，然后启动 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_start_copied {{ upstreams | names }}
verify:
  - note: {en: "The API responds through this {{ balancer.name }}", zh: "可通过本机的 {{ balancer.name }} 访问 API"}
    on: "{{ here.name }}"
    call: balancer_assert_responds
    timeoutSeconds: 60
    retryEverySeconds: 2
  - note: {en: "{{ balancer.name }} forwards to the API servers of this step, and to no others", zh: "{{ balancer.name }} 只转发到本步骤的 API server"}
    on: "{{ here.name }}"
    call: balancer_assert_upstreams {{ upstreams | names }}
rollback:
  - note: {en: "Restore the previous files and state of {{ balancer.name }}; the files that the configuration names stay", zh: "恢复 {{ balancer.name }} 之前的文件与状态；配置所引用的文件保留"}
    on: "{{ here.name }}"
    call: balancer_undo_copy
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "{{ balancer.name }} does not start", zh: "{{ balancer.name }} 无法启动"}
    action: {en: "Its log names the statement. Install the module, user or program that {{ copied.model.name }} has for it, and run this step again. No client uses this load balancer yet.", zh: "其日志会指出出错的语句。请安装 {{ copied.model.name }} 上相应的模块、用户或程序，然后重新执行本步骤。目前尚无客户端使用该负载均衡。"}
  - when: "!balancer.daemon.pod"
    symptom: {en: "{{ balancer_program.is_confined(balancer, 'en') }}", zh: "{{ balancer_program.is_confined(balancer, 'zh') }}"}
    action: {en: "{{ balancer_program.allow_it(balancer, 'en') }}", zh: "{{ balancer_program.allow_it(balancer, 'zh') }}"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
