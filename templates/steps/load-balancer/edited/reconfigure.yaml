# Changes the API servers in the team's own file.
title: {en: "Point {{ balancer.name }} on {{ here.name }} to {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}", zh: "将 {{ here.name }} 上的 {{ balancer.name }} 指向 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}"}
why:
  en: "Only the `server` lines of the API change in {{ balancer.file }}. A server that stays keeps its line, and a new one gets the options of another. The reload refuses no new connection."
  zh: "只修改 {{ balancer.file }} 中 API 的 `server` 行。保留的 server 维持原行，新增的 server 沿用其他 server 的选项。重新加载期间不会拒绝新连接。"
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
  - note: {en: "Edit the servers of the API", zh: "修改 API 的 server 列表"}
    on: "{{ here.name }}"
    call: balancer_edit {{ upstreams | names }}
  - note: {en: "Check the configuration, then reload {{ balancer.name }}", zh: "检查配置，然后重新加载 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_apply
    timeoutSeconds: 60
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
  - note: {en: "Restore the previous file, and reload {{ balancer.name }}", zh: "恢复之前的文件，并重新加载 {{ balancer.name }}"}
    on: "{{ here.name }}"
    call: balancer_restore
    timeoutSeconds: 60
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again: the same list changes nothing.", zh: "重新执行即可：相同的列表不会引起任何变更。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
